// What a client and a node say to each other (docs/formats/client.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/append.hpp>
#include <synod/bytes.hpp>
#include <synod/request_options.hpp>
#include <synod/types.hpp>

namespace synod::client_detail {

class Errand;

struct OpenRequest {
  std::uint64_t nonce = 0;
  Duration timeout = Duration::zero();
  static auto fields(auto& m) { return std::tie(m.nonce, m.timeout); }
};
struct AppendMessage {
  SessionEntry entry;
  bool certain = false;
  Payload payload;
  // With a key, the request has a kind of its own, which no older node can take for a plain append.
  // It is never a first copy, because another process may have sent the same entry.
  std::string key = {};
  static auto fields(auto& m) { return std::tie(m.entry, m.certain, m.payload); }
};
struct AskRequest {
  bool stale = false;
  Payload query;
  static auto fields(auto& m) { return std::tie(m.stale, m.query); }
};
struct EndRequest {
  SessionId session;
  static auto fields(auto& m) { return std::tie(m.session); }
};
struct FollowRequest {
  RoundNum after;
  Duration wait = Duration::zero();  // Request::within begins after it.
  std::uint64_t bytes_max = 0;
  static auto fields(auto& m) { return std::tie(m.after, m.wait, m.bytes_max); }
};
struct AskWithRound : AskRequest {};
struct OpenOrderedRequest : OpenRequest {};
// Asks the node to say when to repeat a query for which its state was not ready. An older node
// would close the connection, so only a node that has given that error gets this request.
struct WaitRequest {
  Payload query;
  static auto fields(auto& m) { return std::tie(m.query); }
};

// The number of a request can carry the version of the state that its entry or query needs: a
// marker, the version, and 32 bits of the count. A node of Synod 0.2 only repeats the number, but
// would close the connection at a new field.
inline constexpr std::uint64_t kVersionMarker = 0xf5a9;
constexpr std::uint64_t request_number(std::uint64_t count, StateVersion needs) {
  if (needs == 0) return count;
  return kVersionMarker << 48 | std::uint64_t{needs} << 32 | static_cast<std::uint32_t>(count);
}
constexpr StateVersion version_in(std::uint64_t number) {
  return number >> 48 == kVersionMarker ? static_cast<StateVersion>(number >> 32) : 0;
}
constexpr std::uint64_t count_in(std::uint64_t number) {
  return version_in(number) > 0 ? static_cast<std::uint32_t>(number) : number;
}

// What a port's options say about a user who wants to follow the log. serve() decides, because only
// it knows the state: those of groups differ.
enum class FollowRight : std::uint8_t { kDenied, kUnlessUsersAreToldApart, kGranted };

struct Request {
  std::uint64_t number = 0;            // The answer repeats it.
  std::string name;                    // Of the cluster that the client wants; empty: any.
  ClusterId cluster;                   // Its identity; 0: the client does not know it.
  Duration within = Duration::zero();  // How long the node is to try.
  // The place in this list is the kind's number. The next number is that of an append with a key.
  std::variant<OpenRequest, AppendMessage, AskRequest, EndRequest, FollowRequest, AskWithRound,
               OpenOrderedRequest, WaitRequest>
      what;
  // Only a request of another protocol has one. Then `what` only says which right it needs.
  std::shared_ptr<Errand> errand = nullptr;
  // The port sets these two. They do not travel.
  CallerPtr caller = anonymous_client();
  FollowRight follow_right = FollowRight::kUnlessUsersAreToldApart;

  // Null unless it opens a session of either kind.
  [[nodiscard]] const OpenRequest* opening() const {
    const auto* const ordered = std::get_if<OpenOrderedRequest>(&what);
    return ordered != nullptr ? ordered : std::get_if<OpenRequest>(&what);
  }
  // Null unless it is a query of either kind.
  [[nodiscard]] const AskRequest* query() const {
    const auto* const with_round = std::get_if<AskWithRound>(&what);
    return with_round != nullptr ? with_round : std::get_if<AskRequest>(&what);
  }
  [[nodiscard]] bool has_key() const {
    const auto* const append = std::get_if<AppendMessage>(&what);
    return append != nullptr && !append->key.empty();
  }
  [[nodiscard]] bool waits() const { return std::holds_alternative<WaitRequest>(what); }
  [[nodiscard]] bool only_reads() const {
    return query() != nullptr || waits() || std::holds_alternative<FollowRequest>(what);
  }
};

struct Answer {
  std::uint64_t number = 0;
  ClusterId cluster;  // The node's.
  std::optional<AppendError> error;
  Payload value;  // Without an error: a SessionId, an outcome, what was asked, or nothing.
  static auto fields(auto& m) { return std::tie(m.number, m.cluster, m.error, m.value); }
};

// The number of the answer that refuses a user. The node has read no request of that connection.
inline constexpr std::uint64_t kDenialNumber = 0;

// Says for which queries the state's answer() may be running (ADR 86). It is the value of an answer
// that has kNoticeNumber.
struct QueryNotice {
  std::vector<std::uint64_t> numbers;
  bool withdraws = false;
  static auto fields(auto& m) { return std::tie(m.numbers, m.withdraws); }
};
inline constexpr std::uint64_t kNoticeNumber = std::numeric_limits<std::uint64_t>::max();
// Asks for notices on this connection. A node of Synod 0.3 or older takes it for a query to another
// cluster, and refuses it. It would close the connection at a new kind of request.
[[nodiscard]] Request request_for_notices();
[[nodiscard]] bool asks_for_notices(const Request& request);
[[nodiscard]] Bytes frame_of(const QueryNotice& notice);

inline constexpr std::size_t kAddressBytesMax = 256;  // Of a client port.

// A note between the ports of two members.
struct AddressNote {
  bool asks = false;  // For an answer, which is a note that does not ask.
  std::string own = {};
  std::string yours = {};  // In an answer: the address in the note that asked.

  static auto fields(auto& m) { return std::tie(m.asks, m.own, m.yours); }
};

struct MemberPort {
  NodeId id;
  std::string address = {};  // Empty if it is not known.
  static auto fields(auto& m) { return std::tie(m.id, m.address); }
};
// The value of an answer that has kMembersNumber.
struct MemberPorts {
  std::vector<MemberPort> members;
  static auto fields(auto& m) { return std::tie(m.members); }
};
inline constexpr std::uint64_t kMembersNumber = kNoticeNumber - 1;
// Asks for the members of the cluster that has this name and identity, as in a Request. Unless the
// answer may be stale, the node first makes a linearizable read. A node of Synod 0.3 or older takes
// this for a query to another cluster, and refuses it.
[[nodiscard]] Request request_for_members(const std::string& name, ClusterId cluster,
                                          Consistency consistency, Duration within);
[[nodiscard]] bool asks_for_members(const Request& request);

// What a client learns about a query before its answer.
enum class QueryNews : std::uint8_t {
  kAnnounced,           // The current node may be inside answer() from now on.
  kAnnouncedElsewhere,  // A node that the client has left may be inside answer() from now on.
  kWithdrawn,           // The node is not inside answer().
  kCutOff,              // The connection that would bring the answer has ended.
  kAbandoned,           // The client no longer listens for that node's answer.
};

// The first frame of a TLS client that has no certificate.
struct Login {
  std::string user;
  std::string password;
  static auto fields(auto& m) { return std::tie(m.user, m.password); }
};
inline constexpr std::size_t kLoginBytesMax = 1024;
[[nodiscard]] Bytes frame_of(const Login& login);
[[nodiscard]] bool decode(std::span<const std::byte> body, Login& login);

// Why a node of the cluster `name` cannot serve the request; nullopt if it can. `founded` is the
// cluster's identity, or 0 while the node does not know it.
[[nodiscard]] std::optional<AppendError> misdirected(const Request& request,
                                                     const std::string& name, ClusterId founded);

// The frame includes the length and the checksum.
[[nodiscard]] Bytes frame_of(const Request& request);
[[nodiscard]] Bytes frame_of(const Answer& answer);
[[nodiscard]] std::uint64_t decode_number(std::span<const std::byte> start);
// Decodes the body of a frame. Returns false if it is malformed.
[[nodiscard]] bool decode(std::span<const std::byte> body, Request& request);
[[nodiscard]] bool decode(std::span<const std::byte> body, Answer& answer);

[[nodiscard]] Payload encode(const SessionId& session);
[[nodiscard]] bool decode(const Payload& payload, SessionId& session);

// --- Frames --------------------------------------------------------------------------------------

inline constexpr std::size_t kFrameHeadBytes = 8;    // Length and checksum of the body.
inline constexpr std::size_t kFrameStartBytes = 10;  // Enough for a request's number.
inline constexpr std::uint32_t kFrameBytesMax = 1u << 30;
// The limit for an entry, a query or an answer. It leaves room for the other fields.
inline constexpr std::size_t kMessageBytesMax = kFrameBytesMax - 4096;

struct FrameHead {
  std::uint32_t bytes = 0;
  std::uint32_t checksum = 0;
};
// Requires: at least kFrameHeadBytes bytes.
[[nodiscard]] FrameHead decode_head(std::span<const std::byte> bytes);

}  // namespace synod::client_detail
