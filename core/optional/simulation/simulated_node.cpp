#include "simulation/simulated_node.hpp"

#include <algorithm>
#include <utility>

#include <synod/hash.hpp>

#include "protocol/recording/recorder.hpp"
#include "simulation/database/watched_store.hpp"
#include "simulation/feed/feed_checker.hpp"

namespace synod::simulation {
namespace {

// Small, so that a run fills many segments: as in production, a snapshot is due after some of them.
constexpr std::uint64_t kSegmentBytes = 8u << 10;

// The clients report these events themselves, in more detail.
bool is_told_by_clients(Happening happening) {
  return happening == Happening::kAppendFailed || happening == Happening::kReadAnswered ||
         happening == Happening::kReadFailed;
}

// Whether the event reports diverged states. No fault changes a state, so each alarm is a bug.
bool is_alarm(const Event& event) {
  const bool may_be =
      std::holds_alternative<Ejected>(event) || std::holds_alternative<Warning>(event);
  const auto says = [&](const char* words) {
    return describe(event).find(words) != std::string::npos;
  };
  return may_be && (says("the digests of round") || says("state never wanted") ||
                    says("the outcomes differ"));
}

}  // namespace

SimulatedNode::SimulatedNode(World& world, NodeId id, std::uint64_t seed, ClockDrift drift,
                             Site site)
    : world_(world),
      id_(id),
      site_(std::move(site)),
      prng_(seed),
      drift_(drift),
      moods_(prng_.fork()),
      limits_(world.options.replica.limits),
      disk_(prng_.fork()),
      disk_owner_(id) {
  disk_.set_sector_bytes(128);  // Small sectors suit the small segments.
  world_.network.add(site_.place, lane_);
  if (world_.options.on_disk) make_database(seed);
}

SimulatedNode::~SimulatedNode() {
  world_.scheduler.end_life(lane_);
  life_.reset();
}

bool SimulatedNode::ready() const { return life_ != nullptr && life_->ready; }

RunnerOptions SimulatedNode::runner_options() {
  RunnerOptions options;
  options.replica = world_.options.replica;
  options.replica.cluster = world_.name;
  options.replica.id = id_;
  options.replica.cluster_id = told_;
  options.replica.limits = limits_;
  if (world_.cluster.find(id_) != nullptr) options.replica.founders = world_.cluster;
  options.replica.peers = peers_;
  // A cluster of one sets this only for its first start, never for a directory that became empty
  // (H21).
  options.replica.found_alone = world_.cluster.members.size() == 1 && founds_alone_;
  if (world_.founds_on_command) options.replica.found = Found::kOnCommand;
  options.replica.seed = prng_.next();
  if (world_.vary_options) world_.vary_options(options.replica);
  derive_from_rests(options.replica);
  if (needs_doubt_) options.replica.doubt = Doubt::kUnlessFresh;
  // In most runs a node that has lost nothing waives, as its operator would have it do: the
  // liveness checks leave it without a vote to spare.
  options.replica.doubt_patience =
      needs_doubt() || world_.is_patient ? Duration::max() : options.replica.campaign_timeout;
  options.replica.snapshot_every_bytes = world_.options.snapshot_every_bytes;
  options.recall = [this, held = std::exchange(held_, {})](const FoundStorage& found) {
    if (found.is_new()) notes_ = {.knows_all_applied = true};
    if (!found.is_new() && !found.is_fresh) notes_.knows_all_applied = false;
    EarlierRuns earlier = notes_;
    if (held != RoundNum(0)) earlier.hold = {held, FailureKind::kDied, "simulated death"};
    return earlier;
  };
  return options;
}

// The operator lists the present members when it sets a node up, and never updates that list.
void SimulatedNode::list_members() {
  peers_.clear();
  const bool is_founder = world_.cluster.find(id_) != nullptr;
  for (const Member& member : world_.checker.newest_cluster().members) {
    const bool is_listed = is_founder && world_.cluster.find(member.id) != nullptr;
    if (member.id != id_ && !is_listed) peers_.push_back(member.id);
  }
}

bool SimulatedNode::lists(NodeId peer) const { return std::ranges::contains(peers_, peer); }

void SimulatedNode::start() {
  if (memory_ == Incarnation(0)) list_members();
  ++lives_;
  replay_at_ = 0;
  stopped_ = absl::OkStatus();
  counts_at_start_ = disk_.counts();
  warned_of_losses_ = false;
  world_.tell(Happening::kStarts, site_.place, "starts");
  world_.checker.on_started(process());
  world_.network.add(site_.place, lane_);  // Reclaim the place from any guest.
  life_ = std::make_unique<Life>();
  life_->runtime = std::make_unique<SimulatedRuntime>(world_.scheduler, lane_, drift_);
  open_files();
  life_->journal =
      std::make_unique<Journal>(*life_->files, JournalOptions{world_.name, id_, kSegmentBytes});
  life_->space.emplace(disk_, kSegmentBytes);
  WatchedStorage::Tell tell;
  if (world_.tracing()) tell = [this](Moment moment) { this->tell(std::move(moment)); };
  life_->storage = std::make_unique<WatchedStorage>(
      *life_->journal, world_.checker, *life_->space, id_, process(), std::move(tell),
      std::bind_front(&SimulatedNode::on_memory, this));
  life_->storage->on_write(std::bind_front(&WatchedFiles::expect, life_->files.get()));
  life_->state = std::make_unique<WatchedState>(
      make_state(), world_.checker, process(), world_.has_fixed_members,
      [this](RoundNum round, const Entry& entry, std::optional<SkipReason> skipped) {
        on_applied(round, entry, skipped);
      });
  if (world_.has_fixed_window) life_->state->fix_window();
  life_->state->set_defect(defect_);
  life_->state->set_poison(world_.poison);
  if (world_.program)
    life_->state->support(world_.program(id_, life_->state->versions()), world_.versions_needed);
  life_->communicator = std::make_unique<WatchedCommunicator>(
      world_.network.connect(site_.place, site_.list), world_.checker);
  if (is_on_disk()) {
    life_->store->attach(*life_->state);
    life_->communicator->listen(std::bind_front(&WatchedStore::on_sent, life_->store.get()));
  }
  make_runner();
}

void SimulatedNode::add_feed(std::vector<std::unique_ptr<Decoration>>& decorations) {
  std::unique_ptr<FeedSource> feed = world_.make_feed(process(), lives_);
  has_late_feed_ = has_late_feed_ || feed == nullptr;
  if (feed == nullptr) return;
  feed->attach(*life_->journal);
  decorations.push_back(std::move(feed));
}

void SimulatedNode::make_runner() {
  const SimulationOptions& options = world_.options;
  std::vector<std::unique_ptr<Decoration>> decorations;
  if (options.decorations) decorations = options.decorations(id_);
  if (world_.feeds != nullptr) add_feed(decorations);
  for (const auto& each : decorations) life_->decorations.push_back(each.get());
  if (decoration("delegation") != nullptr) world_.has_delegation = true;
  life_->runner = std::make_unique<Runner>(
      runner_options(), *life_->runtime, *life_->storage, *life_->communicator, *life_->state,
      std::make_unique<MoodyVoter>(
          options.voter ? options.voter(id_) : std::make_unique<IndiscriminateVoter>(), moods_),
      std::move(decorations));
  life_->sessions.emplace(*life_->runner);
  life_->upgrades.emplace(*life_->runner);
  life_->runner->on_event([this](const Event& event) { on_event(event); });
  life_->runner->on_stopped([this](absl::Status status) {
    if (world_.tracing())
      world_.tell(Happening::kStops, site_.place, "stopped: " + status.ToString());
    stopped_ = std::move(status);
    life_->upgrades->stop();
  });
  life_->runner->start([this](const absl::Status& status) {
    if (status.ok()) {
      life_->ready = true;
      check_doubt();
    } else {
      if (world_.tracing()) {
        world_.tell(Happening::kStops, site_.place, "does not start: " + status.ToString());
      }
      stopped_ = status;
    }
  });
}

Decoration* SimulatedNode::decoration(std::string_view name) const {
  const auto found = std::ranges::find(life_->decorations, name, &Decoration::name);
  return found == life_->decorations.end() ? nullptr : *found;
}

Incarnation SimulatedNode::memory() const {
  return ready() ? life_->runner->view().incarnation : memory_;
}

void SimulatedNode::end_life() {
  memory_ = memory();
  applying_ = false;
  standing_still_ = false;
  world_.scheduler.end_life(lane_);
  life_->communicator->stop();
}

void SimulatedNode::destroy_life() {
  life_.reset();
  if (database_ != nullptr) database_->process_ended();
}

void SimulatedNode::crash() {
  world_.tell(Happening::kCrashes, site_.place, "crashes: what was not synced is lost, in part");
  end_life();
  notes_ = {};
  disk_.crash(prng_);
  destroy_life();
  if (database_ != nullptr) database_->lose_power();
}

void SimulatedNode::tell(Moment moment) const {
  moment.node = site_.place;
  world_.tell(std::move(moment));
}

void SimulatedNode::lose_power() {
  if (up()) return crash();
  notes_ = {};
  disk_.crash(prng_);
  if (database_ != nullptr) database_->lose_power();
}

void SimulatedNode::pause(bool clock_too) {
  world_.tell(Happening::kPauses, site_.place,
              clock_too ? "is suspended, its clock too" : "stands still");
  standing_still_ = true;
  world_.scheduler.pause(lane_);
  if (clock_too) life_->runtime->stop_clock();
}

void SimulatedNode::resume() {
  if (standing_still_) world_.tell(Happening::kResumes, site_.place, "goes on");
  standing_still_ = false;
  if (!applying_) world_.scheduler.resume(lane_);
  if (!up()) return;
  life_->runtime->start_clock();
  drift_ = life_->runtime->drift();
}

void SimulatedNode::see(NodeId node, Presence presence) {
  world_.scheduler.at(world_.scheduler.now(), lane_,
                      [this, node, presence] { life_->communicator->sees(node, presence); });
}

void SimulatedNode::retire() {
  if (!ready() || !in_service_) return;
  in_service_ = false;
  world_.trace(site_.place, "is removed, and shuts down");
  shut_down([this] {
    // Deferred, so that the runner is not destroyed inside its own callback.
    world_.scheduler.at(world_.scheduler.now(), lane_, [this] {
      world_.tell(Happening::kRetires, site_.place, "is retired");
      end_life();
      destroy_life();
    });
  });
}

void SimulatedNode::kill() {
  world_.tell(Happening::kCrashes, site_.place, "is killed: what it wrote stays");
  end_life();
  world_.network.close_connections(site_.place, id_);
  disk_.kill(prng_);
  destroy_life();
}

void SimulatedNode::end_process() {
  world_.tell(Happening::kCrashes, site_.place, "ends, and closes its journal");
  end_life();
  world_.network.close_connections(site_.place, id_);
  destroy_life();
}

// The trap springs inside of a turn: from then on the node writes nothing and says nothing, and its
// life ends as soon as the turn is over.
void SimulatedNode::crash_midway(std::uint64_t operations, TrapMoment moment,
                                 absl::AnyInvocable<void()> crashed) {
  auto end = [this, life = lives_, crashed = std::move(crashed)]() mutable {
    if (life_ == nullptr || lives_ != life) return;
    crash();
    crashed();
  };
  disk_.set_trap(operations, moment, [this, end = std::move(end)]() mutable {
    if (life_ == nullptr) return;  // It is ending anyway.
    world_.trace(site_.place, "is about to crash");
    life_->communicator->stop();
    world_.scheduler.at(world_.scheduler.now(), std::move(end));
  });
}

void SimulatedNode::replace_disk(const SimulatedDisk::Image& image, NodeId owner) {
  if (image.empty()) {
    world_.tell(Happening::kWiped, site_.place, "loses its disk");
  } else if (world_.tracing()) {
    world_.tell(Happening::kDiskFault, site_.place, "gets a disk of node " + to_string(owner));
  }
  disk_owner_ = owner;
  if (image.empty()) memory_ = Incarnation(0);
  disk_.become(image);
  ledger_ = {};
  replace_journal_of_database(image.empty() && owner == id_);
}

void SimulatedNode::roll_back(const OwnVolume& volume) {
  world_.trace(site_.place, "gets a volume of its own");
  disk_owner_ = id_;
  loss_expected_ = loss_expected_ || volume.may_be_damaged;
  has_late_feed_ = has_late_feed_ || volume.has_late_feed;
  disk_.roll_back(volume.files);
  ledger_ = volume.ledger;
  replace_journal_of_database(false);
}

// --- Memory --------------------------------------------------------------------------------------

// A node may discard its memory only if a fault damaged it. A node that mistook a torn tail for rot
// would lose its memory in every power failure.
void SimulatedNode::on_memory(MemoryKind kind, bool has_loss) {
  const bool damaged = kind == MemoryKind::kDamaged || has_loss;
  world_.tell(damaged ? Happening::kDiskFault : Happening::kNote, site_.place,
              has_loss                      ? "has a damaged memory, and knows its loss"
              : kind == MemoryKind::kIntact ? "remembers"
              : damaged                     ? "has a damaged memory"
                                            : "has no memory");
  if (kind != MemoryKind::kIntact && has_memory_ && !loss_expected_) {
    world_.checker.violation("I9", "node " + to_string(id_) + " gave its memory up without need");
  }
  if (kind != MemoryKind::kIntact && life_->must_keep_its_memory) {
    world_.checker.violation(
        "I9", "node " + to_string(id_) + " gave its memory up for damage that it must repair");
  }
  if (damaged && world_.poison.has_a_past()) ++world_.damaged_starts_in_old_age;
  if (has_loss && !loss_expected_) {
    world_.checker.violation("I9", "node " + to_string(id_) + " lost entries without damage");
  }
  if (damaged && damage_ == Damage::kUnseen) {
    ++world_.damage.detected;
    damage_ = Damage::kDetected;
  }
  has_memory_ = kind == MemoryKind::kIntact;
  if (has_memory_) return;
  // As after a wipe, the snapshot that the database was loading has gone with the journal.
  if (damaged) replace_journal_of_database(/*is_wiped=*/false);
  if (world_.feeds != nullptr) world_.feeds->on_emptied(process());
  // The identity of the next memory is the first thing that becomes durable.
  life_->storage->on_first_durable([this] {
    has_memory_ = true;
    loss_expected_ = false;
  });
}

void SimulatedNode::check_doubt() {
  if (!needs_doubt() || view().incarnation != forgetful_) return;
  world_.checker.violation("I5", "node " + to_string(id_) + " has lost votes, and is sure of them");
}

bool SimulatedNode::stopped_for_cause() const {
  const DiskCounts& now = disk_.counts();
  const DiskCounts& then = counts_at_start_;
  const std::string text(stopped_.message());
  const auto names = [&text](std::string_view what) { return text.contains(what); };
  if (is_on_disk() && database_->is_foreign() && names("the database")) return true;
  // A lock that lasts may be another node's.
  if (names("the database does not open") && names(kPassingError)) return true;
  if (is_on_disk() && database_->has_failed && names(kLastingError)) return true;
  return (names("simulated read error") && now.read_errors > then.read_errors) ||
         (names("simulated write error") && now.write_errors > then.write_errors) ||
         (names("simulated open error") && now.open_errors > then.open_errors) ||
         (names("simulated rename error") && now.rename_errors > then.rename_errors) ||
         (names("simulated sync error") && now.sync_errors > then.sync_errors) ||
         (names("the checksum does not hold") &&
          (damage_ == Damage::kUnseen || now.misread > then.misread)) ||
         (names("no space for") && !ready() && now.refused > then.refused) ||
         (names("with a newer program") && world_.program) ||
         (names("belongs to ") && disk_owner_ != id_ && !ready());
}

void SimulatedNode::check_space() {
  if (disk_.counts().operations < check_space_at_ || !ready() || !disk_.is_idle()) return;
  check_space_at_ = disk_.counts().operations + 16;
  if (disk_failed() || damage_ == Damage::kUnseen) return;
  std::string waste = life_->space->check_files();
  // A stub waits for the end of the writer's batch.
  const bool writes = is_on_disk() && !life_->store->is_idle();
  if (!awaits_snapshot() && !writes && !paused() && !life_->shuts_down && stopped_.ok()) {
    waste += life_->space->check_log(world_.options.snapshot_every_bytes, is_on_disk());
  }
  if (!waste.empty()) world_.checker.violation("I22", "node " + to_string(id_) + waste);
}

bool SimulatedNode::awaits_snapshot() const {
  const ReplicaView now = view();
  return now.snapshots.work != SnapshotWork::kNone || life_->snapshot_failed ||
         now.standing == Standing::kNoState || now.passive_reason == PassiveReason::kStorage ||
         now.floor != RoundNum(0);
}

Bytes SimulatedNode::recording() {
  const std::vector<Payload> parts = life_->runner->recording();
  Bytes file = protocol::recording_header(parts, Duration::zero());
  for (const Payload& part : parts) ByteWriter(file).raw(part.bytes());
  return file;
}

// A replay cannot repeat what the buggify sites did.
void SimulatedNode::check_recording() {
  if (world_.options.replica.recording_bytes == 0 || world_.options.buggify || !ready()) return;
  if (life_->runner->stats().turns < replay_at_) return;
  replay_at_ = life_->runner->stats().turns + 50;
  protocol::ReplayObserver none;
  const protocol::ReplayResult result = protocol::replay(recording(), none);
  world_.turns_replayed += result.turns;
  if (result.refusal.empty() && result.is_same && result.last.log_digest == view().log_digest)
    return;
  world_.checker.violation("I24", "the replay of node " + to_string(id_) + " differs in turn " +
                                      std::to_string(result.turns) + " " + result.refusal);
}

bool SimulatedNode::disk_failed() const {
  const DiskCounts& now = disk_.counts();
  const DiskCounts& then = counts_at_start_;
  return now.write_errors > then.write_errors || now.open_errors > then.open_errors ||
         now.rename_errors > then.rename_errors || now.sync_errors > then.sync_errors;
}

bool SimulatedNode::says_it_stands_still() const {
  if (!stopped_.ok() || warned_of_losses_) return true;
  return ready() && view().participation == Participation::kPassive;
}

// --- Applying ------------------------------------------------------------------------------------

// The node's thread is busy, so nothing else happens on it meanwhile.
void SimulatedNode::take_time_to_apply() {
  if (apply_max_ == Duration::zero()) return;
  ++slow_applies_;
  if (is_on_disk()) return;  // The writer has taken the time.
  const Timestamp now = world_.scheduler.now();
  applying_until_ = std::max(now, applying_until_).after(prng_.between(Duration(1), apply_max_));
  if (std::exchange(applying_, true)) return;
  world_.scheduler.pause(lane_);
  go_on_after_apply();
}

void SimulatedNode::slow_apply(Duration max) {
  apply_max_ = max;
  if (database_ != nullptr) database_->slowness = max;
  if (max > Duration::zero() || !std::exchange(applying_, false)) return;
  if (!standing_still_) world_.scheduler.resume(lane_);
}

void SimulatedNode::go_on_after_apply() {
  world_.scheduler.at(applying_until_, [this, life = lives_] {
    if (life != lives_ || !applying_) return;
    if (world_.scheduler.now() < applying_until_) return go_on_after_apply();
    applying_ = false;
    if (!standing_still_) world_.scheduler.resume(lane_);
  });
}

void SimulatedNode::shut_down(absl::AnyInvocable<void()> done) {
  life_->shuts_down = true;
  if (!is_on_disk()) return life_->runner->shut_down(std::move(done));
  life_->runner->shut_down(
      [this, done = std::move(done)]() mutable { life_->store->close(std::move(done)); });
}

void SimulatedNode::on_applied(RoundNum round, const Entry& entry,
                               std::optional<SkipReason> skipped) {
  world_.surroundings.stamp(fingerprint(entry) ^ mix(round.value()) ^ site_.place.value());
  world_.checker.on_applied(process(), round, entry, skipped, life_->state->concurrency_before());
  world_.log.try_emplace(round, AppliedEntry{entry, !skipped.has_value()});
  if (world_.reference != nullptr) world_.reference->follow(round, entry, skipped);
  if (world_.feeds != nullptr) {
    world_.feeds->on_applied(process(), round, entry, skipped.has_value());
    // The state may fail in a round that it has reported, and fetch a snapshot of it.
    if (has_late_feed_ || defect_.exists()) world_.feeds->allow_gaps(process(), round);
  }
  if (skipped) return;
  notes_.applied_before = std::max(notes_.applied_before, round);
  take_time_to_apply();
}

// A start or an installation reports the last round that the loaded state includes.
void SimulatedNode::on_loaded(RoundNum round) {
  life_->state->loaded_after(round);
  world_.checker.on_installed(process(), round);
  if (world_.feeds != nullptr) world_.feeds->on_loaded(process(), round);
}

// A node may report damage only if a fault has struck its disk.
void SimulatedNode::check_alarm() {
  const DiskCounts& counts = disk_.counts();
  const std::uint64_t faults =
      counts.changes + counts.misread + counts.read_errors + counts.sync_errors;
  if (faults > 0 || !scrub().has_damage()) return;
  // The node counts lost votes as damage, and I19 checks that alarm.
  if (life_->has_found_rollback && scrub().damage_found == 1) return;
  if (database_ != nullptr && database_->may_report_damage()) return;
  world_.checker.violation("I9", "node " + to_string(id_) + " finds damage where there is none");
}

void SimulatedNode::on_event(const Event& event) {
  if (world_.tracing()) {
    Moment moment = moment_of(event);
    if (is_told_by_clients(moment.happening)) moment.happening = Happening::kDetail;
    tell(std::move(moment));
  }
  if (is_on_disk()) life_->store->on_event(event, loss_expected_);
  if (world_.watcher && process() == id_) world_.watcher(id_, event);
  if (std::holds_alternative<AppendFailed>(event) && has(world_.still_broken, id_)) {
    world_.broken_node_appends = true;
  }
  if (is_alarm(event)) {
    world_.checker.violation("I8", "node " + to_string(id_) + " says: " + synod::describe(event));
  }
  if (const auto* won = std::get_if<MandateWon>(&event)) world_.note_mandate(won->coord.proposer);
  if (const auto* started = std::get_if<Started>(&event)) {
    on_loaded(started->applied);
    if (is_on_disk()) world_.checker.on_checkpoint(id_, memory(), life_->store->opened_at());
  } else if (const auto* taken = std::get_if<SnapshotTaken>(&event)) {
    life_->snapshot_failed = !taken->snapshot.has_value();
    const bool has_rounds = taken->snapshot.has_value() && taken->snapshot->round > RoundNum(0);
    has_late_feed_ = has_late_feed_ && !(has_rounds && decoration("feed") != nullptr);
  } else if (const auto* heard = std::get_if<VersionsHeard>(&event)) {
    life_->upgrades->on(*heard);
  } else if (const auto* installed = std::get_if<Installed>(&event)) {
    if (!installed->is_resumed) on_loaded(installed->round);
  } else if (const auto* cluster = std::get_if<ClusterChanged>(&event)) {
    world_.checker.on_cluster(process(), cluster->from, cluster->cluster);
  } else if (const auto* memory = std::get_if<MemoryChanged>(&event)) {
    world_.checker.on_memory(process(), memory->node, memory->from, memory->memory);
  } else if (const auto* removed = std::get_if<RemovalComplete>(&event)) {
    world_.checker.on_removal_complete(id_, removed->boundary);
  } else if (const auto* changed = std::get_if<ParticipationChanged>(&event)) {
    if (changed->after != Participation::kActive || damage_ != Damage::kDetected) return;
    ++world_.damage.repaired;
    damage_ = Damage::kNone;
  } else if (const auto* warning = std::get_if<Warning>(&event)) {
    const bool is_rollback = warning->text.starts_with("this node's disk has lost votes");
    life_->has_found_rollback = life_->has_found_rollback || is_rollback;
    check_alarm();
    if (warning->text.contains("the cluster has stopped")) warned_of_losses_ = true;
    if (is_rollback && !forgetful_.has_value()) {
      world_.checker.violation("I19", "node " + to_string(id_) + " wrongly says: " + warning->text);
    }
  } else if (const auto* broken = std::get_if<Violation>(&event)) {
    world_.checker.violation("I19", "node " + to_string(id_) + " says: " + broken->text);
  } else if (const auto* applied = std::get_if<Applied>(&event)) {
    // Check once per turn, at the turn's last apply.
    if (applied->placed.round != life_->state->applied()) return;
    life_->runner->check_invariants();
    const ReplicaView now = view();
    if (now.applied == applied->placed.round) {
      world_.checker.on_digest(process(), now.applied, now.log_digest);
      if (now.cluster != nullptr) {
        world_.checker.on_next_cluster(process(), now.applied.next(), now.cluster);
      }
    }
  }
}

}  // namespace synod::simulation
