#include "protocol/paxos/acceptor.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

TEST(PaxosAcceptor, APromiseRefusesExactlyTheLowerBallots) {
  paxos::Acceptor acceptor;
  EXPECT_FALSE(acceptor.refuses(c(1)));
  EXPECT_EQ(acceptor.promise(c(5, 2)), PromiseRecord{c(5, 2)});
  EXPECT_TRUE(acceptor.refuses(c(4, 3)));
  EXPECT_TRUE(acceptor.refuses(c(5, 1))) << "the proposer breaks the tie";
  EXPECT_FALSE(acceptor.refuses(c(5, 2)));
  EXPECT_FALSE(acceptor.refuses(c(6, 1)));
}

TEST(PaxosAcceptor, AcceptingIsAlsoAPromise) {
  paxos::Acceptor acceptor;
  const PlacedRun run(r(1), c(5), {entry(1), entry(2)});
  EXPECT_EQ(acceptor.accept(run, 1), AcceptedRecord{run});
  EXPECT_EQ(acceptor.promised(), c(5));
  EXPECT_TRUE(acceptor.refuses(c(4)));
}

TEST(PaxosAcceptor, ReportsTheLastAcceptanceOfEachRound) {
  paxos::Acceptor acceptor;
  (void)acceptor.accept({r(1), c(5), {entry(1), entry(2)}}, 1);
  (void)acceptor.accept(placed(2, c(6), entry(3)), 2);
  (void)acceptor.promise(c(7));
  EXPECT_EQ(acceptor.report(r(1)), placed(1, c(5), entry(1)));
  EXPECT_EQ(acceptor.report(r(2)), placed(2, c(6), entry(3)));
  EXPECT_EQ(acceptor.report(r(3)), std::nullopt);
}

TEST(PaxosAcceptor, ItsRecordsRestoreIt) {
  paxos::Acceptor before;
  paxos::Acceptor after;
  after.restore(before.promise(c(3)));
  after.restore(before.accept({r(1), c(5), {entry(1), entry(2)}}, 1));
  after.restore(before.accept(placed(2, c(6), entry(3)), 2));
  EXPECT_EQ(after.promised(), c(6)) << "the last acceptance has raised it without a record";
  EXPECT_EQ(after.report(r(1)), placed(1, c(5), entry(1)));
  EXPECT_EQ(after.report(r(2)), placed(2, c(6), entry(3)));
}

TEST(PaxosAcceptor, ForgettingSettledRoundsKeepsThePromiseAndTheLaterRounds) {
  paxos::Acceptor acceptor;
  (void)acceptor.accept({r(1), c(5), {entry(1), entry(2)}}, 1);
  acceptor.forget_below(r(2));
  EXPECT_EQ(acceptor.promised(), c(5));
  EXPECT_EQ(acceptor.renew_records(2), std::vector{AcceptedRecord{placed(2, c(5), entry(2))}});
}

TEST(PaxosAcceptorDeathTest, ACallThatBreaksARuleStopsTheProcess) {
  paxos::Acceptor acceptor;
  (void)acceptor.accept({r(1), c(5), {entry(1), entry(2)}}, 1);
  acceptor.forget_below(r(2));
  EXPECT_DEATH((void)acceptor.promise(c(4)), "a promise never falls");
  EXPECT_DEATH((void)acceptor.accept(placed(3, c(4), entry(3)), 2), "nothing below its promise");
  EXPECT_DEATH((void)acceptor.report(r(1)), "forgotten round");
}

}  // namespace
}  // namespace synod::protocol::testing
