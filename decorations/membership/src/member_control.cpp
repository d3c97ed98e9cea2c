#include <algorithm>
#include <iterator>

#include <synod/component_access.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/limits.hpp>
#include <synod/status.hpp>

#include "readiness.hpp"
#include "roster.hpp"

namespace synod {
namespace {

// No event says that a peer has caught up.
constexpr Duration kLookInterval = std::chrono::milliseconds(50);
// An attempt is lost only if another change is recorded first.
constexpr int kAttemptsMax = 16;
constexpr std::size_t kCallsMax = 256;

// For a call whose entry is in the log.
absl::Status cannot_follow_change() {
  return to_status({.kind = AppendErrorKind::kDecoration,
                    .fate = Fate::kUnknown,
                    .detail = "this node has stopped, lost its state or fallen far behind: ask "
                              "another node for the members"});
}

}  // namespace

bool change_goes_on(const absl::Status& status) {
  return absl::IsDeadlineExceeded(status) && !append_error(status).has_value();
}

MemberControl::MemberControl() = default;
MemberControl::~MemberControl() = default;

void MemberControl::on_start(DecorationContext& context) {
  context_ = &context;
  readiness_ = std::make_unique<membership::Readiness>(context);
}

// The read comes first: on an old roster, a step could seem to be done already.
void MemberControl::change(MemberChange change, Done done) {
  if (calls_ >= kCallsMax) {
    return done(absl::ResourceExhaustedError("too many changes of members wait at this node"));
  }
  ++calls_;
  done = [this, done = std::move(done)](absl::Status status) mutable {
    --calls_;
    done(std::move(status));
  };
  auto read = [this, change = std::move(change), done = std::move(done)]() mutable {
    read_component<Membership>(context_, [this, wanted = std::move(change),
                                          end = std::move(done)](const auto& found) mutable {
      found.ok() ? record(std::move(wanted), 0, std::move(end)) : end(found.status());
    });
  };
  if (context_ == nullptr || !readiness_->has_paused()) return read();
  readiness_->ask_members(std::move(read));
  look_at_ = context_->now();
}

void MemberControl::record(MemberChange change, int attempt, Done done) {
  const Membership* const state = context_ ? context_->component<Membership>() : nullptr;
  if (state == nullptr) return done(cannot_follow_change());
  const Roster before = membership::roster_of(*context_);
  absl::StatusOr<Roster> after =
      change.applied_to(before, attempt > 0, context_->shares_addresses());
  if (!after.ok()) return done(after.status());
  if (*after == before) return await(std::move(change), std::move(done));
  if (state->is_implied() && context_->replica().version.format < kImpliedMembersFormat) {
    return done(absl::FailedPreconditionError(
        "a node of an earlier release could not apply this change: update all members first, and "
        "let them all run"));
  }
  if (attempt == kAttemptsMax) {
    return done(absl::AbortedError("other changes of members came first: try again"));
  }
  if (const MemberChange::Condition& condition = change.condition()) {
    if (absl::Status holds = condition(before, *after); !holds.ok()) return done(std::move(holds));
  }
  if (absl::Status safe = check(before, *after, change.is_forced()); !safe.ok()) {
    return done(std::move(safe));
  }
  const Membership::Versioned entry{state->version() + 1, draw_id(*context_), *std::move(after)};
  AppendRequest request = append_to<Membership>(entry);
  request.done = [this, change = std::move(change), attempt, version = entry.version,
                  author = entry.author, done = std::move(done)](const auto& result) mutable {
    if (!result.ok()) return done(result.status());
    on_appended(std::move(change), attempt, version, author, std::move(done));
  };
  context_->append(std::move(request));
}

absl::Status MemberControl::check(const Roster& before, const Roster& after, bool is_forced) const {
  for (const Member& member : after.cluster.members) {
    const Member* const known = before.cluster.find(member.id);
    if (known != nullptr && known->address == member.address) continue;
    const std::string wrong = context_->address_refusal(member.address);
    if (!wrong.empty()) return absl::InvalidArgumentError(wrong);
  }
  if (is_forced || membership::has_same_votes(before.cluster, after.cluster)) {
    return absl::OkStatus();
  }
  // Only members receive the reachability reports.
  if (const ReplicaView self = context_->replica(); self.cluster->find(self.id) == nullptr) {
    return to_status({.kind = AppendErrorKind::kWrongNode,
                      .fate = Fate::kDidNotHappen,
                      .detail = "ask a member"});
  }
  const std::string risk = readiness_->why_not_ready(after.cluster);
  if (risk.empty()) return absl::OkStatus();
  return absl::FailedPreconditionError("the change is refused: " + risk +
                                       ". Try again when that is fixed. A forced change skips "
                                       "this check, and can stop the cluster");
}

// The roster cannot tell whether the entry took effect: a later change may have undone it, and a
// second attempt would undo that one in turn.
void MemberControl::on_appended(MemberChange change, int attempt, std::uint64_t version,
                                std::uint64_t author, Done done) {
  const Membership* const state = context_ ? context_->component<Membership>() : nullptr;
  const auto winner = state != nullptr ? state->author_of(version) : std::nullopt;
  if (!winner.has_value()) return done(cannot_follow_change());
  if (*winner == author) return await(std::move(change), std::move(done));
  record(std::move(change), attempt + 1, std::move(done));
}

void MemberControl::await(MemberChange change, Done done) {
  const Timestamp give_up_at = context_->now().after(change.wait());
  waiters_.push_back({std::move(change), give_up_at, std::move(done)});
  look_at_ = context_->now();
}

void MemberControl::on_event(DecorationContext& context, const Event& event) {
  const bool matters = may_change<Membership>(event) ||
                       std::holds_alternative<LeaderChanged>(event) ||
                       std::holds_alternative<ClusterChanged>(event);
  const bool resumes = std::holds_alternative<Ejected>(event) && readiness_->has_paused();
  if (matters || resumes) look_at_ = context.now();
}

void MemberControl::on_message(DecorationContext& context, NodeId from,
                               std::span<const std::byte> bytes) {
  if (bytes.empty() || readiness_->is_asking()) look_at_ = context.now();
  readiness_->on_note(from, bytes);
}

void MemberControl::on_deadline(DecorationContext& context) {
  look_at_ = Timestamp::max();
  const Membership* const state = context.component<Membership>();
  if (state == nullptr) {
    readiness_->resume_at_once();
    for (Waiter& waiter : std::exchange(waiters_, {})) waiter.done(cannot_follow_change());
    if (context.replica().standing == Standing::kNoState) look_at_ = readiness_->tell_members();
    return;
  }
  if (!waiters_.empty()) look_at_waiters(membership::roster_of(context));
  const bool has_promotions = state->roster() != nullptr && !state->roster()->promotions.empty();
  const bool promotes = context.leader().is_self() && has_promotions;
  if (promotes && !is_promoting_) promote(*state);
  look_at_ = readiness_->tell_members(!has_promotions);
  look_at_ = std::min(look_at_, readiness_->resume());
  if (promotes || !waiters_.empty()) {
    look_at_ = std::min(look_at_, context.now().after(kLookInterval));
  }
}

void MemberControl::look_at_waiters(const Roster& roster) {
  for (Waiter& waiter : std::exchange(waiters_, {})) {
    std::vector<Promotion> own;
    std::ranges::copy_if(roster.promotions, std::back_inserter(own),
                         [&](const Promotion& each) { return waiter.change.adds(each.node); });
    const absl::StatusOr<Roster> again =
        waiter.change.applied_to(roster, true, context_->shares_addresses());
    const std::string pending = readiness_->why_pending(roster, own);
    if (!again.ok() || *again != roster) {
      waiter.done(
          absl::AbortedError("the change was recorded, but a later one has altered or undone it"));
    } else if (pending.empty()) {
      waiter.done(absl::OkStatus());
    } else if (context_->now() >= waiter.give_up_at) {
      waiter.done(absl::DeadlineExceededError("the change is recorded and continues; " + pending));
    } else {
      waiters_.push_back(std::move(waiter));
    }
  }
}

// If two voters come back from a forced removal, only both together may make a quorum.
void MemberControl::promote(const Membership& state) {
  const Roster roster = membership::roster_of(*context_);
  std::vector<Roster> candidates;
  Roster with_all = roster;
  for (const Promotion& promotion : roster.promotions) {
    if (readiness_->is_losing_vote(promotion.node, roster.cluster)) continue;
    candidates.push_back(membership::promoted(roster, promotion));
    with_all = membership::promoted(std::move(with_all), promotion);
  }
  if (candidates.size() > 1) candidates.push_back(std::move(with_all));
  for (Roster& next : candidates) {
    if (!refusal(next.cluster, Limits().members_max).empty()) continue;
    if (!readiness_->why_not_ready(next.cluster).empty()) continue;
    AppendRequest request =
        append_to<Membership>(Membership::Versioned{state.version() + 1, 0, std::move(next)});
    request.importance = Importance::kMaintainLeadership;
    request.retry = do_not_retry();
    request.done = [this](const auto&) { is_promoting_ = false; };
    is_promoting_ = true;
    return context_->append(std::move(request));
  }
}

void MemberControl::on_shut_down(DecorationContext& /*context*/) {
  context_ = nullptr;
  if (readiness_ != nullptr) readiness_->resume_at_once();
  look_at_ = Timestamp::max();
  for (Waiter& waiter : std::exchange(waiters_, {})) waiter.done(cannot_follow_change());
}

}  // namespace synod
