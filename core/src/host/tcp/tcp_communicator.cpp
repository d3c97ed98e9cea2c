#include <synod/tcp_communicator.hpp>

#include <synod/detail/check.hpp>
#include <synod/listener.hpp>
#include <synod/wire.hpp>

#include "host/shared/crowded_host.hpp"
#include "host/shared/long_message.hpp"
#include "host/shared/system_seed.hpp"
#include "host/shared/warning_filter.hpp"
#include "host/tcp/certificate_watch.hpp"
#include "host/tcp/dialled_address.hpp"
#include "host/tcp/frame_pool.hpp"
#include "host/tcp/node_port.hpp"
#include "host/tcp/tcp_address.hpp"
#include "host/tcp/tcp_peer.hpp"
#include "wire/frame.hpp"

#include <asio/post.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

namespace synod {

using tcp_detail::Frame;
using tcp_detail::Socket;
using tcp_detail::TcpConnection;
using tcp_detail::TcpPeer;
using tcp_detail::Timer;
using tcp_detail::Verdict;
using Tcp = asio::ip::tcp;

// Shared with pending handlers, which do nothing after stop().
class TcpCommunicator::Implementation final : public std::enable_shared_from_this<Implementation>,
                                              private tcp_detail::TcpConnectionOwner {
 public:
  Implementation(Strand strand, std::string address, TcpOptions options)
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
        port_(strand),
        watch_timer_(strand) {}

  absl::Status listen();
  std::uint16_t port() const { return port_.listener().endpoint().port(); }
  const TcpStats& stats() const { return shared_.stats; }
  bool is_connected(NodeId id) const;
  NetworkStatus status() const;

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
  void start_accepting();
  void warn_of_wide_port();
  void widen_port();
  void on_dial(NodeId node, const Tcp::endpoint& endpoint);
  void watch_later();
  void look_at_address();
  void look_at_certificate();
  void on_accepted(Socket socket);
  Frame encode(const Message& message, bool has_cargo);
  TcpPeer* find(NodeId id) const;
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
  Timer watch_timer_;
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

absl::Status TcpCommunicator::Implementation::listen() {
  const TcpOptions& options = shared_.options;
  return options.listen.empty()
             ? port_.listen_for_calls_to(address_, options.connect_timeout, options.tls != nullptr)
             : port_.listen_exactly_at(options.listen);
}

void TcpCommunicator::Implementation::start_accepting() {
  port_.listener().start(std::bind_front(&Implementation::on_accepted, shared_from_this()), [this] {
    warn_later("cannot accept calls from other nodes: " +
               port_.listener().accept_error().message());
  });
}

void TcpCommunicator::Implementation::warn_of_wide_port() {
  warn_later("this node listens on all interfaces, at " +
             address_text(port_.listener().endpoint()) +
             (shared_.options.tls == nullptr ? " and without TLS" : "") + ", because " +
             port_.why_wide() + ". To choose the address, set --listen (TcpOptions::listen)");
}

void TcpCommunicator::Implementation::widen_port() {
  const absl::Status widened = port_.widen();
  start_accepting();
  if (widened.ok()) return warn_of_wide_port();
  warn_later("other machines cannot call this node, whose name leads to a loopback address. " +
             std::string(widened.message()));
}

void TcpCommunicator::Implementation::on_dial(NodeId node, const Tcp::endpoint& endpoint) {
  const Tcp::endpoint& own = port_.listener().endpoint();
  const bool is_far = !endpoint.address().is_loopback() && !endpoint.address().is_unspecified();
  if (!is_far || !own.address().is_loopback() || !shared_.options.listen.empty()) return;
  if (port_.may_widen()) return widen_port();
  warn_later("this node listens only at the loopback address " + address_text(own) + ", so node " +
             to_string(node) +
             " cannot call it from another machine: list this node with the address "
             "at which the others reach it");
}

bool TcpCommunicator::Implementation::is_connected(NodeId id) const {
  const TcpPeer* const found = find(id);
  return found != nullptr && found->is_connected();
}

void TcpCommunicator::Implementation::start(const LocalIdentity& self, Receiver& receiver) {
  SYNOD_CHECK(port_.listener().is_open(), "listen() succeeds before start()");
  SYNOD_CHECK(receiver_ == nullptr, "start() is called once");
  receiver_ = &receiver;
  envelope_ = {.cluster = self.cluster, .from = self.id, .incarnation = self.incarnation};
  shared_.self = {.version = kOldestFormat,
                  .cluster = self.cluster,
                  .id = self.id,
                  .incarnation = self.incarnation,
                  .session = tcp_detail::make_session(system_seed(), receiver.follows_transit()),
                  .verdict = Verdict::kWelcome};
  shared_.name = self.cluster;
  start_accepting();
  if (!port_.why_wide().empty() && shared_.options.tls == nullptr) warn_of_wide_port();
  if (shared_.options.tls != nullptr || port_.follows_a_name()) watch_later();
}

void TcpCommunicator::Implementation::watch_later() {
  watch_timer_.expires_after(std::chrono::seconds(1));
  watch_timer_.async_wait([self = shared_from_this()](const asio::error_code& stopped) {
    if (stopped || self->receiver_ == nullptr) return;
    self->watch_later();
    if (self->port_.follows_a_name()) self->look_at_address();
    if (self->shared_.options.tls != nullptr) self->look_at_certificate();
  });
}

void TcpCommunicator::Implementation::look_at_address() {
  tcp_detail::NodePort::News news = port_.follow_the_name();
  if (news.has_reopened) start_accepting();
  if (!news.text.empty()) receiver_->warn(std::move(news.text));
}

void TcpCommunicator::Implementation::look_at_certificate() {
  const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
  for (std::string& text : certificate_watch_.look(shared_.options.tls->status(), now)) {
    if (receiver_ != nullptr) receiver_->warn(std::move(text));
  }
}

NetworkStatus TcpCommunicator::Implementation::status() const {
  NetworkStatus status;
  for (const auto& [id, each] : peers_) {
    if (!each->is_guest()) status.peers.push_back(each->traffic());
  }
  if (port_.listener().is_open()) status.listens_at = address_text(port_.listener().endpoint());
  status.refusals = shared_.stats.refusals;
  status.refusals[RefusalReason::kStranger] += shared_.stats.other_versions;
  status.messages_dropped = shared_.stats.frames_dropped;
  if (shared_.options.tls != nullptr) status.tls = shared_.options.tls->status();
  return status;
}

void TcpCommunicator::Implementation::belong(ClusterId cluster) {
  envelope_.cluster = cluster;
  shared_.self.cluster = cluster;
}

void TcpCommunicator::Implementation::on_accepted(Socket socket) {
  if (greeting_.size() >= shared_.options.handshakes_max) {
    ++shared_.stats.handshakes_dropped;
    const auto dropped = tcp_detail::oldest_of_crowded_host(greeting_, &TcpConnection::address);
    (*dropped)->close();
    greeting_.erase(dropped);
  }
  greeting_.push_back(std::make_shared<TcpConnection>(
      std::make_shared<tcp_detail::Stream>(std::move(socket)), shared_.self, shared_.options,
      shared_.stats, *shared_.owner));
  greeting_.back()->accept();
}

void TcpCommunicator::Implementation::send(std::span<const Outgoing> turn) {
  if (receiver_ == nullptr) return;
  touched_.clear();
  for (const Outgoing& outgoing : turn) {
    Frame frame;  // One for all receivers.
    const auto* const proposal = std::get_if<protocol::Propose>(&outgoing.message);
    const tcp_detail::FrameLabel label{tcp_detail::is_urgent(outgoing.message),
                                       tcp_detail::cargo_of(outgoing.message),
                                       proposal != nullptr ? proposal->first : RoundNum()};
    for (const NodeId id : outgoing.to) {
      TcpPeer* const receiver = find(id);
      if (receiver == nullptr) {
        ++shared_.stats.receivers_unknown;
        continue;
      }
      if (!frame) frame = encode(outgoing.message, label.cargo.has_value());
      if (!frame) break;
      if (turn.size() > 1) {
        receiver->push(frame, label);
      } else if (receiver->send_or_push(frame, label)) {
        continue;
      }
      if (std::find(touched_.begin(), touched_.end(), receiver) == touched_.end()) {
        touched_.push_back(receiver);
      }
    }
  }
  for (TcpPeer* const receiver : touched_) receiver->flush();
  if (std::ranges::any_of(touched_, &TcpPeer::is_guest)) limit_guests();
}

// The guest connection that uses the most memory; null if the total is within the limit.
std::shared_ptr<TcpConnection> TcpCommunicator::Implementation::guest_to_drop() const {
  std::shared_ptr<TcpConnection> largest;
  std::uint64_t most = 0;
  std::uint64_t total = 0;
  const auto count = [&](const std::shared_ptr<TcpConnection>& connection, std::uint64_t queued) {
    const std::uint64_t bytes = connection->buffer_bytes() + queued;
    total += bytes;
    if (bytes > most) largest = connection;
    most = std::max(most, bytes);
  };
  for (const auto& [id, each] : peers_) {
    if (each->is_guest() && each->is_connected()) count(each->connection(), each->queued_bytes());
  }
  // Also those of members: any program can claim a member's id, again and again.
  for (const auto& connection : shared_.retired) count(connection, 0);
  const std::uint64_t two_frames = std::uint64_t{2} * shared_.options.limits.frame_bytes_max;
  return total > std::max(shared_.options.guest_bytes_max, two_frames) ? largest : nullptr;
}

void TcpCommunicator::Implementation::limit_guests() {
  while (const std::shared_ptr<TcpConnection> connection = guest_to_drop()) {
    warn_later("non-members hold too much of this node's memory, so it closed a connection from " +
               connection->address() +
               ". If many nodes are joining, raise TcpOptions::guest_bytes_max. Otherwise keep "
               "other programs away from this port");
    drop(connection);
  }
}

// Guests take turns: the caller may be a new member, and the only one that can bring this node up
// to date (H29).
bool TcpCommunicator::Implementation::make_room_for_guest() {
  std::vector<std::shared_ptr<TcpConnection>> guests;
  for (const auto& [id, each] : peers_) {
    if (each->is_guest() && each->is_connected()) guests.push_back(each->connection());
  }
  if (guests.size() < shared_.options.guests_max) return true;
  const auto oldest = std::ranges::min_element(guests, {}, &TcpConnection::up_since);
  const auto long_ago = std::chrono::steady_clock::now() - shared_.options.stranger_redial;
  if (oldest == guests.end() || (*oldest)->up_since() > long_ago) return false;
  drop(*oldest);
  return true;
}

void TcpCommunicator::Implementation::drop(const std::shared_ptr<TcpConnection>& guest) {
  ++shared_.stats.guests_dropped;
  guest->close();
  on_ended(*guest);
}

Frame TcpCommunicator::Implementation::encode(const Message& message, bool has_cargo) {
  std::shared_ptr<Bytes> bytes = frames_.take(has_cargo);
  wire::write_frame(envelope_, message, *bytes, 0);
  frames_.drop_if_large(bytes);
  if (bytes->size() <= shared_.options.limits.frame_bytes_max) return bytes;
  ++shared_.stats.frames_refused;
  warn_later(too_long_to_send(message, shared_.options.limits));
  return nullptr;
}

void TcpCommunicator::Implementation::reach(const std::vector<Member>& members) {
  if (receiver_ == nullptr) return;
  for (const auto& [id, known] : peers_) {
    const bool stays = std::any_of(members.begin(), members.end(),
                                   [id = id](const Member& member) { return member.id == id; });
    if (!stays) known->leave();
  }
  std::erase_if(peers_, [](const auto& known) {
    const bool gone = known.second->is_guest() && !known.second->is_connected();
    if (gone) known.second->close();
    return gone;
  });
  std::map<NodeId, std::vector<std::string>> addresses;
  for (const Member& member : members) {
    if (member.id == shared_.self.id) continue;
    const bool usable = tcp_detail::parse_address(member.address).has_value();
    std::vector<std::string>& known = addresses[member.id];
    if (usable) known.push_back(member.address);
    if (usable || member.address.empty()) continue;
    warn_later("the address of node " + to_string(member.id) + ", \"" + member.address +
               "\", is not of the form HOST:PORT: this node cannot call it");
  }
  for (auto& [id, known] : addresses) peer(id).reach(std::move(known));
}

void TcpCommunicator::Implementation::stop() {
  receiver_ = nullptr;
  port_.listener().close();
  watch_timer_.cancel();
  for (const auto& [id, known] : peers_) known->close();
  for (const auto& connection : greeting_) connection->close();
  for (const auto& connection : shared_.retired) connection->close();
  peers_.clear();
  greeting_.clear();
  shared_.retired.clear();
}

TcpPeer* TcpCommunicator::Implementation::find(NodeId id) const {
  const auto found = peers_.find(id);
  return found == peers_.end() ? nullptr : found->second.get();
}

TcpPeer& TcpCommunicator::Implementation::peer(NodeId id) {
  std::shared_ptr<TcpPeer>& known = peers_[id];
  if (!known) known = std::make_shared<TcpPeer>(id, shared_);
  return *known;
}

// A node without a cluster cannot tell, and leaves the decision to its peer.
bool TcpCommunicator::Implementation::is_stranger(ClusterId cluster) const {
  const bool knows = shared_.self.cluster != shared_.name;
  return knows && cluster != shared_.self.cluster && cluster != shared_.name;
}

void TcpCommunicator::Implementation::refuse(TcpConnection& connection, ClusterId cluster) {
  const tcp_detail::Hello& other = connection.peer();
  const bool refused = other.verdict != Verdict::kWelcome;
  ++shared_.stats.refusals[refused ? RefusalReason::kByPeer : RefusalReason::kStranger];
  if (TcpPeer* const wanted = connection.is_dialled() ? find(connection.expected()) : nullptr) {
    wanted->found_a_stranger();
  }
  std::string text = tcp_detail::describe_stranger(shared_.self, other,
                                                   is_stranger(cluster) ? cluster : ClusterId(),
                                                   connection.address(), connection.expected());
  warn_once(std::move(text));
}

// Defers the warning, because the receiver may be the current caller.
void TcpCommunicator::Implementation::warn_later(std::string text) {
  asio::post(shared_.strand, [self = shared_from_this(), text = std::move(text)]() mutable {
    if (self->receiver_ != nullptr) self->warn_once(std::move(text));
  });
}

void TcpCommunicator::Implementation::report_gone_later(NodeId node) {
  asio::post(shared_.strand, [self = shared_from_this(), node] {
    if (self->receiver_ != nullptr && !self->is_connected(node)) self->receiver_->gone(node);
  });
}

void TcpCommunicator::Implementation::report_transit_later(const Transit& transit) {
  asio::post(shared_.strand, [self = shared_from_this(), transit] {
    if (self->receiver_ != nullptr) self->receiver_->in_transit(transit);
  });
}

void TcpCommunicator::Implementation::warn_once(std::string text) {
  if (warnings_.pass(text)) receiver_->warn(std::move(text));
}

Verdict TcpCommunicator::Implementation::on_hello(TcpConnection& connection) {
  const tcp_detail::Hello& hello = connection.peer();
  const bool expected = !connection.is_dialled() || connection.expected() == hello.id;
  if (hello.verdict != Verdict::kWelcome || is_stranger(hello.cluster) || hello.id == NodeId() ||
      hello.id == shared_.self.id || !expected) {
    refuse(connection, hello.cluster);
    return Verdict::kStranger;
  }
  TcpPeer* const known = find(hello.id);
  using Rival = tcp_detail::TcpPeer::Rival;
  const Rival rival = known != nullptr ? known->rival(connection) : Rival::kNone;
  if (rival == Rival::kGone) return Verdict::kTwin;
  const bool is_taken = known != nullptr && !connection.is_dialled() && known->is_taken_from(hello);
  if (rival == Rival::kDoubled || is_taken) {
    refuse(connection, hello.cluster);
    return Verdict::kTwin;
  }
  if (known != nullptr || make_room_for_guest()) return Verdict::kWelcome;
  ++shared_.stats.guests_refused;
  return Verdict::kFull;
}

void TcpCommunicator::Implementation::on_up(TcpConnection& connection) {
  std::erase(greeting_, connection.shared_from_this());
  peer(connection.peer().id).adopt(connection);
}

// Two nodes that were in no cluster when they said hello may each have found another one since.
void TcpCommunicator::Implementation::on_received(TcpConnection& connection,
                                                  std::span<Received> received) {
  TcpPeer* const found = find(connection.peer().id);
  if (found != nullptr) found->count_received(connection.take_bytes_received());
  const bool reached = found != nullptr && found->is_reached(connection.peer().session);
  for (Received& each : received) each.reached = reached;
  if (is_stranger(received.back().cluster)) {
    refuse(connection, received.back().cluster);
    connection.close();
    return on_ended(connection);
  }
  receiver_->receive(received);
}

void TcpCommunicator::Implementation::on_refused(TcpConnection& connection,
                                                 const RefusedConnection& why) {
  const bool dialled = connection.is_dialled();
  std::string text = "no connection with " +
                     (dialled ? "node " + to_string(connection.expected()) : "a caller") + " at " +
                     connection.address() + ": " + why.text;
  if (TcpPeer* const wanted = find(connection.expected())) wanted->found_a_stranger();
  if (warnings_.has_passed(text)) return;
  if (dialled || warnings_.take_turn_of_caller(why.reason)) warn_later(std::move(text));
}

void TcpCommunicator::Implementation::on_arriving(TcpConnection& connection, Cargo cargo) {
  if (TcpPeer* const found = find(connection.peer().id)) found->report_arrival(cargo);
}

void TcpCommunicator::Implementation::on_long_frame(TcpConnection& connection) {
  warn_once("node " + to_string(connection.peer().id) + " at " + connection.address() +
            " sends messages that are longer than this node reads: set Limits::frame_bytes_max to "
            "the same value at all nodes, here it is " +
            std::to_string(shared_.options.limits.frame_bytes_max) + " bytes");
}

void TcpCommunicator::Implementation::on_writable(TcpConnection& connection) {
  if (TcpPeer* const found = find(connection.peer().id)) found->flush();
}

void TcpCommunicator::Implementation::on_ended(TcpConnection& connection) {
  const std::shared_ptr<TcpConnection> ended = connection.shared_from_this();
  std::erase(greeting_, ended);
  std::erase(shared_.retired, ended);
  const NodeId id = connection.is_dialled() ? connection.expected() : connection.peer().id;
  TcpPeer* const found = find(id);
  if (found == nullptr) return;
  found->lost(connection);
  if (!found->is_guest() || found->is_connected()) return;
  found->close();
  peers_.erase(id);
}

TcpCommunicator::TcpCommunicator(Strand strand, std::string address, TcpOptions options)
    : implementation_(
          std::make_shared<Implementation>(std::move(strand), std::move(address), options)) {}
TcpCommunicator::~TcpCommunicator() { implementation_->stop(); }

absl::Status TcpCommunicator::listen() { return implementation_->listen(); }
std::uint16_t TcpCommunicator::port() const { return implementation_->port(); }
const TcpStats& TcpCommunicator::stats() const { return implementation_->stats(); }
bool TcpCommunicator::is_connected(NodeId id) const { return implementation_->is_connected(id); }

void TcpCommunicator::start(const LocalIdentity& self, Receiver& receiver) {
  implementation_->start(self, receiver);
}
void TcpCommunicator::belong(ClusterId cluster) { implementation_->belong(cluster); }
void TcpCommunicator::become(Incarnation incarnation) { implementation_->become(incarnation); }
void TcpCommunicator::send(std::span<const Outgoing> turn) { implementation_->send(turn); }
void TcpCommunicator::reach(const std::vector<Member>& members) { implementation_->reach(members); }
void TcpCommunicator::on_silence(NodeId node, Duration silence) {
  implementation_->on_silence(node, silence);
}
std::string TcpCommunicator::address_refusal(const std::string& address) const {
  return tcp_detail::refusal_to_dial(address);
}
NetworkStatus TcpCommunicator::status() const { return implementation_->status(); }
void TcpCommunicator::stop() { implementation_->stop(); }

}  // namespace synod
