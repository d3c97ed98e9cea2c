// File: host_core.hpp
//
// The part of a Host that does not depend on the types of states and handlers. Not for
// applications: they use synod/groups/host.hpp.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <typeinfo>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/groups/host_options.hpp>
#include <synod/groups/node_parts.hpp>

namespace synod::groups {

// A Node of any state.
struct AnyNode {
  std::shared_ptr<void> node;
  const std::type_info* type = nullptr;
  NodeCore* core = nullptr;  // Lives as long as `node`.
};
using NodeMaker = absl::AnyInvocable<AnyNode(NodeParts)>;

template <class Typed>
inline constexpr bool kIsNodeOnDisk = false;
template <class S>
inline constexpr bool kIsNodeOnDisk<Node<S>> = OnDisk<S>;

// As `synod groups recover` and `synod groups restore`.
struct RecoveryWish {
  enum class Consent : std::uint8_t {
    kNone,  // The call fails, and says what would be lost.
    kLoss,
    kDespiteQuorum,
  };

  GroupId group;  // 0: each deferred group that the backups hold.
  bool uses_own_copy = false;
  std::vector<std::string> backups = {};
  Consent consent = Consent::kNone;
  bool takes_other_history = false;   // A backup from before a recovery, or of another cluster.
  bool ignores_other_copies = false;  // With `uses_own_copy`: it reads no other machine's copy.
};
struct RecoveryReport {
  std::uint64_t groups = 0;
  // The rest is of the last group.
  ClusterId identity = {};
  RoundNum last = {};  // Of the old history, it has the rounds up to this one.
  RoundNum next = {};
  std::string loss = {};               // For a person.
  std::vector<NodeId> used = {};       // The machines whose copies it has merged.
  std::vector<NodeId> unreached = {};  // Those whose copies it has not read.
};

// All calls may come from any thread. Host describes them. Each `done` is called once, on the
// strand of group 0.
class HostCore {
 public:
  template <class Result>
  using Done = absl::AnyInvocable<void(Result)>;

  virtual ~HostCore() = default;

  [[nodiscard]] virtual const NodeCorePtr& machines() const = 0;
  virtual void define(std::string kind, NodeMaker maker) = 0;
  virtual void decorate(std::unique_ptr<Decoration> decoration) = 0;
  virtual void on_erase(absl::AnyInvocable<absl::Status(GroupId)> eraser) = 0;
  virtual void start(Done<absl::Status> done) = 0;
  void create(GroupId group, GroupPlan plan, Done<absl::Status> done) {
    create_all({group}, std::move(plan), std::move(done));
  }
  virtual void create_all(std::vector<GroupId> groups, GroupPlan plan, Done<absl::Status> done) = 0;
  virtual void adopt(GroupId group, AdoptedGroup adopted, Done<absl::Status> done) = 0;
  // As open(), but it gives the node as soon as there is one, also one that has failed.
  virtual void inspect(GroupId group, Done<absl::StatusOr<NodeCorePtr>> done) = 0;
  virtual void open(GroupId group, Done<absl::StatusOr<AnyNode>> done) = 0;
  // Whether this machine's catalog has the group now. Only on the strand of group 0.
  [[nodiscard]] virtual bool knows(GroupId group) const = 0;
  virtual void locate(GroupId group, Done<absl::StatusOr<GroupLocation>> done) = 0;
  virtual void remove(GroupId group, Done<absl::Status> done) = 0;
  virtual void list(Done<absl::StatusOr<std::vector<GroupLocation>>> done) = 0;
  virtual void move(GroupId group, NodeId from, NodeId to, Duration wait,
                    Done<absl::Status> done) = 0;
  virtual void drain(NodeId machine, Duration wait, Done<absl::StatusOr<Remainder>> done) = 0;
  virtual void undrain(NodeId machine, Done<absl::Status> done) = 0;
  // As Node::async_waive(), for each unsure node of this machine, and each that has yet to start.
  virtual void waive(Done<absl::Status> done) = 0;
  // As groups::back_up().
  virtual void back_up(std::string directory, BackupOptions options, Consistency consistency,
                       Done<absl::StatusOr<Backup>> done) = 0;
  virtual void wait_stopped(Done<absl::Status> done) = 0;
  virtual void status(Done<HostStatus> done) = 0;
  virtual void shut_down(Done<absl::Status> done) = 0;

  // NOLINTBEGIN(performance-unnecessary-value-param): an override keeps them.
  // The state of this kind is in a database.
  virtual void note_on_disk(std::string /*kind*/) {}
  virtual void suspend(GroupId /*group*/, bool /*is_suspended*/, Done<absl::Status> done) {
    done(absl::UnimplementedError("this host cannot suspend a group"));
  }
  virtual void set_copies(std::vector<GroupId> /*groups*/, std::uint32_t /*copies*/,
                          Done<absl::Status> done) {
    done(absl::UnimplementedError("this host cannot change the number of copies"));
  }
  // FailedPrecondition if a group could not go on without these machines.
  virtual void check_removal(std::vector<NodeId> /*machines*/, Done<absl::Status> done) {
    done(absl::UnimplementedError("this host cannot check a removal"));
  }
  virtual void recover(RecoveryWish /*wish*/, Done<absl::StatusOr<RecoveryReport>> done) {
    done(absl::UnimplementedError("this host cannot recover a group"));
  }
  // NOLINTEND(performance-unnecessary-value-param)
};
using HostCorePtr = std::shared_ptr<HostCore>;

[[nodiscard]] inline asio::any_io_executor strand_of_host(const HostCorePtr& core) {
  return core->machines()->executor();
}

// InvalidArgument if the node of `group` is not a `Typed`.
template <class Typed>
[[nodiscard]] absl::StatusOr<std::shared_ptr<Typed>> typed(GroupId group,
                                                           const absl::StatusOr<AnyNode>& any) {
  if (!any.ok()) return any.status();
  if (*any->type == typeid(Typed)) return std::static_pointer_cast<Typed>(any->node);
  return absl::InvalidArgumentError(describe(group) +
                                    " has another type of state: open it with that of its kind");
}

}  // namespace synod::groups
