// This node as a proposer: it follows, campaigns for a ballot, or leads with one.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include <synod/message.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/leader/canvass.hpp"
#include "protocol/leader/leadership.hpp"
#include "protocol/leader/succession.hpp"
#include "protocol/learning/fetcher.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/proposer/campaign_history.hpp"
#include "protocol/proposer/campaigning.hpp"
#include "protocol/proposer/leading.hpp"
#include "protocol/proposer/step_down.hpp"
#include "protocol/proposer/waiting.hpp"
#include "protocol/shared/violations.hpp"

namespace synod::protocol {

// The only owner of a campaign and of a lead. Other parts end them only through step_down().
//
//   following   -> campaigning  it is this node's turn, an append insists, or the leader hands over
//   campaigning -> leading      a quorum has promised
//   leading     -> renewing     it campaigns for a higher ballot, to win a stray acceptor back
//   renewing    -> leading      a quorum has promised the higher ballot
//   any state   -> following    step_down(); some reasons leave a campaign running
class ProposerRole {
 public:
  ProposerRole(Shared& shared, const Electorates& electorates, Learner& learner, Peers& peers,
               const Leadership& leadership, AcceptorRole& acceptor, const Participant& participant,
               Fetcher& fetcher, Violations& violations);

  enum class State : std::uint8_t { kFollowing, kCampaigning, kLeading, kRenewing };
  [[nodiscard]] State state() const {
    if (leads()) return campaigning_.has_value() ? State::kRenewing : State::kLeading;
    return campaigning_.has_value() ? State::kCampaigning : State::kFollowing;
  }
  // Whether the state is kLeading or kRenewing.
  [[nodiscard]] bool leads() const { return leading_.has_value(); }
  // Null unless the node leads.
  [[nodiscard]] const Leading* leading() const { return leads() ? &*leading_ : nullptr; }
  // The ballot with which the node leads, or zero.
  [[nodiscard]] Ballot ballot() const { return leads() ? leading_->ballot() : Ballot(); }
  // The ballot for which the node campaigns, or zero.
  [[nodiscard]] Ballot campaign_ballot() const {
    return campaigning_.has_value() ? campaigning_->ballot() : Ballot();
  }
  // Does what effect_of() says for the reason, as far as there is anything to end. `rival` is the
  // higher ballot, if that is the reason. `detail` is for the appends of a node that does not lead.
  void step_down(StepDownReason reason, const Ballot& rival = {}, std::string detail = {});

  // --- Phase 1, in proposer_campaigns.cpp.
  // Call it once a turn. It begins a campaign if one is due, stops one that is pointless, and fails
  // the appends of a node that is cut off. `awaits_snapshot` says that this node is fetching one.
  void review_campaign(const Leader& leader, bool awaits_snapshot);
  void on(NodeId from, Incarnation incarnation, const Promise& page);
  void on(NodeId from, Incarnation incarnation, const Abstention& abstention);
  // For a person: why this node knows no leader, and what to do.
  [[nodiscard]] AppendError why_no_leader() const;

  // --- Phase 2. A node that does not lead ignores its messages.
  // Requires: leads(). Proposes all that it can up to the round `window_end`. With `has_listeners`,
  // a node that has delegated an append may count the acceptances itself.
  void propose(RoundNum window_end, bool has_listeners);
  // Returns the runs that this acceptance makes chosen. They are valid until the next call, or
  // until the node steps down.
  [[nodiscard]] std::span<const PlacedRun> on(NodeId from, Incarnation incarnation,
                                              const Acceptance& acceptance) {
    if (!leads()) return {};
    return leading_->on(from, incarnation, acceptance);
  }
  void on(NodeId from, Incarnation incarnation, const Rejection& rejection);
  // The node has learned the entries of these rounds, in whatever way.
  void settled(const PlacedRun& run) {
    if (leads()) leading_->settled(run);
  }
  void forget_applied() {
    if (leads()) leading_->forget_applied();
  }
  // Sends the commits of this turn to the nodes that have delegated their entries.
  void tell_origins() {
    if (leads()) leading_->tell_origins();
  }
  // A member reads, so the commits must not wait longer than Tuning::commit_delay.
  void hurry_commits() {
    if (leads()) leading_->hurry_commits();
  }
  // Requires: leads().
  void call_roll(std::vector<NodeId> level) { leading_->call_roll(std::move(level)); }
  // Gives back the memory that earlier batches needed.
  void trim() {
    if (leads()) leading_->trim();
  }

  // --- Both phases.
  // Requires: the acceptor has promised a higher ballot than the one that it refuses.
  void on(NodeId from, Incarnation incarnation, const Conflict& conflict);
  void on(NodeId from, Incarnation incarnation, const Echo& echo) {
    if (leads()) leading_->on(from, incarnation, echo);
  }
  void on(const Transit& transit);
  // A large answer to a fetch is arriving, so the rounds that a leader lacks are on their way.
  void entries_arrive() { progress_.at = shared_.now; }

  // --- Time.
  // Call it in every turn. Without `may_be_due`, only an append can have set a deadline that has
  // passed. Returns whether a repeat waits for echoes, so that the node should send a beat.
  [[nodiscard]] bool tick(bool may_be_due);
  [[nodiscard]] Timestamp deadline() const;
  // The deadline of a campaign, and of a leader that lacks rounds.
  [[nodiscard]] Timestamp chore_deadline() const;
  // During a rest and at its end, the wait for a quorum begins anew.
  void presume_quorum();
  // Whether the node leads, and no quorum has answered since presume_quorum().
  [[nodiscard]] bool is_presumed() const {
    return leads() && leading_->quorum_at() == presumed_at_;
  }

  // --- What there is to do.
  // Whether the next round needs neither an entry nor more promises.
  [[nodiscard]] bool is_idle() const {
    return leads() ? leading_->is_idle() : waiting_.appends().empty();
  }
  // Whether an entry of this kind waits, or is proposed and not applied yet.
  [[nodiscard]] bool is_under_way(EntryKind kind) const;

  // --- The parts that outlast a campaign and a lead.
  [[nodiscard]] Waiting& waiting() { return waiting_; }
  [[nodiscard]] const Waiting& waiting() const { return waiting_; }
  [[nodiscard]] CampaignHistory& history() { return history_; }
  [[nodiscard]] Canvass& canvass() { return canvass_; }
  [[nodiscard]] Succession& succession() { return succession_; }
  [[nodiscard]] const Succession& succession() const { return succession_; }

  // As SYNOD_RECORDED. A tape that reads gets a blank campaign or lead to fill.
  template <class Tape>
  void record_on(Tape& tape) {
    tape(waiting_, history_, canvass_, succession_, presumed_at_, progress_);
    if (tape.flag(campaigning_.has_value()))
      tape(tape.reads() ? campaigning_.emplace(shared_, history_, Ballot(), RoundNum(), nullptr)
                        : *campaigning_);
    if (tape.flag(leading_.has_value()))
      tape(tape.reads() ? leading_.emplace(shared_, electorates_, learner_, peers_, waiting_,
                                           paxos::Phase1(), PromiseJoiner(), 0)
                        : *leading_);
  }

 private:
  // When Learner::settled_to() last rose, or was no concern.
  struct Progress {
    RoundNum settled_to;
    Timestamp at;
  };

  [[nodiscard]] bool is_free_to_campaign() const;
  void confirm_pre_vote(bool insists);
  void campaign(Campaigning::Stage stage);
  void conclude(Campaigning::Verdict verdict);
  void win();
  void give_up_ballot_for(const Ballot& renewed);
  [[nodiscard]] std::optional<std::uint32_t> missing_page(NodeId from, const Ballot& asked) const;
  [[nodiscard]] std::optional<Ballot> vote_on_own(Batch& batch);
  [[nodiscard]] bool lacks_rounds() const;

  Shared& shared_;
  const Electorates& electorates_;
  Learner& learner_;
  Peers& peers_;
  const Leadership& leadership_;
  AcceptorRole& acceptor_;
  const Participant& participant_;
  Fetcher& fetcher_;
  Violations& violations_;

  Waiting waiting_;
  CampaignHistory history_;
  Canvass canvass_;
  Succession succession_;
  std::optional<Campaigning> campaigning_;
  std::optional<Leading> leading_;
  Timestamp presumed_at_ = Timestamp::max();
  Progress progress_;
};

}  // namespace synod::protocol
