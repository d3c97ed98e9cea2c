#include "client/node_race.hpp"

#include <chrono>
#include <utility>

namespace synod::client_detail {
namespace {

constexpr int kHeatsToDecide = 3;
constexpr int kSpoiltHeatsMax = 8;
// One short pause of a node must not decide several heats.
constexpr Duration kHeatPause = std::chrono::milliseconds(270);
// A smaller gain is not worth a move, which repeats all open requests.
constexpr Duration kWinningMargin = std::chrono::milliseconds(10);

}  // namespace

NodeRace::NodeRace(const ClientOptions& options, Strand strand, ClusterId cluster,
                   std::vector<std::string> addresses, const Destinations::Endpoint& current)
    : options_(options),
      strand_(std::move(strand)),
      cluster_(cluster),
      addresses_(std::move(addresses)),
      current_(current),
      defender_(std::make_shared<NodeProbe>(options, strand_, current)) {}

NodeRace::~NodeRace() {
  defender_->hang_up();
  if (challenger_ != nullptr) challenger_->hang_up();
}

std::optional<NodeRace::Node> NodeRace::look(Timestamp now) {
  if (challenger_ == nullptr) call_challenger();
  if (challenger_ == nullptr) return std::nullopt;
  defender_->look();
  challenger_->look();
  judge(now);
  is_over_ = defender_->was_refused();
  if (is_over_) return std::nullopt;
  if (score_.wins >= kHeatsToDecide) return challenging_;
  if (challenger_->was_cut_off() || challenger_->was_refused() || score_.losses >= kHeatsToDecide ||
      score_.spoilt >= kSpoiltHeatsMax) {
    dismiss_challenger();
  } else if (!asked_at_.has_value() && challenger_->is_connected() && now >= next_heat_at_) {
    asked_at_ = now;
    defender_->ask(cluster_);
    challenger_->ask(cluster_);
  }
  return std::nullopt;
}

void NodeRace::rest(Timestamp now) {
  defender_->rest();
  if (challenger_ == nullptr) return;
  judge(now);
  if (asked_at_.has_value() || !challenger_->is_connected()) ++score_.spoilt;
  asked_at_.reset();
  challenger_->rest();
}

void NodeRace::call_challenger() {
  const auto next = nodes_.current();
  if (!next.has_value()) return;
  if (!next->ok() || **next == current_) {
    is_over_ = nodes_.pass();
    return;
  }
  challenging_ = {addresses_[nodes_.index()], **next};
  challenger_ = std::make_shared<NodeProbe>(options_, strand_, **next);
}

void NodeRace::dismiss_challenger() {
  std::exchange(challenger_, nullptr)->hang_up();
  score_ = {};
  asked_at_.reset();
  is_over_ = nodes_.pass();
}

void NodeRace::judge(Timestamp now) {
  if (!asked_at_.has_value()) return;
  const std::optional<Timestamp>& challenged = challenger_->answered_at();
  const Timestamp limit =
      asked_at_->after(challenged.has_value() ? 2 * challenged->since(*asked_at_) + kWinningMargin
                                              : options_.patience);
  const bool has_defended = defender_->answered_at().value_or(Timestamp::max()) <= limit;
  if (!has_defended && now < limit) return;
  ++(!has_defended && challenged.has_value() ? score_.wins : score_.losses);
  asked_at_.reset();
  next_heat_at_ = now.after(kHeatPause);
}

}  // namespace synod::client_detail
