#include "groups/network/link.hpp"

#include <utility>

namespace synod::groups {

// The last mark counts, not the highest: a machine that restarts begins at 0. For the same reason
// an echo may be meant for an earlier process. It then opens the window once too early, at worst.
void Link::hear(const Bundle& bundle) {
  if (bundle.mark != 0) owed_echo_ = bundle.mark;
  if (bundle.echo > echoed_ && bundle.echo <= sent_) echoed_ = bundle.echo;
}

bool Link::has_bundle() const { return may_send() || owed_echo_ != 0 || repeats_mark_; }

Bundle Link::take_bundle() {
  Bundle bundle{.echo = std::exchange(owed_echo_, 0)};
  const std::uint64_t end = sent_ + kBundleBytes;
  while (may_send() && (bundle.frames.empty() || sent_ + queue_.next().cost() <= end)) {
    QueuedFrame frame = queue_.pop();
    sent_ += frame.cost();
    bundle.frames.push_back({frame.group, std::move(frame.bytes)});
  }
  if (std::exchange(repeats_mark_, false) || sent_ - marked_ > window_bytes_ / 4) {
    bundle.mark = marked_ = sent_;
  }
  return bundle;
}

}  // namespace synod::groups
