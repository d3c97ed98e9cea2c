#include "unit/groups/machine/simulated_machine.hpp"

#include <utility>

#include <synod/detail/check.hpp>
#include <synod/journal.hpp>

#include "groups/network/carrier.hpp"
#include "groups/network/group_communicator.hpp"

namespace synod::groups::test {
namespace {

constexpr const char* kSiteName = "site";
constexpr std::uint64_t kSiteSegmentBytes = 64u << 10;

}  // namespace

SimulatedMachine::SimulatedMachine(Site& site, NodeId id)
    : site_(site),
      id_(id),
      machines_disk_(Prng(site.prng.next())),
      groups_disk_(std::make_unique<SimulatedDisk>(Prng(site.prng.next()))) {
  site.network.add(id, lane_);
}

// --- Life ----------------------------------------------------------------------------------------

void SimulatedMachine::start() {
  life_ = std::make_unique<Life>();
  life_->files = files_on(machines_disk_);
  life_->board = std::make_shared<Switchboard>(LinkOptions(), site_.limits.frame_bytes_max);
  life_->runtime = std::make_unique<simulation::SimulatedRuntime>(site_.scheduler, lane_,
                                                                  simulation::ClockDrift());
  life_->machine = std::make_unique<Machine>(
      MachineOptions{id_, kSiteName, site_.limits, site_.tuning, site_.groups_max, site_.placement},
      *life_->runtime, static_cast<Environment&>(*this));
  make_zero();
  life_->zero->start([this](const absl::Status& status) {
    SYNOD_CHECK(status.ok(), "the node of group 0 starts");
    load_groups();
  });
}

void SimulatedMachine::make_zero() {
  NodeRecipe recipe{GroupId(0), "", kSiteName, {}, {site_.founders, {}}, {}};
  if (recipe.founders.find(id_) == nullptr)
    recipe.peers = std::exchange(recipe.founders, {}).members;
  RunnerOptions options = options_of(recipe);
  options.replica.found = Found::kAutomatically;
  auto state = std::make_unique<StateAdapter<Catalog>>(std::make_unique<Catalog>());
  state->local().on_change = std::bind_front(&Machine::follow, life_->machine.get());
  life_->state = state.get();
  std::vector<std::unique_ptr<Decoration>> decorations = site_.decorations();
  for (const auto& each : decorations) {
    if (auto* const found = dynamic_cast<MemberControl*>(each.get())) life_->member_control = found;
  }
  life_->zero = std::make_unique<RunnerNode>(site_.scheduler, lane_);
  life_->zero->build(
      std::move(options), std::move(state),
      std::make_unique<Journal>(*life_->files,
                                JournalOptions{ClusterId::of(kSiteName), id_, kSiteSegmentBytes}),
      std::make_unique<Carrier>(site_.network.connect(id_), life_->zero->runtime(), life_->board),
      std::move(decorations));
}

void SimulatedMachine::load_groups() {
  life_->station = std::make_shared<JournalStation>(
      std::make_unique<simulation::SimulatedRuntime>(site_.scheduler, lane_,
                                                     simulation::ClockDrift()),
      files_on(*groups_disk_), way_back(),
      SharedJournalOptions{.journal = {ClusterId::of(kSiteName), id_, kSiteSegmentBytes},
                           .incarnation = Incarnation(site_.prng.next() | 1u)},
      "groups");
  StorageHooks hooks;
  hooks.log = [](const auto& /*record*/) {};
  hooks.tuning.scrub_bytes_per_second = 0;
  life_->station->attach(std::move(hooks));
  life_->station->load([this](const absl::StatusOr<std::vector<GroupId>>& stored) {
    SYNOD_CHECK(stored.ok(), "the shared journal loads");
    life_->stored.insert(stored->begin(), stored->end());
    life_->is_ready = true;
    life_->machine->start(*stored);
  });
}

void SimulatedMachine::crash() {
  machines_disk_.crash(site_.prng);
  groups_disk_->crash(site_.prng);
  site_.scheduler.end_life(lane_);
  life_.reset();
  site_.scheduler.end_life(lane_);  // Destructors post work, too.
}

void SimulatedMachine::lose_groups() {
  lost_disks_.push_back(
      std::exchange(groups_disk_, std::make_unique<SimulatedDisk>(Prng(site_.prng.next()))));
}

std::unique_ptr<FileSystem> SimulatedMachine::files_on(SimulatedDisk& disk) {
  return disk.make_file_system([this](Duration delay, simulation::Work work) {
    site_.scheduler.at(site_.scheduler.now().after(delay), lane_, std::move(work));
  });
}

Environment::Post SimulatedMachine::way_back() {
  return [this, life = lane_.life()](Task task) {
    if (life == lane_.life()) site_.scheduler.at(site_.scheduler.now(), lane_, std::move(task));
  };
}

// --- Group 0 -------------------------------------------------------------------------------------

NodeStatus SimulatedMachine::status_of_machines() const { return life_->zero->present_status(); }

void SimulatedMachine::append(Payload entry, Reply<absl::Status> reply) {
  Bytes bytes;
  SYNOD_CHECK(encode_value(entry, bytes), "a payload encodes");
  AppendRequest request;
  request.entry.kind = EntryKind::kState;
  request.entry.payload = Payload::of(std::move(bytes));
  request.done = [this,
                  reply = std::move(reply)](const absl::StatusOr<AppendReceipt>& receipt) mutable {
    absl::Status status = receipt.status();
    if (receipt.ok()) {
      const std::optional<Catalog::Outcome> outcome = life_->state->take(receipt->round);
      status = outcome.has_value() ? outcome->status() : absl::UnknownError("no outcome");
    }
    way_back()([status, reply = std::move(reply)]() mutable { reply(status); });
  };
  life_->zero->runner().append(std::move(request));
}

void SimulatedMachine::read(Reply<absl::Status> reply) {
  ReadRequest request;
  request.done = [this, reply = std::move(reply)](const absl::Status& status) mutable {
    way_back()([status, reply = std::move(reply)]() mutable { reply(status); });
  };
  life_->zero->runner().read(std::move(request));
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
  replica.scrub_bytes_per_second = 0;
  replica.cluster = ClusterId::of(recipe.cluster);
  replica.cluster_id = recipe.cluster_id;
  replica.id = id_;
  replica.founders = recipe.founders;
  replica.peers = ids_of(recipe.peers);
  replica.found = Found::kOnCommand;
  replica.found_alone = recipe.founders.members.size() == 1;
  replica.founding_delay = Duration::zero();
  replica.seed = site_.prng.next();
  replica.limits = site_.limits;
  return options;
}

absl::StatusOr<GroupNodePtr> SimulatedMachine::make_node(const NodeRecipe& recipe,
                                                         std::unique_ptr<Decoration> agent) {
  made_.push_back(recipe);
  auto state = site_.states(id_, recipe);
  if (!state.ok()) return state.status();
  std::vector<std::unique_ptr<Decoration>> decorations = site_.decorations();
  if (agent != nullptr) decorations.push_back(std::move(agent));
  const auto made = std::make_shared<RunnerNode>(site_.scheduler, lane_);
  made->build(options_of(recipe), *std::move(state),
              life_->station->storage(recipe.group, recipe.cluster_id != ClusterId(), way_back()),
              std::make_unique<GroupCommunicator>(life_->board, recipe.group, made->runtime(),
                                                  site_.limits),
              std::move(decorations));
  life_->nodes.emplace(recipe.group, made);
  life_->stored.insert(recipe.group);
  return made;
}

RunnerNode& SimulatedMachine::make_stray(const NodeRecipe& recipe) {
  return static_cast<RunnerNode&>(*make_node(recipe, nullptr).value());
}

void SimulatedMachine::erase(GroupId group, Reply<absl::Status> reply) {
  life_->stored.erase(group);
  life_->station->erase(group, std::move(reply));
}

RunnerNode* SimulatedMachine::node(GroupId group) const {
  if (!is_up()) return nullptr;
  const auto [first, end] = life_->nodes.equal_range(group);
  if (first == end || std::prev(end)->second->has_stopped()) return nullptr;
  return std::prev(end)->second.get();
}

}  // namespace synod::groups::test
