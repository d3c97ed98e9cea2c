// Where an append enters the protocol. It joins the proposer's queue, or fails at once and then has
// no effect.
#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

bool is_too_large(const Entry& entry, const Limits& limits) {
  return entry.payload.size() > limits.entry_bytes_max;
}

// Whether the verdict on a run's first entry holds for the others, and they may share a place in
// the queue.
bool is_uniform(const Append& append, const Limits& limits) {
  return std::ranges::all_of(append.run, [&limits](const Entry& entry) {
    return entry.kind == EntryKind::kState && !entry.id.is_nil() && !is_too_large(entry, limits);
  });
}

// The operator must be able to remove a member that will not return, and to upgrade.
bool is_write(const Entry& entry) {
  return entry.kind == EntryKind::kState || (entry.kind == EntryKind::kComponent &&
                                             entry.tag != kMembershipTag && !entry.is_upgrade());
}

}  // namespace

// A run goes into the queue as a whole, or else each of its entries is judged by itself.
[[gnu::flatten]] void Replica::Implementation::on(Append&& append) {
  if (append.run.empty() && append.entry.id.is_nil()) append.entry.id = shared_.prng.entry_id();
  const std::optional<AppendErrorKind> refusal = refusal_of(append);
  const bool is_whole = !refusal.has_value() && is_uniform(append, shared_.options.limits);
  QueuedRun run{std::move(append)};
  if (is_whole && proposer_.waiting().try_to_enqueue(run)) return;
  run.append.run.empty() ? refuse(run.append, refusal) : append_each(run);
}

[[gnu::noinline]] void Replica::Implementation::append_each(QueuedRun& run) {
  SYNOD_MARK("intake.splits-a-run");
  while (run.size() > 0) on(run.take_append());
}

std::optional<AppendErrorKind> Replica::Implementation::refusal_of(const Append& append) const {
  if (shared_.is_shut_down) return AppendErrorKind::kShutDown;
  if (is_too_large(append.entries()[0], shared_.options.limits)) return AppendErrorKind::kTooLarge;
  if (participant_.has_storage_trouble()) return AppendErrorKind::kStorage;
  if (removal_.is_shut_out()) return AppendErrorKind::kWrongNode;
  if (!may_vote()) {
    // A node that lacks entries may be a member without knowing it.
    const bool is_outsider =
        standing_ != Standing::kLagging && !electorates_.welcomes(shared_.options.id);
    return is_outsider ? AppendErrorKind::kWrongNode : AppendErrorKind::kPassive;
  }
  if (!serves() || learner_.leap().has_value()) return AppendErrorKind::kNoState;
  if (!participant_.may_campaign()) return AppendErrorKind::kWrongNode;
  if (reconfiguration_.holds_writes(learner_.applied().next()) && is_write(append.entries()[0]))
    return AppendErrorKind::kNoQuorum;
  if (append.rounds.last <= learner_.applied()) return AppendErrorKind::kRangeFull;
  const bool only_leading = append.importance != Importance::kGainLeadership;
  if (only_leading && !proposer_.leads()) return AppendErrorKind::kLost;
  return std::nullopt;
}

// Fails an append of one entry. Without a `refusal`, the queue was full.
[[gnu::noinline]] void Replica::Implementation::refuse(const Append& append,
                                                       std::optional<AppendErrorKind> refusal) {
  const AppendErrorKind kind = refusal.value_or(AppendErrorKind::kOverloaded);
  const bool fetches = append.importance == Importance::kMaintainOrFetch && refusal.has_value() &&
                       kind != AppendErrorKind::kShutDown;
  if (fetches && !sources_.all().empty()) {
    // Fetching the next round keeps this node in touch, although it cannot append.
    const NodeId peer = sources_.all()[shared_.prng.below(sources_.all().size())];
    const RoundNum next = learner_.applied().next();
    shared_.outbox.send(peer, Fetch{shared_.prng.next(), next, next});
  }
  AppendError error{.kind = kind, .fate = Fate::kDidNotHappen};
  if (kind == AppendErrorKind::kPassive) error.detail = participant_.detail();
  if (kind == AppendErrorKind::kNoState) error.detail = ejected_;
  if (kind == AppendErrorKind::kNoQuorum) error.detail = reconfiguration_.why_writes_wait();
  if (kind == AppendErrorKind::kTooLarge) {
    error.detail = "the entry is longer than Limits::entry_bytes_max, " +
                   std::to_string(shared_.options.limits.entry_bytes_max) + " bytes";
  }
  shared_.outbox.event(AppendFailed{append.entry.id, std::move(error)});
}

}  // namespace synod::protocol
