// One attempt at phase 1, from its Prepare to a win or to giving up.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include <synod/message.hpp>

#include "protocol/paxos/phase1.hpp"
#include "protocol/proposer/campaign_history.hpp"
#include "protocol/proposer/promise_joiner.hpp"
#include "protocol/proposer/proposal.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Asks for promises until a quorum has given them, none can any more, or the time is over. One
// refusal is no veto.
//
// An acceptor holds its own campaigns back only for a while after its promise. So with five or more
// nodes on slow links, it can outbid a campaign that still waits for the other promises.
class Campaigning {
 public:
  // The campaign is for `round`, whose electorate this is, and all later rounds. It sends nothing
  // before begin().
  Campaigning(Shared& shared, CampaignHistory& history, const Ballot& ballot, RoundNum round,
              ElectoratePtr electorate)
      : shared_(shared),
        history_(history),
        electorate_(std::move(electorate)),
        phase1_(ballot, round) {}

  enum class Stage : std::uint8_t {
    kAwaitsOwnPromise,  // The Prepare is held back, and this node's promise is not durable yet.
    kAwaitsRelease,     // The promise is durable, and the caller must release() or give up.
    kAsking,
  };
  enum class Verdict : std::uint8_t { kOpen, kWon, kLost, kContradiction };

  // `stage` is kAwaitsOwnPromise, or kAsking for a Prepare that leaves with this turn's records.
  void begin(Stage stage);
  // Sends the Prepare that was held back. Requires: the stage is kAwaitsRelease.
  void release();
  [[nodiscard]] Stage stage() const { return stage_; }
  [[nodiscard]] const Ballot& ballot() const { return phase1_.ballot(); }

  // The answers to the Prepare. Those for another ballot are ignored.
  [[nodiscard]] Verdict on(NodeId from, Incarnation incarnation, const Promise& page);
  [[nodiscard]] Verdict on(NodeId from, Incarnation incarnation, const Conflict& conflict);
  [[nodiscard]] Verdict on(NodeId from, Incarnation incarnation, const Abstention& abstention);
  // A part of a large promise has come from `node`.
  void promise_arrives(NodeId node);
  [[nodiscard]] const PromiseJoiner& joiner() const { return joiner_; }
  // Asks again, or gives up when the time is over.
  [[nodiscard]] Verdict tick();
  [[nodiscard]] Timestamp deadline() const { return std::min(ask_again_at_, give_up_at_); }

  // After the verdict kWon, this hands the promises over to the leader.
  [[nodiscard]] std::pair<paxos::Phase1, PromiseJoiner> win() &&;

 private:
  [[nodiscard]] Verdict verdict() const;
  [[nodiscard]] Verdict refused(NodeId from, Incarnation incarnation, const Abstention* abstention);
  void ask();
  void plan_repeat();
  [[nodiscard]] Duration patience() const {
    return shared_.pace.patience(shared_.options.campaign_timeout);
  }

  Shared& shared_;
  CampaignHistory& history_;
  ElectoratePtr electorate_;
  paxos::Phase1 phase1_;
  PromiseJoiner joiner_;
  Stage stage_ = Stage::kAwaitsOwnPromise;
  AcceptorSet refusals_ = 0;
  std::uint32_t attempts_ = 0;
  Timestamp ask_again_at_ = Timestamp::max();
  Timestamp give_up_at_;

  SYNOD_RECORDED(electorate_, phase1_, joiner_, stage_, refusals_, attempts_, ask_again_at_,
                 give_up_at_);
};

}  // namespace synod::protocol
