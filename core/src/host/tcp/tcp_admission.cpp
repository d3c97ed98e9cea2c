// The part of TcpCommunicator that admits or refuses connections, and limits those of guests.
#include <algorithm>
#include <utility>

#include <asio/post.hpp>

#include "host/shared/crowded_host.hpp"
#include "host/tcp/tcp_implementation.hpp"

namespace synod {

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

void TcpCommunicator::Implementation::on_other_user(const std::string& why) {
  ++shared_.stats.refusals[RefusalReason::kStranger];
  std::string text = "no connection with a local caller: " + why;
  if (!warnings_.has_passed(text) && warnings_.take_turn_of_caller(RefusalReason::kStranger))
    warn_later(std::move(text));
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

void TcpCommunicator::Implementation::report_stranger_later(const tcp_detail::Hello& hello) {
  asio::post(shared_.strand, [self = shared_from_this(), hello] {
    if (self->receiver_ == nullptr) return;
    self->receiver_->met_stranger(hello.id, hello.cluster, hello.verdict == Verdict::kReplaced);
  });
}

tcp_detail::Verdict TcpCommunicator::Implementation::on_hello(TcpConnection& connection) {
  const tcp_detail::Hello& hello = connection.peer();
  const bool expected = !connection.is_dialled() || connection.expected() == hello.id;
  if (hello.verdict != Verdict::kWelcome || is_stranger(hello.cluster) || hello.id == NodeId() ||
      hello.id == shared_.self.id || !expected) {
    const bool is_foreign = is_stranger(hello.cluster);
    const bool is_replaced = is_foreign && receiver_->has_replaced(hello.cluster);
    // Any program can call, so only an answer at a member's address may claim to be the successor.
    const bool may_be_told = connection.is_dialled() || hello.verdict == Verdict::kWelcome;
    if (is_foreign && expected && may_be_told) report_stranger_later(hello);
    refuse(connection, hello.cluster);
    return is_replaced ? Verdict::kReplaced : Verdict::kStranger;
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

// The guest connection that uses the most memory; null if the total is within the limit.
std::shared_ptr<tcp_detail::TcpConnection> TcpCommunicator::Implementation::guest_to_drop() const {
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

}  // namespace synod
