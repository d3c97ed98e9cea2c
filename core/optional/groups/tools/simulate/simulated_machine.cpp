#include "groups/tools/simulate/simulated_machine.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/fields.hpp>
#include <synod/journal.hpp>
#include <synod/log.hpp>

#include "groups/journal/silencer.hpp"
#include "groups/memory/budget_share.hpp"
#include "groups/network/carrier.hpp"
#include "groups/network/group_communicator.hpp"
#include "host/node_options.hpp"

namespace synod::groups::simulated {

SimulatedMachine::SimulatedMachine(Site& site, NodeId id, simulation::ClockDrift drift)
    : site_(site),
      id_(id),
      drift_(drift),
      machines_disk_(site.prng.fork()),
      groups_disk_(site.prng.fork()) {
  site.network.add(id, lane_);
}

// --- Starting ------------------------------------------------------------------------------------

// After a failed sync, reads return what the disk lacks. The operator reboots the machine (H11).
void SimulatedMachine::start() {
  if (sync_errors() > sync_errors_at_start_) crash();
  errors_at_start_ = errors();
  sync_errors_at_start_ = sync_errors();
  site_.tell(id_, GroupId(0), "the process starts");
  if (site_.audit != nullptr) site_.audit->on_start(id_);
  life_ = std::make_unique<Life>();
  life_->files = files_on(machines_disk_);
  life_->budget = std::make_shared<MemoryBudget>(site_.memory_bytes);
  life_->board = std::make_shared<Switchboard>(site_.links, site_.limits.frame_bytes_max);
  life_->runtime = make_runtime();
  const Domain domain = site_.domains.contains(id_) ? site_.domains.at(id_) : Domain();
  life_->machine = std::make_unique<Machine>(
      MachineOptions{id_, kSiteName, site_.limits, site_.tuning, site_.groups_max, site_.placement,
                     domain, site_.disk_groups_max},
      *life_->runtime, static_cast<Environment&>(*this));
  make_zero();
  life_->course =
      std::make_unique<MachineLife>(static_cast<Parts&>(*this), static_cast<Environment&>(*this));
  life_->course->wait_stopped([this](const absl::Status& /*failure*/) { end_process_soon(); });
  life_->course->start([this](const absl::Status& status) {
    if (!status.ok()) report(GroupId(0), status);
  });
}

void SimulatedMachine::make_zero() {
  NodeRecipe recipe{GroupId(0), "", kSiteName, {}, {site_.founders, {}}, {}};
  if (recipe.founders.find(id_) == nullptr)
    recipe.peers = std::exchange(recipe.founders, {}).members;
  RunnerOptions options = options_of(recipe);
  options.replica.found = Found::kAutomatically;
  auto state = std::make_unique<StateAdapter<NarrowCatalog>>(std::make_unique<NarrowCatalog>());
  state->local().on_change = [this](const Catalog& catalog, std::optional<GroupId> changed) {
    if (site_.audit != nullptr) site_.audit->on_catalog(catalog, changed);
    life_->machine->follow(catalog, changed);
  };
  life_->state = state.get();
  life_->zero = std::make_unique<RunnerNode>(site_.scheduler, lane_, drift_);
  RunnerParts parts{
      std::move(state),
      std::make_unique<Journal>(*life_->files,
                                JournalOptions{ClusterId::of(kSiteName), id_, site_.segment_bytes}),
      std::make_unique<Carrier>(
          std::make_unique<Silencer>(site_.network.connect(id_), life_->hangs),
          life_->zero->runtime(), life_->board),
      site_.decorations()};
  for (const auto& each : parts.decorations) {
    if (auto* const found = dynamic_cast<MemberControl*>(each.get())) life_->member_control = found;
    if (auto* const judge = dynamic_cast<MachineJudge*>(each.get()))
      judge->judge_machines(std::bind_front(&Switchboard::traffic, life_->board));
  }
  if (life_->member_control != nullptr) life_->machine->steer(*life_->member_control);
  parts.decorations.push_back(life_->machine->make_herald());
  if (has_courier_) parts.decorations.push_back(life_->machine->make_courier());
  life_->zero->build(std::move(options), GroupId(0), std::move(parts), site_.audit);
}

void SimulatedMachine::start_machines(Reply<absl::Status> reply) {
  life_->zero->start(outside_turns(std::move(reply)));
}

void SimulatedMachine::start_storages(MachineLife::Alarm on_failure,
                                      Reply<MachineLife::Stored> reply) {
  life_->station = std::make_shared<JournalStation>(
      make_runtime(), files_on(groups_disk_), way_back(),
      SharedJournalOptions{.journal = {ClusterId::of(kSiteName), id_, site_.segment_bytes},
                           .incarnation = Incarnation(site_.prng.next() | 1u),
                           .small_snapshot_bytes_max = site_.small_snapshot_bytes_max},
      "groups");
  StorageHooks hooks = hooks_of(life_->budget);
  hooks.tuning = site_.tuning;
  hooks.log = [this](const LogRecord& record) { site_.tell(id_, GroupId(0), record.text); };
  hooks.on_failure = std::move(on_failure);
  hooks.on_hang = [hangs = life_->hangs](bool now) { *hangs = now; };
  life_->station->attach(std::move(hooks));
  life_->station->load([this, reply = std::move(reply)](const MachineLife::Stored& stored) mutable {
    if (stored.ok()) life_->stored.insert(stored->begin(), stored->end());
    if (stored.ok() && site_.audit != nullptr) site_.audit->on_listed(id_, life_->stored);
    reply(stored);
  });
}

void SimulatedMachine::start_groups(const std::vector<GroupId>& stored,
                                    MachineLife::Alarm on_stopped) {
  life_->machine->start(stored);
  life_->imports = std::make_unique<SimulatedImports>(
      site_, lane_, static_cast<Environment&>(*this), *life_->station, imports_, life_->stored);
  life_->recoveries = std::make_unique<SimulatedRecoveries>(
      site_, lane_, *life_->machine, *life_->station, recovery_files_, life_->stored);
  life_->zero->wait_stopped(std::move(on_stopped));
}

// --- Ending --------------------------------------------------------------------------------------

void SimulatedMachine::stop() {
  life_->course->shut_down([](const absl::Status& /*status*/) {});
}

void SimulatedMachine::stop_groups(Task done) {
  site_.tell(id_, GroupId(0), "the host shuts down");
  life_->imports.reset();
  if (life_->recoveries != nullptr) life_->recoveries->stop();
  life_->recoveries.reset();
  life_->machine->close(std::move(done));
}

void SimulatedMachine::stop_machines(Reply<absl::Status> reply) {
  life_->zero->shut_down(outside_turns(std::move(reply)));
}

void SimulatedMachine::end_process_soon() {
  site_.after(Duration(1), lane_, [this] {
    site_.tell(id_, GroupId(0), "the process ends");
    site_.network.close_connections(id_, id_);
    end_life();
  });
}

void SimulatedMachine::crash() {
  site_.tell(id_, GroupId(0), "the power fails");
  machines_disk_.crash(site_.prng);
  groups_disk_.crash(site_.prng);
  end_life();
  databases_.lose_power();
}

void SimulatedMachine::kill() {
  site_.tell(id_, GroupId(0), "the process is killed");
  machines_disk_.kill(site_.prng);
  groups_disk_.kill(site_.prng);
  end_life();
  site_.network.close_connections(id_, id_);
}

// Destructors post work too, and would send the last bundles, which a dead process cannot.
void SimulatedMachine::end_life() {
  if (life_ != nullptr) *life_->hangs = true;
  for (simulation::Lane* const lane : lanes()) site_.scheduler.end_life(*lane);
  life_.reset();
  for (simulation::Lane* const lane : lanes()) site_.scheduler.end_life(*lane);
}

void SimulatedMachine::lose(JournalOf journal) {
  site_.tell(id_, GroupId(0),
             journal == JournalOf::kGroups ? "loses the groups" : "loses the machines");
  disk(journal).become({});
  if (site_.audit != nullptr) site_.audit->on_wiped(id_, journal);
}

SimulatedMachine::Volume SimulatedMachine::volume() const {
  return {machines_disk_.volume(), groups_disk_.volume(), databases_.copy()};
}

void SimulatedMachine::roll_back(const Volume& volume) {
  site_.tell(id_, GroupId(0), "its volume is rolled back");
  machines_disk_.roll_back(volume.machines);
  groups_disk_.roll_back(volume.groups);
  databases_.become(volume.databases);
  doubts_ = true;
  if (site_.audit != nullptr) site_.audit->on_rolled_back(id_);
}

// --- Strands and disks ---------------------------------------------------------------------------

std::vector<simulation::Lane*> SimulatedMachine::lanes() {
  std::vector<simulation::Lane*> all{&lane_};
  for (simulation::Lane& lane : node_lanes_) all.push_back(&lane);
  return all;
}

void SimulatedMachine::stall(std::uint64_t strand) {
  site_.scheduler.pause(*lanes().at(strand % (1 + life_->nodes.size())));
}

void SimulatedMachine::pause() {
  for (simulation::Lane* const lane : lanes()) site_.scheduler.pause(*lane);
}

void SimulatedMachine::hang(GroupId group, const std::string& text) {
  site_.scheduler.pause(*life_->lanes.at(group));
  node(group)->set_stall(text);
  life_->machine->note_stall(group);
}

void SimulatedMachine::resume() {
  for (const auto& [group, each] : life_->nodes) {
    if (each->stall().empty()) continue;
    each->set_stall("");
    life_->machine->note_stall(group);
  }
  for (simulation::Lane* const lane : lanes()) site_.scheduler.resume(*lane);
}

Environment::Post SimulatedMachine::way_to(simulation::Lane& lane) {
  return [&site = site_, &lane, life = lane.life()](Task task) {
    if (life == lane.life()) site.after(Duration::zero(), lane, std::move(task));
  };
}

Reply<absl::Status> SimulatedMachine::outside_turns(Reply<absl::Status> reply) {
  return [this, reply = std::move(reply)](const absl::Status& status) mutable {
    way_back()([status, reply = std::move(reply)]() mutable { reply(status); });
  };
}

std::unique_ptr<Runtime> SimulatedMachine::make_runtime() {
  return std::make_unique<simulation::SimulatedRuntime>(site_.scheduler, lane_, drift_);
}

std::unique_ptr<FileSystem> SimulatedMachine::files_on(SimulatedDisk& disk) {
  return disk.make_file_system([this](Duration delay, simulation::Work work) {
    site_.after(delay, lane_, std::move(work));
  });
}

StorageStatus SimulatedMachine::storage_status() const {
  return life_->station != nullptr ? life_->station->status() : StorageStatus();
}

// Without the lack of space.
std::uint64_t SimulatedMachine::errors() const {
  std::uint64_t sum = sync_errors();
  for (const DiskCounts& each : {machines_disk_.counts(), groups_disk_.counts()}) {
    sum += each.read_errors + each.write_errors + each.open_errors + each.rename_errors;
  }
  return sum;
}

std::uint64_t SimulatedMachine::sync_errors() const {
  return machines_disk_.counts().sync_errors + groups_disk_.counts().sync_errors;
}

// --- Group 0 -------------------------------------------------------------------------------------

NodeStatus SimulatedMachine::status_of_machines() const {
  ++looks_;
  NodeStatus status = life_->zero->present_status();
  status.version.format = std::min(status.version.format, site_.format);
  return status;
}

void SimulatedMachine::append(Payload entry, Reply<absl::Status> reply) {
  CatalogChanges changes;
  SYNOD_CHECK(from_bytes(entry.bytes(), changes), "each machine can read the entry");
  Bytes bytes;
  SYNOD_CHECK(encode_value(entry, bytes), "a payload encodes");
  auto done = [this,
               reply = std::move(reply)](const absl::StatusOr<AppendReceipt>& receipt) mutable {
    absl::Status status = receipt.status();
    if (receipt.ok()) {
      const std::optional<Catalog::Outcome> outcome = life_->state->take(receipt->round);
      status = outcome.has_value() ? outcome->status() : absl::UnknownError("no outcome");
    }
    way_back()([status, reply = std::move(reply)]() mutable { reply(status); });
  };
  life_->zero->append(Payload::of(std::move(bytes)), site_.tuning.append_timeout, std::move(done));
}

void SimulatedMachine::read(Reply<absl::Status> reply) {
  if (refuses_reads_) return outside_turns(std::move(reply))(absl::UnavailableError("refused"));
  life_->zero->read(site_.tuning.append_timeout, outside_turns(std::move(reply)));
}

// --- The other groups ----------------------------------------------------------------------------

absl::Status SimulatedMachine::check_kind(const std::string& kind) const {
  return site_.states(id_, {GroupId(0), kind, {}, {}, {}, {}}).status();
}

RunnerOptions SimulatedMachine::options_of(const NodeRecipe& recipe) {
  RunnerOptions options{.replica = {}, .peers = recipe.peers};
  ReplicaOptions& replica = options.replica;
  static_cast<Tuning&>(replica) = site_.tuning;
  replica.rests = recipe.group != GroupId(0);
  if (replica.rests) replica.scrub_bytes_per_second = 0;
  replica.cluster = ClusterId::of(recipe.cluster);
  replica.cluster_id = recipe.cluster_id;
  replica.id = id_;
  replica.founders = recipe.founders;
  replica.peers = ids_of(recipe.peers);
  replica.found = Found::kOnCommand;
  replica.found_alone = recipe.founders.members.size() == 1;
  replica.founding_delay = Duration::zero();
  replica.is_one_of_many = recipe.group != GroupId(0);
  replica.is_catalog = !replica.is_one_of_many;
  derive_options(replica);
  if (replica.is_one_of_many)
    replica.command = "synod --group " + std::to_string(recipe.group.value());
  replica.seed = site_.prng.next();
  replica.limits = site_.limits;
  if (doubts_) replica.doubt_patience = Duration::max();
  return options;
}

absl::StatusOr<GroupNodePtr> SimulatedMachine::make_node(const NodeRecipe& recipe,
                                                         std::unique_ptr<Decoration> agent) {
  made_.push_back(recipe);
  auto state = site_.states(id_, recipe);
  if (!state.ok()) return state.status();
  if (node_lanes_.size() == life_->nodes.size()) node_lanes_.emplace_back();
  simulation::Lane& lane = node_lanes_.at(life_->nodes.size());
  auto made = std::make_shared<RunnerNode>(site_.scheduler, lane, drift_);
  RunnerParts parts{
      *std::move(state),
      life_->station->storage(recipe.group, recipe.cluster_id != ClusterId(), way_to(lane)),
      std::make_unique<GroupCommunicator>(life_->board, recipe.group, made->runtime(),
                                          site_.limits),
      site_.decorations()};
  parts.decorations.push_back(
      std::make_unique<BudgetShare>(life_->budget, recipe.group, way_to(lane)));
  if (agent != nullptr) parts.decorations.push_back(std::move(agent));
  if (site_.has_database(recipe.kind)) {
    parts.database = &databases_.open(recipe.group);
    parts.lane = &lane;
  }
  made->build(options_of(recipe), recipe.group, std::move(parts), site_.audit);
  life_->nodes.emplace(recipe.group, made);
  life_->lanes[recipe.group] = &lane;
  life_->stored.insert(recipe.group);
  return made;
}

RunnerNode& SimulatedMachine::make_stray(const NodeRecipe& recipe) {
  return static_cast<RunnerNode&>(*make_node(recipe, nullptr).value());
}

void SimulatedMachine::erase(GroupId group, Reply<absl::Status> reply) {
  site_.tell(id_, group, "erases the storage");
  if (site_.audit != nullptr) site_.audit->on_erase(id_, group);
  databases_.erase(group);
  life_->station->erase(
      group, [this, group, reply = std::move(reply)](const absl::Status& status) mutable {
        if (status.ok()) life_->stored.erase(group);
        if (status.ok() && site_.audit != nullptr) {
          site_.audit->on_erased(id_, group);
        }
        reply(status);
      });
}

void SimulatedMachine::warn(std::string text) { site_.tell(id_, GroupId(0), "warns: " + text); }

void SimulatedMachine::report(GroupId group, const absl::Status& failure) {
  site_.tell(id_, group, "fails: " + failure.ToString());
  const bool lacks_space = absl::IsResourceExhausted(failure) && site_.has_had_full_disk;
  life_->has_failed_group = life_->has_failed_group || !lacks_space;
  if (site_.audit == nullptr) return;
  site_.audit->on_failure(id_, group, failure, lacks_space || errors() > errors_at_start_);
}

RunnerNode* SimulatedMachine::node(GroupId group) const {
  if (!is_up()) return nullptr;
  const auto [first, end] = life_->nodes.equal_range(group);
  if (first == end || std::prev(end)->second->has_stopped()) return nullptr;
  return std::prev(end)->second.get();
}

}  // namespace synod::groups::simulated
