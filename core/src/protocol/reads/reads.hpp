// Linearizable reads at any node, without a leader and without a clock.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/append.hpp>
#include <synod/message.hpp>
#include <synod/replica.hpp>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A read asks the acceptors, after it began, from which round on they have neither accepted nor
// settled anything. The first round h for which a phase-1 quorum of cluster(h) says so bounds what
// could have been acknowledged before the read: it is served once h - 1 is applied (H23; the
// argument is in docs/protocol/reads.md). Reads that begin while a question is under way share the
// next one.
class Reads {
 public:
  Reads(Shared& shared, const Electorates& electorates)
      : shared_(shared), electorates_(electorates) {}

  // Returns false if too many reads wait. A lease serves the read only when the rounds below
  // `lease_from` are applied.
  [[nodiscard]] bool begin(const Read& read, RoundNum lease_from = {});
  [[nodiscard]] bool empty() const {
    return waiting_.empty() && asking_.empty() && !waits_for_lease();
  }
  [[nodiscard]] bool waits_for_lease() const { return !only_by_lease_.empty(); }
  void on(NodeId from, Incarnation incarnation, const ReadAnswer& answer);

  // Sends the next query, and serves the reads that are ready. `own` is this node's own answer, if
  // it votes.
  void settle(RoundNum applied, std::optional<RoundNum> own);
  // The last round that the current query needs settled, if it has waited so long that no leader
  // seems to be settling it.
  [[nodiscard]] std::optional<RoundNum> stuck_below() const;
  void tick(RoundNum applied);
  [[nodiscard]] Timestamp deadline() const;
  void fail_all(const AppendError& error);
  // Requires: this node holds a master lease now, and `chosen_to` is all that is chosen (H9). A
  // read waits until the first such round that it has seen is applied.
  void serve_by_lease(RoundNum applied, RoundNum chosen_to);
  // Fails the reads that only a lease may serve.
  void refuse_by_lease(const AppendError& error) { fail(only_by_lease_, error); }

 private:
  struct Ticket {
    std::uint64_t number;
    Timestamp deadline;
    RoundNum lease_from;
    RoundNum served_at = RoundNum::max();  // By a lease, once this round is applied.
  };
  struct Answer {
    NodeId id;
    Incarnation incarnation;
    RoundNum untouched_from;
  };
  void ask(RoundNum applied);
  [[nodiscard]] std::optional<RoundNum> bound(RoundNum applied);
  void expire(std::vector<Ticket>& tickets, const char* detail = "");
  void fail(std::vector<Ticket>& tickets, const AppendError& error);

  Shared& shared_;
  const Electorates& electorates_;

  std::vector<Ticket> waiting_;  // For the next question.
  std::vector<Ticket> asking_;   // For the one under way.
  std::vector<Ticket> only_by_lease_;
  std::uint64_t nonce_ = 0;
  std::vector<Answer> answers_;
  std::optional<RoundNum> bound_;          // h of the question under way, once it is found.
  std::optional<RoundNum> blocked_below_;  // The electorate of this round is not known yet.
  Timestamp ask_again_at_;
  Timestamp stuck_at_;
  std::uint32_t attempts_ = 0;

  SYNOD_RECORDED(waiting_, asking_, only_by_lease_, nonce_, answers_, bound_, blocked_below_,
                 ask_again_at_, stuck_at_, attempts_);
};

}  // namespace synod::protocol
