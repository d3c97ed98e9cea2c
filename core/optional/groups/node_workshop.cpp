#include "groups/node_workshop.hpp"

#include <exception>
#include <system_error>
#include <utility>

#include <synod/detail/check.hpp>

#include "groups/memory/budget_share.hpp"
#include "groups/network/group_communicator.hpp"
#include "host/watch/death_notes.hpp"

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
  options.watch = machines.watch;
  options.watch.probes_executor =
      false;  // It would blame the groups that merely wait for a thread.
  return options;
}

}  // namespace

NodeWorkshop::NodeWorkshop(asio::any_io_executor executor, const HostOptions& options,
                           std::shared_ptr<Switchboard> board)
    : executor_(std::move(executor)),
      inherited_(inherited_from(options.machines)),
      board_(std::move(board)),
      budget_(std::make_shared<MemoryBudget>(options.memory_bytes)) {
  inherited_.tuning.rests = options.rests;
}

void NodeWorkshop::define(std::string kind, NodeMaker maker) {
  const bool is_new = makers_.emplace(std::move(kind), std::move(maker)).second;
  SYNOD_CHECK(is_new, "Each kind of group is defined once.");
}

absl::Status NodeWorkshop::check_kind(const std::string& kind) const {
  if (makers_.contains(kind)) return absl::OkStatus();
  std::string text = "this program has no kind \"" + kind + "\". It defines";
  for (const auto& [name, maker] : makers_) text.append(" \"").append(name).append("\"");
  return absl::InvalidArgumentError(makers_.empty() ? text + " none" : text);
}

absl::StatusOr<AnyNode> NodeWorkshop::make(const NodeRecipe& recipe, GroupStorages& storages,
                                           std::function<void(const Stall*)> on_stall) {
  if (absl::Status known = check_kind(recipe.kind); !known.ok()) return known;
  heap_.note_node();
  NodeParts parts{recipe.group, executor_, options_of(recipe), communicator_of(recipe.group),
                  storages.of(recipe.group, recipe.cluster_id != ClusterId())};
  if (storages.scrubs()) parts.options.tuning.scrub_bytes_per_second = 0;
  parts.options.watch.on_stall = [own = std::move(on_stall),
                                  given = inherited_.watch.on_stall](const Stall* stall) {
    own(stall);
    if (given != nullptr) given(stall);
  };
  try {
    AnyNode node = makers_.at(recipe.kind)(std::move(parts));
    node.core->add(std::make_unique<BudgetShare>(budget_, recipe.group,
                                                 std::bind_front(post_to, node.core->executor())));
    made_[recipe.group] = NodeCorePtr(node.node, node.core);
    return node;
  } catch (const std::exception& thrown) {
    return absl::UnknownError(std::string("the definition of its kind threw: ") + thrown.what());
  }
}

void NodeWorkshop::waive() {
  waives_until_ = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  for (const auto& [group, made] : made_) {
    if (const NodeCorePtr node = made.lock()) node->post(&NodeCore::waive, [](const auto&) {});
  }
}

void NodeWorkshop::erase_notes(GroupId group) {
  made_.erase(group);
  const std::string& folder = inherited_.watch.notes_directory;
  if (!folder.empty()) watch::DeathNotes::erase(folder, group.value());
}

void NodeWorkshop::log(GroupId group, LogLevel level, std::string text) const {
  log_of(group)(
      {.level = level, .source = "node " + to_string(inherited_.id), .text = std::move(text)});
}

NodeOptions NodeWorkshop::options_of(const NodeRecipe& recipe) const {
  NodeOptions options = inherited_from(inherited_);
  options.cluster = recipe.cluster;
  options.cluster_id = recipe.cluster_id;
  options.members = recipe.founders.members;
  options.policy = recipe.founders.policy;
  options.peers = recipe.peers;
  options.found = Found::kOnCommand;
  options.found_alone = options.members.size() == 1;
  options.founding_delay = Duration::zero();  // The catalog knows whether the group exists.
  if (std::chrono::steady_clock::now() < waives_until_)
    options.tuning.doubt_patience = Duration::zero();
  options.log = log_of(recipe.group);
  options.watch.group = recipe.group.value();
  return options;
}

std::function<void(const LogRecord&)> NodeWorkshop::log_of(GroupId group) const {
  return [group, log = inherited_.log, thinner = thinner_](LogRecord record) {
    if (log_level() != LogLevel::kDebug && !thinner->keeps(record)) return;
    record.source += " of " + describe(group);
    record.fields.push_back({"group", group.value()});
    log != nullptr ? log(record) : write_log(std::move(record));
  };
}

CommunicatorFactory NodeWorkshop::communicator_of(GroupId group) const {
  return [board = board_,
          group](const HostContext& node) -> absl::StatusOr<std::unique_ptr<Communicator>> {
    if (node.limits.frame_bytes_max > board->frame_bytes_max()) {
      return absl::InvalidArgumentError(
          "a group's Limits::frame_bytes_max must not exceed that of HostOptions::machines, " +
          std::to_string(board->frame_bytes_max()));
    }
    return std::make_unique<GroupCommunicator>(board, group, node.runtime, node.limits);
  };
}

}  // namespace synod::groups
