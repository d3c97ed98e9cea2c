#include <algorithm>
#include <iterator>

#include <synod/component_access.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/limits.hpp>
#include <synod/status.hpp>

#include "roster.hpp"

namespace synod {
namespace {

// No event says that a peer has caught up.
constexpr Duration kLookInterval = std::chrono::milliseconds(50);
// An attempt is lost only if another change is recorded first.
constexpr int kAttemptsMax = 16;
constexpr std::size_t kWaitersMax = 256;

// For a call whose entry is in the log.
absl::Status cannot_follow_change() {
  return to_status(
      {.kind = AppendErrorKind::kDecoration,
       .fate = Fate::kUnknown,
       .detail = "the node stopped or lost its state: ask another node for the members"});
}

}  // namespace

bool change_goes_on(const absl::Status& status) {
  return absl::IsDeadlineExceeded(status) && !append_error(status).has_value();
}

// The read comes first: on an old roster, a step could seem to be done already.
void MemberControl::change(MemberChange change, Done done) {
  if (waiters_.size() >= kWaitersMax) {
    return done(absl::ResourceExhaustedError("too many changes of members wait at this node"));
  }
  read_component<Membership>(context_, [this, change = std::move(change),
                                        done = std::move(done)](const auto& found) mutable {
    found.ok() ? record(std::move(change), 0, std::move(done)) : done(found.status());
  });
}

// The attempt after a successful one finds nothing left to do.
void MemberControl::record(MemberChange change, int attempt, Done done) {
  const Membership* const state = context_ ? context_->component<Membership>() : nullptr;
  if (state == nullptr) return done(cannot_follow_change());
  const Roster before = membership::roster_of(*context_);
  absl::StatusOr<Roster> after = change.applied_to(before, attempt > 0);
  if (!after.ok()) return done(after.status());
  if (*after == before) {
    const Timestamp give_up_at = context_->now().after(change.wait());
    waiters_.push_back({std::move(change), give_up_at, std::move(done)});
    look_at_ = context_->now();
    return;
  }
  if (attempt == kAttemptsMax) {
    return done(absl::AbortedError("other changes of members came first: try again"));
  }
  const std::string risk =
      membership::why_not_ready(after->cluster, context_->replica(), context_->peers());
  if (!risk.empty() && !change.is_forced()) {
    return done(absl::FailedPreconditionError(
        "the new members could not work now: " + risk +
        ". Try again when these nodes are ready, or force the change: it then waits for them"));
  }
  AppendRequest request =
      append_to<Membership>(membership::Versioned{state->version() + 1, *std::move(after)});
  request.done = [this, change = std::move(change), attempt,
                  done = std::move(done)](const auto& result) mutable {
    result.ok() ? record(std::move(change), attempt + 1, std::move(done)) : done(result.status());
  };
  context_->append(std::move(request));
}

void MemberControl::on_event(DecorationContext& context, const Event& event) {
  if (may_change<Membership>(event) || std::holds_alternative<LeaderChanged>(event)) {
    look_at_ = context.now();
  }
}

void MemberControl::on_deadline(DecorationContext& context) {
  look_at_ = Timestamp::max();
  const Membership* const state = context.component<Membership>();
  if (state == nullptr) {
    for (Waiter& waiter : std::exchange(waiters_, {})) waiter.done(cannot_follow_change());
    return;
  }
  if (!waiters_.empty()) look_at_waiters(membership::roster_of(context));
  const bool promotes = context.leader().is_self() && state->roster() != nullptr &&
                        !state->roster()->promotions.empty();
  if (promotes && !is_promoting_) promote_one(*state);
  if (promotes || !waiters_.empty()) look_at_ = context.now().after(kLookInterval);
}

void MemberControl::look_at_waiters(const Roster& roster) {
  for (Waiter& waiter : std::exchange(waiters_, {})) {
    std::vector<Promotion> own;
    std::ranges::copy_if(roster.promotions, std::back_inserter(own),
                         [&](const Promotion& each) { return waiter.change.adds(each.node); });
    const absl::StatusOr<Roster> again = waiter.change.applied_to(roster, true);
    const std::string pending = membership::why_pending(roster, own, *context_);
    if (!again.ok() || *again != roster) {
      waiter.done(absl::AbortedError("the change was recorded, but a later one has undone it"));
    } else if (pending.empty()) {
      waiter.done(absl::OkStatus());
    } else if (context_->now() >= waiter.give_up_at) {
      waiter.done(absl::DeadlineExceededError("the change is recorded and goes on; " + pending));
    } else {
      waiters_.push_back(std::move(waiter));
    }
  }
}

void MemberControl::promote_one(const Membership& state) {
  const ReplicaView view = context_->replica();
  const std::vector<PeerStatus> peers = context_->peers();
  for (const Promotion& promotion : state.roster()->promotions) {
    Roster next = membership::promoted(*state.roster(), promotion);
    if (!refusal(next.cluster, Limits().members_max).empty()) continue;
    if (!membership::why_not_ready(next.cluster, view, peers).empty()) continue;
    AppendRequest request =
        append_to<Membership>(membership::Versioned{state.version() + 1, std::move(next)});
    request.importance = Importance::kMaintainLeadership;
    request.retry = do_not_retry();
    request.done = [this](const auto&) { is_promoting_ = false; };
    is_promoting_ = true;
    return context_->append(std::move(request));
  }
}

void MemberControl::on_shut_down(DecorationContext& /*context*/) {
  context_ = nullptr;
  look_at_ = Timestamp::max();
  for (Waiter& waiter : std::exchange(waiters_, {})) waiter.done(cannot_follow_change());
}

}  // namespace synod
