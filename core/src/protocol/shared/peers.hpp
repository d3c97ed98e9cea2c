// What this node knows of each other member: one row for each, fed by every message.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

class Peers {
 public:
  struct Distance {
    std::optional<Duration> shortest = {};  // Of all round trips.
    // The echoes since the last quick one that were slow although the load was light.
    std::uint64_t slow_echoes = 0;
  };
  struct Row {
    Incarnation memory;  // With which the peer last spoke.
    Timestamp heard_at;
    std::optional<PeerReport> report =
        {};  // From its last echo. A beat does not show how old it is.
    // When the last beat that it echoed left this node; the link worked both ways then.
    std::optional<Timestamp> reached_at = {};
    Duration round_trip = Duration::zero();
    Distance distance = {};
    std::optional<RoundNum> applied = {};  // From the last message that said so.
    std::uint64_t last_beat = 0;           // Its `sent_at`, by the peer's clock.
    Timestamp loaded_at = {};              // When this node last sent it a large repeat or promise.
    RoundNum retained_from = {};           // From its last answer to a fetch.
    std::optional<Timestamp> gone_at = {};  // When the communicator last reported it gone.
    // The peer's echo showed all that this node had applied at some moment before the beat.
    bool keeps_up = false;
    RoundNum goal = {};  // What this node had applied at `goal_at`.
    std::optional<Timestamp> goal_at = {};
    bool has_caught_up = false;  // With this node, as of the last beat that it echoed.
    // Until then it counts as a distant node that delegates appends to this one.
    Timestamp listens_until = {};

    [[nodiscard]] bool is_passive() const { return report.has_value() && !report->may_vote; }
    // As Participant::has_files_aside(). A passive node cannot win, so it says this in `could_win`.
    [[nodiscard]] bool has_files_aside() const { return is_passive() && report->could_win; }
    // Whether the peer's last echo arrived at `since` or later.
    [[nodiscard]] bool has_echoed(Timestamp since) const {
      return reached_at >= since.after(-round_trip);
    }
    // Whether the peer echoed a beat that left at `since` or later, and its echoes have not
    // stopped.
    [[nodiscard]] bool answers(Timestamp since, const Shared& shared) const {
      return reached_at >= since && reached_at >= gone_at &&
             shared.now < reached_at->after(round_trip + 3 * shared.beat());
    }
  };

  Peers(const Shared& shared, const Electorates& electorates)
      : shared_(shared), electorates_(electorates), started_at_(shared.now) {}

  // Only members, and nodes that the state wants as members, get a row.
  void hear(NodeId node, Incarnation memory, const Message& message);
  // This node sends a beat now.
  void note_beat(RoundNum applied_here);
  // False if a later beat was echoed already. Requires: hear() was called for the message.
  bool on(NodeId node, const Echo& echo, RoundNum applied_here = {});
  // `node` counts as not answering until it echoes a later beat.
  void gone(NodeId node);
  // Whether the node was reported gone, and has not been heard since.
  [[nodiscard]] bool is_gone(NodeId node) const;
  // Whether an answering peer's beat says something else about the leader than its last echo.
  [[nodiscard]] bool is_news(NodeId node, const PeerReport& report) const;
  // The log admitted a memory of `node`. Another one that was heard may be older, or newer than the
  // part of the log that this node reads: it counts as absent until it speaks again.
  void admitted(NodeId node);
  void all_admitted();  // After a snapshot or a change of members.

  // While this node rests it asks nothing, so the silence of its peers means nothing (ADR 64). Two
  // rests without a beat between them count as one.
  void begin_rest(Timestamp last_beat) {
    if (!has_rested(last_beat)) rested_from_ = shared_.now;
    rested_until_ = Timestamp::max();
  }
  void end_rest() { rested_until_ = shared_.now; }
  // Whether this node has rested at any time since then.
  [[nodiscard]] bool has_rested(Timestamp since) const { return rested_until_ > since; }

  [[nodiscard]] const std::map<NodeId, Row>& rows() const { return rows_; }
  // Changes when a row comes or goes, a memory is admitted, or a peer starts or stops voting.
  [[nodiscard]] std::uint64_t version() const { return version_; }
  // When a node without a row is taken to have fallen silent.
  [[nodiscard]] std::optional<Timestamp> cleared_at() const { return cleared_at_; }

  // The voters, this node among them, that spoke since then with the memory that counts.
  [[nodiscard]] AcceptorSet heard_since(Timestamp since, const Electorate& electorate) const;
  // Whether those of the newest electorate, less `without`, form quorums: of phase 2 if this node
  // has a mandate, otherwise of both phases.
  [[nodiscard]] bool heard_quorums(Timestamp since, bool has_mandate, NodeId without = {}) const;
  // Whether quorums of both phases have lately echoed this node's beats.
  [[nodiscard]] bool reaches_quorums(const Electorate& electorate) const;
  // Whether this node heard of the memory of every other voter.
  [[nodiscard]] bool heard_all() const;
  // Whether this node has run since then, and no phase-1 quorum has echoed the beats of that time.
  [[nodiscard]] bool is_cut_off(Timestamp since, const Electorate& electorate) const;
  [[nodiscard]] bool has_heard(NodeId node, Timestamp since) const;
  // The same, but only with this memory. This node always hears itself.
  [[nodiscard]] bool has_heard(NodeId node, Incarnation memory, Timestamp since) const;

  // Whether `node` has lately echoed a beat, and has applied `round`.
  [[nodiscard]] bool can_supply(NodeId node, RoundNum round) const;
  // A responsive peer that probably has `round`, and last reported that it retains it; 0: none.
  [[nodiscard]] NodeId retainer_of(RoundNum round) const;

  // On a slow link, copies of large messages would queue up behind each other without end. So a
  // copy waits until the peer has echoed a beat that left after `sent_at` and after the last
  // note_large_send(): all earlier messages have then arrived, or are lost.
  [[nodiscard]] bool is_drained(NodeId node, Timestamp sent_at = {}) const;
  void note_large_send(NodeId node);
  void on(const Transit& transit);
  // Whether beats and echoes may be overtaking other messages on that link.
  [[nodiscard]] bool has_transit(NodeId node) const;
  // When the peer has had time to receive and write a proposal that last moved at `moved_at`.
  [[nodiscard]] Timestamp written_by(NodeId node, Timestamp moved_at) const;
  // Whether messages of so many bytes are subject to that rule.
  [[nodiscard]] static bool is_large(std::uint64_t bytes);
  // The shortest round trip so far; zero if unknown.
  [[nodiscard]] Duration distance_to(NodeId node) const;
  // The last round trip; zero if unknown. It is at most a quorum_timeout, because a longer one
  // shows a pause, and not a distance.
  [[nodiscard]] Duration round_trip_to(NodeId node) const;
  // This node proposes an entry that `node` has delegated to it.
  void note_delegation(NodeId node);
  [[nodiscard]] std::vector<PeerStatus> status(Timestamp now) const;

 private:
  // The last reports of large messages on the link with a peer.
  struct Transits {
    Timestamp any_at;
    std::optional<Timestamp> delegating_at = {};  // As PeerStatus::transit_ago.
  };

  struct SentBeat {
    Timestamp at;
    RoundNum applied;  // By this node.
  };

  // The time `length` before `now`, where the last rest does not count.
  [[nodiscard]] Timestamp before(Timestamp now, Duration length) const;
  // The voters among this node and the peers whose row `counts`.
  template <class Predicate>
  [[nodiscard]] AcceptorSet self_and(const Electorate& electorate, Predicate counts) const;

  const Shared& shared_;
  const Electorates& electorates_;
  Timestamp started_at_;
  std::map<NodeId, Row> rows_;
  std::uint64_t version_ = 0;
  std::optional<Timestamp> cleared_at_;
  std::map<NodeId, Transits> transits_;
  Timestamp rested_from_;
  std::optional<Timestamp> rested_until_;
  std::vector<SentBeat> beats_;  // Of the last two quorum_timeouts.

  SYNOD_RECORDED(started_at_, rows_, version_, cleared_at_, transits_, rested_from_, rested_until_,
                 beats_);
};

}  // namespace synod::protocol
