// The state behind a TcpCommunicator.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <synod/tcp_communicator.hpp>
#include <synod/wire.hpp>

#include "host/shared/frame_pool.hpp"
#include "host/shared/system_seed.hpp"
#include "host/shared/warning_filter.hpp"
#include "host/tcp/certificate_watch.hpp"
#include "host/tcp/node_port.hpp"
#include "host/tcp/tcp_peer.hpp"

namespace synod {

// Shared with pending handlers, which do nothing after stop(). tcp_listening.cpp keeps the node's
// port open, and tcp_admission.cpp decides which connections it keeps.
class TcpCommunicator::Implementation final : public std::enable_shared_from_this<Implementation>,
                                              private tcp_detail::TcpConnectionOwner {
 public:
  Implementation(const Strand& strand, std::string address, const TcpOptions& options)
      : shared_{.strand = strand,
                .options = options,
                .stats = {},
                .prng = Prng(options.seed != 0 ? options.seed : system_seed()),
                .self = {},
                .name = {},
                .owner = this,
                .warn = [this](std::string text) { warn_later(std::move(text)); },
                .gone = [this](NodeId node) { report_gone_later(node); },
                .in_transit = std::bind_front(&Implementation::report_transit_later, this),
                .dials = std::bind_front(&Implementation::on_dial, this),
                .retired = {}},
        address_(std::move(address)),
        port_(strand,
              options.tls != nullptr || options.allow_plain ? Callers::kAnyone : Callers::kOwner),
        watch_timer_(strand) {}

  absl::Status listen();
  [[nodiscard]] std::uint16_t port() const { return port_.listener().endpoint().port(); }
  [[nodiscard]] const TcpStats& stats() const { return shared_.stats; }
  [[nodiscard]] bool is_connected(NodeId id) const;
  [[nodiscard]] NetworkStatus status() const;

  void start(const LocalIdentity& self, Receiver& receiver);
  void belong(ClusterId cluster);
  // Hellos keep the first one: the peers compare them to tell processes apart.
  void become(Incarnation incarnation) { envelope_.incarnation = incarnation; }
  void send(std::span<const Outgoing> turn);
  void reach(const std::vector<Member>& members);
  void on_silence(NodeId node, Duration silence) {
    if (TcpPeer* const found = find(node)) found->on_silence(silence);
  }
  void stop();

 private:
  using Frame = tcp_detail::Frame;
  using Socket = tcp_detail::Socket;
  using Tcp = asio::ip::tcp;
  using TcpConnection = tcp_detail::TcpConnection;
  using TcpPeer = tcp_detail::TcpPeer;
  using Verdict = tcp_detail::Verdict;

  [[nodiscard]] bool needs_tls() const {
    return shared_.options.tls != nullptr && !shared_.options.allow_plain;
  }
  void start_accepting();
  void warn_of_wide_port();
  void widen_port();
  void on_dial(NodeId node, const Tcp::endpoint& endpoint);
  void watch_later();
  void look_at_address();
  void look_at_certificate();
  void on_accepted(Socket socket);
  void on_other_user(const std::string& why);
  Frame encode(const Message& message, bool has_cargo);
  [[nodiscard]] TcpPeer* find(NodeId id) const;
  TcpPeer& peer(NodeId id);
  [[nodiscard]] bool is_stranger(ClusterId cluster) const;
  void refuse(TcpConnection& connection, ClusterId cluster);
  [[nodiscard]] std::shared_ptr<TcpConnection> guest_to_drop() const;
  void limit_guests();
  [[nodiscard]] bool make_room_for_guest();
  void drop(const std::shared_ptr<TcpConnection>& guest);
  void warn_later(std::string text);
  void warn_once(std::string text);
  void report_gone_later(NodeId node);
  void report_stranger_later(const tcp_detail::Hello& hello);
  void report_transit_later(const Transit& transit);

  Verdict on_hello(TcpConnection& connection) override;
  void on_refused(TcpConnection& connection, const RefusedConnection& why) override;
  void on_up(TcpConnection& connection) override;
  void on_received(TcpConnection& connection, std::span<Received> received) override;
  void on_arriving(TcpConnection& connection, Cargo cargo) override;
  void on_long_frame(TcpConnection& connection) override;
  void on_grown() override { limit_guests(); }
  void on_writable(TcpConnection& connection) override;
  void on_ended(TcpConnection& connection) override;

  TcpPeer::Shared shared_;
  const std::string address_;
  tcp_detail::NodePort port_;
  tcp_detail::Timer watch_timer_;
  CertificateWatch certificate_watch_;
  Envelope envelope_;
  tcp_detail::FramePool frames_;
  Receiver* receiver_ = nullptr;  // Null before start() and after stop().

  std::map<NodeId, std::shared_ptr<TcpPeer>> peers_;
  // Accepted, and not up yet; the oldest first.
  std::vector<std::shared_ptr<TcpConnection>> greeting_;
  std::vector<TcpPeer*> touched_;  // By the current send().
  tcp_detail::WarningFilter warnings_{6 * shared_.options.stranger_redial};
};

}  // namespace synod
