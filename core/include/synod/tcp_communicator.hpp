// File: tcp_communicator.hpp
//
// Carries messages over TCP, with one connection for each pair of nodes. A node without a
// connection dials until there is one, at growing intervals. If both dial at once, the connection
// of the node with the lower id stays. So the connection forms again whichever side restarts, and a
// node can answer one whose address it does not know yet. If a connection ends and the next dial
// fails, the node reports the peer as gone. docs/formats/tcp.md shows the bytes.
//
// A node also dials a peer that has fallen silent, because a proxy or a NAT can cut a connection
// without ending it. The old connection stays until the new one is up, so a peer that only pauses
// loses nothing. A connection on which a large message is moving is left alone.
//
// A node closes a connection from another cluster. Both nodes then warn, with the other's address
// and what to do. Without TLS (synod/tls.hpp), a node talks only to processes of its own user and
// of root, on its own machine, unless TcpOptions::allow_plain is set.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

#include <absl/status/status.h>

#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>
#include <synod/limits.hpp>
#include <synod/node_options.hpp>
#include <synod/tls.hpp>

namespace synod {

struct TcpOptions {
  // frame_bytes_max limits both sent and received frames.
  Limits limits = {};
  // The size of each peer's send queue. Past either limit the node drops the oldest frames. A
  // single frame that is larger may still wait alone.
  std::uint64_t queue_bytes_max = 32u << 20;
  std::uint32_t queue_frames_max = 65'536;  // The same, in frames.
  // Accepted connections whose handshake is not complete. Past this limit the node closes the
  // oldest one from the host with the most unfinished handshakes.
  std::uint32_t handshakes_max = 64;
  // Guests are connected nodes that are not among those given to reach(). Past this limit a new one
  // replaces the oldest, if that was connected for `stranger_redial`; otherwise it is refused.
  std::uint32_t guests_max = 64;
  // The total memory for guests' read buffers and unsent answers. Past it the node closes the
  // connection that holds most. Values below twice frame_bytes_max are raised to that.
  std::uint64_t guest_bytes_max = 16u << 20;
  // A machine that is off does not answer. The node then tries the next address. It waits as long
  // for the lookup of its own name.
  Duration connect_timeout = std::chrono::seconds(1);
  // From the connection to the end of the handshake.
  Duration handshake_timeout = std::chrono::seconds(5);
  // The pause before dialling again is random, up to a bound that doubles with each failure from
  // `redial_min` to `redial_max`. A completed handshake resets the bound.
  Duration redial_min = std::chrono::milliseconds(50);
  // The highest bound of that pause. A member that leaves beats unanswered is called with each
  // beat, but at most five times in this time.
  Duration redial_max = std::chrono::seconds(1);
  // If two processes run with one memory, neither is connected until one of them has not called for
  // twice this time.
  Duration stranger_redial = std::chrono::seconds(10);
  // The node closes a connection if sent data stays unacknowledged for this long.
  Duration unacknowledged_max = std::chrono::seconds(10);
  // The size of one read, unless a longer frame is arriving. While messages pile up, it grows up
  // to 16 times.
  std::uint32_t read_bytes = 64u << 10;
  // Seeds the random pauses before dialling; 0: the system supplies a seed.
  std::uint64_t seed = 0;
  // Not null: the connections use TLS. The certificate must name this node.
  std::shared_ptr<Tls> tls = nullptr;
  // Where the node listens, if that is not the address at which the others dial it: "host:port", or
  // ":port" for all interfaces.
  std::string listen = {};
  // The node talks to anyone without TLS, so any program that reaches its port can read and change
  // the state. With `tls`, it accepts both kinds of connection, and dials without TLS only where
  // TLS has failed. That lets a running cluster move to TLS.
  bool allow_plain = false;
};

// Counters since the construction; they only grow.
struct TcpStats {
  std::uint64_t dialled = 0;
  std::uint64_t accepted = 0;
  std::uint64_t handshakes_completed = 0;
  std::uint64_t closed = 0;  // Of those that were dialled or accepted.

  // Why a connection was closed, or not let in.
  std::uint64_t handshakes_timed_out = 0;
  std::uint64_t handshakes_dropped = 0;  // There were handshakes_max of them.
  std::uint64_t guests_refused = 0;      // There were guests_max of them.
  std::uint64_t guests_dropped = 0;      // For a new guest, or for guest_bytes_max.
  RefusalCounts refusals;
  std::uint64_t other_versions = 0;
  std::uint64_t frames_too_long = 0;
  std::uint64_t frames_damaged = 0;  // Not a frame, a wrong checksum, or not the peer's own.

  std::uint64_t frames_sent = 0;
  std::uint64_t bytes_sent = 0;
  std::uint64_t writes = 0;  // System calls that wrote something.
  std::uint64_t frames_received = 0;
  std::uint64_t bytes_received = 0;
  std::uint64_t reads = 0;  // System calls that read something.

  // Messages that went nowhere.
  std::uint64_t frames_dropped = 0;  // The queue to their receiver was full.
  std::uint64_t frames_refused = 0;  // Longer than frame_bytes_max.
  std::uint64_t frames_unknown = 0;  // Of a kind that this version does not know.
  std::uint64_t receivers_unknown = 0;
  SYNOD_PRINTED(dialled, accepted, handshakes_completed, closed, handshakes_timed_out,
                handshakes_dropped, guests_refused, guests_dropped, refusals, other_versions,
                frames_too_long, frames_damaged, frames_sent, bytes_sent, writes, frames_received,
                bytes_received, reads, frames_dropped, frames_refused, frames_unknown,
                receivers_unknown);
};

// Call all functions on the strand. The constructor and listen() may also run before the strand
// does. Destroy the object on the strand, or while nothing runs; the destructor never blocks.
class TcpCommunicator final : public Communicator {
 public:
  // `address` is "host:port", "[::1]:port", or ":port" for all interfaces. The node listens there,
  // unless TcpOptions::listen is set. If the host is a name that leads to no address at which other
  // machines can reach this one, it listens at that port on all interfaces.
  TcpCommunicator(Strand strand, std::string address, TcpOptions options = {});
  ~TcpCommunicator() override;
  TcpCommunicator(const TcpCommunicator&) = delete;
  TcpCommunicator& operator=(const TcpCommunicator&) = delete;

  // Binds the port; incoming connections then wait. Call it before start(). It waits for the lookup
  // of its own name: up to `connect_timeout` with TLS or for the machine's host name, and otherwise
  // until it ends. Errors name the address: kInvalidArgument if it is malformed, kUnavailable if it
  // is in use, is a number that this machine does not have, or needs a lookup that fails.
  // kPermissionDenied: it would listen beyond loopback, with neither `tls` nor `allow_plain`.
  [[nodiscard]] absl::Status listen();
  // As refusal_to_listen() of synod/listener.hpp, for the constructor's `address`.
  [[nodiscard]] static std::string refusal_without_tls(const std::string& address);
  // The port that was bound, which for port 0 the system chose; 0 before listen().
  [[nodiscard]] std::uint16_t port() const;
  [[nodiscard]] const TcpStats& stats() const;
  // Whether a connection to `id` is up.
  [[nodiscard]] bool is_connected(NodeId id) const;

  // Requires: listen() succeeded.
  void start(const LocalIdentity& self, Receiver& receiver) override;
  void belong(ClusterId cluster) override;
  [[nodiscard]] bool can_become() const override { return true; }
  void become(Incarnation incarnation) override;
  void send(std::span<const Outgoing> turn) override;
  void reach(const std::vector<Member>& members) override;
  void on_silence(NodeId node, Duration silence) override;
  [[nodiscard]] std::string address_refusal(const std::string& address) const override;
  [[nodiscard]] NetworkStatus status() const override;
  void stop() override;

 private:
  class Implementation;
  std::shared_ptr<Implementation> implementation_;
};

// As synod::tcp(address), with options. It sets their `limits` to the node's own.
[[nodiscard]] CommunicatorFactory tcp(std::string address, TcpOptions options);

}  // namespace synod
