#include <synod/decorations/snapshots.hpp>

#include <algorithm>
#include <tuple>
#include <vector>

#include <synod/fields.hpp>

namespace synod {
namespace {

// The node sends this many notes per `notice`, because the network may lose some.
constexpr int kClaimsInNotice = 4;

// The sender's snapshot is due.
struct Claim {
  bool is_saving = false;
  RoundNum saved;  // The round of its last one.

  static auto fields(auto& m) { return std::tie(m.is_saving, m.saved); }
};

bool changes_state(const Applied& applied) {
  const EntryKind kind = applied.placed.entry.kind;
  return !applied.skipped.has_value() &&
         (kind == EntryKind::kState || kind == EntryKind::kComponent);
}

}  // namespace

void Snapshots::set_options(Options options) {
  options_ = options;
  options_.notice = std::max<Duration>(options_.notice, std::chrono::milliseconds(kClaimsInNotice));
  options_.patience = std::max(options_.patience, options_.notice);
}

// The rounds that the node has replayed count as entries. Otherwise a node that restarts often
// would never reach the count.
void Snapshots::on_start(DecorationContext& context) {
  const ReplicaView view = context.replica();
  id_ = view.id;
  saved_ = view.snapshots.saved.value_or(SavedSnapshot{}).round;
  if (view.applied > saved_) on_changed(view.applied, view.applied.above(saved_), context.now());
}

void Snapshots::on_event(DecorationContext& context, const Event& event) {
  if (const auto* const applied = std::get_if<Applied>(&event)) {
    if (!changes_state(*applied)) return;
    on_changed(applied->placed.round, 1, context.now());
    unsaved_bytes_ += applied->placed.entry.payload.size();
  } else if (const auto* const taken = std::get_if<SnapshotTaken>(&event)) {
    saving_since_.reset();
    taken->snapshot.has_value() ? on_saved(taken->snapshot->round, context.now())
                                : on_failed(context.now());
  } else if (const auto* const installed = std::get_if<Installed>(&event)) {
    on_saved(installed->round, context.now());
  }
}

void Snapshots::on_changed(RoundNum round, std::uint64_t entries, Timestamp now) {
  if (unsaved_ == 0) unsaved_since_ = now;
  unsaved_ += entries;
  changed_ = round;
}

// The entries that the node applied while it saved are not in the snapshot. They count with the
// mean size.
void Snapshots::on_saved(RoundNum round, Timestamp now) {
  saved_ = round;
  const std::uint64_t left = changed_ > round ? std::min(unsaved_, changed_.above(round)) : 0;
  unsaved_bytes_ = left > 0 ? unsaved_bytes_ / unsaved_ * left : 0;
  unsaved_ = left;
  unsaved_since_ = now;
  waiting_since_.reset();
}

// Its last snapshot stays the oldest, so without a pause this node would always go first.
void Snapshots::on_failed(Timestamp now) {
  rests_until_ = now.after(options_.patience);
  waiting_since_.reset();
}

void Snapshots::on_message(DecorationContext& context, NodeId from,
                           std::span<const std::byte> bytes) {
  Claim claim;
  if (!from_bytes(bytes, claim)) return;
  if (claim.is_saving || std::tie(claim.saved, from) < std::tie(saved_, id_)) {
    yields_until_ = context.now().after(options_.notice);
  }
}

Timestamp Snapshots::due_at() const {
  if (unsaved_ == 0) return Timestamp::max();
  if (options_.entries > 0 && unsaved_ >= options_.entries) return unsaved_since_;
  if (options_.bytes > 0 && unsaved_bytes_ >= options_.bytes) return unsaved_since_;
  return options_.interval > Duration::zero() ? unsaved_since_.after(options_.interval)
                                              : Timestamp::max();
}

Timestamp Snapshots::deadline() const {
  if (!saving_since_.has_value()) return std::max(due_at(), rests_until_);
  // A node whose disk hangs falls silent, and the others go on in their order.
  return rests_until_ < saving_since_->after(options_.patience) ? rests_until_ : Timestamp::max();
}

void Snapshots::on_deadline(DecorationContext& context) {
  rests_until_ = context.now().after(options_.notice / kClaimsInNotice);
  if (saving_since_.has_value() || wait_for_turn(context)) tell_others(context);
}

bool Snapshots::wait_for_turn(DecorationContext& context) {
  const Timestamp now = context.now();
  const ReplicaView view = context.replica();
  if (view.snapshots.work == SnapshotWork::kSaving) {  // The core or a caller has begun one.
    saving_since_ = now;
    return true;
  }
  if (view.snapshots.work != SnapshotWork::kNone || view.standing == Standing::kNoState) {
    waiting_since_.reset();
    return false;
  }
  waiting_since_ = waiting_since_.value_or(now);
  if (now >= std::max(waiting_since_->after(options_.notice), yields_until_)) {
    saving_since_ = now;
    context.take_snapshot();
  }
  return true;
}

void Snapshots::tell_others(DecorationContext& context) const {
  std::vector<NodeId> others;
  for (const PeerStatus& peer : context.peers()) others.push_back(peer.id);
  context.send(others, to_payload(Claim{saving_since_.has_value(), saved_}).bytes());
}

}  // namespace synod
