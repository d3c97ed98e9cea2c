#include "host/tcp/tcp_peer.hpp"

#include "host/tcp/tcp_address.hpp"

#include <algorithm>
#include <utility>

#include "protocol/values/lineage.hpp"

namespace synod::tcp_detail {

using protocol::is_same_journal;

TcpPeer::TcpPeer(NodeId id, Shared& shared)
    : id_(id),
      shared_(&shared),
      queue_(shared.options.queue_bytes_max, shared.options.queue_frames_max),
      redial_(shared.strand),
      resolver_(shared.strand) {}

void TcpPeer::reach(std::vector<std::string> addresses) {
  const bool moved = addresses != addresses_;
  reached_ = true;
  addresses_ = std::move(addresses);
  if (moved) {
    failures_ = 0;
    stranger_ = false;
    session_found_ = 0;
  }
  if (wants_to_dial() && !dialling_ && !dial_pending_) dial();
}

void TcpPeer::leave() {
  reached_ = false;
  redial_.cancel();
  resolver_.cancel();
  dial_pending_ = false;
}

void TcpPeer::push(const Frame& frame) {
  shared_->stats.frames_dropped += queue_.push(frame);
  // When a peer returns, new beats and proposals must not wait behind megabytes of old ones.
  constexpr std::uint64_t kBytesForAbsentPeer = 64u << 10;
  const bool is_absent = !connection_ && failures_ > 0;
  if (is_absent) shared_->stats.frames_dropped += queue_.trim(kBytesForAbsentPeer);
}

void TcpPeer::flush() {
  if (connection_) connection_->write(queue_);
}

void TcpPeer::adopt(TcpConnection& connection) {
  failures_ = 0;
  stranger_ = false;
  complained_ = false;
  may_be_gone_ = false;
  if (connection.is_dialled()) {
    session_found_ = connection.peer().session;
    doubted_ = false;
  }
  if (dialling_.get() == &connection) dialling_ = nullptr;
  if (connection_ && keeps_old(connection)) return retire(connection);
  const bool restarted =
      connection_ && connection_->peer().session != connection.peer().session &&
      is_same_journal(connection_->peer().incarnation, connection.peer().incarnation);
  if (restarted) {
    constexpr std::size_t kLeftMax = 16;
    if (left_.size() == kLeftMax) left_.erase(left_.begin());
    left_.push_back(connection_->peer().session);
  }
  if (connection_) retire(*connection_);
  connection_ = connection.shared_from_this();
  queue_.start_anew();
  flush();
  if (reached_ && wants_to_dial() && !dialling_ && !dial_pending_) dial();
}

bool TcpPeer::is_taken_from(const Hello& hello) {
  if (!connection_ || is_same_journal(connection_->peer().incarnation, hello.incarnation))
    return false;
  if (connection_->is_left()) return false;
  doubted_ = reached_;
  if (reached_ && !dialling_ && !dial_pending_) dial();
  return true;
}

TcpPeer::Rival TcpPeer::rival(TcpConnection& connection) {
  const std::uint64_t session = connection.peer().session;
  const bool is_connected = connection_ && !connection_->is_left();
  if (is_connected && connection_->peer().session == session) return Rival::kNone;
  // The process has already hung up, and its successor may be connected by now.
  if (connection.is_left()) return Rival::kGone;
  const auto now = std::chrono::steady_clock::now();
  const auto place = std::find(left_.begin(), left_.end(), session);
  const bool is_doubled = now < doubled_until_;
  // Refuse a process with a different memory too, but do not extend the ban.
  if (is_doubled && !is_same_journal(connection.peer().incarnation, doubled_))
    return Rival::kDoubled;
  if (!is_doubled && place == left_.end()) return Rival::kNone;
  if (!is_doubled && !is_connected) {
    left_.erase(place);
    return Rival::kNone;
  }
  // If only one process keeps calling, the other is gone, and the ban expires.
  if (!is_doubled || session != refused_) {
    doubled_until_ = now + 2 * shared_->options.stranger_redial;
    refused_ = session;
    doubled_ = connection.peer().incarnation;
  }
  if (connection_) retire(*std::exchange(connection_, nullptr));
  if (reached_ && !dialling_ && !dial_pending_) dial_later();
  return Rival::kDoubled;
}

bool TcpPeer::wants_to_dial() const {
  if (!connection_ || doubted_) return true;
  const bool founded =
      shared_->self.cluster != shared_->name && connection_->peer().cluster != shared_->name;
  return !founded && !is_reached(connection_->peer().session);
}

// A node normally dials only if it has no connection, so a new connection replaces the old one.
// There is one exception:
// 1. Both nodes dial each other at the same moment.
// 2. Both connections come up at both nodes, in either order.
// Both nodes must then keep the same connection: the one that the lower id dialled.
bool TcpPeer::keeps_old(const TcpConnection& fresh) const {
  const TcpConnection& old = *connection_;
  if (old.peer().session != fresh.peer().session) return false;
  if (old.is_dialled() == fresh.is_dialled()) return false;
  const auto age = std::chrono::steady_clock::now() - old.up_since();
  if (age > shared_->options.handshake_timeout) return false;
  return old.is_dialled() == (shared_->self.id < id_);
}

void TcpPeer::retire(TcpConnection& connection) {
  shared_->retired.push_back(connection.shared_from_this());
  connection.retire();
}

void TcpPeer::lost(TcpConnection& connection) {
  bool at_once = false;
  if (dialling_.get() == &connection) {
    dialling_ = nullptr;
    doubted_ = false;
    count_failure();
  } else if (connection_.get() == &connection) {
    connection_ = nullptr;
    may_be_gone_ = true;
    failures_ = 0;
    // A peer that closes each new connection must not keep this node busy.
    at_once =
        std::chrono::steady_clock::now() - connection.up_since() > shared_->options.redial_min;
  } else {
    return;
  }
  if (reached_ && wants_to_dial() && !dialling_ && !dial_pending_) at_once ? dial() : dial_later();
}

void TcpPeer::count_failure() {
  ++failures_;
  const bool all_failed = !connection_ && failures_ >= addresses_.size();
  if (all_failed && std::exchange(may_be_gone_, false)) shared_->gone(id_);
}

void TcpPeer::complain() {
  constexpr unsigned kPatience = 15;  // Some ten seconds, if connections are refused at once.
  // A refusal has a warning of its own, which this one would contradict.
  if (connection_ || complained_ || stranger_ || addresses_.empty()) return;
  if (failures_ < kPatience * addresses_.size()) return;
  complained_ = true;
  std::string text = "cannot connect to node " + to_string(id_) + " at " + addresses_.front();
  for (std::size_t i = 1; i < addresses_.size(); ++i) text += " or " + addresses_[i];
  shared_->warn(text +
                ": start it, or correct its address in the replicated state, or in this node's "
                "options if the state does not name the members. If the node was removed, do not "
                "start it, but take it out of this node's options");
}

void TcpPeer::close() {
  leave();
  queue_.clear();
  for (const std::shared_ptr<TcpConnection>& connection : {connection_, dialling_}) {
    if (connection) connection->close();
  }
  connection_ = nullptr;
  dialling_ = nullptr;
  shared_ = nullptr;
}

void TcpPeer::dial_later() {
  complain();
  const TcpOptions& options = shared_->options;
  const Duration bound =
      std::min(options.redial_max, options.redial_min * (1 << std::min(failures_, 16u)));
  dial_pending_ = true;
  // There is no pause before the next address. An empty node founds no second cluster if its
  // members call it in time (NodeOptions::founding_delay).
  const bool all_tried = addresses_.empty() || failures_ % addresses_.size() == 0;
  const Duration pause = stranger_ ? options.redial_max : shared_->prng.between(Duration(0), bound);
  redial_.expires_after(all_tried ? pause : Duration(0));
  redial_.async_wait([self = weak_from_this()](const asio::error_code& error) {
    const std::shared_ptr<TcpPeer> peer = self.lock();
    if (error || !peer || !peer->dial_pending_) return;
    peer->dial_pending_ = false;
    if (peer->wants_to_dial() && !peer->dialling_) peer->dial();
  });
}

void TcpPeer::dial() {
  if (addresses_.empty()) return;
  const std::optional<HostAndPort> where = parse_address(addresses_[failures_ % addresses_.size()]);
  if (!where) return;
  if (const std::optional<Endpoint> number = numeric_endpoint(*where)) return dial_at({*number});
  dial_pending_ = true;
  resolver_.async_resolve(where->host, where->port,
                          [self = weak_from_this()](const asio::error_code& error,
                                                    const Resolver::results_type& found) {
                            const std::shared_ptr<TcpPeer> peer = self.lock();
                            if (!peer || !peer->dial_pending_) return;
                            peer->dial_pending_ = false;
                            if (!peer->wants_to_dial() || peer->dialling_) return;
                            peer->dial_at(error
                                              ? std::vector<Endpoint>()
                                              : std::vector<Endpoint>(found.begin(), found.end()));
                          });
}

// Successive attempts cycle through the endpoints.
void TcpPeer::dial_at(const std::vector<Endpoint>& endpoints) {
  if (endpoints.empty()) {
    count_failure();
    return dial_later();
  }
  dialling_ = std::make_shared<TcpConnection>(Socket(shared_->strand), shared_->self,
                                              shared_->options, shared_->stats, *shared_->owner);
  const std::size_t round = failures_ / std::max<std::size_t>(addresses_.size(), 1);
  dialling_->dial(id_, endpoints[round % endpoints.size()]);
}

}  // namespace synod::tcp_detail
