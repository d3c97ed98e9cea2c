#include "read_detour.hpp"

#include <algorithm>
#include <utility>

#include <synod/limits.hpp>
#include <synod/retry.hpp>
#include <synod/status.hpp>

namespace synod::delegation {
namespace {

// Whether a phase-1 quorum has a working link to this node, and has spoken within `time`. It only
// chooses between two safe ways to read.
bool hears_quorum(const ReplicaView& view, const std::vector<PeerStatus>& peers, Duration time) {
  if (view.cluster == nullptr) return false;
  std::uint64_t total = 0;
  std::uint64_t heard = 0;
  for (const Member& member : view.cluster->members) {
    if (!member.roles.accept) continue;
    const auto peer = std::ranges::find(peers, member.id, &PeerStatus::id);
    const bool answers =
        member.id == view.id
            ? view.participation == Participation::kActive
            : peer != peers.end() && peer->link == PeerLink::kUp && peer->heard_ago <= time;
    total += member.weight;
    heard += answers ? member.weight : 0;
  }
  return heard >= view.cluster->policy.sizes(total).phase1;
}

}  // namespace

ReadVerdict ReadDetour::on_read(DecorationContext& context, ReadRequest& request) {
  const Leader leader = context.leader();
  if (request.only_by_lease || leader.is_self()) return ReadVerdict::kProceed;
  // The replica has a limit of its own, and an error for it.
  if (waiting_.size() >= Limits().reads_max) return ReadVerdict::kProceed;
  const Ticket ticket = ++last_;
  // In the replica, the reads that barriers have served would add up to Limits::reads_max.
  const bool takes = is_cut_off_ && leader.is_known();
  waiting_[ticket] = {std::move(request.done), takes, request.deadline};
  if (takes) {
    due_ = std::min(due_, barrier_.has_value() ? request.deadline : context.now());
    return ReadVerdict::kTaken;
  }
  asking_[ticket] = context.now();
  const Timestamp look_at = context.now().after(patience_);
  due_ = waiting_.size() == 1 ? look_at : std::min(due_, look_at);
  request.done = [this, ticket](const absl::Status& status) { on_answer(ticket, status); };
  return ReadVerdict::kProceed;
}

// A state that is new enough for one read is new enough for all that began earlier.
void ReadDetour::on_answer(Ticket ticket, const absl::Status& status) {
  asking_.erase(ticket);
  is_cut_off_ = is_cut_off_ && !status.ok() && !asking_.empty();
  if (status.ok()) return end_up_to(ticket, status);
  auto read = waiting_.extract(ticket);
  if (!read.empty() && read.mapped().done) read.mapped().done(status);
}

void ReadDetour::end_up_to(Ticket last, const absl::Status& status) {
  while (!waiting_.empty() && waiting_.begin()->first <= last) {
    auto read = waiting_.extract(waiting_.begin());
    if (read.mapped().done) read.mapped().done(status);
  }
  if (barrier_.has_value() && barrier_->last <= last) {
    barrier_.reset();
    due_ = Timestamp();
  }
}

void ReadDetour::on_event(const Event& event) {
  if (!barrier_.has_value()) return;
  if (const auto* applied = std::get_if<Applied>(&event)) {
    if (applied->placed.entry.id != barrier_->id) return;
    barrier_->is_applied = true;
    due_ = Timestamp();
  } else if (std::holds_alternative<LeaderChanged>(event)) {
    due_ = barrier_->send_at = Timestamp();
  }
}

std::optional<AppendRequest> ReadDetour::on_deadline(DecorationContext& context) {
  const Timestamp now = context.now();
  const ReplicaView view = context.replica();
  settle_barrier(view);
  due_ = now.after(patience_);
  expire(now);
  const Duration waited = asking_.empty() ? Duration() : now.since(asking_.begin()->second);
  is_cut_off_ = waited >= patience_ && !hears_quorum(view, context.peers(), waited);
  if (!is_needed() || !view.leader.is_known()) return std::nullopt;
  if (!barrier_.has_value()) barrier_ = {EntryId{{}, draw_id(context) | 1}, last_};
  const bool is_due = barrier_->send_at <= now;
  if (is_due) barrier_->send_at = now.after(patience_);
  due_ = std::min(due_, barrier_->send_at);
  if (!is_due) return std::nullopt;
  AppendRequest noop;
  noop.entry.id = barrier_->id;
  noop.importance = Importance::kMaintainLeadership;
  noop.deadline = now.after(10 * patience_);
  noop.retry = do_not_retry();
  return noop;
}

// The node may have dropped its state in the turn in which it applied the barrier.
void ReadDetour::settle_barrier(const ReplicaView& view) {
  if (!barrier_.has_value() || !barrier_->is_applied) return;
  const Ticket last = barrier_->last;
  barrier_.reset();
  if (view.standing != Standing::kNoState) end_up_to(last, absl::OkStatus());
}

// The replica ends the reads that it knows, with a better reason.
void ReadDetour::expire(Timestamp now) {
  for (auto next = waiting_.begin(); next != waiting_.end();) {
    const auto place = next++;
    if (!place->second.is_taken) continue;
    if (place->second.deadline > now) {
      due_ = std::min(due_, place->second.deadline);
    } else if (auto read = waiting_.extract(place); read.mapped().done) {
      read.mapped().done(to_status(
          {.kind = AppendErrorKind::kDeadline,
           .fate = Fate::kDidNotHappen,
           .detail =
               "this node reaches no quorum, and the leader did not answer the forwarded read"}));
    }
  }
  if (waiting_.empty()) barrier_.reset();
}

bool ReadDetour::is_needed() const {
  return std::ranges::any_of(
      waiting_, [this](const auto& read) { return is_cut_off_ || read.second.is_taken; });
}

void ReadDetour::shut_down() {
  end_up_to(last_, to_status({.kind = AppendErrorKind::kShutDown, .fate = Fate::kDidNotHappen}));
}

}  // namespace synod::delegation
