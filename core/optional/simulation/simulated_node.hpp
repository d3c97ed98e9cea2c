// One simulated machine: a disk and a clock that outlive the lives of its node.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include <synod/journal.hpp>
#include <synod/simulation/simulated_disk.hpp>
#include <synod/simulation/simulated_runtime.hpp>

#include "node/runner.hpp"
#include "node/sessions.hpp"
#include "node/upgrades.hpp"
#include "simulation/checkers/watched_communicator.hpp"
#include "simulation/checkers/watched_state.hpp"
#include "simulation/checkers/watched_storage.hpp"
#include "simulation/database/simulated_database.hpp"
#include "simulation/faults/disk_audit.hpp"
#include "simulation/ledger/watched_files.hpp"
#include "simulation/moody_voter.hpp"
#include "simulation/world.hpp"

namespace synod::simulation {

class WatchedStore;

inline constexpr const char* kEjectedOnPurpose = "by the simulator";
inline constexpr const char* kFoundWrong = "the simulator has found it wrong";

// Where a process runs and where it looks for the others.
struct Site {
  NodeId place;
  Places list = {};
  // Distinguishes processes with the same node id; 0 means the node id.
  NodeId process = {};
};

class SimulatedNode {
 public:
  // Runs at the place whose number is `id`.
  SimulatedNode(World& world, NodeId id, std::uint64_t seed, ClockDrift drift)
      : SimulatedNode(world, id, seed, drift, {.place = id}) {}
  SimulatedNode(World& world, NodeId id, std::uint64_t seed, ClockDrift drift, Site site);
  ~SimulatedNode();

  void start();
  // The process and the machine die. Some unsynced writes are lost.
  void crash();
  // Like crash(), but the process may already be down.
  void lose_power();
  // The process alone dies.
  void kill();
  // As crash(), at the `operations`-th operation of its disk from now on, if this life lasts so
  // long; `crashed` runs after it.
  void crash_midway(std::uint64_t operations, TrapMoment moment,
                    absl::AnyInvocable<void()> crashed);
  // Replaces the disk with copies of the files in `image`, which `owner` wrote. Requires: the node
  // is down.
  void replace_disk(const SimulatedDisk::Image& image, NodeId owner);
  // Damage stays with a volume, whatever the node does on another one meanwhile.
  struct OwnVolume {
    SimulatedDisk::Volume files;
    bool may_be_damaged = false;
    bool has_late_feed = false;
    WriteLedger ledger;
  };
  [[nodiscard]] OwnVolume volume() const {
    return {disk_.volume(), loss_expected_, has_late_feed_, ledger_};
  }
  // Restores one of the node's own volumes. The files keep their identities.
  void roll_back(const OwnVolume& volume);
  // From the next start on the memory may be found damaged, or be an earlier one.
  void expect_memory_loss() {
    loss_expected_ = true;
    founds_alone_ = false;
    world_.poison.take_correction_from(id_);
  }
  // The node has lost votes, which the default setting must cover. False: it has made up for them.
  void need_doubt(bool is_needed) {
    needs_doubt_ = is_needed;
    if (is_needed) forgetful_ = memory();
  }
  [[nodiscard]] bool needs_doubt() const { return needs_doubt_; }
  // Records that a fault changed this many durable bytes.
  void note_damage(std::uint64_t bytes) {
    world_.damage.bytes += bytes;
    damage_ = Damage::kUnseen;
  }
  // Moves the disk to another machine. Requires: the node is down.
  void move(Site site) { site_ = std::move(site); }
  // Takes the node's machine away, or returns it. An evicted node must not start.
  void evict(bool evicted = true) { evicted_ = evicted; }
  // Freezes the node. With `clock_too` its clock stops as well, so it does not notice.
  void pause(bool clock_too = false);
  void resume();
  // From now on each apply takes up to `max`. Zero also ends the current apply.
  void slow_apply(Duration max);
  // Shuts the node down cleanly, and then calls `done`.
  void shut_down(absl::AnyInvocable<void()> done);
  // Requires: it has shut down.
  void end_process();
  // Shuts down and goes out of service: it was removed from the cluster.
  void retire();

  // From the next start on.
  void set_limits(const Limits& limits) { limits_ = limits; }
  void set_defect(Defect defect) { defect_ = defect; }
  // As after two deaths in that round, for one life; 0: none.
  void hold_at_next_start(RoundNum round) { held_ = round; }
  [[nodiscard]] const Defect& defect() const { return defect_; }
  [[nodiscard]] bool has_shown_defect() const { return up() && life_->state->has_shown_defect(); }
  // Tells the node to join `cluster`, from its next start on.
  void join(ClusterId cluster) { told_ = cluster; }
  // From its next start on, the node's list names the present members.
  void list_members();
  [[nodiscard]] bool lists(NodeId peer) const;

  [[nodiscard]] NodeId id() const { return id_; }
  [[nodiscard]] bool up() const { return life_ != nullptr; }
  // False for a spare that has not started yet, and for a retired node.
  [[nodiscard]] bool in_service() const { return in_service_; }
  void set_in_service(bool in_service) { in_service_ = in_service; }
  [[nodiscard]] bool evicted() const { return evicted_; }
  // Whether the node is down but should run.
  [[nodiscard]] bool may_start() const { return !up() && in_service_ && !evicted_; }
  [[nodiscard]] bool paused() const { return lane_.paused(); }
  [[nodiscard]] bool applies_slowly() const { return apply_max_ > Duration::zero(); }
  // Up, and loaded.
  [[nodiscard]] bool ready() const;
  [[nodiscard]] bool shuts_down() const { return life_ != nullptr && life_->shuts_down; }
  [[nodiscard]] bool has_state() const { return ready() && view().standing != Standing::kNoState; }
  // Why the node stopped by itself; Ok if it did not.
  [[nodiscard]] const absl::Status& stopped() const { return stopped_; }
  // The node's last known incarnation; 0 after it lost its disk.
  [[nodiscard]] Incarnation memory() const;
  [[nodiscard]] std::int64_t drift_ppm() const { return drift_.drift_ppm; }
  [[nodiscard]] Moods& moods() { return moods_; }
  // Whether stopped() names a disk fault that really occurred in this life, or an old program.
  [[nodiscard]] bool stopped_for_cause() const;
  // Whether a write, open, rename or sync failed in this life. If so, the node stops, at the latest
  // at its next write.
  [[nodiscard]] bool disk_failed() const;
  // Whether the node has stopped, is passive, or has warned that too many memories are lost.
  [[nodiscard]] bool says_it_stands_still() const;
  [[nodiscard]] std::uint64_t slow_applies() const { return slow_applies_; }
  // Counts starts.
  [[nodiscard]] std::uint64_t lives() const { return lives_; }
  // Whether the node has durable records of its own.
  [[nodiscard]] bool has_memory() const { return has_memory_; }
  // Not another node's directory.
  [[nodiscard]] bool has_its_own_disk() const { return disk_owner_ == id_; }
  [[nodiscard]] SimulatedDisk& disk() { return disk_; }
  [[nodiscard]] const SimulatedDisk& disk() const { return disk_; }
  [[nodiscard]] DiskFaults& disk_faults() { return disk_.faults(); }
  [[nodiscard]] WriteLedger& ledger() { return ledger_; }
  // What the durable content of the disk means.
  [[nodiscard]] DiskVerdict audit() const;
  [[nodiscard]] DiskVerdict audit_as_a_start_reads() const;
  [[nodiscard]] bool has_files_aside() const;
  // The number of syncs, over all lives.
  [[nodiscard]] std::uint64_t syncs() const { return disk_.syncs(); }

  // Requires: SimulationOptions::on_disk.
  [[nodiscard]] SimulatedDatabase& database() { return *database_; }
  // From the next start on, the node runs the program from before the move to a database.
  void keep_state_in_memory(bool in_memory) { keeps_state_in_memory_ = in_memory; }
  [[nodiscard]] bool is_on_disk() const { return up() && life_->store != nullptr; }

  // Checks I22, if the disk has worked since the last check and is idle now.
  void check_space();
  // Whether the journal may exceed its bound for now: only a snapshot shortens it, and the node is
  // busy with one, has failed to save one, or has no state or no space. Requires: ready().
  [[nodiscard]] bool awaits_snapshot() const;
  // Checks I24, if the node records its inputs.
  void check_recording();

  // Requires: ready().
  [[nodiscard]] Bytes recording();  // As a file.
  void append(AppendRequest request, Cancellation* cancellation = nullptr) {
    life_->upgrades->append(std::move(request), cancellation);
  }
  [[nodiscard]] Upgrades& upgrades() { return *life_->upgrades; }
  void read(ReadRequest request) { life_->runner->read(std::move(request)); }
  // After a call of a decoration. Requires only: up().
  void run_turn() { life_->runner->run_turn(); }
  // The decoration with this name; null if the node has none.
  [[nodiscard]] Decoration* decoration(std::string_view name) const;
  // Makes the node drop its state.
  void eject() { life_->runner->eject(kEjectedOnPurpose); }
  // The same, because the state is wrong. The states of `sources` are right.
  void distrust(std::vector<NodeId> sources) {
    life_->runner->eject(kFoundWrong, std::move(sources));
  }
  // As DiskMachine::read(). Requires: is_on_disk().
  void read_database(Duration timeout, absl::AnyInvocable<void(const DiskReading&)> function,
                     absl::AnyInvocable<void(absl::Status)> done);
  // As Receiver::sees(), as soon as the node runs.
  void see(NodeId node, Presence presence);
  [[nodiscard]] std::uint64_t member_lists() const { return life_->communicator->lists(); }
  [[nodiscard]] Timestamp deadline() const { return life_->runner->deadline(); }
  void found() { life_->runner->found(); }
  void skip(RoundNum round, std::vector<NodeId> vouched, SkipCallers::Done done = nullptr) {
    life_->runner->skip(round, std::move(vouched), std::move(done));
  }
  void take_snapshot() { life_->runner->take_snapshot(nullptr); }
  void transfer_leadership(NodeId successor) { life_->runner->transfer_leadership(successor); }
  void copy_snapshot(SnapshotCopied done);
  void install_snapshot(SnapshotPtr snapshot) {
    life_->runner->install_snapshot(std::move(snapshot));
  }
  [[nodiscard]] ReplicaView view() const { return life_->runner->view(); }
  [[nodiscard]] const StateMachine& state() const { return life_->state->watched(); }
  [[nodiscard]] ScrubStatus scrub() const { return life_->runner->disk().scrub; }
  [[nodiscard]] Sessions& sessions() { return *life_->sessions; }
  [[nodiscard]] std::optional<OriginId> origin_of(std::uint64_t nonce) const {
    return life_->runner->origin_of(nonce);
  }
  // Includes rounds from snapshots, whose numbers the state machine never sees.
  [[nodiscard]] RoundNum applied() const { return view().applied; }
  [[nodiscard]] const ClockDrift& drift() const { return drift_; }
  [[nodiscard]] Timestamp local_now() const { return life_->runtime->now(); }

 private:
  // Declared in dependency order.
  struct Life {
    std::unique_ptr<SimulatedRuntime> runtime;
    std::unique_ptr<WatchedFiles> files;
    std::unique_ptr<Journal> journal;
    std::optional<SpaceWatch> space;
    std::unique_ptr<WatchedStorage> storage;
    std::shared_ptr<WatchedStore> store;  // Null unless the state is on disk.
    std::unique_ptr<WatchedState> state;
    std::unique_ptr<WatchedCommunicator> communicator;
    std::unique_ptr<Runner> runner;
    std::vector<Decoration*> decorations;  // The runner's.
    std::optional<Sessions> sessions;
    std::optional<Upgrades> upgrades;
    bool ready = false;
    bool shuts_down = false;
    bool has_found_rollback = false;
    bool must_keep_its_memory = false;  // The manual says so of the damage that it has.
    bool snapshot_failed = false;       // The last one; the node waits before the next.
  };

  // simulated_node_database.cpp
  void make_database(std::uint64_t seed);
  [[nodiscard]] std::unique_ptr<StateMachine> make_state();
  void replace_journal_of_database(bool is_wiped);

  // simulated_node_disk.cpp
  void open_files();

  void make_runner();
  void add_feed(std::vector<std::unique_ptr<Decoration>>& decorations);
  void check_doubt();
  void tell(Moment moment) const;
  void on_memory(MemoryKind kind, bool has_loss);
  void take_time_to_apply();
  void go_on_after_apply();
  void on_event(const Event& event);
  void check_alarm();
  void on_loaded(RoundNum round);
  void on_applied(RoundNum round, const Entry& entry, std::optional<SkipReason> skipped);
  void end_life();
  void destroy_life();
  [[nodiscard]] RunnerOptions runner_options();

  // The id under which the checker and the observer know this process.
  [[nodiscard]] NodeId process() const { return site_.process == NodeId() ? id_ : site_.process; }

  World& world_;
  NodeId id_;
  Site site_;
  Prng prng_;
  ClockDrift drift_;
  Moods moods_;
  Lane lane_;
  Limits limits_;
  Defect defect_;
  RoundNum held_;
  EarlierRuns notes_;  // A host's mapped notes outlast its process, but not a power cut.
  SimulatedDisk disk_;
  WriteLedger ledger_;
  std::unique_ptr<SimulatedDatabase> database_;  // Null without SimulationOptions::on_disk.
  bool keeps_state_in_memory_ = false;
  std::unique_ptr<Life> life_;
  absl::Status stopped_;
  bool in_service_ = true;
  bool evicted_ = false;
  std::vector<NodeId> peers_;
  ClusterId told_;            // Which cluster to join; 0: it was not told.
  bool founds_alone_ = true;  // False once it may have lost its memory.
  Incarnation memory_;        // Of the last life.
  DiskCounts counts_at_start_;
  std::uint64_t check_space_at_ = 0;  // In operations of the disk.
  std::uint64_t replay_at_ = 0;       // In turns of the runner.
  NodeId disk_owner_;                 // Whose directory it has.
  bool has_memory_ = false;           // The disk has durable records.
  bool loss_expected_ = false;
  bool needs_doubt_ = false;
  std::optional<Incarnation> forgetful_;  // The last incarnation that lost votes.
  enum class Damage : std::uint8_t { kNone, kUnseen, kDetected } damage_ = Damage::kNone;
  bool has_late_feed_ = false;  // It has run without one, and taken no snapshot with one since.
  bool warned_of_losses_ = false;
  Duration apply_max_ = Duration::zero();
  Timestamp applying_until_;
  bool applying_ = false;
  bool standing_still_ = false;
  std::uint64_t slow_applies_ = 0;
  std::uint64_t lives_ = 0;
};

}  // namespace synod::simulation
