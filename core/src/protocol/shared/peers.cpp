#include "protocol/shared/peers.hpp"

#include <algorithm>

#include <synod/probe.hpp>

#include "protocol/values/lineage.hpp"

namespace synod::protocol {
namespace {

// A peer is distant if no echo has been quicker than this, or none for so many echoes. Under a
// heavier load than so many rounds in a round trip, a slow echo may only have queued.
constexpr Duration kDistant = std::chrono::milliseconds(5);
constexpr std::uint64_t kSlowEchoesOfDistant = 40;
constexpr std::uint64_t kLightLoadRoundsMax = 64;

}  // namespace

void Peers::hear(NodeId node, Incarnation memory, const Message& message) {
  auto known = rows_.find(node);
  if (known == rows_.end() || known->second.memory != memory) {
    const bool is_member =
        electorates_.welcomes(node) || std::ranges::contains(electorates_.members_known(), node);
    if (!is_member) return;
    known = rows_.insert_or_assign(node, Row{memory, shared_.now}).first;
    ++version_;
  }
  known->second.heard_at = shared_.now;
  const auto note_progress = [&row = known->second](const auto& each) {
    if constexpr (requires { each.report; }) row.applied = each.report.applied;
    if constexpr (requires { each.settled_to; }) row.applied = each.settled_to;
    if constexpr (requires { each.retained_from; }) row.retained_from = each.retained_from;
  };
  std::visit(note_progress, message);
  if (const auto* const beat = std::get_if<Beat>(&message)) known->second.last_beat = beat->sent_at;
}

bool Peers::is_news(NodeId node, const PeerReport& report) const {
  const auto known = rows_.find(node);
  if (known == rows_.end() || !known->second.answers(started_at_, shared_)) return false;
  const PeerReport& last = *known->second.report;
  return report.leader != last.leader || report.hops != last.hops ||
         (report.trust == Duration::zero() && last.trust > Duration::zero());
}

void Peers::note_beat(RoundNum applied_here) {
  const Timestamp oldest = shared_.now.after(-2 * shared_.options.quorum_timeout);
  std::erase_if(beats_, [oldest](const SentBeat& beat) { return beat.at < oldest; });
  beats_.push_back({shared_.now, applied_here});
}

bool Peers::on(NodeId node, const Echo& echo, RoundNum applied_here) {
  const auto known = rows_.find(node);
  const Timestamp sent_at(static_cast<std::int64_t>(echo.sent_at));
  // An earlier process of this node, with another clock, may have sent the beat.
  if (known == rows_.end() || sent_at < started_at_ || sent_at > shared_.now) return false;
  Row& row = known->second;
  if (row.reached_at >= sent_at) return false;
  if (row.is_passive() == echo.report.may_vote) ++version_;
  row.report = echo.report;
  // Under load even a follower that keeps up is behind by up to two windows. It cannot know of the
  // rounds that were applied after the beat left, which are many more if it is far away.
  const std::uint64_t window = electorates_.known_to().above(applied_here);
  const auto beat = std::ranges::find(beats_, sent_at, &SentBeat::at);
  const RoundNum applied_then = beat != beats_.end() ? beat->applied : applied_here;
  row.has_caught_up = applied_then.above(echo.report.applied) <= 2 * window;
  if (sent_at >= row.goal_at) {
    row.keeps_up = echo.report.applied >= (row.goal_at.has_value() ? row.goal : applied_here);
    row.goal = applied_here;
    row.goal_at = shared_.now;
  }
  row.reached_at = sent_at;
  row.round_trip = shared_.now.since(sent_at);
  auto& [shortest, slow_echoes] = row.distance;
  shortest = std::min(row.round_trip, shortest.value_or(row.round_trip));
  if (applied_here.above(applied_then) <= kLightLoadRoundsMax) ++slow_echoes;
  if (row.round_trip < kDistant) slow_echoes = 0;
  return true;
}

void Peers::gone(NodeId node) {
  if (const auto row = rows_.find(node); row != rows_.end()) row->second.gone_at = shared_.now;
}

bool Peers::is_gone(NodeId node) const {
  const auto row = rows_.find(node);
  return row != rows_.end() && row->second.gone_at >= row->second.heard_at;
}

void Peers::admitted(NodeId node) {
  const auto known = rows_.find(node);
  if (known != rows_.end() && known->second.memory != electorates_.last_chosen(node)) {
    rows_.erase(known);
  }
  ++version_;
}

void Peers::all_admitted() {
  std::erase_if(rows_, [this](const auto& each) {
    return each.second.memory != electorates_.last_chosen(each.first);
  });
  cleared_at_ = shared_.now;
  ++version_;
}

Timestamp Peers::before(Timestamp now, Duration length) const {
  const Timestamp then = now.after(-length);
  return has_rested(then) ? then.after(-std::min(*rested_until_, now).since(rested_from_)) : then;
}

template <class Predicate>
AcceptorSet Peers::self_and(const Electorate& electorate, Predicate counts) const {
  AcceptorSet voters = electorate.bit_of(shared_.options.id, shared_.options.incarnation);
  for (const auto& [node, row] : rows_) {
    if (counts(row)) voters |= electorate.bit_of(node, row.memory);
  }
  return voters;
}

AcceptorSet Peers::heard_since(Timestamp since, const Electorate& electorate) const {
  return self_and(electorate, [since](const Row& row) { return row.heard_at >= since; });
}

bool Peers::heard_quorums(Timestamp since, bool has_mandate, NodeId without) const {
  const ElectoratePtr& electorate = electorates_.newest();
  if (electorate == nullptr) return false;
  const AcceptorSet heard = heard_since(since, *electorate) & ~electorate->bit_of(without);
  return (has_mandate || electorate->is_phase1_quorum(heard)) &&
         electorate->is_phase2_quorum(heard);
}

bool Peers::is_cut_off(Timestamp since, const Electorate& electorate) const {
  if (has_rested(since)) return false;
  const AcceptorSet reached =
      self_and(electorate, [since](const Row& row) { return row.has_echoed(since); });
  // A change of members clears the rows of those that leave, and they still vote for a while.
  return cleared_at_.value_or(started_at_) <= since && !electorate.is_phase1_quorum(reached);
}

bool Peers::reaches_quorums(const Electorate& electorate) const {
  const Timestamp since = before(shared_.now, 2 * shared_.slow_beat());
  const AcceptorSet reached = self_and(electorate, [since](const Row& row) {
    return row.has_echoed(since) && row.reached_at >= row.gone_at && !row.is_passive();
  });
  return electorate.is_quorum_of_both(reached);
}

bool Peers::heard_all() const {
  return std::ranges::all_of(electorates_.newest()->acceptors(), [this](NodeId voter) {
    return voter == shared_.options.id || rows_.contains(voter);
  });
}

bool Peers::has_heard(NodeId node, Timestamp since) const {
  const auto known = rows_.find(node);
  return known != rows_.end() && known->second.heard_at >= since;
}

bool Peers::has_heard(NodeId node, Incarnation memory, Timestamp since) const {
  if (node == shared_.options.id) return memory == shared_.options.incarnation;
  return has_heard(node, since) && rows_.at(node).memory == memory;
}

bool Peers::can_supply(NodeId node, RoundNum round) const {
  const auto row = rows_.find(node);
  return row != rows_.end() && row->second.applied >= round &&
         row->second.reached_at >= shared_.now.after(-2 * shared_.slow_beat());
}

NodeId Peers::retainer_of(RoundNum round) const {
  for (const auto& [node, row] : rows_) {
    const bool retains = row.retained_from != RoundNum(0) && row.retained_from <= round;
    if (retains && can_supply(node, row.has_caught_up ? RoundNum(0) : round)) return node;
  }
  return {};
}

bool Peers::is_drained(NodeId node, Timestamp sent_at) const {
  const auto row = rows_.find(node);
  if (row == rows_.end()) return true;
  const Timestamp last = std::max(sent_at, row->second.loaded_at);
  // The wait has an end: a member that this node does not know yet gets no beats to echo.
  return last == Timestamp() || row->second.reached_at >= last ||
         shared_.now.since(last) > 10 * shared_.options.quorum_timeout;
}

void Peers::note_large_send(NodeId node) {
  if (const auto row = rows_.find(node); row != rows_.end()) row->second.loaded_at = shared_.now;
}

void Peers::on(const Transit& transit) {
  const auto known = rows_.find(transit.node);
  if (known == rows_.end()) return;
  std::erase_if(transits_, [&](const auto& each) { return !rows_.contains(each.first); });
  Transits& last = transits_[transit.node];
  last.any_at = shared_.now;
  if (transit.cargo == (transit.is_incoming ? Cargo::kProposal : Cargo::kNote)) {
    last.delegating_at = shared_.now;
  }
  // A beat may overtake the promise, and be echoed, before the next report.
  if (!transit.is_incoming && transit.cargo == Cargo::kPromise) {
    known->second.loaded_at = shared_.now.after(shared_.options.retransmit_after);
  }
}

bool Peers::has_transit(NodeId node) const {
  const auto last = transits_.find(node);
  return last != transits_.end() && shared_.now.since(last->second.any_at) <= shared_.beat();
}

// The peer's write time grows while its disk works, so a copy waits for the end of that write.
Timestamp Peers::written_by(NodeId node, Timestamp moved_at) const {
  const auto known = rows_.find(node);
  if (known == rows_.end() || !known->second.report.has_value()) return moved_at;
  const Row& row = known->second;
  const Duration write =
      std::clamp(row.report->write_time, Duration::zero(), shared_.options.quorum_timeout);
  return moved_at.after(2 * (shared_.options.retransmit_after + write) + row.round_trip);
}

bool Peers::is_large(std::uint64_t bytes) {
  return bytes > (16u << 10) || SYNOD_BUGGIFY("peers.small-counts-as-large");
}

Duration Peers::distance_to(NodeId node) const {
  const auto row = rows_.find(node);
  return row == rows_.end() ? Duration() : row->second.distance.shortest.value_or(Duration());
}

Duration Peers::round_trip_to(NodeId node) const {
  const auto row = rows_.find(node);
  if (row == rows_.end()) return Duration::zero();
  return std::min(row->second.round_trip, shared_.options.quorum_timeout);
}

void Peers::note_delegation(NodeId node) {
  const auto known = rows_.find(node);
  if (known == rows_.end()) return;
  Row& row = known->second;
  if (row.distance.shortest >= kDistant || row.distance.slow_echoes >= kSlowEchoesOfDistant)
    row.listens_until = shared_.now.after(10 * shared_.options.idle_interval);
}

std::vector<PeerStatus> Peers::status(Timestamp now) const {
  std::vector<PeerStatus> peers;
  if (electorates_.newest() == nullptr) return peers;
  peers.reserve(electorates_.newest()->members().size());
  for (const NodeId node : electorates_.newest()->members()) {
    if (node == shared_.options.id) continue;
    PeerStatus& peer = peers.emplace_back();
    peer.id = node;
    const auto known = rows_.find(node);
    if (known == rows_.end()) continue;
    const Row& row = known->second;
    peer.heard_ago = now.since(row.heard_at);
    if (row.reached_at.has_value()) peer.reached_ago = now.since(*row.reached_at);
    if (const auto last = transits_.find(node);
        last != transits_.end() && last->second.delegating_at) {
      peer.transit_ago = now.since(*last->second.delegating_at);
    }
    peer.applied = row.applied;
    peer.retained_from = row.retained_from;
    peer.is_unsure = is_relative(row.memory, electorates_.last_chosen(node));
    // A follower sends a beat in each quorum_timeout.
    const Timestamp lately = before(now, 2 * shared_.options.quorum_timeout);
    if (row.gone_at >= row.heard_at) continue;
    if (row.heard_at >= lately) peer.link = PeerLink::kIncomingOnly;
    if (!row.reached_at.has_value() || row.reached_at->after(row.round_trip) < lately) continue;
    peer.link = PeerLink::kUp;
    peer.round_trip = row.round_trip;
    peer.votes = !row.is_passive();
    // In a short log, a new node that has nothing is within two windows too.
    const bool is_acceptor = electorates_.newest()->cluster()->find(node)->roles.accept;
    peer.has_caught_up = row.has_caught_up && (is_acceptor || row.keeps_up);
    peer.write_time = row.report->write_time;
  }
  return peers;
}

}  // namespace synod::protocol
