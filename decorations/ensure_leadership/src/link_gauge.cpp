#include "link_gauge.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace synod::lead_choice {
namespace {

// The replies that one stall delays can arrive on both sides of the end of a second.
constexpr int kSecondsOfOneStall = 2;

}  // namespace

void LinkGauge::note_probe(Timestamp due) {
  if (!open_.empty() && due.since(open_.front()) > kStaleAfter) begin_anew();
  open_.push_back(due);
}

void LinkGauge::note_reply(Timestamp due, Timestamp now) {
  if (!std::ranges::binary_search(open_, due)) return;
  for (const Timestamp each : open_) {
    if (each > due) break;
    present_.sum += now.since(each);
    ++present_.replies;
  }
  std::erase_if(open_, [due](Timestamp each) { return each <= due; });
  present_.shortest = std::min(present_.shortest, now.since(due));
  usual_ = std::min(usual_, present_.shortest);
}

void LinkGauge::end_second() {
  if (present_.replies == 0) return;
  if (past_.size() == kSecondsKept) past_.erase(past_.begin());
  past_.push_back(std::exchange(present_, {}));
}

void LinkGauge::begin_anew() {
  open_.clear();
  present_ = {};
  past_.clear();
}

std::optional<Link> LinkGauge::link() const {
  if (past_.size() <= kSecondsKept / 2) return std::nullopt;
  Duration shortest = Duration::max();
  std::vector<Duration> means;
  for (const Second& second : past_) {
    shortest = std::min(shortest, second.shortest);
    means.push_back(second.sum / second.replies);
  }
  std::ranges::sort(means);
  const auto mean_up_to = [&means](auto end) {
    return std::accumulate(means.begin(), end, Duration::zero()) / (end - means.begin());
  };
  return Link{usual_, shortest, mean_up_to(means.end() - kSecondsOfOneStall),
              mean_up_to(means.end())};
}

}  // namespace synod::lead_choice
