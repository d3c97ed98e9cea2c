// Everything that a leader has for one ballot. Winning constructs it, and stepping down destroys
// it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/append.hpp>
#include <synod/message.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/paxos/phase1.hpp"
#include "protocol/paxos/phase2.hpp"
#include "protocol/proposer/batcher.hpp"
#include "protocol/proposer/commit_sender.hpp"
#include "protocol/proposer/promise_joiner.hpp"
#include "protocol/proposer/proposal.hpp"
#include "protocol/proposer/quorum_timer.hpp"
#include "protocol/proposer/retransmitter.hpp"
#include "protocol/proposer/waiting.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Runs phase 2: it takes batches from the Batcher, proposes them, counts the acceptances, and has
// the commits sent. It proposes a round only if a quorum of that round's own electorate has
// promised (H2), and asks for the promises that a new electorate lacks. It also says when its
// ballot needs a renewal.
class Leading {
 public:
  // Requires: `phase1` is won. `renewals` counts the ballots that this leader has given up in a row
  // for a higher one.
  Leading(Shared& shared, const Electorates& electorates, const Learner& learner, Peers& peers,
          Waiting& waiting, paxos::Phase1 phase1, PromiseJoiner joiner, std::uint32_t renewals);

  [[nodiscard]] const Ballot& ballot() const { return phase1_.ballot(); }
  [[nodiscard]] const paxos::Phase1& phase1() const { return phase1_; }
  // Sets out to settle the rounds that earlier leaders may have left open.
  void begin();
  // Sends the last commits, and fails the open appends with `error`. Their fate is unknown.
  void end(const AppendError& error);

  // --- Proposing. For each batch, the caller lets the own acceptor vote, and then calls propose()
  // and send().
  // Whether the next round needs neither an entry nor more promises.
  [[nodiscard]] bool is_idle() const;
  // The next rounds up to `window_end`; empty if there is nothing to propose, or promises are
  // missing.
  [[nodiscard]] std::optional<Batch> next_batch(RoundNum window_end);
  // Names the voters that have delegated appends as listeners of `batch`, where that pays.
  void let_origins_listen(Batch& batch, Peers& peers);
  void replace_refused(Batch& batch, const std::vector<Rejection>& rejections) {
    batcher_.replace_refused(batch, rejections);
  }
  void propose(const Batch& batch);
  void send(Batch batch);

  // --- The acceptors' answers. Those for another ballot are ignored.
  // Returns the runs that this acceptance makes chosen. They are valid until the next one.
  [[nodiscard]] const std::vector<PlacedRun>& on(NodeId from, Incarnation incarnation,
                                                 const Acceptance& acceptance);
  // These two return false if a round can no longer get a quorum, so that the leader must step
  // down.
  [[nodiscard]] bool survives(NodeId from, Incarnation incarnation, const Rejection& rejection);
  [[nodiscard]] bool survives(NodeId from, Incarnation incarnation, const Conflict& conflict);
  // A late promise, or one that a new electorate needs. Returns false for a contradiction.
  // Requires: the page has this ballot.
  [[nodiscard]] bool take(NodeId from, Incarnation incarnation, const Promise& page);
  // The first missing page of that acceptor's promise, if the leader waits for promises.
  [[nodiscard]] std::optional<std::uint32_t> missing_page_of(NodeId id) const {
    return lacks_promises() ? joiner_.missing_page_of(id) : std::nullopt;
  }
  void on(NodeId from, Incarnation incarnation, const Echo& echo);
  void on(const Transit& transit);
  // The node has learned the entries of these rounds. Fails the appends that have lost their round.
  void settled(const PlacedRun& run);
  void forget_applied() { phase2_.forget_below(learner_.applied().next()); }
  void tell_origins() { commits_.tell_origins(); }
  void hurry_commits() { commits_.hurry(); }
  // Sends the waiting commits, and tells the `level` members that they may rest (ADR 64).
  void call_roll(std::vector<NodeId> level);
  // Gives back the memory that earlier batches needed.
  void trim() { batcher_.trim(); }

  // --- Time.
  struct Ticked {
    bool has_quorum;    // Otherwise none has answered for too long, and the leader must step down.
    bool wants_echoes;  // A repeat waits for an echo, so the node should send a beat.
  };
  [[nodiscard]] Ticked tick();
  [[nodiscard]] Timestamp deadline() const;
  // How long followers may trust this leader.
  [[nodiscard]] Duration trust() const { return timer_.trust(waits()); }
  [[nodiscard]] Timestamp quorum_at() const { return timer_.quorum_at(); }
  void presume_quorum() { timer_.note_quorum(); }

  // --- Renewal. An acceptor that has promised a higher ballot to a failed candidate is a *stray*:
  // it refuses this leader's proposals. The leader wins it back by campaigning above that promise,
  // if a quorum still answers after the candidate has had time to win. It proposes nothing new
  // meanwhile.
  [[nodiscard]] bool wants_renewal() const {
    return stray_at_ >= renew_from_ && timer_.quorum_at() >= renew_from_;
  }
  // Whether all proposals are chosen too, so that the new ballot need repeat none.
  [[nodiscard]] bool may_renew() const { return wants_renewal() && phase2_.open_rounds() == 0; }
  // The next sign of a stray starts the wait for a renewal again.
  void postpone_renewal() { renew_from_ = Timestamp::max(); }
  [[nodiscard]] std::uint32_t renewals() const { return renewals_; }

  // --- For the other parts of the node.
  // Whether no proposal is open, and neither promises nor a renewal are wanted.
  [[nodiscard]] bool has_finished() const { return !waits() && !wants_renewal(); }
  // Timestamp::max() if no commit waits.
  [[nodiscard]] Timestamp commits_due_at() const { return commits_.deadline(); }
  // The proposals that are not applied yet.
  [[nodiscard]] const OwnProposals& proposals() const { return phase2_; }
  [[nodiscard]] std::uint64_t open_bytes() const { return batcher_.open_bytes(); }
  // A listener may apply a round below this one before the leader knows that it is chosen.
  [[nodiscard]] RoundNum listened_end() const { return listened_end_; }

 private:
  [[nodiscard]] bool lacks_promises() const { return ask_promises_at_.has_value(); }
  [[nodiscard]] bool waits() const { return phase2_.open_rounds() > 0 || lacks_promises(); }
  [[nodiscard]] std::optional<Batch> gather(RoundNum window_end, std::size_t entries_max);
  [[nodiscard]] bool has_promises_for(const ElectoratePtr& electorate, RoundNum round);
  void fail_if_replaced(const OwnProposal& proposal, const PlacedRun& settled);
  void count_echo(NodeId from, Incarnation incarnation);
  void note_stray(NodeId from, Incarnation incarnation);

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  Waiting& waiting_;

  paxos::Phase1 phase1_;
  PromiseJoiner joiner_;
  paxos::Coverage coverage_;
  // Set while the next round's electorate has not promised enough: when to ask it again.
  std::optional<Timestamp> ask_promises_at_;

  OwnProposals phase2_;
  Batcher batcher_;
  Retransmitter retransmitter_;
  CommitSender commits_;
  QuorumTimer timer_;
  std::vector<PlacedRun> chosen_;  // By the last acceptance.
  RoundNum listened_end_;

  Timestamp stray_at_;                       // The last sign of a stray.
  Timestamp renew_from_ = Timestamp::max();  // When the first stray's candidate has had its time.
  std::uint32_t renewals_;

  SYNOD_RECORDED(phase1_, joiner_, coverage_, ask_promises_at_, phase2_, batcher_, retransmitter_,
                 commits_, timer_, chosen_, listened_end_, stray_at_, renew_from_, renewals_);
};

// Whether an entry that `matches` waits, or is among `proposals` in another round than `except`.
// `proposals` may be null.
template <class Predicate>
[[nodiscard]] bool has_entry(const Waiting& waiting, const OwnProposals* proposals,
                             Predicate matches, RoundNum except = {}) {
  for (const OwnProposal& each :
       proposals != nullptr ? proposals->all() : std::span<OwnProposal>()) {
    for (RoundNum at = each.run().first; at < each.run().end(); at = at.next()) {
      if (at != except && matches(each.run().at(at))) return true;
    }
  }
  return std::ranges::any_of(waiting.appends(), [&matches](const QueuedRun& run) {
    return std::ranges::any_of(run.append.entries().subspan(run.left), matches);
  });
}

}  // namespace synod::protocol
