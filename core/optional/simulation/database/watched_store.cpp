#include "simulation/database/watched_store.hpp"

#include <string>
#include <variant>

#include "simulation/check/crash_report.hpp"
#include "simulation/feed/feed_checker.hpp"

namespace synod::simulation {

std::unique_ptr<StateMachine> WatchedStore::make_machine() {
  std::unique_ptr<DiskMachine> machine = make_disk_machine(
      WatchedDatabase::fit(stage_.reference.state().make_type()),
      std::make_unique<WatchedDatabase>(database_, stage_.reference, stage_.checker, process_,
                                        std::bind_front(&WatchedStore::on_open, this)));
  auto lanes = std::make_unique<SimulatedLanes>(stage_.scheduler, lane_, database_);
  lanes_ = lanes.get();
  machine->set_lanes(std::move(lanes));
  machine_ = machine.get();
  return machine;
}

void WatchedStore::attach(WatchedState& state) {
  state_ = &state;
  state.set_store(*this, [this](RoundNum round, const std::optional<Payload>& outcome) {
    stage_.reference.compare(process_, round, outcome);
  });
}

void WatchedStore::report(const std::string& what) const {
  stage_.checker.violation("I26", "node " + to_string(process_) + " " + what);
}

void WatchedStore::read(Duration timeout, absl::AnyInvocable<void(const DiskReading&)> function,
                        absl::AnyInvocable<void(absl::Status)> done) {
  auto call = [function = std::move(function)](const DiskReading& reading) mutable {
    function({reading.round, reading.state, WatchedDatabase::behind(reading.view)});
  };
  machine_->read(timeout, std::move(call), std::move(done));
}

void WatchedStore::close(Work done) {
  if (is_closed_) return done();
  on_closed_.push_back(std::move(done));
  if (on_closed_.size() > 1) return;
  life()->close([this] {
    is_closed_ = true;
    for (Work& each : std::exchange(on_closed_, {})) each();
  });
}

// --- The start.

void WatchedStore::on_open(const HeadRows& rows) {
  using enum SimulatedDatabase::Trust;
  if (database_.is_foreign()) return;
  opened_at_ = round_of(rows);
  was_distrusted_ = rows.contains(kDistrustRow);
  was_damaged_ = database_.damage() == SimulatedDatabase::Damage::kFound;
  // The node may forget a verdict until it has acted on it.
  if (database_.trust() == kDistrusted && !was_distrusted_) database_.set_trust(kSound);
  if (stage_.trace != nullptr) {
    stage_.trace("opens its database at r" + to_string(opened_at_) +
                 (rows.contains(kFieldsRow) ? "" : ", without a state") +
                 (was_distrusted_ ? ", distrusted" : ""));
  }
  if (rows.contains(kFieldsRow)) {
    state_->resumes_at(static_cast<StateVersion>(ByteReader(rows.at(kFieldsRow).bytes()).u32()));
  }
  if (opened_at_ <= journal_to_) return;
  // A fault has left the journal behind the database.
  if (database_.may_not_fit && stage_.feeds != nullptr)
    stage_.feeds->allow_gaps(process_, opened_at_);
  stage_.checker.on_state_loaded(process_);
  stage_.checker.on_installed(process_, opened_at_);
}

void WatchedStore::on(const Started& started) {
  if (database_.is_foreign()) return report("starts with a database that is not its own");
  // It tells others that it holds the database's round durably, and acts on the mark of distrust.
  // A damaged database need not sync, because the node uses nothing of it.
  const bool is_given_up = was_damaged_ && database_.has_failed_a_sync;
  if (database_.was_left_dirty() && !is_given_up)
    report("starts from commits that a loss of power would take");
  if (database_.trust() == SimulatedDatabase::Trust::kCondemned && state_->has_resumed() &&
      started.standing != Standing::kNoState) {
    report("starts from a database that it has found wrong");
  }
}

// --- The journal.

void WatchedStore::on_record(const Record& record, bool is_new) {
  if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
    for (const PlacedEntry& placed : entries_of(accepted->run)) {
      held_.emplace(placed.round, fingerprint(placed.entry));
    }
  } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
    held_.emplace(committed->placed.round, fingerprint(committed->placed.entry));
  } else if (const auto* const mark = std::get_if<CommitMarkRecord>(&record)) {
    if (is_new && !has_holes_) check_mark(mark->round);
  }
}

// H18. The database may be lost, and then the journal must stand alone.
void WatchedStore::check_mark(RoundNum mark) {
  for (; journal_to_ < mark && stage_.checker.ok(); journal_to_ = journal_to_.next()) {
    const RoundNum round = journal_to_.next();
    if (held_.contains({round, fingerprint(stage_.reference.entry_of(round))})) continue;
    report("marks r" + to_string(mark) + " as committed, but its journal lacks r" +
           to_string(round));
  }
}

void WatchedStore::prepare(std::vector<StoreStep> steps) {
  for (const auto& [round, entry, skipped, wants_digest] : steps) {
    CrashReport::name_entry(round, entry);
    if (!held_.contains({round, fingerprint(entry)})) {
      report("gives its database r" + to_string(round) + " before its journal holds that");
    }
    if (!skipped.has_value() && !state_->versions().newest.includes(version_of(entry))) {
      stage_.checker.violation("I23", "node " + to_string(process_) + " gives its state r" +
                                          to_string(round) +
                                          ", which its program does not support");
    }
  }
  state_->poison(steps);
  store().prepare(std::move(steps));
}

// --- Losing the state.

void WatchedStore::distrust() {
  database_.set_trust(SimulatedDatabase::Trust::kDistrusted);
  store().distrust();
}

void WatchedStore::on_sent(const Message& message) {
  using enum SimulatedDatabase::Trust;
  const auto* const chunk = std::get_if<protocol::SnapshotChunk>(&message);
  if (chunk != nullptr && chunk->is_coming) ++wishes_for_whole_;
  const bool asks = std::holds_alternative<protocol::SnapshotRequest>(message);
  if (asks && database_.trust() == kDistrusted) database_.set_trust(kCondemned);
}

// Neither a crash nor an error that will pass may cost the state.
void WatchedStore::on(const Ejected& ejected, bool may_be_damaged) {
  const auto says = [&](std::string_view words) { return ejected.reason.contains(words); };
  const bool does_not_fit = says("needs a database") || (says("is not whole") && !was_distrusted_);
  const bool has_failed = says("has failed") || says("cannot read") || says("database is damaged");
  // An entry that lacks space for seconds fails, but the database stays as it was before the entry.
  const bool is_kept = ejected.failure != nullptr && ejected.failure->keeps_state;
  if ((says(kPassingError) && !is_kept) ||
      (does_not_fit && !database_.may_not_fit && !may_be_damaged) ||
      (has_failed && !says(kLastingError) && !state_->has_shown_defect())) {
    report("loses its state, and no fault gave it a reason: " + ejected.reason);
  }
}

// A node also reports a snapshot that it has saved already.
void WatchedStore::on(const SavedSnapshot& taken) {
  const bool is_damaged = database_.damage() == SimulatedDatabase::Damage::kFound;
  if (taken.is_stub && is_damaged && taken.round > database_.soundly_synced_to) {
    report("shortens its journal to r" + to_string(taken.round) + " for a damaged database");
  }
  if (taken.is_stub) database_.may_not_fit = is_damaged;
  if (taken.is_stub || std::exchange(whole_round_, taken.round) == taken.round) return;
  if (wishes_for_whole_-- > 0) return;
  report("saves a whole snapshot of r" + to_string(taken.round) + " without a peer or a backup");
}

void WatchedStore::on_event(const Event& event, bool may_be_damaged) {
  if (const auto* const started = std::get_if<Started>(&event)) {
    whole_round_ = started->applied;
    on(*started);
  } else if (const auto* const ejected = std::get_if<Ejected>(&event)) {
    on(*ejected, may_be_damaged);
  } else if (const auto* const fetched = std::get_if<SnapshotFetched>(&event)) {
    whole_round_ = fetched->snapshot.round;
  } else if (const auto* const taken = std::get_if<SnapshotTaken>(&event)) {
    if (taken->snapshot.has_value()) on(*taken->snapshot);
  }
}

}  // namespace synod::simulation
