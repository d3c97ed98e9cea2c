// A Node, as a Machine sees it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <synod/groups/detail/host_core.hpp>

#include "groups/machine/environment.hpp"

namespace synod::groups {

class HostedGroup final : public GroupNode {
 public:
  explicit HostedGroup(AnyNode node) : node_(std::move(node)) {}

  [[nodiscard]] const AnyNode& node() const { return node_; }

  void start(Reply<absl::Status> reply) override { node_.core->start(std::move(reply)); }
  void found(Reply<absl::StatusOr<ClusterId>> reply) override {
    node_.core->post(&NodeCore::found, false, std::move(reply));
  }
  void wait_stopped(Reply<absl::Status> reply) override {
    node_.core->post(&NodeCore::wait_stopped, std::move(reply));
  }
  // While another thread finishes a write, the context may have nothing else to wait for.
  void shut_down(Reply<absl::Status> reply) override {
    node_.core->post(&NodeCore::shut_down,
                     [work = kept_at_work(node_.core->executor()), reply = std::move(reply)](
                         const absl::Status& status) mutable { reply(status); });
  }
  void status(Reply<NodeStatus> reply) override {
    run([core = node_.core, reply = std::move(reply)]() mutable {
      reply(core->status_without_digest());
    });
  }
  void copy_snapshot(Reply<absl::StatusOr<SnapshotPtr>> reply) override {
    node_.core->post(&NodeCore::copy_snapshot, std::move(reply));
  }
  void run(Task task) override { node_.core->run(std::move(task)); }
  [[nodiscard]] std::string stall() const override {
    const std::optional<Stall> present = node_.core->stall();
    return present.has_value() ? present->text : "";
  }

 private:
  AnyNode node_;
};

// Requires: a MachineHost has made it.
[[nodiscard]] inline const AnyNode& node_in(const GroupNodePtr& node) {
  return static_cast<const HostedGroup&>(*node).node();
}

}  // namespace synod::groups
