// One peer: its send queue, its connection, and the attempts to dial it.
#pragma once

#include <synod/destinations.hpp>
#include <synod/prng.hpp>

#include "host/tcp/tcp_connection.hpp"

#include <optional>
#include <string>
#include <vector>

namespace synod::tcp_detail {

// A replaced connection is shut down for sending, but read to its end, so no message on its way is
// lost. While either node does not know its cluster, both dial, because only a dialled node counts
// as reached.
class TcpPeer : public std::enable_shared_from_this<TcpPeer> {
 public:
  // What all peers of a node share; it outlives close().
  struct Shared {
    Strand strand;
    TcpOptions options;
    TcpStats stats;
    Prng prng;
    Hello self;
    ClusterId name;  // The value of self.cluster until the node knows its cluster's id.
    TcpConnectionOwner* owner = nullptr;
    std::function<void(std::string)> warn;
    std::function<void(NodeId)> gone;
    std::function<void(const Transit&)> in_transit;
    std::function<void(NodeId, const asio::ip::tcp::endpoint&)> dials;
    std::vector<std::shared_ptr<TcpConnection>> retired;
  };

  TcpPeer(NodeId id, Shared& shared);

  // From now on this node dials the peer whenever it has no connection. Successive attempts cycle
  // through `addresses`. Without an address the node does not dial.
  void reach(std::vector<std::string> addresses);
  // From here on the peer is only a guest, which stays as long as its connection.
  void leave();
  void push(const Frame& frame, const FrameLabel& label);
  void flush();
  // Instead of push(), for a turn's only frame. Returns whether it has left; if not, call flush().
  [[nodiscard]] bool send_or_push(const Frame& frame, const FrameLabel& label);
  // A part of a large message from the peer has come.
  void report_arrival(Cargo cargo);
  // As Communicator::on_silence(). It calls the peer now, instead of after a pause or a time-out.
  void on_silence(Duration silence);

  // `connection` came up. If there are now two, keeps one and retires the other.
  void adopt(TcpConnection& connection);
  // `connection` ended; nothing happens unless it is this peer's.
  void lost(TcpConnection& connection);
  // Ends everything; nothing may be called after it.
  void close();

  // The wrong node answered at the address, so this node redials less often.
  void found_a_stranger() { stranger_ = true; }

  // Whether this process was found at the address that reach() gave.
  [[nodiscard]] bool is_reached(std::uint64_t session) const { return session == session_found_; }
  // Whether another memory of this id is connected. If so, this node dials the listed address, and
  // replaces the live connection only if the sender of `hello` answers there.
  [[nodiscard]] bool is_taken_from(const Hello& hello);
  // How a process that says hello relates to the connected process with the same id.
  enum class Rival {
    kNone,     // The same, or the one after a restart.
    kGone,     // The one before: it called, and ended.
    kDoubled,  // The one before, and both live: one memory runs in two processes, as after a
               // machine was copied. Neither is connected while both call.
  };
  [[nodiscard]] Rival rival(TcpConnection& connection);
  [[nodiscard]] bool is_guest() const { return !reached_; }
  [[nodiscard]] bool is_connected() const { return connection_ != nullptr; }
  [[nodiscard]] const std::shared_ptr<TcpConnection>& connection() const { return connection_; }
  [[nodiscard]] std::uint64_t queued_bytes() const { return queue_.bytes(); }
  // Messages have come.
  void count_received(std::uint64_t bytes) {
    bytes_received_ += bytes;
    hearing_ = Hearing::kHeard;
  }
  [[nodiscard]] PeerTraffic traffic() const {
    return {id_, queue_.bytes_written(), bytes_received_, queue_.bytes(), redials_};
  }

 private:
  using Endpoint = asio::ip::tcp::endpoint;
  using Instant = std::chrono::steady_clock::time_point;

  // Whether the peer answers on its open connection.
  enum class Hearing : std::uint8_t {
    kHeard,
    kRedialling,  // It has fallen silent. If the next dial succeeds, that replaces the connection.
    kSilent,      // No message has come since the silence was reported, and no dial is due.
  };
  // Whether the connected process is the only one that claims the peer's id.
  enum class Claim : std::uint8_t {
    kSole,
    kContested,  // If the next dial succeeds, whoever answers it replaces the connection.
  };

  [[nodiscard]] bool keeps_old(const TcpConnection& fresh) const;
  void retire(TcpConnection& connection);
  // True even if the peer has dialled in, while either node has no cluster: an incoming call does
  // not prove which cluster the caller belongs to.
  [[nodiscard]] bool wants_to_dial() const;
  // A dial has come up or failed, which settles the doubts about the open connection.
  void end_doubts();
  // Tells the operator why this node dials after the end of a connection.
  void report_end(const TcpConnection& connection);
  // Tells the operator why this node dials although it has a connection.
  void report_redial(Duration silence);
  // Warns the operator once if the peer stays unreachable.
  void complain();
  // Reports the peer as gone, once, if its connection had ended and each address has failed since.
  void count_failure(const std::string& cause, bool lacked_descriptor);
  void forget_failures(const std::optional<Endpoint>& worked = std::nullopt);
  void dial_later();
  void dial_after(Duration pause);
  void dial();

  const NodeId id_;
  Shared* shared_;  // Null once closed.
  bool reached_ = false;
  std::vector<std::string> addresses_;
  Destinations destinations_;

  TcpSendQueue queue_;
  std::uint64_t bytes_received_ = 0;
  Instant sending_reported_at_;
  Instant arrival_reported_at_;
  std::shared_ptr<TcpConnection> connection_;  // Up.
  std::shared_ptr<TcpConnection> dialling_;    // Not up yet.

  Timer redial_;
  bool dial_pending_ = false;  // Waiting to dial, or for a name.
  unsigned failures_ = 0;      // Since the last completed handshake.
  Instant failing_since_;      // The time of the first of them.
  Instant called_at_;
  bool is_lap_over_ = true;
  std::vector<std::string> causes_;  // Of the failures in the last lap.
  bool lacked_descriptor_ = false;   // A dial of the last lap found too many open files.
  bool complained_ = false;
  bool may_be_gone_ = false;         // The connection ended, and that is not reported yet.
  bool stranger_ = false;            // The last dial reached the wrong node.
  std::uint64_t session_found_ = 0;  // At the address; 0: none.
  std::vector<std::uint64_t> left_;  // Sessions replaced by a later one of the same memory.
  std::chrono::steady_clock::time_point doubled_until_;
  Incarnation doubled_;        // The memory that two processes have.
  std::uint64_t refused_ = 0;  // That memory's last refused session.
  Claim claim_ = Claim::kSole;

  Hearing hearing_ = Hearing::kHeard;
  std::uint64_t redials_ = 0;  // Silences on an open connection.
  Instant reports_redial_from_;
};

}  // namespace synod::tcp_detail
