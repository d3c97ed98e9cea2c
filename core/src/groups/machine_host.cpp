#include "groups/machine_host.hpp"

#include <algorithm>
#include <utility>

#include <synod/compat/communicator_adapter.hpp>
#include <synod/detail/check.hpp>
#include <synod/groups/host.hpp>

#include "groups/network/carrier.hpp"
#include "groups/retry_later.hpp"

namespace synod::groups {
namespace {

constexpr std::size_t kKindBytesMax = 64;

std::string refusal_of_links(const HostOptions& options) {
  const LinkOptions& links = options.links;
  if (links.window_bytes == 0) return "LinkOptions::window_bytes must be greater than zero";
  if (links.queue_bytes_max / 2 < options.machines.limits.frame_bytes_max) {
    return "LinkOptions::queue_bytes_max must be at least twice Limits::frame_bytes_max";
  }
  if (links.silence / 2 < options.machines.tuning.idle_interval) {
    return "LinkOptions::silence must be at least twice Tuning::idle_interval";
  }
  return {};
}

CommunicatorFactory carrying(CommunicatorFactory inner, std::shared_ptr<Switchboard> board) {
  return [inner = std::move(inner), board = std::move(board)](
             const HostContext& node) mutable -> absl::StatusOr<std::unique_ptr<Communicator>> {
    auto made = inner(node);
    if (!made.ok()) return made.status();
    return std::make_unique<Carrier>(compat::adapted(*std::move(made), node.limits), node.runtime,
                                     board);
  };
}

// The beats of group 0 are the heartbeat of the machines.
NodeOptions never_resting(NodeOptions options) {
  options.tuning.rests = false;
  return options;
}

// So that two plans for the same group are equal.
GroupPlan normalized(GroupPlan plan) {
  std::ranges::sort(plan.members, {}, &Member::id);
  for (Member& member : plan.members) member.address.clear();
  return plan;
}

absl::Status host_is_shut_down() { return absl::UnavailableError("the host is shut down"); }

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
      refusal_(refusal_of_links(options)),
      groups_max_(options.groups_max),
      board_(std::make_shared<Switchboard>(options.links, options.machines.limits.frame_bytes_max)),
      workshop_(executor, options.machines, board_),
      storages_(std::move(storages)),
      node_(executor, never_resting(std::move(options.machines)),
            carrying(std::move(communicator), board_), storages_->of_machines()),
      roster_(std::make_shared<Roster>(*this, *storages_)) {
  node_.local().on_change = [weak = std::weak_ptr(roster_)](const Catalog& catalog,
                                                            std::optional<GroupId> changed) {
    if (const auto roster = weak.lock()) roster->follow(catalog, changed);
  };
}

void MachineHost::run(absl::AnyInvocable<void()> work) {
  post_to(strand(), [self = shared_from_this(), work = std::move(work)]() mutable { work(); });
}

// --- Life ----------------------------------------------------------------------------------------

void MachineHost::require_new() const {
  SYNOD_CHECK(phase_ == Phase::kNew, "Kinds of groups are defined before the host starts.");
}

void MachineHost::define(std::string kind, NodeMaker maker) {
  run([this, kind = std::move(kind), maker = std::move(maker)]() mutable {
    require_new();
    workshop_.define(std::move(kind), std::move(maker));
  });
}

void MachineHost::start(Done<absl::Status> done) {
  run([this, done = std::move(done)]() mutable {
    if (phase_ != Phase::kNew) return done(absl::FailedPreconditionError("a host is started once"));
    phase_ = Phase::kStarting;
    if (!refusal_.empty()) return end_start(absl::InvalidArgumentError(refusal_), std::move(done));
    node_.async_start(
        [self = shared_from_this(), done = std::move(done)](const absl::Status& status) mutable {
          status.ok() ? self->start_storages(std::move(done))
                      : self->end_start(status, std::move(done));
        });
  });
}

void MachineHost::start_storages(Done<absl::Status> done) {
  storages_->start([self = shared_from_this(),
                    done = std::move(done)](absl::StatusOr<std::vector<GroupId>> stored) mutable {
    const absl::Status status = stored.status();
    if (status.ok()) self->stored_ = *std::move(stored);
    self->end_start(status, std::move(done));
  });
}

// A machine that cannot run groups must not count as one that is heard.
void MachineHost::end_start(const absl::Status& status, Done<absl::Status> done) {
  phase_ = Phase::kRunning;
  if (!status.ok() || !shut_down_waiters_.empty()) {
    stop_parts();
  } else {
    catch_up();
  }
  done(status);
}

void MachineHost::catch_up() {
  if (phase_ != Phase::kRunning) return;
  const auto begin = [this](const Catalog& catalog) {
    roster_->begin(catalog, std::exchange(stored_, {}));
    return absl::OkStatus();
  };
  read(begin, [this](const absl::Status& status) {
    if (!status.ok()) retry_later(strand(), weak_from_this(), &MachineHost::catch_up);
  });
}

void MachineHost::shut_down(Done<absl::Status> done) {
  run([this, done = std::move(done)]() mutable {
    if (phase_ == Phase::kStopped) return done(absl::OkStatus());
    shut_down_waiters_.push_back(std::move(done));
    if (phase_ == Phase::kNew || phase_ == Phase::kRunning) stop_parts();
  });
}

// Group 0 stops last, because it carries the last messages of the others.
void MachineHost::stop_parts() {
  phase_ = Phase::kStopping;
  roster_->close(host_is_shut_down(), [self = shared_from_this()] {
    self->node_.async_shut_down([self](const absl::Status& status) {
      self->storages_.reset();
      self->phase_ = Phase::kStopped;
      for (auto& waiter : std::exchange(self->shut_down_waiters_, {})) waiter(status);
    });
  });
}

void MachineHost::drop() {
  const std::shared_ptr<MachineHost> self = shared_from_this();
  shut_down_waiters_.clear();
  roster_->drop();
  storages_.reset();
}

// --- Requests ------------------------------------------------------------------------------------

void MachineHost::create(GroupId group, GroupPlan plan, Done<absl::Status> done) {
  run([this, creation = Creation{group, normalized(std::move(plan)), groups_max_},
       done = std::move(done)]() mutable {
    if (absl::Status wrong = check_plan(creation.group, creation.plan); !wrong.ok()) {
      return done(std::move(wrong));
    }
    // After the read, this node knows the machines.
    read([this, creation](const Catalog&) { return check_machines(creation.plan); },
         [this, creation, done = std::move(done)](const absl::Status& status) mutable {
           status.ok() ? change(creation, std::move(done)) : done(status);
         });
  });
}

void MachineHost::open(GroupId group, Done<absl::StatusOr<AnyNode>> done) {
  run([this, group, done = std::move(done)]() mutable {
    const Duration timeout = workshop_.tuning().append_timeout;
    if (LocalGroup* const known = roster_->find(group))
      return known->open(timeout, std::move(done));
    read([this, group](const Catalog& catalog) { return catalog.check_member(group, machine()); },
         [this, group, timeout, done = std::move(done)](absl::Status status) mutable {
           status.Update(check_running());
           if (!status.ok()) return done(std::move(status));
           LocalGroup* const local = roster_->find(group);
           local != nullptr ? local->open(timeout, std::move(done)) : done(removed_error(group));
         });
  });
}

void MachineHost::locate(GroupId group, Done<absl::StatusOr<GroupLocation>> done) {
  using Result = absl::StatusOr<GroupLocation>;
  struct Found {
    Result result;
  };
  const auto find = [group](const Catalog& catalog) {
    const GroupRecord* const record = catalog.find(group);
    if (record == nullptr) return Found{catalog.check_member(group, NodeId())};
    GroupLocation location{record->plan.kind, {}, record->plan.members.front().id};
    for (const Member& member : record->plan.members) location.members.push_back(member.id);
    return Found{location};
  };
  node_.async_read(ReadOptions(Consistency::kStale), find,
                   [self = shared_from_this(), find,
                    done = std::move(done)](const absl::StatusOr<Found>& own) mutable {
                     if (own.ok() && own->result.ok()) return done(own->result);
                     self->node_.async_read(
                         find, [done = std::move(done)](const absl::StatusOr<Found>& read) mutable {
                           done(read.ok() ? read->result : Result(read.status()));
                         });
                   });
}

void MachineHost::remove(GroupId group, Done<absl::Status> done) {
  run([this, group, done = std::move(done)]() mutable { change(Removal{group}, std::move(done)); });
}

void MachineHost::status(Done<HostStatus> done) {
  run([this, done = std::move(done)]() mutable {
    done({machines()->status_without_digest(), roster_->status(), board_->status()});
  });
}

void MachineHost::read(absl::AnyInvocable<absl::Status(const Catalog&)> reader,
                       Done<absl::Status> done) {
  if (absl::Status running = check_running(); !running.ok()) return done(std::move(running));
  struct Verdict {
    absl::Status status;
  };
  node_.async_read([reader = std::move(reader)](
                       const Catalog& catalog) mutable { return Verdict{reader(catalog)}; },
                   [self = shared_from_this(),
                    done = std::move(done)](const absl::StatusOr<Verdict>& verdict) mutable {
                     done(verdict.ok() ? verdict->status : verdict.status());
                   });
}

void MachineHost::change(const CatalogChange& change, Done<absl::Status> done) {
  if (absl::Status running = check_running(); !running.ok()) return done(std::move(running));
  node_.async_append(
      entry_of(change),
      [done = std::move(done)](const absl::StatusOr<Catalog::Outcome>& outcome) mutable {
        done(outcome.ok() ? outcome->status() : outcome.status());
      });
}

absl::Status MachineHost::check_running() const {
  if (phase_ == Phase::kRunning) return absl::OkStatus();
  if (phase_ != Phase::kNew && phase_ != Phase::kStarting) return host_is_shut_down();
  return absl::UnavailableError("the host does not run yet: wait for async_start()");
}

absl::Status MachineHost::check_plan(GroupId group, const GroupPlan& plan) const {
  if (group == GroupId(0)) {
    return absl::InvalidArgumentError("group 0 is that of the machines: choose another id");
  }
  if (plan.kind.size() > kKindBytesMax) {
    return absl::InvalidArgumentError("the name of a kind has at most " +
                                      std::to_string(kKindBytesMax) + " bytes");
  }
  const std::string wrong = refusal({plan.members, plan.policy}, workshop_.limits().members_max);
  if (wrong.empty()) return workshop_.check_kind(plan.kind);
  return absl::InvalidArgumentError("cannot create " + describe(group) + ": " + wrong);
}

absl::Status MachineHost::check_machines(const GroupPlan& plan) const {
  const std::shared_ptr<const Cluster> cluster = node_.view().cluster;
  for (const Member& member : plan.members) {
    if (cluster != nullptr && cluster->find(member.id) != nullptr) continue;
    return absl::InvalidArgumentError("the plan names node " + to_string(member.id) +
                                      ", which is none of the machines");
  }
  return absl::OkStatus();
}

// --- For the groups ------------------------------------------------------------------------------

absl::StatusOr<AnyNode> MachineHost::make_node(GroupId group, const GroupRecord& record,
                                               std::function<void(ClusterId)> on_identity) {
  return workshop_.make(group, record, storages_->of(group, record.identity != ClusterId()),
                        std::move(on_identity));
}

void MachineHost::report(GroupId group, const absl::Status& failure) {
  workshop_.log(group, LogLevel::kError, std::string(failure.message()));
}

}  // namespace synod::groups
