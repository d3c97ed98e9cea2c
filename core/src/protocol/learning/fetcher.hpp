// Fetches committed entries from other nodes, or a snapshot if they have dropped the entries.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include <synod/message.hpp>

#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_receiver.hpp"

namespace synod::protocol {

// Asks one question at a time. This never affects promises, so any node may ask any other.
// Decorations may send their own fetches in parallel.
//
// An answer can be a megabyte, and on a slow link a repeated question would only add another one to
// the queue. So a peer that owes an answer gets a *probe*: a question for no entries. If the answer
// to the probe comes first, the other one is lost, and the node asks again.
class Fetcher {
 public:
  Fetcher(Shared& shared, const Peers& table, SnapshotReceiver& receiver)
      : shared_(shared), table_(table), receiver_(receiver) {}

  // `peer` (0: some node) is known to have settled every round up to `round`.
  void settled_elsewhere(NodeId peer, RoundNum round);
  // Waits a moment before fetching: messages in transit may close the gap.
  void gap_below(RoundNum round, NodeId peer = NodeId(0));
  // `peer` has rounds that this node lacks, and has echoed a beat that left at `sent_at`.
  void echoed_by(NodeId peer, Timestamp sent_at);
  // A large proposal or commit is arriving, which may close the gap.
  void entries_arrive(RoundNum applied);
  // A large entry moves to or from this node, as a proposal or in a note.
  void link_is_busy() { busy_until_ = shared_.now.after(shared_.options.quorum_timeout); }
  // A large answer is arriving from `peer`. Returns whether this node waits for one.
  bool answer_arrives(NodeId peer);
  // The node has heard news, so it need not poll its peers for a while.
  void heard();

  // Asks one of `peers` if there is something to ask; the node has applied up to `applied`.
  void settle(RoundNum applied, const std::vector<NodeId>& peers);
  // Fetches a peer's snapshot of `applied` or later, after this node has dropped its state.
  void fetch_state(RoundNum applied, const std::vector<NodeId>& peers);
  // Schedules a fetch of the state. The delay grows if the node keeps dropping its state.
  void lost_state();
  // Until a snapshot is installed, only its sources may supply the state; none: any node may.
  void restrict_sources(const Eject& eject);
  // Whether no node may supply it.
  [[nodiscard]] bool waits() const { return waits_; }
  // Whether this node's last state has differed from others, as its saved snapshot then may.
  [[nodiscard]] bool has_differed() const { return has_differed_; }
  [[nodiscard]] const std::vector<NodeId>& right_sources() const { return right_sources_; }
  // A snapshot is installed: the entries above it come next.
  void installed();
  [[nodiscard]] bool has_asked(NodeId peer, std::uint64_t nonce) const;
  // An answer to a question of this node, or of one of its decorations.
  void on(NodeId from, const Entries& entries);

  [[nodiscard]] RoundNum known_settled() const { return known_settled_; }
  [[nodiscard]] bool is_behind(RoundNum applied) const { return applied < known_settled_; }
  // Whether the node knows of nothing to fetch, or has no peer to ask.
  [[nodiscard]] bool is_idle(RoundNum applied) const {
    if (!has_peers_) return true;
    return !is_behind(applied) && gap_below_ <= applied && receiver_.sender() == NodeId(0);
  }
  // Another node said that it has applied more. This node may also know of later rounds only, while
  // no node has the next one.
  [[nodiscard]] bool lacks_what_another_has(RoundNum applied) const {
    return applied < had_elsewhere_;
  }
  // When a node last answered a question of this one.
  [[nodiscard]] Timestamp answered_at() const { return answered_at_; }
  [[nodiscard]] Timestamp deadline(RoundNum applied) const;
  [[nodiscard]] Timestamp state_deadline() const;

 private:
  struct Question {
    std::uint64_t nonce = 0;  // Its probes have the complement.
    Timestamp asked_at;
  };

  // Requires: there is a gap.
  [[nodiscard]] Timestamp gap_is_old_at() const;
  [[nodiscard]] Timestamp poll_at() const;
  void turn_to(NodeId peer);
  [[nodiscard]] bool tries_a_retainer(RoundNum round);
  void adapt(NodeId peer, Duration took, const std::vector<PlacedEntry>& entries);
  void ask(RoundNum applied, const std::vector<NodeId>& peers);
  void ask_around(RoundNum applied, const std::vector<NodeId>& peers);
  [[nodiscard]] NodeId choose(RoundNum round, const std::vector<NodeId>& peers);
  [[nodiscard]] NodeId draw(RoundNum round, const std::vector<NodeId>& peers);
  void expect(NodeId peer, RoundNum round);

  Shared& shared_;
  const Peers& table_;
  SnapshotReceiver& receiver_;
  RoundNum known_settled_;  // Settled somewhere, as far as is known.
  RoundNum had_elsewhere_;  // With all rounds below.
  RoundNum gap_below_;
  Timestamp gap_since_ = Timestamp::max();
  Timestamp arriving_until_;
  Timestamp busy_until_;
  NodeId source_;    // The peer that last reported such rounds.
  NodeId ask_next_;  // Gets the next question, once.
  RoundNum retainer_tried_for_;
  bool has_peers_ = false;
  bool outstanding_ = false;
  bool came_empty_ = false;  // The last answer was empty: wait before asking again.
  RoundNum news_;            // The highest round that was ever said to be settled.
  std::map<NodeId, Question> unanswered_;
  std::uint64_t entries_max_ = shared_.options.limits.fetch_entries_max;  // In one answer.
  Duration wait_ = shared_.options.retransmit_after;                      // For an answer.
  NodeId asked_;                                                          // Last.
  RoundNum asked_from_;
  Timestamp asked_at_;
  Timestamp ask_again_at_;
  std::uint32_t attempts_ = 0;
  Timestamp ask_around_at_;    // When to ask, after silence, whether this node missed entries.
  bool asked_around_ = false;  // This node asked, and no peer has answered yet.
  Timestamp answered_at_;
  Timestamp fetch_state_at_;
  std::uint32_t states_lost_ = 0;
  std::vector<NodeId> right_sources_;
  bool waits_ = false;
  bool has_differed_ = false;

  SYNOD_RECORDED(known_settled_, had_elsewhere_, gap_below_, gap_since_, source_, ask_next_,
                 retainer_tried_for_, has_peers_, outstanding_, came_empty_, news_, unanswered_,
                 entries_max_, wait_, asked_, asked_from_, asked_at_, ask_again_at_, attempts_,
                 ask_around_at_, asked_around_, answered_at_, fetch_state_at_, states_lost_,
                 right_sources_, waits_, has_differed_, arriving_until_, busy_until_);
};

}  // namespace synod::protocol
