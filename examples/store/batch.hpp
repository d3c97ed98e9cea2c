// The store's log entries, and their outcome.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "store/keys/keyspace.hpp"
#include "store/resp/reply.hpp"

namespace store {

// Consecutive requests of one connection. It also holds all that the state needs to know about the
// node that received them: a state must not read a clock or an option.
struct Batch {
  // As the client sent them. kGap stands for a request that the node answers itself.
  std::string requests = {};
  Protocol protocol = Protocol::kResp2;
  Time time = 0;
  std::uint64_t memory_max = std::numeric_limits<std::uint64_t>::max();
  bool is_transaction = false;
  std::vector<Watch> watches = {};  // The transaction runs only if these keys are unchanged.

  void serialize(auto& archive) {
    archive(requests, protocol, time, memory_max, is_transaction, watches);
  }
};
inline constexpr Text kGap = "\n";

// The leader appends this to remove expired keys.
struct Sweep {
  Time time = 0;
  bool corrects_time = false;  // The clocks were ahead, so the time of the log may go back.

  void serialize(auto& archive) { archive(time, corrects_time); }
};

// What a blocking command waits for.
struct Wait {
  std::vector<std::string> keys = {};  // Empty: no command waits.
  Type type = Type::kList;
  std::int64_t milliseconds = 0;  // 0: no limit.

  void serialize(auto& archive) { archive(keys, type, milliseconds); }
};

// A batch stops early when its replies are large, or at a command that waits or needs the log. The
// node then sends the other requests again. A transaction never stops early.
struct Answer {
  std::string replies = {};
  std::uint64_t count = 0;               // The requests of a pipeline that have a reply,
  std::uint64_t consumed = 0;            // and their bytes.
  std::vector<std::uint64_t> gaps = {};  // Where the node inserts its own replies.
  std::vector<Watch> watches = {};       // From WATCH.
  Wait wait = {};
  bool needs_log = false;

  void serialize(auto& archive) {
    archive(replies, count, consumed, gaps, watches, wait, needs_log);
  }
};

// Receives the events of applied entries, on each node. The state calls it from apply(), so it must
// not block or change the state.
class Listener {
 public:
  virtual ~Listener() = default;
  virtual void on_published(Text /*channel*/, Text /*message*/, bool /*is_sharded*/) {}
  virtual void on_filled(Text /*key*/) {}
  // The state came from a snapshot, so the listener has missed some calls.
  virtual void on_loaded() {}
};

}  // namespace store
