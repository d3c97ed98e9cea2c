// What a Machine needs of its process. The host gives it Asio's nodes, and a simulator runners.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/decoration.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/groups/storage_hooks.hpp>
#include <synod/node_status.hpp>
#include <synod/snapshot.hpp>

namespace synod::groups {

class Catalog;

template <class Result>
using Reply = absl::AnyInvocable<void(Result)>;
using Task = absl::AnyInvocable<void()>;

// How a node finds or founds its group. The fields are those of NodeOptions. The node founds only
// on command, without a delay, and also alone.
struct NodeRecipe {
  GroupId group;
  std::string kind;
  std::string cluster;
  ClusterId cluster_id;  // 0: nothing of the group was ever acknowledged.
  Cluster founders;
  std::vector<Member> peers;
};

// The node of a group. The calls are those of Node. Each acts later, in order, on the node's own
// thread, and replies there. The machine destroys it only after shut_down() has replied.
class GroupNode {
 public:
  virtual ~GroupNode() = default;
  virtual void start(Reply<absl::Status> reply) = 0;
  virtual void found(Reply<absl::StatusOr<ClusterId>> reply) = 0;
  virtual void wait_stopped(Reply<absl::Status> reply) = 0;
  virtual void shut_down(Reply<absl::Status> reply) = 0;
  // It needs no digest, network or disk.
  virtual void status(Reply<NodeStatus> reply) = 0;
  virtual void copy_snapshot(Reply<absl::StatusOr<SnapshotPtr>> reply) = 0;
  // A turn follows, if the node runs.
  virtual void run(Task task) = 0;
  // It answers at once: what keeps the node's thread for too long, for a person. Empty: nothing.
  [[nodiscard]] virtual std::string stall() const = 0;
};
using GroupNodePtr = std::shared_ptr<GroupNode>;

// All calls and replies are on the thread of group 0. No reply comes after the machine's end.
class Environment {
 public:
  // Runs a task on that thread, later, unless the machine is destroyed by then. Any thread may call
  // it, at any time.
  using Post = std::function<void(Task)>;

  virtual ~Environment() = default;
  [[nodiscard]] virtual Post way_back() = 0;

  // --- The node of group 0. It replies outside its turns. ---
  // Null while the node has no state.
  [[nodiscard]] virtual const Catalog* catalog() const = 0;
  [[nodiscard]] virtual NodeStatus status_of_machines() const = 0;
  // Replies with the entry's outcome, or with the error of the append.
  virtual void append(Payload entry, Reply<absl::Status> reply) = 0;
  // After Ok, catalog() has all that was recorded before the call.
  virtual void read(Reply<absl::Status> reply) = 0;

  // --- The other groups ---
  // InvalidArgument unless the kind is defined.
  [[nodiscard]] virtual absl::Status check_kind(const std::string& kind) const = 0;
  // The kinds whose states are on disk.
  [[nodiscard]] virtual const std::set<std::string>& disk_kinds() const = 0;
  [[nodiscard]] virtual StorageStatus storage_status() const = 0;
  // `agent` comes after the node's own decorations.
  [[nodiscard]] virtual absl::StatusOr<GroupNodePtr> make_node(
      const NodeRecipe& recipe, std::unique_ptr<Decoration> agent) = 0;
  // As GroupStorages::erase(). After an error the machine asks again.
  virtual void erase(GroupId group, Reply<absl::Status> reply) = 0;
  // These two are for the operator.
  virtual void report(GroupId group, const absl::Status& failure) = 0;
  virtual void warn(std::string text) = 0;

  // --- While an import or a recovery has a group's storage open, the machine does not erase it ---
  void begin_filling(GroupId group) {
    filling_.insert(group);
    filled_.insert(group);
  }
  void end_filling(GroupId group) { filling_.extract(group); }
  [[nodiscard]] bool is_filling(GroupId group) const { return filling_.contains(group); }
  // The groups that have got a storage that way since the last call.
  [[nodiscard]] std::set<GroupId> take_filled() { return std::exchange(filled_, {}); }

 private:
  std::multiset<GroupId> filling_;
  std::set<GroupId> filled_;
};

// A completion for any thread. It calls `work(result)` on the thread of group 0, later, if `owner`
// still lives.
template <class Result, class Work>
[[nodiscard]] Reply<Result> back_at_machine(Environment& environment, std::weak_ptr<void> owner,
                                            Work work) {
  return [post = environment.way_back(), owner = std::move(owner),
          work = std::move(work)](Result result) mutable {
    post([owner = std::move(owner), work = std::move(work), result = std::move(result)]() mutable {
      if (const std::shared_ptr<void> alive = owner.lock()) work(std::move(result));
    });
  };
}

}  // namespace synod::groups
