#include "host/tcp/tcp_peer.hpp"

#include <algorithm>
#include <cerrno>
#include <utility>

#include <absl/strings/str_join.h>

#include "host/tcp/socket_error.hpp"
#include "node/shared/descriptors.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::tcp_detail {

using protocol::is_same_journal;

// Between two reports of large messages that move in one direction.
constexpr std::chrono::milliseconds kTransitInterval(20);
// Between two warnings of a silence on one link.
constexpr std::chrono::seconds kRedialReportInterval(10);

TcpPeer::TcpPeer(NodeId id, Shared& shared)
    : id_(id),
      shared_(&shared),
      queue_(shared.options.queue_bytes_max, shared.options.queue_frames_max),
      redial_(shared.strand) {}

void TcpPeer::reach(std::vector<std::string> addresses) {
  const bool moved = addresses != addresses_;
  reached_ = true;
  addresses_ = std::move(addresses);
  if (moved) {
    destinations_ = Destinations(addresses_);
    forget_failures();
    stranger_ = false;
    session_found_ = 0;
  }
  if (wants_to_dial() && !dialling_ && !dial_pending_) dial();
}

void TcpPeer::leave() {
  reached_ = false;
  redial_.cancel();
  dial_pending_ = false;
}

void TcpPeer::push(const Frame& frame, const FrameLabel& label) {
  shared_->stats.frames_dropped += queue_.push(frame, label);
  // When a peer returns, new beats and proposals must not wait behind megabytes of old ones.
  constexpr std::uint64_t kBytesForAbsentPeer = 64u << 10;
  const bool is_absent = !connection_ && failures_ > 0;
  if (is_absent) shared_->stats.frames_dropped += queue_.trim(kBytesForAbsentPeer);
}

bool TcpPeer::send_or_push(const Frame& frame, const FrameLabel& label) {
  const std::size_t written =
      connection_ && queue_.lets_pass(*frame) ? connection_->write(frame->piece_at(0)) : 0;
  if (written == frame->size()) {
    queue_.count_passed(written);
    return true;
  }
  push(frame, label);
  (void)queue_.written(written);
  return false;
}

void TcpPeer::flush() {
  if (!connection_) return;
  if (!queue_.has_transits()) return connection_->write(queue_);
  const Instant now = std::chrono::steady_clock::now();
  if (now < sending_reported_at_ + kTransitInterval) return connection_->write(queue_);
  const std::vector<Transit> transits = queue_.transits(id_);
  const std::uint64_t before = queue_.bytes_written();
  connection_->write(queue_);
  if (queue_.bytes_written() == before) return;
  sending_reported_at_ = now;
  for (const Transit& transit : transits) shared_->in_transit(transit);
}

void TcpPeer::report_arrival(Cargo cargo) {
  const Instant now = std::chrono::steady_clock::now();
  if (now < arrival_reported_at_ + kTransitInterval) return;
  arrival_reported_at_ = now;
  shared_->in_transit({.node = id_, .is_incoming = true, .cargo = cargo});
}

// A connection that has moved during a long silence is spared only for a while.
void TcpPeer::on_silence(Duration silence) {
  const TcpOptions& options = shared_->options;
  const Instant now = std::chrono::steady_clock::now();
  if (!reached_ || addresses_.empty()) return;
  if (connection_) {
    if (connection_->has_moved_since(now - std::min(silence, options.handshake_timeout))) return;
    if (std::exchange(hearing_, Hearing::kRedialling) == Hearing::kHeard) report_redial(silence);
  }
  if (now < called_at_ + options.redial_max / (stranger_ ? 1 : 5)) return;
  if (dialling_) {
    called_at_ = now;
    return dialling_->call_again();
  }
  dial_pending_ = false;
  dial();
}

void TcpPeer::report_redial(Duration silence) {
  ++redials_;
  const Instant now = std::chrono::steady_clock::now();
  if (now < reports_redial_from_) return;
  reports_redial_from_ = now + kRedialReportInterval;
  const auto milliseconds = std::chrono::duration_cast<std::chrono::milliseconds>(silence);
  shared_->warn("node " + to_string(id_) + " at " + connection_->address() +
                " has not answered for " + std::to_string(milliseconds.count()) +
                " ms, so this node dials it again (redial " + std::to_string(redials_) +
                "). If this repeats, check whether that node pauses, and the proxies, firewalls "
                "and NAT on the way");
}

void TcpPeer::adopt(TcpConnection& connection) {
  forget_failures(connection.is_dialled() ? std::optional(connection.endpoint()) : std::nullopt);
  stranger_ = false;
  complained_ = false;
  may_be_gone_ = false;
  if (connection.is_dialled()) {
    session_found_ = connection.peer().session;
    end_doubts();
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
  if (hearing_ == Hearing::kRedialling) hearing_ = Hearing::kSilent;
  queue_.start_anew(connection.has_parts());
  flush();
  if (reached_ && wants_to_dial() && !dialling_ && !dial_pending_) dial();
}

bool TcpPeer::is_taken_from(const Hello& hello) {
  if (!connection_ || is_same_journal(connection_->peer().incarnation, hello.incarnation))
    return false;
  if (connection_->is_left()) return false;
  if (reached_) claim_ = Claim::kContested;
  if (reached_ && !dialling_ && !dial_pending_) dial();
  return true;
}

TcpPeer::Rival TcpPeer::rival(TcpConnection& connection) {
  const std::uint64_t session = connection.peer().session;
  const bool is_connected = connection_ && !connection_->is_left();
  // A node that has hung finds calls that their caller has given up. They must replace nothing.
  if (!connection.is_dialled() && connection.is_left()) return Rival::kGone;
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
  if (!connection_ || claim_ == Claim::kContested || hearing_ == Hearing::kRedialling) return true;
  const bool founded =
      shared_->self.cluster != shared_->name && connection_->peer().cluster != shared_->name;
  return !founded && !is_reached(connection_->peer().session);
}

void TcpPeer::end_doubts() {
  claim_ = Claim::kSole;
  if (hearing_ == Hearing::kRedialling) hearing_ = Hearing::kSilent;
}

// A node normally dials only if it has no working connection, so a new one replaces the old one.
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
    end_doubts();
    count_failure(connection.failure().empty() ? "it closed the connection" : connection.failure(),
                  connection.lacked_descriptor());
  } else if (connection_.get() == &connection) {
    connection_ = nullptr;
    may_be_gone_ = true;
    forget_failures();
    if (reached_) report_end(connection);
    // A peer that closes each new connection must not keep this node busy.
    at_once =
        std::chrono::steady_clock::now() - connection.up_since() > shared_->options.redial_min;
  } else {
    return;
  }
  if (reached_ && wants_to_dial() && !dialling_ && !dial_pending_) at_once ? dial() : dial_later();
}

void TcpPeer::report_end(const TcpConnection& connection) {
  const std::string subject =
      "the connection with node " + to_string(id_) + " at " + connection.address();
  if (!connection.failure().empty())
    return shared_->warn(subject + " broke: " + connection.failure());
  // A peer that takes this node's dial closes the connection that the new one replaces.
  if (dialling_ || addresses_.empty()) return;
  shared_->warn("this node dials again, because the other side closed " + subject +
                ". If that node has not stopped, check the proxies on the way");
}

void TcpPeer::count_failure(const std::string& cause, bool lacked_descriptor) {
  if (failures_++ == 0) failing_since_ = std::chrono::steady_clock::now();
  if (is_lap_over_) causes_.clear();
  lacked_descriptor_ = lacked_descriptor || (lacked_descriptor_ && !is_lap_over_);
  const bool is_plain = addresses_.size() == 1 && destinations_.text() == addresses_.front();
  causes_.push_back(is_plain ? cause : destinations_.text() + ": " + cause);
  is_lap_over_ = destinations_.pass();
  if (!is_lap_over_) return;
  if (!connection_ && std::exchange(may_be_gone_, false)) shared_->gone(id_);
}

void TcpPeer::forget_failures(const std::optional<Endpoint>& worked) {
  failures_ = 0;
  is_lap_over_ = true;
  destinations_.rewind(worked);
}

void TcpPeer::complain() {
  // A refusal has a warning of its own, which this one would contradict.
  if (connection_ || complained_ || stranger_ || addresses_.empty()) return;
  const Duration patience = 10 * shared_->options.redial_max;
  const bool has_failed_all = failures_ > 0 && is_lap_over_;
  if (!has_failed_all || std::chrono::steady_clock::now() < failing_since_ + patience) return;
  complained_ = true;
  std::string text = "cannot connect to node " + to_string(id_) + " at " + addresses_.front();
  for (std::size_t i = 1; i < addresses_.size(); ++i) text += " or " + addresses_[i];
  text += ": " + absl::StrJoin(causes_, "; ");
  if (lacked_descriptor_) return shared_->warn(std::string(lack_of_descriptors(text).message()));
  shared_->warn(text +
                ". Start it if it is down. Otherwise check the network, or correct its address in "
                "the replicated state, or in this node's "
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
  // There is no pause before the next address. An empty node founds no second cluster if its
  // members call it in time (NodeOptions::founding_delay).
  const Duration pause = stranger_ ? options.redial_max : shared_->prng.between(Duration(0), bound);
  dial_after(is_lap_over_ ? pause : Duration(0));
}

void TcpPeer::dial_after(Duration pause) {
  dial_pending_ = true;
  redial_.expires_after(pause);
  redial_.async_wait([self = weak_from_this()](const asio::error_code& error) {
    const std::shared_ptr<TcpPeer> peer = self.lock();
    if (error || !peer || !peer->dial_pending_) return;
    peer->dial_pending_ = false;
    if (peer->wants_to_dial() && !peer->dialling_) peer->dial();
  });
}

void TcpPeer::dial() {
  if (addresses_.empty()) return;
  const std::optional<absl::StatusOr<Endpoint>> next = destinations_.current();
  if (!next.has_value()) return dial_after(Destinations::kPause);
  if (!next->ok()) {
    count_failure(std::string(next->status().message()), has_error_number(next->status(), EMFILE));
    return dial_later();
  }
  called_at_ = std::chrono::steady_clock::now();
  shared_->dials(id_, **next);
  dialling_ =
      std::make_shared<TcpConnection>(std::make_shared<Stream>(shared_->strand), shared_->self,
                                      shared_->options, shared_->stats, *shared_->owner);
  dialling_->dial(id_, **next);
}

}  // namespace synod::tcp_detail
