#include "protocol/replica/intake.hpp"

#include <utility>
#include <vector>

namespace synod::protocol {

[[gnu::flatten]] void Intake::take(Append&& append, Standing standing, const std::string& ejected) {
  if (append.entry.id.is_nil()) append.entry.id = shared_.prng.entry_id();
  const EntryId id = append.entry.id;
  if (shared_.is_shut_down) return fail(id, AppendErrorKind::kShutDown, ejected);
  if (const auto kind = refusal(append, standing)) {
    if (append.importance == Importance::kMaintainOrFetch) ask_a_peer();
    return fail(id, *kind, ejected);
  }
  if (!proposer_.enqueue(std::move(append))) fail(id, AppendErrorKind::kOverloaded, ejected);
}

std::optional<AppendErrorKind> Intake::refusal(const Append& append, Standing standing) const {
  if (append.entry.payload.size() > shared_.options.limits.entry_bytes_max) {
    return AppendErrorKind::kTooLarge;
  }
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
