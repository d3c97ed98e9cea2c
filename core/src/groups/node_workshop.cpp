#include "groups/node_workshop.hpp"

#include <exception>
#include <utility>

#include <synod/detail/check.hpp>

#include "groups/network/group_communicator.hpp"

namespace synod::groups {
namespace {

NodeOptions inherited_from(const NodeOptions& machines) {
  NodeOptions options;
  options.id = machines.id;
  options.cluster = machines.cluster;
  options.limits = machines.limits;
  options.tuning = machines.tuning;
  options.doubt = machines.doubt;
  options.write_path = machines.write_path;
  options.log = machines.log;
  return options;
}

}  // namespace

NodeWorkshop::NodeWorkshop(asio::any_io_executor executor, const NodeOptions& machines,
                           std::shared_ptr<Switchboard> board)
    : executor_(std::move(executor)),
      inherited_(inherited_from(machines)),
      board_(std::move(board)) {}

void NodeWorkshop::define(std::string kind, NodeMaker maker) {
  const bool is_new = makers_.emplace(std::move(kind), std::move(maker)).second;
  SYNOD_CHECK(is_new, "Each kind of group is defined once.");
}

absl::Status NodeWorkshop::check_kind(const std::string& kind) const {
  if (makers_.contains(kind)) return absl::OkStatus();
  return absl::InvalidArgumentError("this program has no Host::define() for the kind \"" + kind +
                                    "\"");
}

absl::StatusOr<AnyNode> NodeWorkshop::make(GroupId group, const GroupRecord& record,
                                           StorageFactory storage,
                                           std::function<void(ClusterId)> on_identity) {
  if (absl::Status known = check_kind(record.plan.kind); !known.ok()) return known;
  try {
    return makers_.at(record.plan.kind)({group, executor_, options_of(group, record),
                                         communicator_of(group, std::move(on_identity)),
                                         std::move(storage)});
  } catch (const std::exception& thrown) {
    return absl::UnknownError(std::string("the definition of its kind threw: ") + thrown.what());
  }
}

void NodeWorkshop::log(GroupId group, LogLevel level, std::string text) const {
  log_of(group)(
      {.level = level, .source = "node " + to_string(machine()), .text = std::move(text)});
}

NodeOptions NodeWorkshop::options_of(GroupId group, const GroupRecord& record) const {
  NodeOptions options = inherited_from(inherited_);
  options.cluster += "/" + std::to_string(group.value());
  options.cluster_id = record.identity;
  options.members = record.plan.members;
  options.policy = record.plan.policy;
  options.found = Found::kOnCommand;
  options.found_alone = record.plan.members.size() == 1;
  options.founding_delay = Duration::zero();  // The catalog knows whether the group exists.
  if (options.tuning.rests) options.tuning.scrub_bytes_per_second = 0;
  options.log = log_of(group);
  return options;
}

std::function<void(const LogRecord&)> NodeWorkshop::log_of(GroupId group) const {
  return [group, log = inherited_.log](LogRecord record) {
    record.source += " of " + describe(group);
    record.fields.push_back({"group", group.value()});
    log != nullptr ? log(record) : write_log(std::move(record));
  };
}

CommunicatorFactory NodeWorkshop::communicator_of(
    GroupId group, std::function<void(ClusterId)> on_identity) const {
  return [board = board_, group, on_identity = std::move(on_identity)](
             const HostContext& node) -> absl::StatusOr<std::unique_ptr<Communicator>> {
    if (node.limits.frame_bytes_max > board->frame_bytes_max()) {
      return absl::InvalidArgumentError(
          "a group's Limits::frame_bytes_max must not exceed that of HostOptions::machines, " +
          std::to_string(board->frame_bytes_max()));
    }
    return std::make_unique<GroupCommunicator>(board, group, node.runtime, node.limits,
                                               on_identity);
  };
}

}  // namespace synod::groups
