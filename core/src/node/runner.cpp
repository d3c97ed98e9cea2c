#include "node/runner.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>
#include <synod/status.hpp>

namespace synod {
namespace {

// Keeps the runner's draws apart from those of the replica, which has the same seed.
constexpr std::uint64_t kRunnerStream = 0x52756e6e6572ull;

const IdentityRecord* identity_of(const std::vector<Record>& records) {
  return records.empty() ? nullptr : std::get_if<IdentityRecord>(&records.front());
}

}  // namespace

Runner::Runner(RunnerOptions options, Runtime& runtime, Storage& storage,
               Communicator& communicator, StateMachine& state, std::unique_ptr<Voter> voter,
               std::vector<std::unique_ptr<Decoration>> decorations)
    : options_(std::move(options)),
      runtime_(runtime),
      storage_(storage),
      communicator_(communicator),
      state_(state),
      voter_(voter != nullptr ? std::move(voter) : std::make_unique<IndiscriminateVoter>()),
      prng_(options_.replica.seed ^ kRunnerStream) {
  // The founding records these. The address book keeps the list as it was given.
  for (Member& founder : options_.replica.founders.members) {
    if (!communicator_.address_refusal(founder.address).empty()) founder.address.clear();
  }
  hooks_.reserve(decorations.size());
  for (std::unique_ptr<Decoration>& decoration : decorations) {
    if (decoration->wants_outcomes()) options_.replica.hashes_outcomes = true;
    auto context = std::make_unique<HookContext>(surroundings_, *decoration, hooks_.size());
    hooks_.add(std::move(decoration), std::move(context));
  }
}

Runner::~Runner() { stop_communicator(); }

// --- Life ----------------------------------------------------------------------------------------

void Runner::start(absl::AnyInvocable<void(absl::Status)> done) {
  SYNOD_CHECK(phase_ == Phase::kNew, "A runner is started once.");
  phase_ = Phase::kLoading;
  now_ = runtime_.now();
  start_done_ = std::move(done);
  runtime_.on_wake(lifetime_.guard([this] {
    armed_ = Timestamp::max();
    run_turn();
  }));
  storage_.load_in_parts(
      lifetime_.guard([this](absl::StatusOr<Loaded> result) { loaded(std::move(result)); }));
}

void Runner::loaded(absl::StatusOr<Loaded> loaded) {
  now_ = std::max(now_, runtime_.now());
  if (!loaded.ok()) {
    start_failed(loaded.status());
    return;
  }
  if (!loaded->detail.empty() && observer_) observer_(Warning{std::move(loaded->detail)});
  if (options_.recall) recall_earlier_runs(*loaded);
  store_ != nullptr ? open_store(*std::move(loaded)) : recover(*std::move(loaded), {});
}

void Runner::recall_earlier_runs(const Loaded& loaded) {
  const IdentityRecord* const identity =
      loaded.memory == MemoryKind::kIntact ? identity_of(loaded.records) : nullptr;
  EarlierRuns earlier =
      options_.recall({identity != nullptr ? identity->incarnation : Incarnation(),
                       loaded.was_closed, loaded.is_fresh});
  options_.replica.hold = std::move(earlier.hold);
  options_.replica.applied_before = earlier.applied_before;
  options_.replica.knows_all_applied = earlier.knows_all_applied;
}

// `recovered` has what a state on disk starts from, unless it loads the snapshot.
void Runner::recover(Loaded loaded, protocol::Recovered recovered) {
  if (loaded.memory != MemoryKind::kIntact) {
    // The clock keeps two starts of one configuration from minting the same incarnation (H1).
    prng_ = Prng(prng_.next() ^ mix(static_cast<std::uint64_t>(now_.microseconds())));
    do {
      options_.replica.incarnation = Incarnation(prng_.next());
    } while (options_.replica.incarnation == Incarnation());
    if (loaded.memory == MemoryKind::kDamaged) {
      recovered.records = std::move(loaded.records);
      recovered.records.insert(recovered.records.begin(), ReplacementRecord{});
    }
    remember_identity(std::move(recovered));
    return;
  }
  const IdentityRecord* identity = identity_of(loaded.records);
  if (identity == nullptr || identity->incarnation == Incarnation()) {
    start_failed(absl::DataLossError("the storage is intact, but contains no identity of a node"));
    return;
  }
  options_.replica.incarnation = identity->incarnation;
  const Doubt doubt = options_.replica.doubt;
  options_.replica.relies_on_freshness = doubt == Doubt::kUnlessFresh && loaded.is_fresh;
  options_.replica.may_have_forgotten =
      doubt != Doubt::kNever && !options_.replica.relies_on_freshness;
  storage_work_.recover(loaded);
  recovered.records = std::move(loaded.records);
  recovered.has_more_records = loaded.has_more_records;
  recovered.loss = loaded.loss;
  if (!loaded.snapshot || recovered.snapshot) return begin(std::move(recovered));
  load_state(SnapshotLoader(state_, *loaded.snapshot), std::move(recovered));
}

void Runner::load_state(SnapshotLoader loader, protocol::Recovered recovered) {
  if (loader.is_done()) {
    recovered.snapshot = loader.loaded();
    return begin(std::move(recovered));
  }
  const SnapshotRange range = loader.next(options_.replica.limits.snapshot_part_bytes);
  if (stop_wanted_ && range.offset > 0) {
    return start_failed(absl::CancelledError("the node was shut down while it loaded its state"));
  }
  storage_.read(
      range, lifetime_.guard([this, loader = std::move(loader), recovered = std::move(recovered)](
                                 absl::StatusOr<Payload> read) mutable {
        if (!read.ok()) return start_failed(read.status());
        loader.add(read->bytes());
        after_store([this, loader = std::move(loader), recovered = std::move(recovered)]() mutable {
          load_state(std::move(loader), std::move(recovered));
        });
      }));
}

// The identity must be durable before the first message leaves. Otherwise the node could forget an
// incarnation with which the others found the cluster, and would count as lost from the start.
void Runner::remember_identity(protocol::Recovered recovered) {
  const auto batch = std::make_shared<WriteBatch>();
  batch->records.push_back(IdentityRecord{options_.replica.incarnation});
  for (const Record& record : recovered.records) batch->records.push_back(record);
  auto kept = std::make_shared<protocol::Recovered>(std::move(recovered));
  // The completion keeps the batch alive while the storage writes it.
  auto done = lifetime_.guard([this, batch, kept](absl::Status status) {
    status.ok() ? begin(std::move(*kept)) : start_failed(std::move(status));
  });
  if (storage_.write(*batch, std::move(done)) == WriteStart::kWritten) {
    begin(std::move(*kept));
  }
}

void Runner::start_failed(absl::Status status) {
  if (absl::IsResourceExhausted(status)) {
    status = absl::ResourceExhaustedError(
        "the storage lacks space or file descriptors: provide them, and start the node again (" +
        std::string(status.message()) + ")");
  }
  failure_ = status;
  phase_ = Phase::kFailed;
  turn([] {});
  if (start_done_) {
    std::exchange(start_done_, nullptr)(std::move(status));
  }
}

void Runner::begin(protocol::Recovered recovered) {
  now_ = std::max(now_, runtime_.now());
  voter_ = hooks_.wrap(std::move(voter_));
  options_.replica.may_change_incarnation = communicator_.can_become();
  const bool has_more_records = recovered.has_more_records;
  recovered.has_more_records = has_more_records || store_ != nullptr;
  replaying_ = std::make_unique<protocol::Replica>(options_.replica, state_, *voter_,
                                                   std::move(recovered), now_);
  if (has_more_records) return replay();
  store_ != nullptr ? end_replay() : run();
}

void Runner::replay() {
  storage_.read_records(lifetime_.guard([this](absl::StatusOr<RecordPart> part) {
    if (!part.ok()) return start_failed(part.status());
    now_ = std::max(now_, runtime_.now());
    storage_work_.recover(part->records);
    const bool is_last = part->is_last;
    part->is_last = is_last && store_ == nullptr;
    replaying_->replay(now_, *std::move(part));
    if (!is_last) return catch_up_with_journal([this] { replay(); });
    store_ != nullptr ? end_replay() : run();
  }));
}

// A state on disk has yet to apply the last records.
void Runner::end_replay() {
  catch_up_with_journal([this] {
    replaying_->replay(now_, {.records = {}, .is_last = true});
    run();
  });
}

void Runner::run() {
  replica_ = std::move(replaying_);
  observe_each_entry(observes_each_entry_);
  options_.replica.incarnation = replica_->incarnation();
  if (!replica_->violation().empty()) {
    return start_failed(absl::FailedPreconditionError(replica_->violation()));
  }
  if (options_.watched != nullptr) options_.watched->note_applied(replica_->view().applied);
  appends_.start();
  if (store_ != nullptr) storage_work_.expect_stubs();
  storage_work_.start_scrubbing();
  state_.set_piece_timer([this] { return slices_.has_time(); });
  phase_ = Phase::kRunning;
  communicator_started_ = true;
  communicator_.start({options_.replica.cluster, options_.replica.id, options_.replica.incarnation},
                      *this);
  belong();
  communicator_.reach(addresses_.members());
  busy_ = true;
  hooks_.start();
  busy_ = false;
  stepped_ = true;
  if (start_done_) {
    std::exchange(start_done_, nullptr)(absl::OkStatus());
  }
  run_turn();
}

// The node must send nothing more: it cannot record its votes, or cannot trust its own data. It
// keeps its state for inspection.
void Runner::fail(absl::Status status) {
  if (shared_.has_ended()) {
    return;
  }
  phase_ = Phase::kFailed;
  failure_ = std::move(status);
}

void Runner::shut_down(absl::AnyInvocable<void()> done) {
  if (done) {
    stop_done_.push_back(std::move(done));
  }
  stop_wanted_ = true;
  schedule_turn();
}

void Runner::begin_stopping() {
  phase_ = Phase::kStopping;
  step(protocol::ShutDown{});
  take_output();
  hooks_.shut_down();
  end_waiters();
  storage_work_.want_all();
}

AppendError Runner::refusal() const {
  return {.kind = AppendErrorKind::kShutDown,
          .fate = Fate::kDidNotHappen,
          .detail = std::string(failure_.message())};
}

// Ends whatever waits, once, in the turn in which the node failed.
void Runner::end_failed() {
  if (phase_ != Phase::kFailed || std::exchange(failure_told_, true)) {
    return;
  }
  hooks_.shut_down();
  end_waiters();
  report_stopped(failure_);
}

void Runner::progress_stopping() {
  end_failed();
  if (phase_ == Phase::kStopping && storage_work_.is_finished()) {
    phase_ = Phase::kStopped;
    report_stopped(absl::OkStatus());
  }
  if (phase_ == Phase::kNew && stop_wanted_) {
    phase_ = Phase::kStopped;
  }
  if (shared_.has_ended()) {
    storage_work_.snapshot_callers().stop();
    leaving_.clear();
  }
  if (stop_wanted_ && shared_.has_ended()) {
    stop_communicator();
    for (auto& done : std::exchange(stop_done_, {})) {
      runtime_.post([done = std::move(done)]() mutable { done(); });
    }
  }
}

void Runner::stop_communicator() {
  if (std::exchange(communicator_started_, false)) {
    communicator_.stop();
  }
}

void Runner::report_stopped(absl::Status status) {
  if (!std::exchange(stop_reported_, true) && stop_observer_) {
    runtime_.post([observe = std::move(stop_observer_), status = std::move(status)]() mutable {
      observe(std::move(status));
    });
  }
}

}  // namespace synod
