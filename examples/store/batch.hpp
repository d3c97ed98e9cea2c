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
  Time time_max = 0;  // If the clocks disagree, a relative expiry counts from here.
  std::uint64_t memory_max = std::numeric_limits<std::uint64_t>::max();
  bool has_waited = false;  // It repeats a blocking command.
  bool is_transaction = false;
  std::vector<Watch> watches = {};  // The transaction runs only if these keys are unchanged.
  std::uint64_t sender = 0;         // The id of the node.
  std::uint64_t once = 0;           // Under SYNOD ONCE: a fingerprint of the requests.

  void serialize(auto& archive) {
    archive(requests, protocol, time, time_max, memory_max, has_waited, is_transaction, watches,
            sender, once);
  }
};
inline constexpr Text kGap = "\n";

// Advances the time of the log, and removes expired keys.
struct Sweep {
  Time time = 0;
  bool corrects_time = false;  // The clocks were ahead, so the time of the log may go back.

  void serialize(auto& archive) { archive(time, corrects_time); }
};

// What a blocking command waits for.
struct Wait {
  std::vector<std::string> keys = {};
  Type type = Type::kList;
  std::int64_t milliseconds = 0;  // 0: no limit.
  std::string request = {};       // If set, it runs in place of the command when a key changes.

  void serialize(auto& archive) { archive(keys, type, milliseconds); }
};

// Why a batch ended. The node sends the requests that have no reply again.
enum class Stop : std::uint8_t {
  kDone,        // A pipeline is also done when it has had its share of work and replies.
  kWaits,       // At a blocking command.
  kNeedsSweep,  // At a read that met a key which has just expired.
  kNeedsRead,   // At a costly read among writes. Only the client's node should run that.
  kPostponed,   // The node has no room for replies at the moment, and ran nothing.
  kCut,         // The batch ran, but the node had no room for its replies.
};

inline constexpr std::uint64_t kNoGap = UINT64_MAX;  // The state has refused a PUBLISH.

// A transaction has all its replies, or none.
struct Answer {
  Stop stop = Stop::kDone;
  std::string replies = {};
  std::uint64_t count = 0;               // The requests of a pipeline that have a reply,
  std::uint64_t consumed = 0;            // and their bytes.
  std::vector<std::uint64_t> gaps = {};  // Where the node inserts its own replies.
  std::vector<Watch> watches = {};       // From WATCH.
  Wait wait = {};
  std::string slow_command = {};  // Its name, for the node's log.
  std::uint64_t once = 0;         // As in the batch that ran, which may be an earlier one.

  void serialize(auto& archive) {
    archive(stop, replies, count, consumed, gaps, watches, wait, slow_command, once);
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
