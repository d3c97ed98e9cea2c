// The addresses of the nodes that a client uses: those that it was given, and those that it learns.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include <synod/client_options.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

// The given addresses always stay, and come first. A learned one goes when its member has left.
class MemberList {
 public:
  static constexpr std::size_t kMembersMax = 1024;  // A longer list is ignored.

  explicit MemberList(const ClientOptions& options)
      : discovery_(options.discovery), given_(options.nodes) {}

  // Takes what a node of `cluster` has said. Returns whether addresses() has changed.
  [[nodiscard]] bool learn(ClusterId cluster, const MemberPorts& ports);
  [[nodiscard]] std::vector<std::string> addresses() const;

 private:
  Discovery discovery_;
  std::vector<std::string> given_;
  ClusterId cluster_;         // Whose members these are; 0 before the first list.
  std::set<NodeId> ignored_;  // With Discovery::kNewMembers: those in the first list.
  std::map<NodeId, std::string> learned_;
};

}  // namespace synod::client_detail
