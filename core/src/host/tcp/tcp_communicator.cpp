#include <synod/tcp_communicator.hpp>

#include <synod/detail/check.hpp>
#include <synod/listener.hpp>
#include <synod/wire.hpp>

#include "host/shared/long_message.hpp"
#include "host/tcp/dialled_address.hpp"
#include "host/tcp/tcp_address.hpp"
#include "host/tcp/tcp_implementation.hpp"

#include <asio/post.hpp>

#include <algorithm>
#include <map>
#include <utility>

namespace synod {

bool TcpCommunicator::Implementation::is_connected(NodeId id) const {
  const TcpPeer* const found = find(id);
  return found != nullptr && found->is_connected();
}

void TcpCommunicator::Implementation::start(const LocalIdentity& self, Receiver& receiver) {
  SYNOD_CHECK(port_.listener().is_open(), "listen() succeeds before start()");
  SYNOD_CHECK(receiver_ == nullptr, "start() is called once");
  receiver_ = &receiver;
  envelope_ = {.cluster = self.cluster, .from = self.id, .incarnation = self.incarnation};
  shared_.self = {.version = kOldestLiveFormat,
                  .cluster = self.cluster,
                  .id = self.id,
                  .incarnation = self.incarnation,
                  .session = tcp_detail::make_session(system_seed(), receiver.follows_transit()),
                  .verdict = Verdict::kWelcome};
  shared_.name = self.cluster;
  start_accepting();
  if (!port_.why_wide().empty() && !needs_tls()) warn_of_wide_port();
  if (shared_.options.tls != nullptr || port_.follows_a_name()) watch_later();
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

tcp_detail::Frame TcpCommunicator::Implementation::encode(const Message& message, bool has_cargo) {
  std::shared_ptr<wire::GatheredFrame> frame = frames_.take(has_cargo);
  frame->assign(envelope_, message);
  frames_.drop_if_large(frame);
  if (frame->size() <= shared_.options.limits.frame_bytes_max) return frame;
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

tcp_detail::TcpPeer* TcpCommunicator::Implementation::find(NodeId id) const {
  const auto found = peers_.find(id);
  return found == peers_.end() ? nullptr : found->second.get();
}

tcp_detail::TcpPeer& TcpCommunicator::Implementation::peer(NodeId id) {
  std::shared_ptr<TcpPeer>& known = peers_[id];
  if (!known) known = std::make_shared<TcpPeer>(id, shared_);
  return *known;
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
