// Keeps a node that once was a quorum alone from beginning a second history (H33, ADR 78).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <synod/message.hpp>
#include <synod/state_machine.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/sources.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/violations.hpp"

namespace synod::protocol {

// If a journal shows its node as a quorum alone, no other vote can make up for what the journal has
// forgotten, and it may have forgotten that the cluster has grown. So an unsure node first asks the
// nodes of its list how far their logs go, and does not vote until it is as far as each of them.
//
// A node that acts alone all the same stops as soon as it hears of a member that its log lacks.
class GrowthCheck {
 public:
  GrowthCheck(Shared& shared, const StateMachine& state, const Electorates& electorates,
              const Learner& learner, const AcceptorRole& acceptor, Sources& sources,
              Violations& violations)
      : shared_(shared),
        state_(state),
        electorates_(electorates),
        learner_(learner),
        acceptor_(acceptor),
        sources_(sources),
        violations_(violations) {}

  // Sends the questions that are due. Returns why this node must not vote yet, for a person, or an
  // empty text if it may. Call it whenever the node's participation is brought up to date.
  [[nodiscard]] std::string review();
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] bool is_asking() const { return phase_ == Phase::kAsking; }
  // `sources`, and the nodes whose answers were further than this node is.
  [[nodiscard]] std::vector<NodeId> with_further(std::vector<NodeId> sources) const;
  // Whether another node's GrowthCheck has sent this.
  [[nodiscard]] static bool is_question(const Fetch& fetch);

  // Call it for each beat of a node that is no member. `votes` says whether this node does.
  void on(NodeId from, const PeerReport& report, bool votes);
  // This node's entries may be of another history than the caller's, so it must not offer them.
  // That ends when the caller has answered, or has sent no beat for a few seconds.
  [[nodiscard]] bool has_open_claim(NodeId caller) const;
  // Whether on() needs the answers to fetches, also those of nodes that this one does not know.
  [[nodiscard]] bool awaits_answers() const { return is_asking() || !claims_.empty(); }
  void on(NodeId from, const Entries& entries, bool votes);

 private:
  enum class Phase : std::uint8_t {
    kNeedless,  // The node is sure, or needs other nodes for a quorum.
    kAsking,
    kOver,  // The node has got its answers, and does not ask again in this process.
  };
  // A node says that it is a member in a round in which this node's log does not have it as one.
  struct Claim {
    RoundNum applied;  // By the claimant, whose log has it as a member in the round after this one.
    Timestamp heard_at;
  };

  // The electorate of the next round if this node is a quorum of it, and the cluster can grow.
  [[nodiscard]] const Electorate* lone_electorate() const;
  [[nodiscard]] bool is_unsure_in(const Electorate& electorate) const;
  [[nodiscard]] std::vector<NodeId> listed();
  // Whether this node waits for the listed node without a time limit.
  [[nodiscard]] bool needs_answer_of(NodeId node) const;
  // The nodes that have not answered and still count, and those that are further than this one.
  [[nodiscard]] std::vector<NodeId> awaited();
  [[nodiscard]] Timestamp listens_until() const;
  [[nodiscard]] Timestamp gives_up_on_optional_nodes_at() const;
  [[nodiscard]] bool waives() const;
  [[nodiscard]] std::string explain(const std::vector<NodeId>& awaited) const;
  void ask(NodeId node);
  [[nodiscard]] std::uint64_t nonce_for(NodeId node) const;

  // Stops this node if the claim proves that its log is not the cluster's.
  void judge(NodeId claimant, RoundNum applied, bool votes);
  void report_second_history(const std::string& proof);

  Shared& shared_;
  const StateMachine& state_;
  const Electorates& electorates_;
  const Learner& learner_;
  const AcceptorRole& acceptor_;
  Sources& sources_;
  Violations& violations_;

  Phase phase_ = Phase::kNeedless;
  Timestamp began_at_;
  Timestamp ask_at_;
  std::map<NodeId, RoundNum> answers_;  // How far each node has settled the log.
  std::map<NodeId, Claim> claims_;      // Of nodes outside the list; at most Limits::members_max.

  SYNOD_RECORDED(phase_, began_at_, ask_at_, answers_, claims_);
};

}  // namespace synod::protocol
