#include <algorithm>

#include <synod/probe.hpp>
#include <synod/retry.hpp>
#include <synod/status.hpp>

#include "delegation_implementation.hpp"

namespace synod {

// A node that knows no way to the leader drops the note: its beats tell the origin so.
void Delegation::Implementation::on_forward(delegation::Forward forward) {
  const Leader leader = context_->leader();
  delegation::Path& path = forward.path;
  if (leader.is_self()) {
    for (delegation::ForwardedEntry& forwarded : forward.items) serve(path, std::move(forwarded));
    return;
  }
  const bool goes_back = std::ranges::contains(path, leader.via);
  if (!leader.is_known() || goes_back || path.size() == Leader::kHopsMax) return;
  SYNOD_MARK("delegation.passes-on");
  path.push_back(self_);
  for (delegation::ForwardedEntry& forwarded : forward.items) {
    put(leader.via, path, std::move(forwarded));
  }
}

void Delegation::Implementation::serve(const delegation::Path& path,
                                       delegation::ForwardedEntry forwarded) {
  const EntryId id = forwarded.entry.id;
  if (!served_.insert(id).second) {
    SYNOD_MARK("delegation.asked-again");
    put(path, {id, delegation::AnswerKind::kWorking, {}});
    return;
  }
  ++stats.served;
  AppendRequest request;
  request.entry = std::move(forwarded.entry);
  request.importance = Importance::kMaintainLeadership;
  request.rounds = forwarded.rounds;
  request.deadline = context_->now().after(forwarded.time_left);
  request.on_behalf_of = path.back();
  request.retry = do_not_retry();
  request.done = [this, path, id](absl::StatusOr<AppendReceipt> result) {
    on_served(path, id, result);
  };
  context_->append(std::move(request));
}

// The commit tells the origin of a success, unless the origin asks again or took a detour.
void Delegation::Implementation::on_served(const delegation::Path& path, const EntryId& id,
                                           const absl::StatusOr<AppendReceipt>& result) {
  served_.erase(id);
  if (stopped_ || (result.ok() && !result->repeat && path.size() == 1)) {
    return;
  }
  delegation::Answer answer{id, delegation::AnswerKind::kSettled, {}};
  if (!result.ok()) {
    answer.kind = delegation::AnswerKind::kFailed;
    answer.error = append_error(result.status()).value_or(AppendError{});
    // The answer names only the id, so the origin's own log must tell which entry was refused.
    if (answer.error.kind == AppendErrorKind::kReused) answer.error.kind = AppendErrorKind::kClosed;
  }
  put(path, std::move(answer));
}

}  // namespace synod
