// Makes the nodes of the groups, from the application's definitions.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include <absl/status/statusor.h>

#include <synod/groups/detail/host_core.hpp>
#include <synod/log.hpp>

#include "groups/catalog.hpp"
#include "groups/network/switchboard.hpp"

namespace synod::groups {

class NodeWorkshop {
 public:
  // Copies what the groups inherit from `machines`.
  NodeWorkshop(asio::any_io_executor executor, const NodeOptions& machines,
               std::shared_ptr<Switchboard> board);

  void define(std::string kind, NodeMaker maker);
  // InvalidArgument unless the kind is defined.
  [[nodiscard]] absl::Status check_kind(const std::string& kind) const;
  // The node can found its group only if `record` has no identity, and only on command.
  [[nodiscard]] absl::StatusOr<AnyNode> make(GroupId group, const GroupRecord& record,
                                             StorageFactory storage,
                                             std::function<void(ClusterId)> on_identity);
  // Writes to the log of the group's node.
  void log(GroupId group, LogLevel level, std::string text) const;

  [[nodiscard]] NodeId machine() const { return inherited_.id; }
  [[nodiscard]] const Limits& limits() const { return inherited_.limits; }
  [[nodiscard]] const Tuning& tuning() const { return inherited_.tuning; }

 private:
  [[nodiscard]] NodeOptions options_of(GroupId group, const GroupRecord& record) const;
  [[nodiscard]] std::function<void(const LogRecord&)> log_of(GroupId group) const;
  [[nodiscard]] CommunicatorFactory communicator_of(
      GroupId group, std::function<void(ClusterId)> on_identity) const;

  asio::any_io_executor executor_;
  NodeOptions inherited_;
  std::shared_ptr<Switchboard> board_;
  std::map<std::string, NodeMaker> makers_;
};

}  // namespace synod::groups
