// The store's log entries, and their outcome.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "store/keys/keyspace.hpp"
#include "store/limits.hpp"
#include "store/presence/reports.hpp"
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
  // Only a BatchV1 carries these, and the databases of the watches.
  std::uint8_t database = 0;
  Ticket ticket = {};
  std::uint64_t uploaded = 0;  // Not 0: the requests have come in Parts, with this many bytes.

  void serialize(auto& archive) {
    archive(requests, protocol, time, time_max, memory_max, has_waited, is_transaction, watches,
            sender, once);
  }
};
// The bytes of an entry must never change, so new fields need a new kind.
struct BatchV1 {
  Batch batch = {};

  void serialize(auto& archive) {
    archive(batch, batch.database, batch.ticket, batch.uploaded);
    for (Watch& watch : batch.watches) archive(watch.database);
  }
};
inline constexpr Text kGap = "\n";

// Advances the time of the log, and removes expired keys.
struct Sweep {
  Time time = 0;
  bool corrects_time = false;  // The clocks were ahead, so the time of the log may go back.

  void serialize(auto& archive) { archive(time, corrects_time); }
};

// Changes the settings that all nodes must share. It needs version 2.
struct Configure {
  std::uint64_t script_milliseconds = kScriptMilliseconds;

  void serialize(auto& archive) { archive(script_milliseconds); }
};

// A waiter takes elements out of these types. It only reads a stream.
[[nodiscard]] inline bool is_popped(Type type) {
  return type == Type::kList || type == Type::kSortedSet;
}

// What a blocking command waits for.
struct Wait {
  std::vector<std::string> keys = {};
  Type type = Type::kList;
  std::int64_t milliseconds = 0;  // 0: no limit.
  // Sessions do not keep the following, because a command under SYNOD ONCE does not wait.
  std::string request = {};  // If set, it runs in place of the command when a key changes.
  std::uint8_t database = 0;
  bool is_queued = false;           // The state serves it. Otherwise the node repeats the command.
  std::vector<Watch> watches = {};  // Of the streams that it has read, unless it is queued.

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
  kLost,        // The state does not know the ticket, and ran nothing.
  kDeferred,    // At a script that must wait for `wait.milliseconds`: see ScriptLimit.
};

inline constexpr std::uint64_t kNoGap = UINT64_MAX;  // The state has answered the request itself.

// A transaction has all its replies, or none.
struct Answer {
  Stop stop = Stop::kDone;
  std::string replies = {};
  std::uint64_t count = 0;               // The requests of a pipeline that have a reply,
  std::uint64_t consumed = 0;            // and their bytes.
  std::vector<std::uint64_t> gaps = {};  // Where the node inserts its own replies.
  std::vector<Watch> watches = {};       // From WATCH.
  Wait wait = {};
  std::string slow_command = {};   // Its name, for the node's log.
  std::uint64_t once = 0;          // As in the batch that ran, which may be an earlier one.
  bool is_returnable = false;      // The state can put back what was popped. Never in a session.
  std::uint64_t pop_reply_at = 0;  // If so: where the last reply begins.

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
  virtual void on_changed(std::size_t /*database*/, Text /*key*/) {}
  virtual void on_all_changed() {}
  // A waiter has left the queues: it has a reply to claim, or must send its command again.
  virtual void on_called(Ticket /*ticket*/) {}
  // The state came from a snapshot, so the listener has missed some calls.
  virtual void on_loaded() {}
};

}  // namespace store
