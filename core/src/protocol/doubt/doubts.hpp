// Nodes that may have forgotten votes: when this node becomes one, and when the cluster waits for
// more votes because of them (ADR 48).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocol/log/learner.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// An unsure node has a new incarnation of its old journal. This part owns the node's incarnation,
// and Shared::assurances.
class Doubts {
 public:
  Doubts(Shared& shared, const Electorates& electorates, const Learner& learner, const Peers& peers,
         Participant& participant)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        peers_(peers),
        participant_(participant),
        first_(shared.options.incarnation),
        recorded_(first_) {}

  void restore(const SuccessorRecord& record);
  // Call it after the replay, before anything is sent.
  void start();
  void on(const Waive& waive);
  // The first records of a checkpoint.
  void write_anew();

  [[nodiscard]] bool has_drawn() const { return has_drawn_; }
  // Whether the log names an incarnation that this journal drew, and has forgotten.
  [[nodiscard]] bool has_forgotten_a_start() const;
  // There is proof that this journal has lost votes. False if the node has allowed for that
  // already; otherwise it must give up its coordination number.
  bool take_proof(const std::string& proof);

  // Call it for each message, before the message counts.
  void heard(NodeId node, Incarnation incarnation);
  void on(NodeId from, Incarnation incarnation, const Waiver& waiver);
  void on(NodeId from, const FloorReport& report) { floors_[from] = report.floor; }
  // Once a turn, before votes are counted.
  void settle();
  // If not, settle() has nothing to weigh.
  [[nodiscard]] bool knows_an_unsure_voter(const Electorate& electorate) const;
  // For whom the cluster waits, and what to do; empty unless it waits because of unsure nodes.
  [[nodiscard]] const std::string& detail() const { return detail_; }

 private:
  struct Wait {
    std::vector<NodeId> unsure;
    std::vector<NodeId> absent;
  };

  void draw_successor();
  // The rest of settle(), for the rare turn in which a voter is unsure.
  void weigh(const Electorate& electorate);
  [[nodiscard]] bool answers(const Peers::Row& row) const;
  void find_lost_memories();
  // The floor of a node that answers, if this node has not applied that round; otherwise 0.
  [[nodiscard]] RoundNum open_floor_of(NodeId node) const;
  // Whether this node, or one that answers, has set the files of its journal aside.
  [[nodiscard]] bool has_files_aside(NodeId node) const;
  // The votes of the nodes that answer; empty unless they are a quorum in both phases.
  [[nodiscard]] std::optional<Votes> find_quorum(const Electorate& electorate) const;
  // Set if the quorum has no vote to spare.
  [[nodiscard]] std::optional<Wait> find_wait(const Electorate& electorate,
                                              const Votes& quorum) const;
  [[nodiscard]] std::string explain(const Wait& wait) const;
  void follow(const std::optional<Wait>& wait);
  void waive_if_due(bool has_quorum);
  // Repeats its Waiver or FloorReport with each beat.
  void tell_members();

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  const Peers& peers_;
  Participant& participant_;

  Incarnation first_;       // That of the journal's IdentityRecord.
  Incarnation recorded_;    // The journal's last one.
  bool has_drawn_ = false;  // In this process.
  std::optional<Timestamp> waits_since_;
  std::optional<Timestamp> quorum_since_;  // While this node is unsure.
  std::string detail_;
  bool has_warned_ = false;  // Of this wait.
  bool waives_ = false;
  Timestamp tell_at_;
  std::map<NodeId, RoundNum> floors_;  // As the members have last reported them.

  SYNOD_RECORDED(first_, recorded_, has_drawn_, waits_since_, quorum_since_, detail_, has_warned_,
                 waives_, tell_at_, floors_);
};

}  // namespace synod::protocol
