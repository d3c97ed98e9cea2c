// Makes the nodes of the groups, from the application's definitions.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include <absl/status/statusor.h>

#include <synod/groups/detail/host_core.hpp>
#include <synod/groups/group_storages.hpp>
#include <synod/log.hpp>

#include "groups/heap_hints.hpp"
#include "groups/log_thinner.hpp"
#include "groups/machine/environment.hpp"
#include "groups/memory/memory_budget.hpp"
#include "groups/network/switchboard.hpp"

namespace synod::groups {

class NodeWorkshop {
 public:
  // Copies what the groups inherit from `options`.
  NodeWorkshop(asio::any_io_executor executor, const HostOptions& options,
               std::shared_ptr<Switchboard> board);

  void define(std::string kind, NodeMaker maker);
  // InvalidArgument unless the kind is defined.
  [[nodiscard]] absl::Status check_kind(const std::string& kind) const;
  // So many calls of make() will follow soon.
  void expect(std::uint64_t nodes) { heap_.expect(nodes); }
  // The node calls `on_stall` before the program's own WatchOptions::on_stall.
  [[nodiscard]] absl::StatusOr<AnyNode> make(const NodeRecipe& recipe, GroupStorages& storages,
                                             std::function<void(const Stall*)> on_stall);
  // For the nodes that it has made, and those that it makes within a minute: they may have waited
  // for the catalog.
  void waive();
  // Removes what the watchdog has noted of the group's deaths.
  void erase_notes(GroupId group);
  // Writes to the log of the group's node.
  void log(GroupId group, LogLevel level, std::string text) const;

  [[nodiscard]] const NodeOptions& inherited() const { return inherited_; }
  [[nodiscard]] const std::shared_ptr<MemoryBudget>& budget() const { return budget_; }

 private:
  [[nodiscard]] NodeOptions options_of(const NodeRecipe& recipe) const;
  [[nodiscard]] std::function<void(const LogRecord&)> log_of(GroupId group) const;
  [[nodiscard]] CommunicatorFactory communicator_of(GroupId group) const;

  asio::any_io_executor executor_;
  NodeOptions inherited_;
  std::shared_ptr<Switchboard> board_;
  std::shared_ptr<MemoryBudget> budget_;
  std::shared_ptr<LogThinner> thinner_ = std::make_shared<LogThinner>();
  std::map<std::string, NodeMaker> makers_;
  std::map<GroupId, std::weak_ptr<NodeCore>> made_;
  std::chrono::steady_clock::time_point waives_until_;
  HeapHints heap_{fetcher_of_main_heap()};
};

}  // namespace synod::groups
