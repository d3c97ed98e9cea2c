#include "groups/network/link.hpp"

#include <utility>

namespace synod::groups {

// The last mark counts, not the highest: a machine that restarts begins at 0. For the same reason
// an echo may be meant for an earlier process. It then opens the window once too early, at worst.
void Link::hear(const Bundle& bundle) {
  if (bundle.mark != 0) owed_echo_ = bundle.mark;
  if (bundle.echo > echoed_ && bundle.echo <= sent_) echoed_ = bundle.echo;
}

std::size_t Link::add(GroupId group, const Payload& frame) {
  if (is_full() || !queue_.empty()) return queue_.push(group, {{}, frame});
  pack(group, frame);
  return 0;
}

bool Link::has_bundles() const {
  return !open_.empty() || may_send() || owed_echo_ != 0 || repeats_mark_;
}

std::vector<Payload> Link::take_bundles() {
  while (may_send()) {
    const auto [group, frame] = queue_.pop();
    pack(group, frame.bytes);
  }
  if (has_bundles()) finish_bundle();
  return std::exchange(finished_, {});
}

void Link::pack(GroupId group, const Payload& frame) {
  const std::uint64_t cost = cost_of_frame(frame.size());
  if (!open_.empty() && sent_ + cost > open_from_ + kBundleBytes) finish_bundle();
  open_.add(group, frame.bytes());
  sent_ += cost;
}

void Link::finish_bundle() {
  const bool marks = std::exchange(repeats_mark_, false) || sent_ - marked_ > window_bytes_ / 4;
  if (marks) marked_ = sent_;
  finished_.push_back(open_.finish(marks ? marked_ : 0, std::exchange(owed_echo_, 0)));
  open_from_ = sent_;
}

}  // namespace synod::groups
