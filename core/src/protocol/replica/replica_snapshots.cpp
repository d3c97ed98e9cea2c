// What a snapshot means for the other parts: sending, loading and installing one.
#include <utility>

#include <synod/probe.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::on(From from, const SnapshotRequest& request) {
  if (fetcher_.has_differed()) return shared_.outbox.send(from.first, SnapshotChunk{});
  // A node without a state fetches no entries, but only such an answer tells it of its removal.
  if (!electorates_.welcomes(from.first)) on(from, Fetch{0, RoundNum(1), RoundNum(0)});
  snapshots_.on(from.first, request);
}

void Replica::Implementation::on(const SnapshotRead& read) {
  if (read.receiver == NodeId(0)) return load(read);
  doorkeeper_.charge(read.receiver, read.range.size);
  if (snapshots_.sender().on(read)) snapshots_.want();
}

void Replica::Implementation::on(const PartSaved& saved) {
  snapshots_.on(saved);
  if (const auto& name = snapshots_.saver().saved()) learner_.snapshot_saved(name->round);
}

// The writes that were under way during the pause say nothing about the disk.
void Replica::Implementation::on(const SnapshotPaused& paused) {
  shared_.pace.forget_writes();
  snapshots_.saver().note_pause(paused.length);
}

void Replica::Implementation::load(const SnapshotRead& read) {
  if (!snapshots_.goes_on_loading(read.range.round)) return;
  if (read.range.offset == 0) leave_state_for(read.range.round);
  if (const std::optional<LoadedSnapshot> loaded = snapshots_.load(read.bytes)) install(*loaded);
}

void Replica::Implementation::leave_state_for(RoundNum snapshot) {
  calm_.reset();
  proposer_.step_down(StepDownReason::kLoadsSnapshot);
  // A hold may rest on two kills by chance, so it does not count against the program afterwards.
  if (failure_ != nullptr && failure_->kind != FailureKind::kThrew) learner_.resume();
  learner_.drop_state();
  clear_failure();
  ejected_ = "the node is loading the snapshot of round " + to_string(snapshot);
}

void Replica::Implementation::go_on_installing() {
  if (const std::optional<LoadedSnapshot> loaded = snapshots_.go_on_loading()) install(*loaded);
  StreamStager& stager = snapshots_.stager();
  if (stager.is_idle()) return;
  if (snapshots_.may_switch()) {
    leave_state_for(stager.round());
    stager.begin_switch();
  }
  if (const std::optional<LoadedSnapshot> switched = stager.end_switch()) install_stream(*switched);
}

// The database is now ahead of the journal, as after join_journal_to_store().
void Replica::Implementation::install_stream(const LoadedSnapshot& switched) {
  calm_.reset();
  if (!switched.has_state) {
    const std::string reason = "it cannot switch to the snapshot of round " +
                               to_string(switched.saved.round) + in_brackets(state_.fault()) +
                               ", and fetches another one";
    ejected_ = "the node dropped its state: " + reason;
    stop_serving();
    learner_.drop_state();
    return shared_.outbox.event(Ejected{learner_.applied(), reason});
  }
  const RoundNum journaled_to = learner_.journaled_to();
  if (!go_on_from(switched)) return;
  SYNOD_MARK("replica.switches-to-a-stream");
  learner_.hold_marks(journaled_to);
  snapshots_.switched();
  feeder_.restart(true);
  serve_installed_state();
}

void Replica::Implementation::on(From from, const SnapshotChunk& chunk) {
  if ((chunk.size > 0 || chunk.is_coming) && knows(from.first)) strangers_.reassure();
  if (!snapshots_.is_installing()) snapshots_.receiver().on(from.first, chunk);
}

void Replica::Implementation::on(const InstallSnapshot& install) {
  if (install.snapshot == nullptr) return;
  const Snapshot& snapshot = *install.snapshot;
  const auto head =
      is_sealed(snapshot.bytes) && !is_stub(snapshot) ? head_of(snapshot) : std::nullopt;
  if (const std::string why = snapshots_.saver().refusal_of_foreign(snapshot.round, head);
      !why.empty()) {
    return shared_.outbox.event(Warning{
        why + ": this node does not install it. Copy it again from a node of this cluster"});
  }
  // At once: an empty node could otherwise found another cluster while it saves the snapshot.
  founding_.adopt(head->membership.genesis);
  found();
  snapshots_.give(install.snapshot);
}

// H4: advances the applied state; promises and acceptances above the snapshot's round stay.
void Replica::Implementation::install(const LoadedSnapshot& loaded) {
  const RoundNum round = loaded.saved.round;
  calm_.reset();
  if (!go_on_from(loaded)) return;
  snapshots_.installed(loaded);
  // Also without a state: otherwise the storage would keep the records that the snapshot replaces.
  if (!learner_.is_replaying()) snapshots_.want_checkpoint(round);
  if (shared_.is_on_disk) feeder_.restart(false);
  if (!loaded.has_state || (shared_.is_on_disk && !state_.fault().empty())) {
    return drop_unusable_state(loaded);
  }
  serve_installed_state();
}

void Replica::Implementation::serve_installed_state() {
  const RoundNum round = learner_.applied();
  ejected_.clear();
  drop_state_if_misapplied();
  if (!learner_.has_state()) return;
  if (extend_window(window_.concurrency()) && !learner_.is_replaying())
    shared_.outbox.event(Installed{round});
}

// Takes over the head. False if the node must stop.
bool Replica::Implementation::go_on_from(const LoadedSnapshot& loaded) {
  const RoundNum round = loaded.saved.round;
  std::optional<SnapshotHead> head = decode_head(round, loaded.head);
  // Without the snapshot, the node would vote as if it had never seen those rounds.
  if (const std::string why = snapshots_.saver().refusal(round, head); !why.empty()) {
    violations_.report("the journal cannot be used: " + why);
    return false;
  }
  learner_.set_version(head->version);
  stop_if_too_old();
  if (violations_.any()) return false;
  if (acceptor_.accepted_end() > round.next()) SYNOD_MARK("replica.accepted-above-a-snapshot");
  founding_.adopt(head->membership.genesis);
  cluster_id_ = identity_of(shared_.options.cluster, head->membership.genesis);
  learner_.restart(round, head->digest, head->time_step, std::move(head->origins));
  learner_.set_attempts(head->attempts);
  timekeeper_.on_entry();
  clear_failure();
  electorates_.restart(round, head->membership);
  voids_.add(head->voided);
  learner_.take_voids();
  learner_.set_voided(std::move(head->voided));
  peers_.all_admitted();
  acceptor_.installed(round);
  fetcher_.installed();
  listener_.forget_applied(round);
  learner_.saw(round);
  return true;
}

void Replica::Implementation::drop_unusable_state(const LoadedSnapshot& loaded) {
  const std::string round = to_string(loaded.saved.round);
  if (loaded.saved.is_stub) {
    SYNOD_MARK("replica.stub-without-its-database");
    return eject("its journal needs a database of round " + round + " or later, but " +
                 (shared_.is_on_disk ? "the database is empty or older"
                                     : "this program keeps its state in memory"));
  }
  learner_.note_failure();
  eject("this program cannot read the state in the snapshot of round " + round +
        in_brackets(state_.snapshot_failure()) +
        ": delete nothing. If another release wrote it, start that release");
}

void Replica::Implementation::write_due_checkpoint() {
  if (const auto round = snapshots_.take_due_checkpoint()) journal_.write_checkpoint(*round);
}

}  // namespace synod::protocol
