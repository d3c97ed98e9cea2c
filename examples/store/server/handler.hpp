// Decides whether the state or this node answers a request, and whether the client may send it.
#pragma once

#include "store/server/conversation.hpp"

namespace store {

// The release of Redis whose replies the store gives. Clients choose their commands by it.
inline constexpr Text kRedisVersion = "7.0.15";

// One run of a command that the node answers.
struct Request : Arguments {
  Server& server;
  Conversation& conversation;
  Client& client;
  Reply reply;
  bool may_suspend;  // Otherwise the replies of its transaction wait behind it.
};

enum class Timing : std::uint8_t {
  kInOrder,    // A transaction queues it.
  kAfterRead,  // The same, and the node first catches up with all acknowledged writes.
  kAtOnce,     // Also between MULTI and EXEC.
  kAlone,      // A transaction refuses it.
};

struct NodeCommand {
  Text name;  // "client|id" for a subcommand.
  int arity;
  void (*run)(Request&);
  Timing timing = Timing::kInOrder;
  Rights rights = Rights::kRead;
};
using NodeCommands = std::vector<NodeCommand>;

// For PUBLISH and WATCH, both are set.
struct Handler {
  const Command* in_state = nullptr;
  const NodeCommand* at_node = nullptr;

  [[nodiscard]] static Handler of(Words words);
  // The error reply; empty if the request may run.
  [[nodiscard]] std::string refusal(const Client& client, Words words) const;
  [[nodiscard]] Timing timing() const { return at_node ? at_node->timing : Timing::kInOrder; }
  // These require that the command exists.
  [[nodiscard]] Text name() const { return in_state ? in_state->name : at_node->name; }
  [[nodiscard]] int arity() const { return in_state ? in_state->arity : at_node->arity; }
  [[nodiscard]] Rights rights() const;
};

[[nodiscard]] const std::map<Text, NodeCommand>& all_node_commands();
// For a command that has subcommands: answers HELP, and refuses every other word.
void list_subcommands(Request& request);

// How INFO and SENTINEL describe this node.
struct Address {
  // Splits "host:port" or "[address]:port".
  [[nodiscard]] static Address of(Text text);

  Text host, port;
};

// The lines of CLIENT LIST for another node.
[[nodiscard]] std::string list_named_clients(const Server& server, const ListRequest& request);

// Forty hexadecimal digits that change with each start of the process.
[[nodiscard]] const std::string& run_id();

// Each comes from the file of its name.
NodeCommands catalog_commands();
NodeCommands client_commands();
NodeCommands connection_commands();
NodeCommands info_commands();
NodeCommands pubsub_commands();
NodeCommands sentinel_commands();
NodeCommands synod_commands();

}  // namespace store
