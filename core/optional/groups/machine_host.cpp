#include "groups/machine_host.hpp"

#include <algorithm>
#include <exception>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/groups/detail/options_check.hpp>
#include <synod/groups/host.hpp>

#include "groups/hosted_group.hpp"
#include "groups/journal/silencer.hpp"
#include "groups/memories.hpp"
#include "groups/network/carrier.hpp"
#include "groups/process_limits.hpp"

namespace synod::groups {
namespace {

CommunicatorFactory carrying(CommunicatorFactory inner, std::shared_ptr<Switchboard> board,
                             std::shared_ptr<const bool> hangs) {
  return [inner = std::move(inner), board = std::move(board), hangs = std::move(hangs)](
             const HostContext& node) mutable -> absl::StatusOr<std::unique_ptr<Communicator>> {
    auto made = inner(node);
    if (!made.ok()) return made.status();
    auto silencer = std::make_unique<Silencer>(*std::move(made), hangs);
    return std::make_unique<Carrier>(std::move(silencer), node.runtime, board);
  };
}

// The beats of group 0 are the heartbeat of the machines.
NodeOptions never_resting(NodeOptions options) {
  options.tuning.rests = false;
  return options;
}

// It uses nothing of `options.machines`, which the node of group 0 has taken.
MachineOptions machine_options_of(const NodeOptions& own, const HostOptions& options) {
  MachineOptions result{own.id,
                        own.cluster,
                        own.limits,
                        own.tuning,
                        options.groups_max,
                        options.placement,
                        {options.zone, options.rack},
                        options.disk_groups_max};
  if (result.disk_groups_max == 0) result.disk_groups_max = disk_groups_within(limits_of_process());
  // A start refuses 0, but a status needs no start.
  result.placement.copy_bytes = std::max<std::uint64_t>(result.placement.copy_bytes, 1);
  return result;
}

// A Node gives its state only to reads, but the machine needs it at any time.
class CatalogFinder final : public Decoration {
 public:
  explicit CatalogFinder(std::shared_ptr<const StateAdapter<Catalog>*> state)
      : state_(std::move(state)) {}
  [[nodiscard]] std::string_view name() const override { return "catalog_finder"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_start(DecorationContext& context) override {
    *state_ = dynamic_cast<const StateAdapter<Catalog>*>(&context.state());
  }

 private:
  std::shared_ptr<const StateAdapter<Catalog>*> state_;
};

}  // namespace

Host::Host(const asio::any_io_executor& executor, HostOptions options,
           CommunicatorFactory communicator, std::unique_ptr<GroupStorages> storages) {
  SYNOD_CHECK(storages != nullptr, "A host needs storages, such as groups::memories().");
  core_ = std::make_shared<MachineHost>(executor, std::move(options), std::move(communicator),
                                        std::move(storages));
}

Host::~Host() {
  core_->shut_down([](const absl::Status&) {});
}

MachineHost::MachineHost(const asio::any_io_executor& executor, HostOptions options,
                         CommunicatorFactory communicator, std::unique_ptr<GroupStorages> storages)
    : ContextMember(executor),
      refusal_(refusal_of_host(options)),
      board_(std::make_shared<Switchboard>(options.links, options.machines.limits.frame_bytes_max)),
      workshop_(executor, options, board_),
      storages_(std::move(storages)),
      eraser_strand_(executor),
      regular_backups_(RegularBackups::take_from(options.machines)),
      node_(executor, never_resting(std::move(options.machines)),
            carrying(std::move(communicator), board_, hangs_), storages_->of_machines()),
      state_(std::make_shared<const StateAdapter<Catalog>*>()) {
  const asio::any_io_executor strand = node_.get_executor();
  strand_ = std::make_shared<const QuickStrand>(*strand.target<Strand>());
  runtime_ = std::make_unique<AsioRuntime>(strand_->strand());
  const NodeOptions& own = workshop_.inherited();
  machine_ = std::make_unique<Machine>(machine_options_of(own, options), *runtime_, *this);
  node_.decorate(machine_->make_herald());
  node_.decorate(machine_->make_courier());
  node_.decorate(std::make_unique<CatalogFinder>(state_));
  // The node applies entries only while a start or a shutdown keeps this object, or its Host does.
  node_.local().on_change = std::bind_front(&Machine::follow, machine_.get());
}

void MachineHost::run(Task work) {
  strand_->post([self = shared_from_this(), work = std::move(work)]() mutable { work(); });
}

// --- Life ----------------------------------------------------------------------------------------

void MachineHost::require_new() const {
  SYNOD_CHECK(life_.phase() == Phase::kNew, "Call define() and on_erase() before the host starts.");
}

void MachineHost::define(std::string kind, NodeMaker maker) {
  run([this, kind = std::move(kind), maker = std::move(maker)]() mutable {
    require_new();
    workshop_.define(std::move(kind), std::move(maker));
  });
}

void MachineHost::note_on_disk(std::string kind) {
  run([this, kind = std::move(kind)] { disk_kinds_.insert(kind); });
}

void MachineHost::decorate(std::unique_ptr<Decoration> decoration) {
  SYNOD_CHECK(!was_started_, "Call decorate(), and make a GroupPort, before the host starts.");
  if (auto* const control = dynamic_cast<MemberControl*>(decoration.get()))
    member_control_ = control;
  if (auto* const judge = dynamic_cast<MachineJudge*>(decoration.get()))
    judge->judge_machines(std::bind_front(&Switchboard::traffic, board_));
  machines()->add(std::move(decoration));
}

void MachineHost::on_erase(absl::AnyInvocable<absl::Status(GroupId)> eraser) {
  run([this, eraser = std::move(eraser)]() mutable {
    require_new();
    eraser_ = std::move(eraser);
  });
}

void MachineHost::start(Done<absl::Status> done) {
  was_started_ = true;
  run([this, done = std::move(done)]() mutable { life_.start(std::move(done)); });
}

void MachineHost::shut_down(Done<absl::Status> done) {
  is_stopping_ = true;
  run([this, done = std::move(done)]() mutable { life_.shut_down(std::move(done)); });
}

void MachineHost::wait_stopped(Done<absl::Status> done) {
  run([this, done = std::move(done)]() mutable { life_.wait_stopped(std::move(done)); });
}

void MachineHost::start_machines(Reply<absl::Status> reply) {
  if (!refusal_.empty()) return reply(absl::InvalidArgumentError(refusal_));
  if (member_control_ == nullptr) {
    auto control = std::make_unique<MemberControl>();
    member_control_ = control.get();
    machines()->add(std::move(control));
  }
  machine_->steer(*member_control_);
  node_.async_start([self = shared_from_this(), reply = std::move(reply)](
                        const absl::Status& status) mutable { reply(status); });
}

void MachineHost::start_storages(MachineLife::Alarm on_failure, Reply<MachineLife::Stored> reply) {
  if (catalog() != nullptr && catalog()->loads().contains(workshop_.inherited().id)) {
    const Load& load = catalog()->loads().at(workshop_.inherited().id);
    workshop_.expect(static_cast<std::uint64_t>(load.copies));
  }
  StorageHooks hooks = hooks_of(workshop_.budget());
  hooks.tuning = workshop_.inherited().tuning;
  hooks.log = workshop_.inherited().log;
  hooks.on_failure = std::move(on_failure);
  hooks.on_hang = [hangs = hangs_](bool now) { *hangs = now; };
  storages_->attach(std::move(hooks));
  storages_->start([self = shared_from_this(), reply = std::move(reply)](
                       const MachineLife::Stored& stored) mutable { reply(stored); });
}

void MachineHost::start_groups(const std::vector<GroupId>& stored, MachineLife::Alarm on_stopped) {
  machine_->start(stored);
  const HostParts parts{*this, *this, workshop_, runtime_->strand(), *machine_};
  backups_ = std::make_unique<HostBackups>(parts, regular_backups_);
  imports_ = std::make_unique<HostImports>(parts, *storages_);
  imports_->start();
  const Tuning& tuning = workshop_.inherited().tuning;
  if (storages_->scrubs() && tuning.scrub_bytes_per_second > 0 && !disk_kinds_.empty())
    scrubber_.emplace(parts, tuning);
  machines()->post(&NodeCore::wait_stopped, std::move(on_stopped));
}

void MachineHost::stop_groups(Task done) {
  is_stopping_ = true;
  if (imports_ != nullptr) imports_->recoveries().stop();
  imports_.reset();
  scrubber_.reset();
  if (backups_ != nullptr) backups_->stop();
  machine_->close([self = shared_from_this(), done = std::move(done)]() mutable { done(); });
  runtime_.reset();
}

void MachineHost::stop_machines(Reply<absl::Status> reply) {
  node_.async_shut_down([self = shared_from_this(), reply = std::move(reply)](
                            const absl::Status& status) mutable { reply(status); });
}

void MachineHost::stop_storages(Task done) {
  storages_.reset();
  if (backups_ == nullptr) return done();
  backups_->wait_stopped([self = shared_from_this(), done = std::move(done)]() mutable {
    self->backups_.reset();
    done();
  });
}

void MachineHost::drop() {
  const std::shared_ptr<MachineHost> self = shared_from_this();
  life_.drop();
  backups_.reset();
  imports_.reset();
  scrubber_.reset();
  machine_.reset();
  storages_.reset();
}

// --- Requests ------------------------------------------------------------------------------------

absl::Status MachineHost::check_running() const {
  if (life_.phase() == Phase::kRunning) return absl::OkStatus();
  if (life_.phase() != Phase::kNew && life_.phase() != Phase::kStarting) return host_is_shut_down();
  return absl::UnavailableError("the host does not run yet: wait for async_start()");
}

template <class Method, class Result, class... Arguments>
void MachineHost::ask(Method method, Done<Result> done, Arguments... arguments) {
  run([this, method, done = std::move(done), ... kept = std::move(arguments)]() mutable {
    if (absl::Status running = check_running(); !running.ok()) return done(std::move(running));
    ((*machine_).*method)(std::move(kept)..., std::move(done));
  });
}

void MachineHost::create_all(std::vector<GroupId> groups, GroupPlan plan, Done<absl::Status> done) {
  ask(&Machine::create, std::move(done), std::move(groups), std::move(plan));
}

void MachineHost::adopt(GroupId group, AdoptedGroup adopted, Done<absl::Status> done) {
  ask(&Machine::adopt, std::move(done), group, std::move(adopted));
}

void MachineHost::open(GroupId group, Done<absl::StatusOr<AnyNode>> done) {
  Reply<absl::StatusOr<GroupNodePtr>> reply =
      [done = std::move(done)](const absl::StatusOr<GroupNodePtr>& node) mutable {
        node.ok() ? done(node_in(*node)) : done(node.status());
      };
  ask(&Machine::open, std::move(reply), group);
}

void MachineHost::inspect(GroupId group, Done<absl::StatusOr<NodeCorePtr>> done) {
  Reply<absl::StatusOr<GroupNodePtr>> reply =
      [done = std::move(done)](const absl::StatusOr<GroupNodePtr>& node) mutable {
        if (!node.ok()) return done(node.status());
        done(NodeCorePtr(node_in(*node).node, node_in(*node).core));
      };
  ask(&Machine::inspect, std::move(reply), group);
}

bool MachineHost::knows(GroupId group) const {
  return catalog() != nullptr && catalog()->find(group) != nullptr;
}

void MachineHost::locate(GroupId group, Done<absl::StatusOr<GroupLocation>> done) {
  ask(&Machine::locate, std::move(done), group);
}

void MachineHost::list(Done<absl::StatusOr<std::vector<GroupLocation>>> done) {
  ask(&Machine::list, std::move(done));
}

void MachineHost::remove(GroupId group, Done<absl::Status> done) {
  ask(&Machine::remove, std::move(done), group);
}

void MachineHost::move(GroupId group, NodeId from, NodeId to, Duration wait,
                       Done<absl::Status> done) {
  ask(&Machine::move, std::move(done), group, from, to, wait);
}

void MachineHost::drain(NodeId machine, Duration wait, Done<absl::StatusOr<Remainder>> done) {
  ask(&Machine::drain, std::move(done), machine, wait);
}

void MachineHost::undrain(NodeId machine, Done<absl::Status> done) {
  ask(&Machine::undrain, std::move(done), machine);
}

// A node that is sure refuses, which is no failure here.
void MachineHost::waive(Done<absl::Status> done) {
  run([this, done = std::move(done)]() mutable {
    workshop_.waive();
    machines()->waive([](const absl::Status& /*refusal*/) {});
    done(absl::OkStatus());
  });
}

void MachineHost::suspend(GroupId group, bool is_suspended, Done<absl::Status> done) {
  run([this, group, is_suspended, done = std::move(done)]() mutable {
    if (absl::Status running = check_running(); !running.ok()) return done(std::move(running));
    if (!is_suspended || !are_memories(*storages_)) {
      return machine_->suspend(group, is_suspended, std::move(done));
    }
    done(absl::FailedPreconditionError("this host keeps its groups only in memory, so " +
                                       describe(group) + " would lose its data"));
  });
}

void MachineHost::set_copies(std::vector<GroupId> groups, std::uint32_t copies,
                             Done<absl::Status> done) {
  ask(&Machine::set_copies, std::move(done), std::move(groups), copies);
}

void MachineHost::check_removal(std::vector<NodeId> machines, Done<absl::Status> done) {
  ask(&Machine::check_removal, std::move(done), std::move(machines));
}

void MachineHost::recover(RecoveryWish wish, Done<absl::StatusOr<RecoveryReport>> done) {
  run([this, wish = std::move(wish), done = std::move(done)]() mutable {
    if (absl::Status running = check_running(); !running.ok()) return done(std::move(running));
    imports_->recoveries().recover(std::move(wish), std::move(done));
  });
}

void MachineHost::back_up(std::string directory, BackupOptions options, Consistency consistency,
                          Done<absl::StatusOr<Backup>> done) {
  run([this, wish = BackupWish{std::move(directory), options, consistency},
       done = std::move(done)]() mutable {
    if (absl::Status running = check_running(); !running.ok()) return done(std::move(running));
    if (wish.consistency != Consistency::kStale || has_read_) {
      return backups_->back_up(std::move(wish), std::move(done));
    }
    done(absl::FailedPreconditionError(
        "this machine runs no group, because it has not reached a quorum of the machines since its "
        "start: see docs/how-to/groups-backups.md"));
  });
}

void MachineHost::status(Done<HostStatus> done) {
  run([this, done = std::move(done)]() mutable {
    machine_->status([this, done = std::move(done)](HostStatus status) mutable {
      status.links = board_->status();
      if (backups_ != nullptr) status.machines.backups = backups_->status();
      status.memory = workshop_.budget()->status();
      status.storage = storage_status();
      done(std::move(status));
    });
  });
}

// --- For the machine -----------------------------------------------------------------------------

Environment::Post MachineHost::way_back() {
  return [weak = weak_from_this(), strand = strand_](Task task) {
    strand->post([weak, task = std::move(task)]() mutable {
      if (const auto self = weak.lock()) task();
    });
  };
}

const Catalog* MachineHost::catalog() const {
  return *state_ != nullptr ? (*state_)->state() : nullptr;
}

NodeStatus MachineHost::status_of_machines() const { return machines()->status_without_digest(); }

void MachineHost::append(Payload entry, Reply<absl::Status> reply) {
  node_.async_append(entry, [self = shared_from_this(), reply = std::move(reply)](
                                const absl::StatusOr<Catalog::Outcome>& outcome) mutable {
    reply(outcome.ok() ? outcome->status() : outcome.status());
  });
}

void MachineHost::read(Reply<absl::Status> reply) {
  node_.async_read([](const Catalog& /*catalog*/) { return true; },
                   [self = shared_from_this(),
                    reply = std::move(reply)](const absl::StatusOr<bool>& result) mutable {
                     self->has_read_ = self->has_read_ || result.ok();
                     reply(result.status());
                   });
}

absl::Status MachineHost::check_kind(const std::string& kind) const {
  return workshop_.check_kind(kind);
}

StorageStatus MachineHost::storage_status() const {
  return storages_ != nullptr ? storages_->status() : StorageStatus();
}

absl::StatusOr<GroupNodePtr> MachineHost::make_node(const NodeRecipe& recipe,
                                                    std::unique_ptr<Decoration> agent) {
  auto tell_stall = [this, post = way_back(), group = recipe.group](const Stall* stall) {
    post([this, group, text = stall != nullptr ? stall->text : ""] { on_stall(group, text); });
  };
  absl::StatusOr<AnyNode> made = workshop_.make(recipe, *storages_, std::move(tell_stall));
  if (!made.ok()) return made.status();
  made->core->add(std::move(agent));
  return std::make_shared<HostedGroup>(*std::move(made));
}

void MachineHost::on_stall(GroupId group, const std::string& text) {
  if (life_.phase() != Phase::kRunning) return;
  machine_->note_stall(group);
  if (!text.empty()) backups_->give_up(group, absl::UnavailableError(text));
}

// The storage goes last: while it is listed, each start tries again.
void MachineHost::erase(GroupId group, Reply<absl::Status> reply) {
  const bool is_given_up =
      catalog() != nullptr && catalog()->has_given_up(group, workshop_.inherited().id);
  if (!is_given_up && storages_->has_violation(group)) {
    return reply(absl::FailedPreconditionError(
        describe(group) +
        " has moved away, but its copy here has had a violation, and stays until the group is "
        "removed. Keep this machine's directory, and follow docs/how-to/recover.md"));
  }
  workshop_.erase_notes(group);
  if (eraser_ == nullptr) return storages_->erase(group, std::move(reply));
  // The machine does not close before the reply, so the storages stay.
  post_to(eraser_strand_,
          [self = shared_from_this(), home = strand_, group, reply = std::move(reply)]() mutable {
            const absl::Status status = self->call_eraser(group);
            home->post([self = std::move(self), group, status, reply = std::move(reply)]() mutable {
              status.ok() ? self->storages_->erase(group, std::move(reply)) : reply(status);
            });
          });
}

// A stop waits for all queued erasures, and what the eraser has captured may end with the Host.
absl::Status MachineHost::call_eraser(GroupId group) {
  if (is_stopping_) return host_is_shut_down();
  try {
    return eraser_(group);
  } catch (const std::exception& thrown) {
    return absl::UnknownError(std::string("the function of on_erase() threw: ") + thrown.what());
  }
}

void MachineHost::warn(std::string text) {
  workshop_.log(GroupId(0), LogLevel::kWarning, std::move(text));
}

void MachineHost::report(GroupId group, const absl::Status& failure) {
  workshop_.log(group, LogLevel::kError, std::string(failure.message()));
}

}  // namespace synod::groups
