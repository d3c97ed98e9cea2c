#include "protocol/replica/intake.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <synod/probe.hpp>

namespace synod::protocol {

// A run goes into the queue as a whole, or else each of its entries is judged by itself.
[[gnu::flatten]] void Intake::take(Append&& append, Standing standing, const std::string& ejected) {
  if (append.run.empty() && append.entry.id.is_nil()) append.entry.id = shared_.prng.entry_id();
  const std::optional<AppendErrorKind> kind = refusal(append, standing);
  const bool is_whole = !kind.has_value() && is_uniform(append);
  QueuedRun run{std::move(append)};
  if (is_whole && proposer_.try_to_enqueue(run)) return;
  if (!run.append.run.empty()) return take_each(run, standing, ejected);
  const bool fetches = run.append.importance == Importance::kMaintainOrFetch;
  if (fetches && kind.has_value() && kind != AppendErrorKind::kShutDown) ask_a_peer();
  fail(run[0].id, kind.value_or(AppendErrorKind::kOverloaded), ejected);
}

bool Intake::is_too_large(const Entry& entry) const {
  return entry.payload.size() > shared_.options.limits.entry_bytes_max;
}

bool Intake::is_uniform(const Append& append) const {
  return std::ranges::all_of(append.run, [&](const Entry& entry) {
    return entry.kind == EntryKind::kState && !entry.id.is_nil() && !is_too_large(entry);
  });
}

[[gnu::noinline]] void Intake::take_each(QueuedRun& run, Standing standing,
                                         const std::string& ejected) {
  SYNOD_MARK("intake.splits-a-run");
  while (run.size() > 0) take(run.take_append(), standing, ejected);
}

std::optional<AppendErrorKind> Intake::refusal(const Append& append, Standing standing) const {
  if (shared_.is_shut_down) return AppendErrorKind::kShutDown;
  if (is_too_large(append.entries()[0])) return AppendErrorKind::kTooLarge;
  if (participant_.has_storage_trouble()) return AppendErrorKind::kStorage;
  if (!participant_.may_vote()) {
    // A node that lacks entries may be a member without knowing it.
    const bool is_outsider =
        standing != Standing::kLagging && !electorates_.welcomes(shared_.options.id);
    return is_outsider ? AppendErrorKind::kWrongNode : AppendErrorKind::kPassive;
  }
  if (!learner_.has_state()) return AppendErrorKind::kNoState;
  if (!participant_.may_campaign()) return AppendErrorKind::kWrongNode;
  if (append.rounds.last <= learner_.applied()) return AppendErrorKind::kRangeFull;
  const bool only_leading = append.importance != Importance::kGainLeadership;
  if (only_leading && !proposer_.leads()) return AppendErrorKind::kLost;
  return std::nullopt;
}

// Fetches the next round, which keeps this node in touch although it cannot append.
[[gnu::noinline]] void Intake::ask_a_peer() {
  const std::vector<NodeId>& others = sources_.all();
  if (others.empty()) return;
  const NodeId peer = others[static_cast<std::size_t>(shared_.prng.below(others.size()))];
  const RoundNum next = learner_.applied().next();
  shared_.outbox.send(peer, Fetch{shared_.prng.next(), next, next});
}

[[gnu::noinline]] void Intake::fail(const EntryId& id, AppendErrorKind kind,
                                    const std::string& ejected) {
  AppendError error{.kind = kind, .fate = Fate::kDidNotHappen};
  if (kind == AppendErrorKind::kPassive) error.detail = participant_.detail();
  if (kind == AppendErrorKind::kNoState) error.detail = ejected;
  if (kind == AppendErrorKind::kTooLarge) {
    error.detail = "the entry is longer than Limits::entry_bytes_max, " +
                   std::to_string(shared_.options.limits.entry_bytes_max) + " bytes";
  }
  shared_.outbox.event(AppendFailed{id, std::move(error)});
}

}  // namespace synod::protocol
