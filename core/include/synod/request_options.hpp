// File: request_options.hpp
//
// Options for a Node's appends, reads and client sessions.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tuple>

#include <synod/append.hpp>
#include <synod/caller.hpp>
#include <synod/retry.hpp>
#include <synod/types.hpp>
#include <synod/version.hpp>

namespace synod {

// The place of an entry in a session that Node::async_open_session() opened. The client numbers its
// entries from 1. A retry with the same number has no second effect, at any node and however late.
struct SessionEntry {
  SessionId session;
  std::uint64_t number = 0;
  // The client no longer asks for the outcomes of entries with lower numbers than this. A client
  // that appends one entry at a time gives the entry's own number.
  std::uint64_t released_below = 0;
  // Set this only if no other node can have the entry: the client sends it for the first time, or
  // all earlier attempts ended with kDidNotHappen. This node can then report kDidNotHappen without
  // asking the log.
  bool is_first = false;

  // The fate that a node reports if it refuses the entry. Another node may have a copy.
  [[nodiscard]] Fate fate_if_refused() const {
    return is_first ? Fate::kDidNotHappen : Fate::kUnknown;
  }
  static auto fields(auto& m) {
    return std::tie(m.session, m.number, m.released_below, m.is_first);
  }
  SYNOD_PRINTED(session, number, released_below, is_first);
};

// Options of a new session.
struct SessionOptions {
  // The cluster ends the session when it has not been used for this long, measured by the clocks of
  // a majority, or up to 50% later. From one second to one year.
  Duration timeout = std::chrono::minutes(10);
  // Keeps a retry of this call from opening a second session, at any node. If the first one has
  // ended meanwhile, the retry opens a new session, with another SessionId and no numbers used. So
  // a client that restarts must not use its nonce to find its session: it keeps the SessionId. 0:
  // the node draws a random one.
  std::uint64_t nonce = 0;
  // How long the node tries to open it. Zero: Tuning::append_timeout.
  Duration within = Duration::zero();
  // Entry n takes effect only after entry n - 1 has. The session's numbers must have no gap.
  // See docs/how-to/append.md.
  bool ordered = false;
  // The session belongs to this user: an append whose `caller` is another client cannot use it, and
  // the users share the cluster's sessions fairly. Empty: it belongs to nobody.
  std::string user = {};
};

// The appends that name one stream take effect in the order of their calls, and none after one that
// has failed: docs/how-to/append.md. A stream belongs to the first node that it is used with.
class OrderedStream;
using OrderedStreamPtr = std::shared_ptr<OrderedStream>;
[[nodiscard]] OrderedStreamPtr make_ordered_stream();

// Options of one append.
struct AppendOptions {
  // The rounds in which the entry may be placed. A range of one round asks for exactly this one.
  RoundRange rounds = {};
  // Whether the node may take the lead for the entry: see Importance.
  Importance importance = Importance::kGainLeadership;
  // Counted from when the node begins with the append. Zero: Tuning::append_timeout.
  Duration timeout = Duration::zero();
  // Decides about retries after curable errors. Null: until the time-out, with back-off.
  std::shared_ptr<RetryPolicy> retry = nullptr;
  // For an entry of a client's session. Empty: the entry belongs to this node.
  std::optional<SessionEntry> session = std::nullopt;
  // After the time-out the node asks the log for the entry's fate, however long that takes. The
  // append then ends with Fate::kUnknown only if the node stops or leaves the cluster, or if the
  // cluster has dropped its record of the session or process.
  bool until_certain = false;
  // With until_certain: how long after the time-out the node asks the log. Zero: without limit.
  Duration certain_within = Duration::zero();
  // The entry needs at least this version of the state, whatever this program's version_of() says.
  // For an entry that another program made: docs/how-to/change-state.md.
  StateVersion needs_version = 0;

  [[nodiscard]] Fate fate_if_refused() const {
    if (!key.empty()) return Fate::kUnknown;  // It may be a repeat.
    return session.has_value() ? session->fate_if_refused() : Fate::kDidNotHappen;
  }

  // From make_ordered_stream(). Null: the entry may change places with others. Not with `session`.
  OrderedStreamPtr stream = nullptr;
  // Null: the server itself appends. A port of your own names its client here.
  CallerPtr caller = nullptr;
  // Of all appends of one user with this key, at most one takes effect. A repeat gets its outcome.
  // Empty: the append has no key. Prefer a UUID of version 7, which tells its age. If one call has
  // several entries, each gets a key of its own, from this one and its place.
  std::string key = {};
  // With `key`, for a port of your own: a hash of the request from which it made the entry. A
  // repeat is then also recognised if another release gives that request other bytes.
  std::uint64_t request_hash = 0;
  // With `session`, for a port of your own whose retry makes other bytes, such as with a new time.
  // Any entry with that number then counts as this one, instead of failing with kReused.
  bool copies_may_differ = false;
};

enum class Consistency : std::uint8_t {
  kStale,         // What this node has applied, at once.
  kLinearizable,  // At least everything that was acknowledged anywhere before the read began.
  kByLease,       // The same, by the leader's master lease only. Other nodes refuse it with kLost.
};
inline constexpr Consistency kStale = Consistency::kStale;
inline constexpr Consistency kLinearizable = Consistency::kLinearizable;
inline constexpr Consistency kByLease = Consistency::kByLease;

struct ReadOptions {
  ReadOptions(Consistency how = kLinearizable) : consistency(how) {}  // NOLINT: meant to convert.

  // By default the read sees everything that was acknowledged before it began: see Consistency.
  Consistency consistency;
  Duration timeout = Duration::zero();  // Zero: Tuning::append_timeout.
  // The read fails with kInvalid unless the cluster has this version of the state. While this node
  // has an earlier one, the read is linearizable, whatever `consistency` says.
  StateVersion needs_version = 0;
};

SYNOD_PRINTS_NAMES(Consistency);

}  // namespace synod
