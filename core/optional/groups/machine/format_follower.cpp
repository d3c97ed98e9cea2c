#include "groups/machine/format_follower.hpp"

#include <algorithm>
#include <utility>

namespace synod::groups {

void FormatFollower::follow(DecorationContext& context, std::uint8_t format) {
  // The status of group 0 also shows a format at which its node has stopped.
  const std::uint8_t wanted = std::min(format, kNewestFormat);
  if (reached_ >= wanted || is_writing_ || !context.leader().is_self()) return;
  const Version version = context.replica().version;
  reached_ = version.format;
  if (reached_ >= wanted) return;
  is_writing_ = true;
  AppendRequest request;
  request.entry = upgrade_to({wanted, version.state});
  request.importance = Importance::kMaintainLeadership;
  request.retry = do_not_retry();
  request.done = [this](const absl::StatusOr<AppendReceipt>& /*result*/) { is_writing_ = false; };
  context.append(std::move(request));
}

}  // namespace synod::groups
