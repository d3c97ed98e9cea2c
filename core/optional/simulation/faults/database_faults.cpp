// Faults of the databases of a state on disk.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "disk/row_seal.hpp"
#include "protocol/snapshots/head_rows.hpp"
#include "simulation/database/reference_copy.hpp"
#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class DatabaseFaultFamily final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (!needs_a_database(fault)) return false;
    SimulatedNode& node = stage_.any_node();
    if (fault == Fault::kSwappedDatabase) swap_later(node);
    if (fault == Fault::kForeignDatabase) lend_foreign(node);
    if (fault == Fault::kWrongDatabase) find_wrong(node);
    if (fault == Fault::kBusyDatabase) make_busy(node.database().faults());
    if (fault == Fault::kBrokenDatabase) break_a_call(node);
    if (fault == Fault::kStalledDatabase) stall(node);
    return true;
  }

  void on_event(NodeId id, const Event& event) override {
    const auto* const ejected = std::get_if<Ejected>(&event);
    if (ejected == nullptr || ejected->reason != kFoundWrong) return;
    stage_.count(Fault::kWrongDatabase);
    SimulatedNode& node = **std::ranges::find(stage_.nodes, id, &SimulatedNode::id);
    stage_.atlas.lose_state(node);
    // The mark in the database matters only after a restart.
    if (stage_.prng.chance(0.7)) restart_soon(node, 1 + stage_.prng.below(3));
  }

  // A node whose database has failed may be about to drop its state, with no other node as far.
  void heal() override {
    for (auto& node : stage_.nodes) {
      if (!stage_.world.options.on_disk || (!stage_.heals(node->id()) && node->in_service()))
        continue;
      node->database().faults() = {};
      const bool is_damaged = !node->database().meet_damage(1).ok();
      if (node->up() && node->in_service() && (node->database().has_failed || is_damaged))
        stage_.kill(*node);
    }
  }

  void count_up() override {
    for (auto& node : stage_.nodes) {
      if (!stage_.world.options.on_disk) return;
      stage_.count(Fault::kBusyDatabase, node->database().passing_errors);
      stage_.count(Fault::kBrokenDatabase, node->database().lasting_errors);
    }
  }

 private:
  void stop(SimulatedNode& node) {
    if (node.up()) stage_.prng.chance(0.5) ? stage_.kill(node) : stage_.crash(node);
  }

  // The others go on meanwhile, so that their copies are newer.
  void swap_later(SimulatedNode& node) {
    backups_.try_emplace(node.id(), node.database().copy());
    if (!stage_.atlas.may_lose(node)) return;
    stop(node);
    stage_.later(stage_.length(), [this, &node] {
      if (!node.up() && stage_.atlas.may_lose(node)) swap(node);
      FaultStage::start(node);
    });
  }

  void swap(SimulatedNode& node) {
    const std::uint64_t kind = stage_.prng.below(5);
    if (kind == 0 && stage_.prng.chance(0.6)) return flip_bit_in_a_row(node);
    if (kind == 2) return damage_bytes(node);
    SimulatedNode& other = stage_.any_node();
    SimulatedDatabase::Content content;
    if (kind == 1) content = std::exchange(backups_.at(node.id()), node.database().copy());
    if (kind > 1) content = other.database().copy();
    stage_.world.tell(Happening::kDiskFault, node.id(),
                      kind == 0   ? "loses its database"
                      : kind == 1 ? "gets a backup of its database"
                                  : "gets the database of node " + to_string(other.id()));
    stage_.count(Fault::kSwappedDatabase);
    stage_.atlas.lose_state(node);
    node.database().become(content);
  }

  void damage_bytes(SimulatedNode& node) {
    stage_.count(Fault::kSwappedDatabase);
    stage_.damage_database(node);
  }

  void flip_bit_in_a_row(SimulatedNode& node) {
    SimulatedDatabase::Content content = node.database().copy();
    const std::unique_ptr<DatabaseFiles> files = stage_.world.reference->state().make_files();
    files->become(content.files);
    if (!flip_bit(*files->connect())) return;
    content.files = files->copy();
    stage_.world.tell(Happening::kDiskFault, node.id(), "a bit flips in a row of its database");
    stage_.count(Fault::kSwappedDatabase);
    stage_.atlas.lose_state(node);
    node.database().become(content);
  }

  bool flip_bit(Database& database) {
    const absl::StatusOr<std::vector<HeadRow>> rows = database.open();
    if (!rows.ok() || rows->empty() || disk::has_broken_seal(*rows)) return false;
    HeadRow row = (*rows)[stage_.prng.below(rows->size())];
    Bytes bytes(row.value.bytes().begin(), row.value.bytes().end());
    const std::uint64_t bit = stage_.prng.below(8 * bytes.size());
    bytes[bit / 8] ^= std::byte{1} << bit % 8;
    row.value = Payload::of(std::move(bytes));
    return commit(database, {&row, 1});
  }

  static bool commit(Database& database, std::span<const HeadRow> rows) {
    return database.begin().ok() && database.commit(rows).ok() && database.sync().ok();
  }

  // It is the node's own but for one row, so nothing else can be why the node refuses it.
  void lend_foreign(SimulatedNode& node) {
    if (!node.ready() || node.shuts_down()) return;
    std::unique_ptr<DatabaseFiles> files = stage_.world.reference->state().make_files();
    files->become(node.database().copy().files);
    // A node without a journal rightly joins the cluster of its database.
    const bool knows_its_cluster =
        node.view().snapshots.saved.has_value() && !stage_.atlas.is_at_risk(node);
    if (!estrange(*files->connect(), knows_its_cluster)) return;
    stop(node);
    stage_.count(Fault::kForeignDatabase);
    stage_.world.tell(Happening::kDiskFault, node.id(), "gets a database that is not its own");
    node.database().lend(std::move(files));
    FaultStage::start(node);
  }

  // Gives it another founding, another name, or a row of a later release.
  bool estrange(Database& database, bool may_keep_the_name) {
    const absl::StatusOr<std::vector<HeadRow>> rows = database.open();
    auto stored = rows.ok() ? protocol::decode_rows(*rows) : std::nullopt;
    if (!stored.has_value() || disk::has_broken_seal(*rows)) return false;
    HeadRow row = protocol::name_row(ClusterId::of("another name"));
    if (stage_.prng.chance(0.3)) row.key = kOriginRows - 1;
    if (may_keep_the_name && stage_.prng.chance(0.6)) {
      protocol::SnapshotHead& head = stored->head;
      head.origins = protocol::Origins(head.origins.rows_max());
      head.membership.genesis.members.front().incarnation = Incarnation(stage_.prng.next());
      row = protocol::head_row(head.round, protocol::encode_head(head));
    }
    return commit(database, disk::RowSeal(*rows).prepare({&row, 1}).rows);
  }

  // As verification does.
  void find_wrong(SimulatedNode& node) {
    if (!node.has_state() || node.paused() || !stage_.atlas.may_lose(node)) return;
    node.distrust(stage_.ids_in(~set_of(node.id())));
  }

  void restart_soon(SimulatedNode& node, std::uint64_t times) {
    const Duration pause_max = Duration(100) * (1 << stage_.prng.below(10));
    stage_.later(stage_.prng.between(Duration(1), pause_max), [this, &node, times] {
      stop(node);
      FaultStage::start(node);
      if (times > 1) restart_soon(node, times - 1);
    });
  }

  // Each call is in the set with probability 1/4.
  [[nodiscard]] std::uint32_t draw_calls() {
    const std::uint64_t some = stage_.prng.below(1u << kDatabaseCalls);
    return static_cast<std::uint32_t>(some & stage_.prng.next());
  }

  void make_busy(DatabaseFaults& faults) {
    faults.busy = ~draw_calls();
    faults.busy_share = 1.0 / (1 << stage_.prng.below(6));
    stage_.later(2 * stage_.length(), [&faults] { faults.busy = 0; });
  }

  // The operator restarts a node that has not got another state after a while.
  void break_a_call(SimulatedNode& node) {
    node.database().faults().broken = draw_calls();
    stage_.later(4 * stage_.length(), [this, &node] {
      node.database().faults().broken = 0;
      if (!node.ready() || node.has_state() || !node.database().has_failed) return;
      stop(node);
      FaultStage::start(node);
    });
  }

  // Often at the leader, and for longer than it waits for its state.
  void stall(SimulatedNode& any) {
    constexpr Duration kLongMax = std::chrono::seconds(30);
    SimulatedNode& leader = stage_.leader();
    SimulatedNode& node = stage_.spared == 0 && stage_.prng.chance(0.5) ? leader : any;
    DatabaseFaults& faults = node.database().faults();
    bool& stalls = stage_.prng.chance(0.7) ? faults.writer_stalls : faults.background_stalls;
    if (std::exchange(stalls, true)) return;
    stage_.count(Fault::kStalledDatabase);
    stage_.world.tell(Happening::kDiskFault, node.id(),
                      &stalls == &faults.writer_stalls ? "its database stalls" : "its syncs stall");
    const bool is_long = stage_.prng.chance(0.3);
    stage_.later(is_long ? stage_.prng.between(Duration(1), kLongMax) : stage_.length(),
                 [this, &node, &stalls] {
                   stalls = false;
                   stage_.world.tell(Happening::kDiskMended, node.id(), "its database goes on");
                 });
  }

  std::map<NodeId, SimulatedDatabase::Content> backups_;
};

}  // namespace

std::unique_ptr<FaultFamily> make_database_faults(FaultStage& stage) {
  return std::make_unique<DatabaseFaultFamily>(stage);
}

}  // namespace synod::simulation
