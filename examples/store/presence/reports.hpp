// The log entries through which the state learns about the clients of each node: who subscribes,
// who waits, and who sends a long request. All need version 1. The reasons are in ADR 62.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

namespace store {

using ProcessId = std::uint64_t;  // A node draws a new one at each start.

// Names a job of a process, and what the state keeps for it: a waiter, or a long request.
struct Ticket {
  ProcessId process = 0;
  std::uint64_t number = 0;  // 0: none.

  friend auto operator<=>(const Ticket&, const Ticket&) = default;
  void serialize(auto& archive) { archive(process, number); }
};

enum Topic : std::uint8_t { kChannel, kPattern, kShardChannel };

struct Subscribers {
  Topic topic = kChannel;
  std::string name = {};
  std::uint64_t count = 0;

  void serialize(auto& archive) { archive(topic, name, count); }
};

// What has changed at a process. It also shows that the process is alive. A node appends one a
// second while it has subscribers, or clients in a blocking command other than XREAD.
struct Report {
  ProcessId process = 0;
  std::uint64_t number = 0;
  // The report whose counts this one changes. 0: it replaces all counts of the process.
  std::uint64_t follows = 0;
  std::vector<Subscribers> counts = {};
  std::vector<std::uint64_t> left = {};   // Tickets whose clients surely get no element.
  std::vector<std::uint64_t> ended = {};  // Other tickets that the process no longer uses.

  void serialize(auto& archive) { archive(process, number, follows, counts, left, ended); }
};

// The leader gives up a silent process, unless that has shown another sign of life meanwhile.
struct Forget {
  ProcessId process = 0;
  std::uint64_t pulse = 0;

  void serialize(auto& archive) { archive(process, pulse); }
};

// Fetches the reply of a waiter that the state has served.
struct Claim {
  Ticket ticket = {};

  void serialize(auto& archive) { archive(ticket); }
};

// The next bytes of a batch's requests.
struct Part {
  Ticket ticket = {};
  std::uint64_t offset = 0;
  std::string bytes = {};

  void serialize(auto& archive) { archive(ticket, offset, bytes); }
};

}  // namespace store
