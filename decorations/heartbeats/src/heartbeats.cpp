#include <synod/decorations/heartbeats.hpp>

#include <algorithm>

#include <synod/probe.hpp>
#include <synod/retry.hpp>

namespace synod {

void Heartbeats::on_start(DecorationContext& context) { begin_silence(context); }

void Heartbeats::begin_silence(DecorationContext& context) {
  silent_since_ = context.now();
  const std::uint64_t permille_max = 10 * std::min<std::uint64_t>(options_.jitter_percent, 50);
  early_permille_ = static_cast<std::int64_t>(context.prng().below(permille_max + 1));
}

// A change of leader does not end a silence. Otherwise frequent changes would prolong it for ever.
void Heartbeats::on_event(DecorationContext& context, const Event& event) {
  if (std::holds_alternative<Applied>(event) || std::holds_alternative<Installed>(event)) {
    silent_since_ = context.now();
  } else if (std::holds_alternative<LeaderChanged>(event)) {
    leader_ = context.leader();
  }
}

Timestamp Heartbeats::deadline() const {
  const Duration interval = leader_.is_self() ? options_.leader_interval : options_.interval;
  if (is_under_way_ || !leader_.is_known() || interval <= Duration::zero()) return Timestamp::max();
  return silent_since_.after(interval - interval / 1000 * early_permille_);
}

void Heartbeats::on_deadline(DecorationContext& context) {
  if (context.replica().is_resting) {
    silent_since_ = Timestamp::max();  // Until the next entry.
  } else if (leader_.is_self()) {
    append(context);
  } else {
    ask_leader(context);
  }
}

void Heartbeats::ask_leader(DecorationContext& context) {
  SYNOD_MARK("heartbeats.asks-for-the-next-round");
  Bytes note;
  ByteWriter(note).u64(context.replica().applied.value());
  const NodeId leader = leader_.id();
  context.send(std::span(&leader, 1), note);
  begin_silence(context);
}

// A node that has applied less than the leader needs no heartbeat: the core fetches the rest. So
// one heartbeat answers all nodes that ask, and a late copy of a note has no effect.
void Heartbeats::on_message(DecorationContext& context, NodeId /*from*/,
                            std::span<const std::byte> bytes) {
  ByteReader in(bytes);
  const RoundNum applied(in.u64());
  if (!in.done() || !leader_.is_self() || is_under_way_) return;
  if (applied >= context.replica().applied) append(context);
}

void Heartbeats::append(DecorationContext& context) {
  SYNOD_MARK("heartbeats.leader-appends-a-no-op");
  AppendRequest heartbeat;
  heartbeat.entry = make_entry();
  heartbeat.importance = Importance::kMaintainLeadership;
  heartbeat.retry = do_not_retry();
  heartbeat.done = [this, &context](const absl::StatusOr<AppendReceipt>& /*result*/) {
    is_under_way_ = false;
    begin_silence(context);
  };
  is_under_way_ = true;
  ++appended_;
  context.append(std::move(heartbeat));
}

Entry Heartbeats::make_entry() const {
  try {
    return options_.make_entry ? options_.make_entry() : Entry();
  } catch (...) {
    return {};
  }
}

}  // namespace synod
