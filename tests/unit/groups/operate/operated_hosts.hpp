// Three hosts with admin ports, and the status of a host that does not exist.
#pragma once

#include <filesystem>

#include <synod/groups/admin_port.hpp>

#include "unit/groups/host/three_hosts.hpp"

namespace synod::groups::test {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

// Only machine 2 defines this kind.
inline constexpr const char* kOddKind = "<b>\"a, b\\\n";

class OperatedHosts : public ThreeHosts {
 protected:
  // `prepare` gets each host before its start.
  void start_operated(const std::function<void(std::uint64_t)>& prepare = nullptr) {
    for (std::uint64_t id = 1; id <= 3; ++id) {
      admins_.at(id - 1).emplace(make(id));
      if (id == 2) host(id).define(kOddKind, [](NodeParts parts) { return parts.make<Account>(); });
      if (prepare != nullptr) prepare(id);
      ASSERT_EQ(host(id).async_start(asio::use_future).get(), ok());
    }
  }
  AdminPort& admin(std::uint64_t id) { return *admins_.at(id - 1); }
  std::string ask(std::uint64_t id, const std::string& line) {
    return admin(id).async_ask(line, asio::use_future).get();
  }
  // Repeats the command until its answer has these words.
  std::string ask_until(std::uint64_t id, const std::string& line, const std::string& words) {
    std::string answer;
    for (int look = 0; look < 1'000'000; ++look) {
      answer = ask(id, line);
      if (answer.find(words) != answer.npos) return answer;
    }
    ADD_FAILURE() << "no " << words << " in " << answer;
    return answer;
  }
  void fail_at_machine_1(std::uint64_t group) {
    ASSERT_EQ(create(2, group, plan_of(kOddKind, {1})), ok());
    ask_until(1, "status", "groups_failed=1");
  }

 private:
  std::array<std::optional<AdminPort>, 3> admins_;
};

// Machine 1 of three, with resting groups from 1 to `count`.
inline HostStatus imagined_host(std::uint64_t count) {
  HostStatus status;
  status.machines.id = NodeId(1);
  status.placement.groups = count;
  for (std::uint64_t id = 1; id <= 3; ++id) {
    status.placement.machines.push_back({NodeId(id), true, true, false, count, count / 3});
  }
  NodeSummary node;
  node.leader = NodeId(2);
  node.is_resting = node.votes = true;
  for (std::uint64_t id = 1; id <= count; ++id) {
    status.groups.push_back({.id = GroupId(id),
                             .kind = "counter",
                             .phase = GroupPhase::kServing,
                             .members = {NodeId(1), NodeId(2), NodeId(3)},
                             .node = node});
  }
  return status;
}

}  // namespace synod::groups::test
