#include "node/state_rebuild.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include <synod/detail/snapshot_loader.hpp>

namespace synod {
namespace {

// The second replica needs no votes, and has the void rounds from its first records.
bool is_of_the_log(const Record& record) {
  return std::holds_alternative<AcceptedRecord>(record) ||
         std::holds_alternative<CommittedRecord>(record) ||
         std::holds_alternative<CommitMarkRecord>(record);
}

bool lacks_its_state(const ReplicaView& view) {
  return view.failure != nullptr && !view.failure->keeps_state &&
         view.snapshots.work != SnapshotWork::kLoading;
}

}  // namespace

struct StateRebuild::Job {
  RoundNum failed;  // The job ends at the round before.
  RoundNum from;    // Of the snapshot; 0: the initial state.
  bool is_retained = false;
  std::optional<SnapshotLoader> loader;
  IndiscriminateVoter voter;
  std::unique_ptr<protocol::Replica> replica;
};

StateRebuild::StateRebuild(const RunnerShared& shared, StorageDriver& driver, Runtime& runtime,
                           Storage& storage, StateMachine& state)
    : shared_(shared), driver_(driver), runtime_(runtime), storage_(storage), state_(state) {}

StateRebuild::~StateRebuild() = default;

template <class Work>
auto StateRebuild::while_needed(Work work) {
  return [this, weak = std::weak_ptr(job_), work = std::move(work)](auto&&... result) mutable {
    if (weak.expired()) return;
    if (!shared_.active()) return job_.reset();
    const ReplicaView view = shared_.replica->view();
    if (lacks_its_state(view) && view.failure->round == job_->failed)
      return work(std::forward<decltype(result)>(result)...);
    start_over();  // For a snapshot that is owed, or for another failure.
  };
}

void StateRebuild::start_over() {
  job_.reset();
  is_wanted_ = true;
  driver_.run_as_turn([] {});
}

bool StateRebuild::defers_snapshot() {
  if (!shared_.active() || !lacks_its_state(shared_.replica->view())) return false;
  is_wanted_ = owes_snapshot_ = true;
  return true;
}

void StateRebuild::on_ejected() {
  is_wanted_ = true;
  owes_retry_ = false;
  plan_retry();
}

// Each pause is as long as the failure is old, so it also outgrows the time that a rebuild takes.
// An entry that has ended the process is tried again only by a restart.
void StateRebuild::plan_retry() {
  constexpr Duration kShortestPause = std::chrono::seconds(3);
  // A state on disk needs no rebuild, and often only waits for space.
  const Duration longest_pause = std::chrono::seconds(state_.state_store() != nullptr ? 30 : 600);
  const std::shared_ptr<const StateFailure> failure = shared_.replica->view().failure;
  retry_at_ = Timestamp::max();
  if (failure == nullptr || failure->kind != FailureKind::kThrew) return;
  const Duration age = shared_.now.since(failure->since);
  retry_at_ = shared_.now.after(std::clamp(age, kShortestPause, longest_pause));
}

void StateRebuild::run_timers() {
  if (shared_.now < retry_at_) return;
  retry_at_ = Timestamp::max();
  is_wanted_ = owes_retry_ = true;
}

void StateRebuild::serve_waiters() {
  if (std::exchange(owes_snapshot_, false)) shared_.step(protocol::TakeSnapshot{true});
  if (!std::exchange(owes_retry_, false)) return;
  plan_retry();
  if (retry_at_ != Timestamp::max()) shared_.step(protocol::RetryEntry{});
}

void StateRebuild::begin() {
  const ReplicaView view = shared_.replica->view();
  const bool is_needed =
      lacks_its_state(view) && (owes_snapshot_ || owes_retry_ ||
                                std::ranges::binary_search(view.void_rounds, view.failure->round));
  if (!is_needed) {
    is_wanted_ = false;
    return serve_waiters();
  }
  const std::optional<SavedSnapshot>& saved = view.snapshots.saved;
  const RoundNum from = saved.has_value() ? saved->round : RoundNum(0);
  const bool is_retained =
      from == view.applied || shared_.replica->committed(from.next()).has_value();
  // A snapshot that is being saved replaces this one, and the storage may still lack entries.
  const bool is_ready = view.snapshots.work != SnapshotWork::kSaving &&
                        (is_retained || view.durably_applied == view.applied);
  if (!is_ready) return;
  is_wanted_ = false;
  job_ = std::make_shared<Job>();
  job_->failed = view.failure->round;
  job_->from = from;
  job_->is_retained = is_retained;
  if (saved.has_value()) job_->loader.emplace(state_, *saved);
  runtime_.post(while_needed([this] { load_snapshot(); }));
}

void StateRebuild::load_snapshot() {
  if (state_.state_store() != nullptr) return end("its database could not undo the entry");
  if (!job_->loader.has_value()) {
    return state_.reset() ? begin_replay() : end("it cannot make the initial state again");
  }
  if (job_->loader->is_done()) {
    return job_->loader->loaded().has_state ? begin_replay() : end("its snapshot does not load");
  }
  const SnapshotRange range =
      job_->loader->next(shared_.options.replica.limits.snapshot_part_bytes);
  storage_.read(range, while_needed([this](const absl::StatusOr<Payload>& read) {
                  if (!read.ok()) return end(std::string(read.status().message()));
                  job_->loader->add(read->bytes());
                  load_snapshot();
                }));
}

void StateRebuild::begin_replay() {
  const ReplicaView view = shared_.replica->view();
  ReplicaOptions options = shared_.options.replica;
  options.recording_bytes = 0;
  options.hold = EntryHold{job_->failed};
  protocol::Recovered recovered;
  SkipRecord earlier{view.void_rounds, {}};
  std::erase_if(earlier.voids, [this](RoundNum round) { return round >= job_->failed; });
  recovered.records = {GenesisRecord{*view.genesis}, std::move(earlier)};
  recovered.has_more_records = true;
  if (job_->loader.has_value()) {
    recovered.snapshot = job_->loader->loaded();
  } else {
    state_.set_version(view.genesis->version.state);
  }
  job_->replica = std::make_unique<protocol::Replica>(options, state_, job_->voter,
                                                      std::move(recovered), shared_.now);
  if (job_->is_retained) return replay_retained(job_->from.next());
  storage_.rewind_records() ? replay_stored() : end("its storage cannot read the records again");
}

void StateRebuild::replay_retained(RoundNum from) {
  constexpr std::uint64_t kRoundsAtOnce = 1024;
  if (from == job_->failed) return end_replay();
  const RoundNum to = std::min(from.plus(kRoundsAtOnce), job_->failed);
  RecordPart part;
  for (RoundNum round = from; round < to; round = round.next()) {
    std::optional<PlacedEntry> placed = shared_.replica->committed(round);
    // The node has dropped its oldest entries meanwhile. The next job reads the journal.
    if (!placed.has_value() && !shared_.replica->committed(job_->from.next())) return start_over();
    if (!placed.has_value()) return end("it lacks the entry of round " + to_string(round));
    part.records.emplace_back(CommittedRecord{*std::move(placed)});
  }
  part.records.emplace_back(CommitMarkRecord{to.previous()});
  job_->replica->replay(shared_.now, std::move(part));
  runtime_.post(while_needed([this, to] { replay_retained(to); }));
}

void StateRebuild::replay_stored() {
  storage_.read_records(while_needed([this](absl::StatusOr<RecordPart> part) {
    if (!part.ok()) return end(std::string(part.status().message()));
    std::erase_if(part->records, [](const Record& record) { return !is_of_the_log(record); });
    const bool is_last = std::exchange(part->is_last, false);
    if (is_last) part->records.emplace_back(CommitMarkRecord{job_->failed.previous()});
    job_->replica->replay(shared_.now, *std::move(part));
    is_last ? end_replay() : replay_stored();
  }));
}

void StateRebuild::end_replay() {
  const ReplicaView own = shared_.replica->view();
  const ReplicaView second = job_->replica->view();
  const bool has_state = second.failure != nullptr ? second.failure->keeps_state
                                                   : second.standing != Standing::kNoState;
  if (!has_state) return end(second.participation_detail);
  const bool is_same = second.applied == own.applied && second.log_digest == own.log_digest;
  end(is_same ? "" : "its journal lacks entries, or is damaged");
}

void StateRebuild::end(const std::string& failure) {
  const std::string round = to_string(job_->failed.previous());
  // If only a further attempt needs the state, the status already advises a restart.
  const bool is_awaited = owes_snapshot_ || std::ranges::binary_search(
                                                shared_.replica->view().void_rounds, job_->failed);
  job_.reset();
  if (!failure.empty() && state_.state_store() == nullptr) state_.drop();
  driver_.run_as_turn([&] {
    if (failure.empty()) {
      shared_.step(protocol::StateRebuilt{});
    } else if (is_awaited) {
      is_wanted_ = false;
      driver_.show(Warning{"this node cannot rebuild its state of round " + round + " (" + failure +
                           "): restart it once the next round is void"});
    }
    serve_waiters();
  });
}

}  // namespace synod
