// The only implementation of HostCore.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <synod/groups/detail/host_core.hpp>
#include <synod/groups/group_storages.hpp>

#include "groups/catalog.hpp"
#include "groups/network/switchboard.hpp"
#include "groups/node_workshop.hpp"
#include "groups/roster.hpp"
#include "host/shared/context_member.hpp"

namespace synod::groups {

// Owns the node of group 0, and moves each call to its strand. It starts and stops the parts in
// order, and turns requests into reads and changes of the catalog.
class MachineHost final : public HostCore,
                          public std::enable_shared_from_this<MachineHost>,
                          public ContextMember,
                          public LocalGroup::Driver {
 public:
  MachineHost(const asio::any_io_executor& executor, HostOptions options,
              CommunicatorFactory communicator, std::unique_ptr<GroupStorages> storages);

  [[nodiscard]] const NodeCorePtr& machines() const override { return node_.core(); }
  void define(std::string kind, NodeMaker maker) override;
  void start(Done<absl::Status> done) override;
  void create(GroupId group, GroupPlan plan, Done<absl::Status> done) override;
  void open(GroupId group, Done<absl::StatusOr<AnyNode>> done) override;
  void locate(GroupId group, Done<absl::StatusOr<GroupLocation>> done) override;
  void remove(GroupId group, Done<absl::Status> done) override;
  void status(Done<HostStatus> done) override;
  void shut_down(Done<absl::Status> done) override;
  void drop() override;

 private:
  enum class Phase : std::uint8_t { kNew, kStarting, kRunning, kStopping, kStopped };

  [[nodiscard]] NodeId machine() const override { return workshop_.machine(); }
  [[nodiscard]] asio::any_io_executor strand() const override { return node_.get_executor(); }
  [[nodiscard]] absl::StatusOr<AnyNode> make_node(
      GroupId group, const GroupRecord& record,
      std::function<void(ClusterId)> on_identity) override;
  void change(const CatalogChange& change, Done<absl::Status> done) override;
  void report(GroupId group, const absl::Status& failure) override;

  // Runs `work` on the strand, and keeps this object alive until then.
  void run(absl::AnyInvocable<void()> work);
  // Calls `done` with the result of `reader`, after a linearizable read.
  void read(absl::AnyInvocable<absl::Status(const Catalog&)> reader, Done<absl::Status> done);
  void require_new() const;
  [[nodiscard]] absl::Status check_running() const;
  [[nodiscard]] absl::Status check_plan(GroupId group, const GroupPlan& plan) const;
  [[nodiscard]] absl::Status check_machines(const GroupPlan& plan) const;

  void start_storages(Done<absl::Status> done);
  void end_start(const absl::Status& status, Done<absl::Status> done);
  void catch_up();
  void stop_parts();

  const std::string refusal_;  // Of the options.
  const std::uint64_t groups_max_;
  std::shared_ptr<Switchboard> board_;
  NodeWorkshop workshop_;
  std::unique_ptr<GroupStorages> storages_;  // Null in Phase::kStopped.
  Node<Catalog> node_;
  std::shared_ptr<Roster> roster_;
  Phase phase_ = Phase::kNew;
  std::vector<GroupId> stored_;  // From the start until the roster begins.
  std::vector<Done<absl::Status>> shut_down_waiters_;
};

}  // namespace synod::groups
