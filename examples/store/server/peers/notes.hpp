// What the nodes tell each other about their clients, outside the log. Any note may be lost. A node
// drops a kind that it does not know, so add new ones at the end.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace store {

// Each node sends it to all others, five times a second.
struct Hello {
  std::string host = {}, port = {};  // For clients. Empty: they cannot be sent to this node.
  std::string run_id = {};
  bool is_serving = false;
  std::vector<std::uint64_t> named = {};  // The nodes to which clients have been sent.

  void serialize(auto& archive) { archive(host, port, run_id, is_serving, named); }
};

// Asks for the lines of CLIENT LIST about the clients that have a name.
struct ListRequest {
  std::uint64_t number = 0;
  std::string user = {};
  bool sees_all = false;  // Otherwise only those of the user.
  std::string type = {};  // Empty: any.

  void serialize(auto& archive) { archive(number, user, sees_all, type); }
};

struct ListPart {
  std::uint64_t number = 0;
  std::uint64_t parts = 0;  // Of the whole answer.
  std::string lines = {};

  void serialize(auto& archive) { archive(number, parts, lines); }
};

using Note = std::variant<Hello, ListRequest, ListPart>;

}  // namespace store
