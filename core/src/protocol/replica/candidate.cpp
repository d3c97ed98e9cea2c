#include "protocol/replica/candidate.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <synod/probe.hpp>

#include "protocol/acceptor/promise_sender.hpp"

namespace synod::protocol {

// Phase 1a, for all rounds above the applied one (Lamport, "Paxos Made Simple", section 3).
void Candidate::campaign() {
  CoordNum coord;
  coord.counter = std::max(acceptor_.counter_seen(), acceptor_.promised().counter) + 1;
  coord.proposer = shared_.options.id;
  coord.incarnation = shared_.options.incarnation;
  const RoundNum round = learner_.applied().next();
  const Prepare prepare{round, coord};
  // The node's own promise must be durable before the Prepare leaves, even if it counts in no
  // quorum. Otherwise the node could reuse the number after a crash, and propose two entries for
  // one round (H7).
  Acceptor::PrepareAnswer own = acceptor_.prepare(prepare);
  auto* promising = std::get_if<Acceptor::Promising>(&own);
  if (promising == nullptr) {
    SYNOD_MARK("replica.own-voter-abstains");
    if (proposer_.leads()) return proposer_.postpone_renewal();
    AppendError error{.kind = AppendErrorKind::kNoQuorum, .fate = Fate::kDidNotHappen};
    if (auto* abstention = std::get_if<Abstention>(&own)) {
      error.abstentions.push_back({shared_.options.id, std::move(abstention->vote)});
    }
    election_.lose();
    return proposer_.fail_queue(error);
  }
  election_.start(coord, round, electorates_.at(round));
  shared_.report_directive(DirectiveKind::kPrepare, round, coord);
  for (Promise& page : acceptor_.pages(prepare, std::move(promising->vote))) {
    own_votes_.hold(std::move(page));
  }
}

void Candidate::on(NodeId from, Incarnation incarnation, const Promise& promise) {
  const auto before = missing_page(promise, from);
  shared_.pace.answered(Pace::Question::kPromise, promise.coord, promise.round, 1, from,
                        incarnation, shared_.now);
  if (promise.page == 0) {
    shared_.outbox.event(VoteReceived{from, false, promise.coord, promise.round, promise.vote,
                                      election_.asked_at()});
  }
  if (!proposer_.on(from, incarnation, promise)) {
    return violations_.report_contradiction("the promises for " + to_string(promise.coord) +
                                            " contain two entries with one number");
  }
  // The promise starts above the requested round, so the acceptor has settled the rounds between.
  // The leader must fetch them, or it would ask a new electorate for promises for ever (H17).
  const bool asked = proposer_.leads() && promise.coord == proposer_.coord();
  if (asked && promise.speaks_from > promise.round) {
    fetcher_.settled_elsewhere(from, promise.speaks_from.previous());
  }
  conclude(election_.on(from, incarnation, promise));
  const auto missing = missing_page(promise, from);
  if (!missing.has_value() || !before.has_value()) return;
  constexpr std::uint32_t kGroup = PromiseSender::kPagesAtOnce;
  if (*missing / kGroup == *before / kGroup || from == shared_.options.id) return;
  SYNOD_MARK("replica.asks-for-more-of-a-promise");
  shared_.outbox.send(from, Prepare{promise.round, promise.coord, *missing});
}

std::optional<std::uint32_t> Candidate::missing_page(const Promise& promise, NodeId from) const {
  const bool elects = election_.is_running() && promise.coord == election_.coord();
  if (elects) return election_.missing_page_of(from);
  return promise.coord == proposer_.coord() ? proposer_.missing_page_of(from) : std::nullopt;
}

void Candidate::conclude(Election::Verdict verdict) {
  if (verdict == Election::Verdict::kOpen || !election_.is_running()) return;
  if (verdict == Election::Verdict::kContradiction) {
    return violations_.report_contradiction("the promises for " + to_string(election_.coord()) +
                                            " contain two entries with one number");
  }
  if (verdict == Election::Verdict::kLost) {
    const AppendError error = election_.error();
    const CoordNum lost_at = election_.coord();
    election_.lose();
    // The own acceptor refuses the old number too: it promised the new one.
    proposer_.resign(lost_at, error);
    return proposer_.fail_queue(error);
  }
  Mandate mandate = election_.take_mandate();
  // The rounds below those that the promises cover are settled. Fetch them from the acceptor that
  // reported this (H17).
  if (mandate.first() > learner_.applied().next()) {
    SYNOD_MARK("replica.leads-and-lacks-rounds");
    fetcher_.settled_elsewhere(mandate.furthest(), mandate.first().previous());
  }
  const bool renewal = proposer_.leads();
  if (renewal) shared_.outbox.event(MandateLost{proposer_.coord(), mandate.coord()});
  shared_.outbox.event(MandateWon{mandate.coord(), mandate.first()});
  if (renewal) return proposer_.renew(std::move(mandate));
  proposer_.assume(std::move(mandate));
}

void Candidate::resign(const CoordNum& to, AppendErrorKind kind) {
  if (!proposer_.leads()) return;
  proposer_.resign(to, {.kind = kind, .fate = Fate::kDidNotHappen});
  if (kind == AppendErrorKind::kLost) election_.overtaken();
}

}  // namespace synod::protocol
