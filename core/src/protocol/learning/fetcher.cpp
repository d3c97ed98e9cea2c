#include "protocol/learning/fetcher.hpp"

#include <algorithm>

#include <synod/probe.hpp>

namespace synod::protocol {

void Fetcher::settled_elsewhere(NodeId peer, RoundNum round) {
  had_elsewhere_ = std::max(had_elsewhere_, round);
  if (shared_.now < arriving_until_) return gap_below(round, peer);
  expect(peer, round);
}

void Fetcher::expect(NodeId peer, RoundNum round) {
  if (round > news_) {
    news_ = round;
    if (std::exchange(came_empty_, false)) outstanding_ = false;
  }
  if (round < known_settled_) return;
  if (peer != NodeId(0)) source_ = peer;
  known_settled_ = round;
}

void Fetcher::gap_below(RoundNum round, NodeId peer) {
  if (peer != NodeId(0)) source_ = peer;
  gap_below_ = std::max(gap_below_, round);
  if (gap_since_ == Timestamp::max()) gap_since_ = shared_.now;
}

// The pauses have grown long, and the next question may go to a node that is gone. But the echo has
// overtaken the last question, so that one is probably lost, and this peer would answer.
void Fetcher::echoed_by(NodeId peer, Timestamp sent_at) {
  if (attempts_ < 3 || sent_at < asked_at_ || came_empty_ || receiver_.is_fetching()) return;
  unanswered_.erase(peer);
  turn_to(peer);
}

void Fetcher::entries_arrive(RoundNum applied) {
  if (gap_below_ > applied.plus(shared_.options.limits.fetch_entries_max)) return;
  arriving_until_ = shared_.now.after(2 * shared_.beat());
  // The node will ask when the gap is old.
  if (gap_since_ != Timestamp::max() && shared_.now < gap_is_old_at()) heard();
}

bool Fetcher::answer_arrives(NodeId peer) {
  if (!unanswered_.contains(peer)) return false;
  ask_again_at_ = std::max(ask_again_at_, shared_.now.after(shared_.beat()));
  return true;
}

// Under load something is always arriving, so the wait has an end.
Timestamp Fetcher::gap_is_old_at() const {
  const Timestamp latest = gap_since_.after(10 * shared_.options.quorum_timeout);
  return std::max(gap_since_.after(shared_.options.retransmit_after / 4),
                  std::min(arriving_until_, latest));
}

// A poll would queue behind the large message, or race with it, and its answer would be a copy.
Timestamp Fetcher::poll_at() const {
  const Timestamp due = asked_around_ ? ask_again_at_ : ask_around_at_;
  if (busy_until_ <= due) return due;
  return std::min(busy_until_, due.after(10 * shared_.options.quorum_timeout));
}

void Fetcher::turn_to(NodeId peer) {
  source_ = peer;
  attempts_ += attempts_ % 2;  // It is the source's turn.
  outstanding_ = false;
}

void Fetcher::heard() {
  const int sooner = SYNOD_BUGGIFY("fetcher.asks-around-early") ? 20 : 1;
  ask_around_at_ = shared_.now.after(shared_.jittered(shared_.options.idle_interval * 2 / sooner));
}

// Mostly a peer that answers and has applied `round`. But the table lacks nodes that have left the
// cluster, and one of these may be the only one that can help (H20).
NodeId Fetcher::draw(RoundNum round, const std::vector<NodeId>& peers) {
  std::vector<NodeId> able = peers;
  std::erase_if(able, [&](NodeId peer) { return !table_.can_supply(peer, round); });
  if (able.empty() || attempts_ % 8 == 7) able = peers;
  return able[static_cast<std::size_t>(shared_.prng.below(able.size()))];
}

NodeId Fetcher::choose(RoundNum round, const std::vector<NodeId>& peers) {
  // The sender of a snapshot is the only node that keeps the entries above it.
  if (const NodeId sender = receiver_.sender(); sender != NodeId(0)) {
    // Time alone proves nothing: this node may have spent it loading the state.
    const bool is_silent = attempts_ >= 3 && receiver_.has_waited_in_vain();
    if (std::ranges::contains(peers, sender) && !is_silent) return sender;
    receiver_.end();
  }
  if (ask_next_ != NodeId(0)) return std::exchange(ask_next_, {});
  // Every other question goes to the node that last showed that it has the missing rounds. The rest
  // go to other peers, because that node may not hear this one.
  const bool trusted = attempts_ % 2 == 0 && source_ != NodeId(0) && source_ != shared_.options.id;
  if (trusted && !SYNOD_BUGGIFY("fetcher.asks-somebody-else")) return source_;
  return draw(round, peers);
}

void Fetcher::ask(RoundNum applied, const std::vector<NodeId>& peers) {
  if (unanswered_.size() > shared_.options.limits.members_max) unanswered_.clear();
  const Question fresh{shared_.prng.next(), shared_.now};
  outstanding_ = true;
  came_empty_ = false;
  asked_from_ = applied.next();
  asked_ = choose(asked_from_, peers);
  asked_at_ = shared_.now;
  const auto [open, is_new] = unanswered_.try_emplace(asked_, fresh);
  shared_.outbox.send(asked_, is_new ? Fetch{fresh.nonce, asked_from_, applied.plus(entries_max_)}
                                     : Fetch{~open->second.nonce, asked_from_, applied});
  ask_again_at_ = shared_.now.after(shared_.before_repeat(wait_, attempts_));
  ++attempts_;
}

bool Fetcher::has_asked(NodeId peer, std::uint64_t nonce) const {
  const auto open = unanswered_.find(peer);
  return open != unanswered_.end() && (nonce == open->second.nonce || nonce == ~open->second.nonce);
}

// An answer delays the beats on the same link. So the node asks for as many entries as the link
// carries in a third of their time-out, but for no less than one chunk of a snapshot.
void Fetcher::adapt(NodeId peer, Duration took, const std::vector<PlacedEntry>& entries) {
  const Limits& limits = shared_.options.limits;
  wait_ = shared_.wait_after(took);
  const Duration transfer = took - table_.distance_to(peer);
  entries_max_ = limits.fetch_entries_max;
  if (transfer < shared_.options.quorum_timeout / 12) return;
  std::uint64_t bytes = 0;
  for (const PlacedEntry& placed : entries) bytes += room_of(placed.entry);
  const std::uint64_t percent =
      33 * shared_.options.quorum_timeout / std::max(transfer, Duration(1));
  const auto wanted = std::max<std::uint64_t>(bytes * percent / 100, limits.snapshot_chunk_bytes);
  entries_max_ =
      std::min(entries_max_, std::max<std::uint64_t>(entries.size() * wanted / bytes, 1));
}

void Fetcher::settle(RoundNum applied, const std::vector<NodeId>& peers) {
  has_peers_ = !peers.empty();
  if (!has_peers_) return;
  if (gap_since_ != Timestamp::max()) {
    if (gap_below_ <= applied) {
      gap_since_ = Timestamp::max();
    } else if (shared_.now >= gap_is_old_at() || SYNOD_BUGGIFY("fetcher.gap-is-old-at-once")) {
      SYNOD_MARK("fetcher.gap-lasts");
      expect(source_, gap_below_);
    }
  }
  if (receiver_.is_fetching()) {
    if (is_behind(applied)) return;
    receiver_.end();
  }
  if (!is_behind(applied) && receiver_.sender() == NodeId(0)) return ask_around(applied, peers);
  if (!outstanding_ || shared_.now >= ask_again_at_) ask(applied, peers);
}

// Asks whether this node missed something. The peer that it asks may be gone for good, and so may
// the one that last had news. So without an answer it soon asks another random peer.
void Fetcher::ask_around(RoundNum applied, const std::vector<NodeId>& peers) {
  if (!asked_around_) attempts_ = 0;
  const bool asking = outstanding_ && shared_.now < ask_again_at_;
  if (shared_.now < poll_at() || asking) return;
  SYNOD_MARK("fetcher.asks-around");
  heard();
  source_ = NodeId(0);
  ask(applied, peers);
  asked_around_ = true;
}

void Fetcher::on(NodeId from, const Entries& entries) {
  settled_elsewhere(from, entries.settled_to);
  // A node that is no member is not told the end of the log, but must know that it lacks rounds.
  const RoundNum had_there = std::max(entries.settled_to, entries.durable_to);
  had_elsewhere_ = std::max(had_elsewhere_, had_there);
  if (!has_asked(from, entries.nonce)) {
    // A stranger that has answered a stranded node is in no table, so a draw would hardly find it.
    const bool has_only_snapshot = entries.first == asked_from_ &&
                                   entries.first <= entries.settled_to &&
                                   entries.first < entries.retained_from;
    if (has_only_snapshot && !table_.can_supply(from, asked_from_)) ask_next_ = from;
    return;
  }
  const Question question = unanswered_.extract(from).mapped();
  asked_around_ = false;
  answered_at_ = shared_.now;
  if (!entries.entries.empty()) adapt(from, shared_.now.since(question.asked_at), entries.entries);
  // Another peer's answer may have come first.
  if (!outstanding_ || (from != asked_ && entries.first != asked_from_)) return;
  if (entries.nonce != question.nonce && entries.settled_to >= entries.first) return turn_to(from);
  const bool has_arrived = entries.first.plus(entries.entries.size()) > entries.settled_to;
  if (has_arrived && !receiver_.is_fetching()) receiver_.end();
  if (!entries.entries.empty()) {
    // This peer reads its journal. Another one would have to find the place first, or may lack it.
    if (entries.first < entries.retained_from) ask_next_ = from;
    outstanding_ = false;
    attempts_ = 0;
    return;
  }
  came_empty_ = true;
  // The answer is empty, so the next question waits. A peer that claimed more rounds may now deny
  // it.
  const bool denied = entries.settled_to < known_settled_ && (from == source_ || attempts_ >= 8);
  if (denied) {
    SYNOD_MARK("fetcher.source-denies");
    known_settled_ = entries.settled_to;
    had_elsewhere_ = std::min(had_elsewhere_, had_there);
  }
  if (entries.settled_to < entries.first || entries.retained_from <= entries.first) return;
  // The peer has dropped these entries, so fetch its snapshot instead.
  if (receiver_.is_fetching() || has_differed_ || tries_a_retainer(entries.first)) return;
  SYNOD_MARK("fetcher.snapshot-instead-of-entries");
  receiver_.begin(from, entries.first);
}

// Entries cost much less than a snapshot. What the table says of a peer may be out of date, so the
// node tries this only once for a round.
bool Fetcher::tries_a_retainer(RoundNum round) {
  if (retainer_tried_for_ == round || receiver_.sender() != NodeId(0)) return false;
  ask_next_ = table_.retainer_of(round);
  if (ask_next_ == NodeId(0)) return false;
  retainer_tried_for_ = round;
  outstanding_ = false;
  return true;
}

void Fetcher::restrict_sources(const Eject& eject) {
  right_sources_ = eject.sources;
  waits_ = eject.waits;
  has_differed_ = has_differed_ || waits_ || !right_sources_.empty();
}

void Fetcher::installed() {
  right_sources_.clear();
  waits_ = has_differed_ = false;
  outstanding_ = false;
  attempts_ = 0;
}

void Fetcher::lost_state() {
  receiver_.end();
  outstanding_ = false;
  const Duration wait = shared_.options.idle_interval * 4;
  if (shared_.now > fetch_state_at_.after(150 * wait)) states_lost_ = 0;
  fetch_state_at_ = states_lost_ == 0
                        ? shared_.now
                        : shared_.now.after(shared_.backed_off(wait, states_lost_ - 1));
  ++states_lost_;
}

void Fetcher::fetch_state(RoundNum applied, const std::vector<NodeId>& peers) {
  has_peers_ = !peers.empty() && !waits_;
  if (!has_peers_ || shared_.now < state_deadline()) return;
  SYNOD_MARK("fetcher.state-instead-of-the-one-that-was-dropped");
  fetch_state_at_ = shared_.now.after(shared_.jittered(shared_.options.idle_interval));
  ++attempts_;
  receiver_.begin(draw(applied, peers), applied);
}

Timestamp Fetcher::state_deadline() const {
  return has_peers_ && !receiver_.is_fetching() ? fetch_state_at_ : Timestamp::max();
}

// Must match exactly when settle() has work. A past deadline that settle() does not advance would
// wake the node again and again.
Timestamp Fetcher::deadline(RoundNum applied) const {
  if (!has_peers_ || receiver_.is_fetching()) return Timestamp::max();
  const Timestamp answer_due = outstanding_ ? ask_again_at_ : shared_.now;
  if (is_behind(applied) || receiver_.sender() != NodeId(0)) return answer_due;
  Timestamp deadline = std::max(poll_at(), answer_due);
  if (gap_since_ != Timestamp::max()) {
    deadline = std::min(deadline, gap_is_old_at());
  }
  return deadline;
}

}  // namespace synod::protocol
