#include "groups/network/link.hpp"

#include <algorithm>
#include <utility>

namespace synod::groups {

// The last mark counts, not the highest: a machine that restarts begins at 0. For the same reason
// an echo may be meant for an earlier process. It then opens the window once too early, at worst.
void Link::hear(const Bundle& bundle) {
  if (bundle.mark != 0) {
    // Release 0.3.0 sends only one mark for a full window, so an echo of many bytes does not wait.
    is_echo_due_ = owed_echo_ != 0 || bundle.mark - heard_ >= window_bytes_ / 2;
    owed_echo_ = heard_ = bundle.mark;
  }
  if (bundle.echo > echoed_ && bundle.echo <= sent_) echoed_ = bundle.echo;
}

std::size_t Link::add(GroupId group, const Payload& lone) {
  if (is_full() || !queue_.empty()) return queue_.push(group, {{}, lone});
  pack(lone);
  return 0;
}

bool Link::has_bundles() const { return owes_bundle() || may_send() || !finished_.empty(); }

std::vector<Payload> Link::take_bundles() {
  while (may_send()) pack(queue_.pop().bytes);
  while (owes_bundle()) finish_bundle();
  return std::exchange(finished_, {});
}

void Link::pack(const Payload& lone) {
  const std::uint64_t cost = cost_of_frame(lone.size());
  const bool is_long = cost > kBundleBytes;
  const bool fits = !is_long && (open_.empty() || sent_ + cost <= open_from_ + kBundleBytes);
  if (!fits && owes_bundle()) finish_bundle();
  sent_ += cost;
  insist_if_full();
  if (!is_long) return open_.add(lone);
  finished_.push_back(lone);
  open_from_ = sent_;
}

void Link::finish_bundle() {
  const bool marks = owes_mark();
  marks_owed_ = std::max(marks_owed_ - 1, 0);
  is_echo_due_ = false;
  if (marks) marked_ = sent_;
  finished_.push_back(open_.finish(marks ? marked_ : 0, std::exchange(owed_echo_, 0)));
  open_from_ = sent_;
}

}  // namespace synod::groups
