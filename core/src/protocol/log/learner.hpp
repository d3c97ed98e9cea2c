// The committed entries: learned in any order, applied in order, kept a while for nodes that lag.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include <synod/event.hpp>
#include <synod/hash.hpp>
#include <synod/message.hpp>
#include <synod/state_machine.hpp>

#include "protocol/log/leap.hpp"
#include "protocol/log/origins.hpp"
#include "protocol/shared/ahead_budget.hpp"
#include "protocol/shared/run_table.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Lets the entry of `round` act on the table of origins, and on the last step of time. Returns why
// the state does not apply it, if so: built-in entries take effect here.
[[nodiscard]] std::optional<SkipReason> skip_reason(Origins& origins, RoundNum& time_step,
                                                    RoundNum round, const Entry& entry,
                                                    bool is_void = false);

// The first of `voids` that a state of `round` has applied, although it is void; 0 if there is
// none. `voided` are the rounds that the state has passed as void.
[[nodiscard]] RoundNum first_misapplied(const std::vector<RoundNum>& voids, RoundNum round,
                                        const std::vector<RoundNum>& voided);

// Invariants: rounds are applied in order and without a hole (I7); a round never has two committed
// entries (I1); the commit mark passes a round only when the journal durably holds its committed
// entry (H18).
class Learner {
 public:
  Learner(Shared& shared, StateMachine& state) : shared_(shared), state_(state), origins_(0) {}

  [[nodiscard]] RoundNum applied() const { return applied_; }
  // The node has the committed entries of all rounds up to this one, or has applied them. Without a
  // state, or with one on disk, it may lie far above applied().
  [[nodiscard]] RoundNum settled_to() const { return applies_at_once() ? applied_ : known_to(); }
  // Applied, and durably so.
  [[nodiscard]] RoundNum durably_applied() const { return durably_applied_; }
  // The same, and the journal knows of it; a database may be further. Other nodes end or erase
  // their copies on this word (H20).
  [[nodiscard]] RoundNum journaled_to() const {
    return holds_marks() ? journaled_before_ : durably_applied_;
  }
  // Whether the node has a state that takes entries.
  [[nodiscard]] bool has_state() const { return use_ == StateUse::kApplies; }
  // The same, or it keeps one that cannot take the next entry.
  [[nodiscard]] bool keeps_state() const { return use_ != StateUse::kDropped; }
  [[nodiscard]] bool is_below_floor() const { return applied_ < shared_.floor; }
  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] static std::uint64_t digest_after(std::uint64_t digest, RoundNum round,
                                                  const Entry& entry) {
    return mix(digest ^ mix(round.value() ^ hash_of(entry.id)));
  }
  // The sum of print_of_attempt(). Only a state on disk adds to it, so nodes can differ.
  [[nodiscard]] std::uint64_t attempts() const { return attempts_; }
  void set_attempts(std::uint64_t attempts) { attempts_ = attempts; }
  // Whether the journal durably holds the committed entry of `round`. Requires: a state on disk.
  [[nodiscard]] bool is_durable(RoundNum round) const {
    const HeldRun* const run = log_.find(round);
    return run != nullptr && run->sequence <= durable_sequence_;
  }
  // The run with the committed entry of `round`, applied or not. Null if it is unknown or dropped.
  [[nodiscard]] const PlacedRun* settled(RoundNum round) const { return log_.find(round); }
  // The same, with the rounds after it for which the answer is the same.
  [[nodiscard]] RunTable::Stretch settled_from(RoundNum round) const { return log_.from(round); }
  // The lowest applied round whose entry is kept, or applied().next() if none is.
  [[nodiscard]] RoundNum retained_from() const { return retained_from_; }
  // Bytes of memory: for some entries, for the retained entries, and for all ever applied.
  [[nodiscard]] static std::uint64_t cost(const Entry& entry) { return entry.payload.size() + 128; }
  [[nodiscard]] static std::uint64_t cost(std::span<const Entry> entries) {
    std::uint64_t bytes = 0;
    for (const Entry& entry : entries) bytes += cost(entry);
    return bytes;
  }
  [[nodiscard]] std::uint64_t retained_bytes() const { return retained_bytes_; }
  [[nodiscard]] std::uint64_t applied_bytes() const { return applied_bytes_; }
  // Of the committed entries that a state on disk has not applied; 0 for other states.
  [[nodiscard]] std::uint64_t unapplied_bytes() const { return unapplied_bytes_; }
  // Committed entries that wait for a round before them.
  [[nodiscard]] bool has_pending() const { return pending_ > 0; }
  // Beyond the highest round that is known to be committed.
  [[nodiscard]] RoundNum end() const {
    return log_.end() > applied_ ? log_.end() : applied_.next();
  }

  // The highest round that this node has seen in use, committed or not.
  [[nodiscard]] RoundNum highest_seen() const { return highest_seen_; }
  void saw(RoundNum round) { highest_seen_ = std::max(highest_seen_, round); }

  enum class Learned { kNew, kKnown, kTooFar, kContradiction };
  struct Verdict {
    Learned learned;
    RoundNum end;  // It holds for the rounds up to this one, and for at least one.
  };
  // Compares the rounds [from, to) of `run` with the log, as far as they have one verdict. After
  // kNew, the caller must keep() those rounds.
  [[nodiscard]] Verdict admit(const PlacedRun& run, RoundNum from, RoundNum to, bool is_accepted);
  // `held_by` is the sequence of the output whose AcceptedRecord contains the entries. If there is
  // none, the learner writes them as lazy records.
  // `holder` is the acceptor's run with these entries, if the caller has it.
  void keep(const PlacedRun& run, const std::optional<std::uint64_t>& held_by,
            const HeldRun* holder = nullptr);
  // Both steps, for a run of one round.
  [[nodiscard]] Learned learn(const PlacedRun& one, const std::optional<std::uint64_t>& held_by);

  // The round to apply next. 0 if its entry is unknown, or if there is no state.
  [[nodiscard]] RoundNum next() const {
    const RoundNum round = applied_.next();
    return has_state() && settled(round) != nullptr ? round : RoundNum(0);
  }
  // Rounds from next() on. If there are several, their entries are of the state, have consecutive
  // numbers of one origin, and all take effect, unless one is skipped for its key.
  struct Plan {
    RoundNum end;
    Origins::Admission admission;  // Of no entry: the state does not get it.
  };
  // `entries` are those from next() on. The plan holds until apply() fails, skips a round, or has
  // done it.
  [[nodiscard]] Plan plan(std::span<const Entry> entries);
  // What has become of a round.
  struct Step : AppliedRun::Detail {
    std::optional<SkipReason> skipped = {};
  };
  // Applies a stretch of `entries`, from the first on. It ends with an outcome that is kept,
  // and before an entry with another tag. `step` is about its last round. Requires: the
  // entries are of the plan, from next() on.
  // If an entry raises the version beyond this program's, its round stays unapplied, and the node
  // must stop. If the state fails, that round stays unapplied too, and has had no effect here.
  [[nodiscard]] RunApplied apply(const Plan& plan, std::span<const Entry> entries, Step& step);
  // The node must not apply a later round now: it has pledged that, ReplicaOptions::hold says so,
  // a later record of the replay may void the round, or the node must leap first.
  [[nodiscard]] RoundNum last_allowed() const;
  // Whether ReplicaOptions::hold names next().
  [[nodiscard]] bool is_held() const;
  // Until the next call, last_allowed() is at most `round`.
  void limit_replay(RoundNum round) { replay_limit_ = round; }
  // Looks whether the log ends with a leap. If so, that is pending until the next restart().
  void look_for_leap();
  [[nodiscard]] const std::optional<Leap>& leap() const { return leap_; }

  // The void rounds. They follow Shared::skips, but not while a state on disk works on a batch.
  [[nodiscard]] bool is_void(RoundNum round) const {
    return !voids_.empty() && round <= voids_.back() && std::ranges::binary_search(voids_, round);
  }
  [[nodiscard]] bool has_all_voids() const { return voids_.size() == shared_.skips.voids.size(); }
  void take_voids() { voids_ = shared_.skips.voids; }
  // The applied rounds that were void. They belong to the state, as the table of origins does.
  [[nodiscard]] const std::vector<RoundNum>& voided() const { return voided_; }
  void set_voided(std::vector<RoundNum> voided) { voided_ = std::move(voided); }
  [[nodiscard]] RoundNum misapplied() const { return first_misapplied(voids_, applied_, voided_); }

  // Records up to `sequence` are durable; may let the commit mark rise.
  void written(std::uint64_t sequence);
  // Records the commit mark, up to which a replay may apply entries. Call it once a turn. A change
  // of members waits until the marks have reached `awaited`.
  void emit_mark(RoundNum awaited = {});
  [[nodiscard]] RoundNum marked() const { return marked_; }
  // The journal lacks applied rounds above `journaled_to`, so it gets no mark until a snapshot
  // replaces them.
  void hold_marks(RoundNum journaled_to = RoundNum(0)) {
    marks_wait_for_ = applied_;
    journaled_before_ = journaled_to;
  }
  [[nodiscard]] bool holds_marks() const { return marks_wait_for_ != RoundNum(0); }
  void snapshot_saved(RoundNum round) {
    if (round >= marks_wait_for_) marks_wait_for_ = RoundNum(0);
  }
  void refresh_gaps();
  [[nodiscard]] const std::vector<GapRange>& gaps() const { return gaps_; }
  // Keeps the entries from `needed_from` on, whatever the limits say.
  void forget_old(RoundNum needed_from);
  void trim() { log_.trim(); }

  [[nodiscard]] Version version() const { return version_; }
  // The last round in which this process saw the version rise; 0: none.
  [[nodiscard]] RoundNum upgraded_in() const { return upgraded_in_; }
  // From the genesis map, or from a snapshot.
  void set_version(Version version) { version_ = version; }

  [[nodiscard]] StateHealth health() const {
    if (has_failed_) return StateHealth::kFailed;
    return has_state() ? StateHealth::kSound : StateHealth::kMissing;
  }
  // A snapshot from another node repairs the state, but not the program.
  void note_failure() { has_failed_ = true; }
  void drop_state();
  // The state machine is as it was after applied(), but must get no entry until resume().
  void keep_state();
  void resume();
  // How many origins may have a row, as the genesis map says. Requires: nothing is applied.
  void found(std::uint64_t origins_max) {
    if (applied_ == RoundNum(0)) origins_ = Origins(origins_max);
  }
  [[nodiscard]] const Origins& origins() const { return origins_; }
  [[nodiscard]] RoundNum time_step() const { return time_step_; }
  // Of the sessions and the components of the state; max() if no time-out runs.
  [[nodiscard]] Duration shortest_timeout() const;
  [[nodiscard]] EntryFate fate_of(const EntryId& id) const {
    return id.origin.round > applied_ ? EntryFate::kOpen : origins_.fate_of(id);
  }
  // Goes on from a snapshot after `round`, which the storage holds; `digest` is its log's.
  void restart(RoundNum round, std::uint64_t digest, RoundNum time_step, Origins origins);
  // The learner writes nothing during the replay. Afterwards all applied rounds are durable.
  void begin_replay() { replaying_ = true; }
  [[nodiscard]] bool is_replaying() const { return replaying_; }
  // Drops old entries, as forget_old() does. The journal's commit mark has reached `mark`.
  void forget_replayed(RoundNum mark);
  // The snapshot of `round` is lost. The learner takes no entry up to it, and needs a later state.
  void lose_snapshot(RoundNum round);
  // Keeps these applied entries, which end at the round of the last restart().
  void retain(RunTable entries, RoundNum last);
  void end_replay();
  // For a checkpoint with a snapshot of `round`, records the mark and every later committed entry
  // that no acceptance holds. Requires: the learner retains these entries.
  void write_anew(RoundNum round, const std::function<bool(RoundNum)>& accepted);

 private:
  enum class StateUse : std::uint8_t { kApplies, kKept, kDropped };

  // Whether the node applies the next entries before the turn ends.
  [[nodiscard]] bool applies_at_once() const { return has_state() && !shared_.is_on_disk; }
  // The last round before the first gap.
  [[nodiscard]] RoundNum known_to() const;
  // The first round above applied() that the log can hold.
  [[nodiscard]] RoundNum open_from() const { return std::max(applied_.next(), log_.first()); }
  // The end of the new rounds from `from` on, up to `to`, for which the limits leave room.
  [[nodiscard]] RoundNum take_room(const PlacedRun& run, RoundNum from, RoundNum to, bool is_free);
  // Within the oldest run and below `end`, forgets up to `least`, and on while too many bytes stay.
  void forget_from_run(RoundNum least, RoundNum end);
  void warn_of_sessions(const Entry& entry);
  // Returns the outcome that a session waits for.
  [[nodiscard]] std::optional<Payload> keep_outcome(const Entry& entry, bool is_of_session);
  // How many of `entries` one step may apply. Requires: the first does not raise the version.
  [[nodiscard]] static std::size_t size_of_stretch(const Plan& plan,
                                                   std::span<const Entry> entries);
  [[nodiscard]] RunApplied give_to_state(const Plan& plan, std::span<const Entry> entries,
                                         Step& step);
  [[nodiscard]] RunApplied upgrade(const Plan& plan, const Entry& entry, Step& step);
  void count_applied(std::span<const Entry> entries);
  [[nodiscard]] std::uintptr_t address_of_expiring() const;
  void pass_over(const Entry& entry, Step& step);
  // The next round that ReplicaOptions::hold names; max() if there is none.
  [[nodiscard]] RoundNum held_round() const;
  [[nodiscard]] Duration longest_wait() const;
  [[nodiscard]] Duration wait_of_mark(RoundNum mark) const;

  Shared& shared_;
  StateMachine& state_;
  RoundNum time_step_;  // The last step of time.
  Origins origins_;
  Version version_;
  RoundNum upgraded_in_;
  bool refuses_sessions_ = false;
  RunTable log_;
  AheadBudget ahead_;  // For entries that no acceptance holds.
  RoundNum applied_;
  RoundNum highest_seen_;
  // All rounds up to it are known. Unless they are applied at once, it keeps up, so settled_to()
  // walks no log.
  RoundNum ready_to_;
  RoundNum retained_from_ = RoundNum(1);
  std::uint64_t retained_bytes_ = 0;
  std::uint64_t applied_bytes_ = 0;
  std::uint64_t unapplied_bytes_ = 0;
  std::uint64_t pending_ = 0;
  StateUse use_ = StateUse::kApplies;
  bool has_failed_ = false;
  bool replaying_ = false;
  std::uint64_t digest_ = 0;
  std::uint64_t attempts_ = 0;
  std::vector<GapRange> gaps_;
  bool gaps_stale_ = false;
  RoundNum replay_limit_ = RoundNum::max();
  std::optional<Leap> leap_;
  std::vector<RoundNum> voids_;
  std::vector<RoundNum> voided_;

  // Durability of what was applied.
  std::uint64_t durable_sequence_ = 0;
  RoundNum marked_;  // The last mark handed out.
  std::uint64_t mark_sequence_ = 0;
  RoundNum mark_in_flight_;  // The mark of mark_sequence_.
  RoundNum last_mark_;
  std::uint64_t last_mark_sequence_ = 0;
  RoundNum durably_applied_;
  RoundNum marks_wait_for_;    // A snapshot of this round; 0: none.
  RoundNum journaled_before_;  // Counts while the marks wait.

  SYNOD_RECORDED(time_step_, origins_, version_, upgraded_in_, refuses_sessions_, log_, ahead_,
                 applied_, highest_seen_, ready_to_, retained_from_, retained_bytes_,
                 applied_bytes_, pending_, use_, has_failed_, replaying_, digest_, gaps_,
                 gaps_stale_, durable_sequence_, marked_, mark_sequence_, mark_in_flight_,
                 last_mark_, last_mark_sequence_, durably_applied_, marks_wait_for_,
                 journaled_before_, unapplied_bytes_, replay_limit_, voids_, voided_, attempts_,
                 leap_);
};

}  // namespace synod::protocol
