#include <synod/decorations/delegation.hpp>

#include <functional>
#include <map>

#include <gtest/gtest.h>
#include <synod/status.hpp>

#include "decorations/fake_context.hpp"

namespace synod::testing {
namespace {

constexpr EntryId id_of(std::uint64_t number) { return {{RoundNum(1), 0}, number}; }

struct Place {
  explicit Place(std::uint64_t id) : context(id) {
    context.random = Prng(100 + id);
    delegation.on_start(context);
  }
  void event(const Event& event) {
    if (const auto* changed = std::get_if<LeaderChanged>(&event))
      context.view.leader = changed->leader;
    delegation.on_event(context, event);
  }
  // As the node does: what is resumed is offered again.
  AppendVerdict offer(const EntryId& id) {
    const AppendVerdict verdict = delegation.on_append(context, requests.at(id));
    if (verdict == AppendVerdict::kProceed) led.push_back(id);
    return verdict;
  }
  void pass(Duration duration) {
    context.pass(duration, {&delegation});
    for (const EntryId& id : std::exchange(context.resumed, {})) offer(id);
  }

  FakeContext context;
  Delegation delegation;
  std::map<EntryId, AppendRequest> requests;
  std::vector<EntryId> led;  // The node was told to append these itself.
};

// Three nodes whose notes travel when the test carries them, and whose entries are applied when it
// says so.
class DelegationTest : public ::testing::Test {
 protected:
  Place& place(std::uint64_t id) { return *places[id - 1]; }
  FakeContext& context(std::uint64_t id) { return place(id).context; }
  // All see that `leader` leads.
  void lead(std::uint64_t leader, std::uint64_t counter) {
    for (std::uint64_t id = 1; id <= 3; ++id) {
      place(id).event(led_by(leader, counter, id == leader ? 0 : 1));
    }
  }
  Timestamp now() { return context(1).time; }
  // Time passes at all nodes, in small steps, and notes travel.
  void pass(int time_ms) {
    for (int step = 0; step <= time_ms; ++step) {
      for (auto& each : places) each->pass(Duration(step == 0 ? 0 : 1000));
      carry();
      // An exchange takes less than a step; one that never ends shows.
      for (int hop = 0; hop < 6 && still_talks(); ++hop) carry();
    }
  }
  bool still_talks() {
    bool any = false;
    for (auto& each : places) {
      each->pass(Duration(0));
      any = any || !each->context.sent.empty();
    }
    return any;
  }
  void carry() {
    for (auto& from : places) {
      for (const FakeContext::Sent& note : std::exchange(from->context.sent, {})) {
        ++notes;
        const std::uint64_t to = note.to.at(0).value();
        if (lost && lost(from->context.view.id.value(), to)) continue;
        for (int copy = 0; copy < copies; ++copy) {
          place(to).delegation.on_message(context(to), from->context.view.id, note.bytes);
        }
      }
    }
  }
  AppendVerdict append(std::uint64_t at, std::uint64_t number, AppendRequest request = {}) {
    request.entry.id = id_of(number);
    request.entry.kind = EntryKind::kState;
    if (request.entry.payload.size() == 0) request.entry.payload = Payload::copy_of("payload");
    if (request.deadline == Timestamp::max()) {
      request.deadline = now().after(std::chrono::seconds(10));
    }
    place(at).requests[id_of(number)] = std::move(request);
    return place(at).offer(id_of(number));
  }
  // Nothing that is sent arrives meanwhile.
  void append_unheard(std::uint64_t at, std::uint64_t number, int time_ms) {
    lost = [](std::uint64_t, std::uint64_t) { return true; };
    append(at, number);
    pass(time_ms);
    EXPECT_EQ(served(1), 0u);
    lost = nullptr;
  }
  void apply(std::uint64_t at, std::uint64_t number, std::uint64_t round) {
    Entry entry;
    entry.id = id_of(number);
    place(at).event(Applied{{RoundNum(round), {}, entry}, std::nullopt, 1});
  }
  // Ends the append that node `at` was asked for as number `index`.
  void end(std::uint64_t at, std::size_t index, AppendErrorKind kind) {
    context(at).appends.at(index).done(to_status(
        {.kind = kind, .rejections = {{NodeId(3), {{"quota", Payload::copy_of("full")}}}}}));
  }
  // Appends for others, by node `at`.
  std::size_t served(std::uint64_t at) { return context(at).appends.size(); }

  std::vector<std::unique_ptr<Place>> places = [] {
    std::vector<std::unique_ptr<Place>> made;
    for (std::uint64_t id = 1; id <= 3; ++id) made.push_back(std::make_unique<Place>(id));
    return made;
  }();
  std::function<bool(std::uint64_t from, std::uint64_t to)> lost;
  int copies = 1;
  std::size_t notes = 0;
};

TEST_F(DelegationTest, TheLeaderAppendsItselfAndTheOthersAskIt) {
  lead(1, 5);
  EXPECT_EQ(append(1, 100), AppendVerdict::kProceed);
  EXPECT_EQ(append(2, 200), AppendVerdict::kTaken);
  pass(1);
  ASSERT_EQ(served(1), 1u);
  const AppendRequest& request = context(1).appends[0];
  EXPECT_EQ(request.entry.id, id_of(200));
  EXPECT_EQ(request.entry.payload.text(), "payload");
  EXPECT_EQ(request.on_behalf_of, NodeId(2));
  EXPECT_EQ(request.importance, Importance::kMaintainLeadership);
  EXPECT_EQ(place(2).delegation.waiting(), 1u);
  apply(2, 200, 9);
  EXPECT_EQ(place(2).delegation.waiting(), 0u);
}

TEST_F(DelegationTest, ItIgnoresEntriesUnlessItForwardsThem) {
  lead(1, 5);
  EXPECT_TRUE(place(1).delegation.ignores_entries(EntryStage::kAppended));
  const Delegation& follower = place(2).delegation;
  EXPECT_FALSE(follower.ignores_entries(EntryStage::kAppended));
  EXPECT_TRUE(follower.ignores_entries(EntryStage::kApplied));
  append(2, 200);
  EXPECT_FALSE(follower.ignores_entries(EntryStage::kApplied));
  apply(2, 200, 9);
  EXPECT_TRUE(follower.ignores_entries(EntryStage::kApplied));
}

TEST_F(DelegationTest, WhatTheEntrySettlesAndTheReservationTravelWithIt) {
  lead(1, 5);
  AppendRequest request;
  request.entry.released_below = 77;
  request.rounds = {RoundNum(5), RoundNum(60)};
  append(2, 200, std::move(request));
  pass(1);
  const AppendRequest& served = context(1).appends.at(0);
  EXPECT_EQ(served.entry.released_below, 77u);
  EXPECT_EQ(served.rounds, (RoundRange{RoundNum(5), RoundNum(60)}));
  EXPECT_LE(served.deadline, now().after(std::chrono::seconds(10)));
}

TEST_F(DelegationTest, ForwardsOfOneTurnShareAMessage) {
  lead(1, 5);
  for (std::uint64_t number = 1; number <= 50; ++number) append(2, number);
  pass(0);
  EXPECT_EQ(notes, 1u);
  EXPECT_EQ(served(1), 50u);
}

TEST_F(DelegationTest, AppendsThatDoNotCampaignStayWhereTheyAre) {
  lead(1, 5);
  AppendRequest request;
  request.importance = Importance::kMaintainLeadership;
  EXPECT_EQ(append(2, 200, std::move(request)), AppendVerdict::kProceed);
}

TEST_F(DelegationTest, ALostForwardIsSentAgainUnderTheSameId) {
  lead(1, 5);
  append_unheard(2, 200, 0);
  pass(110);
  ASSERT_EQ(served(1), 1u);
  EXPECT_EQ(context(1).appends[0].entry.id, id_of(200));
}

TEST_F(DelegationTest, ANewPauseHoldsForTheNextForward) {
  lead(1, 5);
  place(2).delegation.set_options({.resend_after = std::chrono::milliseconds(20)});
  append_unheard(2, 200, 0);
  pass(30);
  EXPECT_EQ(served(1), 1u);
}

TEST_F(DelegationTest, APauseOfZeroDoesNotMakeItSpin) {
  lead(1, 5);
  place(2).delegation.set_options({.resend_after = Duration::zero()});
  append(2, 200);
  place(2).delegation.on_deadline(context(2));
  EXPECT_GT(place(2).delegation.deadline(), now());
}

TEST_F(DelegationTest, ALargeForwardIsSentAgainOnlyAfterALaterBeatWasAnswered) {
  lead(1, 5);
  context(2).table[0].reached_ago = std::chrono::seconds(1);
  AppendRequest large;
  large.entry.payload = Payload::copy_of(std::string(100'000, 'x'));
  append(2, 200, std::move(large));
  pass(900);
  EXPECT_EQ(place(2).delegation.stats().forwarded, 1u);
  context(2).table[0].reached_ago = Duration::zero();
  pass(100);
  EXPECT_EQ(place(2).delegation.stats().forwarded, 2u);
}

TEST_F(DelegationTest, AForwardThatIsServedAlreadyIsNotServedTwice) {
  lead(1, 5);
  copies = 3;
  append(2, 200);
  pass(1000);
  EXPECT_EQ(served(1), 1u);
  EXPECT_TRUE(place(2).led.empty());
  EXPECT_GE(place(2).delegation.stats().forwarded, 2u);
  EXPECT_LE(place(2).delegation.stats().forwarded, 4u);
}

// The commit that the leader sent at once was lost.
TEST_F(DelegationTest, AnOriginThatMissedTheCommitIsToldToLearn) {
  lead(1, 5);
  append(2, 200);
  pass(1);
  context(1).appends.at(0).done(AppendReceipt{id_of(200), RoundNum(9), {}});
  pass(110);
  ASSERT_EQ(served(1), 2u);
  context(1).appends.at(1).done(AppendReceipt{id_of(200), {}, {}, true});
  pass(1);
  ASSERT_FALSE(context(2).fetches.empty());
  EXPECT_EQ(context(2).fetches[0].peer, NodeId(1));
  EXPECT_EQ(place(2).delegation.waiting(), 1u) << "until it is applied here";
}

TEST_F(DelegationTest, WithoutALeaderAppendsWaitAndNoneCampaigns) {
  EXPECT_EQ(append(2, 200), AppendVerdict::kHeld);
  EXPECT_EQ(append(3, 300), AppendVerdict::kHeld);
  pass(3000);
  EXPECT_EQ(notes, 0u);
  lead(3, 4);
  pass(1);
  EXPECT_TRUE(place(2).led.empty());
  EXPECT_EQ(place(3).led, std::vector{id_of(300)});
  EXPECT_EQ(served(3), 1u);
}

TEST_F(DelegationTest, AppendsThatWaitedForALeaderInVainAreForgotten) {
  append(2, 200);
  pass(10'100);
  EXPECT_EQ(place(2).delegation.waiting(), 0u);
}

TEST_F(DelegationTest, ANewLeaderGetsWhatTheOldOneDidNotSettle) {
  lead(1, 5);
  append(2, 200);
  pass(5);
  lead(3, 6);
  pass(1);
  EXPECT_EQ(served(3), 1u);
}

TEST_F(DelegationTest, EntriesAndAnswersTakeTheDetour) {
  lead(1, 5);
  place(2).event(led_by(1, 5, 2, 3));
  lost = [](std::uint64_t from, std::uint64_t to) { return from + to == 3; };
  append(2, 200);
  append(2, 201);
  pass(1);
  ASSERT_EQ(served(1), 2u);
  EXPECT_EQ(context(1).appends[0].on_behalf_of, NodeId(3));
  context(1).appends[0].done(AppendReceipt{id_of(200), RoundNum(9), {}});
  end(1, 1, AppendErrorKind::kUnacceptable);
  pass(1);
  EXPECT_EQ(context(2).fetches.at(0).peer, NodeId(3));
  EXPECT_EQ(context(2).failed.at(0).second.rejections.size(), 1u);
}

TEST_F(DelegationTest, AFormerLeaderPassesEntriesOn) {
  lead(3, 6);
  place(2).event(led_by(1, 5));
  append(2, 200);
  pass(5);
  EXPECT_EQ(served(1), 0u);
  EXPECT_EQ(served(3), 1u);
}

TEST_F(DelegationTest, AnEntryDoesNotGoInACircle) {
  for (std::uint64_t id = 1; id <= 3; ++id) place(id).event(led_by(id % 3 + 1, id));
  append(1, 100);
  pass(50);
  EXPECT_EQ(notes, 2u);
}

// --- Failures ------------------------------------------------------------------------------------

TEST_F(DelegationTest, ARefusalArrivesWithItsReasons) {
  lead(1, 5);
  append(2, 200);
  pass(1);
  end(1, 0, AppendErrorKind::kUnacceptable);
  pass(1);
  ASSERT_EQ(context(2).failed.size(), 1u);
  const auto& [id, error] = context(2).failed[0];
  EXPECT_EQ(id, id_of(200));
  EXPECT_EQ(error.kind, AppendErrorKind::kUnacceptable);
  EXPECT_EQ(error.fate, Fate::kUnknown) << "another copy may be under way";
  ASSERT_EQ(error.rejections.size(), 1u);
  EXPECT_EQ(error.rejections[0].node, NodeId(3));
  EXPECT_EQ(error.rejections[0].sections.at(0).bytes.text(), "full");
  EXPECT_EQ(place(2).delegation.waiting(), 0u);
}

TEST_F(DelegationTest, ARefusalArrivesAlsoAfterTheNewsThatTheLeaderResigned) {
  lead(1, 5);
  append(2, 200);
  pass(1);
  place(2).event(LeaderChanged{});
  end(1, 0, AppendErrorKind::kNoQuorum);
  pass(1);
  ASSERT_EQ(context(2).failed.size(), 1u);
  EXPECT_EQ(context(2).failed[0].second.rejections.size(), 1u);
}

TEST_F(DelegationTest, ATroubleOfTheLeadersOwnMayGoWellElsewhere) {
  lead(1, 5);
  append(2, 200);
  pass(1);
  end(1, 0, AppendErrorKind::kShutDown);
  pass(1);
  ASSERT_EQ(context(2).failed.size(), 1u);
  EXPECT_TRUE(context(2).failed[0].second.curable());
  EXPECT_EQ(context(2).failed[0].second.detail,
            "the leader could not append it: the node has stopped");
}

// A failure would reach the caller with an unknown fate, although the log makes it certain.
TEST_F(DelegationTest, AnEntryThatTheLeaderHasClosedWaitsForTheOriginsOwnLog) {
  lead(1, 5);
  append(2, 200);
  append(2, 201);
  pass(1);
  context(1).appends.at(0).done(
      to_status({.kind = AppendErrorKind::kClosed, .fate = Fate::kDidNotHappen}));
  context(1).appends.at(1).done(
      to_status({.kind = AppendErrorKind::kReused, .fate = Fate::kDidNotHappen}));
  pass(1);
  EXPECT_TRUE(context(2).failed.empty());
  apply(2, 200, 9);
  EXPECT_EQ(place(2).delegation.waiting(), 1u);

  // No event tells of an entry that was closed with an earlier one, so the node must look it up.
  context(2).pass(std::chrono::milliseconds(100), {&place(2).delegation});
  EXPECT_EQ(context(2).resumed, std::vector{id_of(201)});
  EXPECT_TRUE(context(2).failed.empty());
  EXPECT_EQ(place(2).delegation.waiting(), 0u);
}

TEST_F(DelegationTest, ForgetsWhatIsOverdueAndWhatItHadWhenTheNodeStops) {
  lead(1, 5);
  lost = [](std::uint64_t from, std::uint64_t) { return from == 1; };
  AppendRequest request;
  request.deadline = now().after(std::chrono::milliseconds(50));
  append(2, 200, std::move(request));
  pass(110);
  EXPECT_EQ(place(2).delegation.waiting(), 0u);
  append(2, 201);
  place(2).delegation.on_shut_down(context(2));
  EXPECT_EQ(place(2).delegation.waiting(), 0u);
  EXPECT_EQ(place(2).delegation.deadline(), Timestamp::max());
}

TEST_F(DelegationTest, LargeEntriesWaitForRoomInTheWindow) {
  lead(1, 5);
  for (std::uint64_t number = 1; number <= 20; ++number) {
    AppendRequest request;
    request.entry.payload = Payload::copy_of(std::string(1'000'000, 'x'));
    append(2, number, std::move(request));
  }
  pass(10);
  EXPECT_EQ(served(1), 5u);
  apply(2, 1, 1);
  apply(2, 2, 2);
  pass(10);
  ASSERT_EQ(served(1), 7u);
  EXPECT_EQ(context(1).appends.back().entry.id, id_of(7));
  EXPECT_EQ(place(2).delegation.waiting(), 18u);
}

TEST_F(DelegationTest, VeryManySmallEntriesWaitForRoomInTheWindow) {
  const std::uint64_t share = Limits().appends_max / 16;
  lead(1, 5);
  for (std::uint64_t number = 1; number <= share + 10; ++number) append(2, number);
  pass(10);
  EXPECT_EQ(served(1), share);
  apply(2, 1, 1);
  apply(2, 2, 2);
  pass(10);
  ASSERT_EQ(served(1), share + 2);
  EXPECT_EQ(context(1).appends.back().entry.id, id_of(share + 2));
}

TEST_F(DelegationTest, EntriesThatComeWithASnapshotLeaveTheWindow) {
  lead(1, 5);
  AppendRequest large;
  large.entry.payload = Payload::copy_of(std::string(5'000'000, 'x'));
  append(2, 1, std::move(large));
  EXPECT_EQ(append(2, 2), AppendVerdict::kHeld);
  place(2).event(Installed{RoundNum(9)});
  EXPECT_EQ(context(2).resumed, (std::vector{id_of(1), id_of(2)}));
  context(2).resumed = {id_of(2)};  // The node has found the first one in the snapshot.
  pass(10);
  EXPECT_EQ(served(1), 2u);
}

// Members would ignore its note, and the caller would wait until the deadline.
TEST_F(DelegationTest, ANodeThatIsNoMemberForwardsNothing) {
  lead(1, 5);
  place(3).event(ParticipationChanged{
      Participation::kActive, Participation::kPassive, PassiveReason::kNotMember, {}, {}});
  EXPECT_EQ(append(3, 300), AppendVerdict::kTaken);
  context(3).view.cluster = FakeContext(3, 2).view.cluster;
  EXPECT_EQ(append(3, 301), AppendVerdict::kProceed);
}

TEST_F(DelegationTest, RubbishFromTheNetworkDoesNothing) {
  lead(1, 5);
  append(2, 200);
  place(2).pass(Duration(0));
  ASSERT_EQ(context(2).sent.size(), 1u);
  const Bytes note = context(2).sent[0].bytes;
  for (std::size_t size = 0; size < note.size(); ++size) {
    place(1).delegation.on_message(context(1), NodeId(2), std::span(note).first(size));
  }
  EXPECT_EQ(served(1), 0u);
  Prng prng(5);
  for (int i = 0; i < 20'000; ++i) {
    Bytes broken = note;
    broken[prng.below(broken.size())] ^= static_cast<std::byte>(1 + prng.below(255));
    broken.resize(prng.below(broken.size() + 1));
    place(1).delegation.on_message(context(1), NodeId(2), broken);
  }
}

// --- Reads ---------------------------------------------------------------------------------------

// Node 2 hears no quorum. Its first read is overdue, and node 1 has the barrier for it.
class DelegatedReadTest : public DelegationTest {
 protected:
  DelegatedReadTest() {
    lead(1, 5);
    EXPECT_EQ(read(), ReadVerdict::kProceed);
    pass(100);
  }
  ReadVerdict read(ReadRequest request = {}) {
    request.done = [this, index = results.size()](absl::Status status) { results[index] = status; };
    results.emplace_back();
    const ReadVerdict verdict = place(2).delegation.on_read(context(2), request);
    if (verdict == ReadVerdict::kProceed) in_replica.push_back(std::move(request));
    return verdict;
  }
  void apply_barrier(std::size_t index) {
    place(2).event(Applied{{RoundNum(9), {}, context(1).appends.at(index).entry}, {}, 1});
    pass(0);
  }

  std::vector<std::optional<absl::Status>> results;
  std::vector<ReadRequest> in_replica;
};

// The barrier may have been chosen before the second read began, and a write after it.
TEST_F(DelegatedReadTest, ABarrierServesOnlyTheReadsThatBeganBeforeIt) {
  EXPECT_EQ(read(), ReadVerdict::kTaken);
  apply(2, 77, 8);
  pass(250);
  ASSERT_EQ(served(1), 1u);
  EXPECT_FALSE(results[0].has_value());
  apply_barrier(0);
  EXPECT_EQ(results[0], absl::OkStatus());
  apply_barrier(0);
  EXPECT_FALSE(results[1].has_value());
  apply_barrier(1);
  EXPECT_EQ(results[1], absl::OkStatus());
}

TEST_F(DelegatedReadTest, AQuorumsAnswerEndsTheDetourButServesNoLaterRead) {
  read();
  in_replica[0].done(absl::OkStatus());
  EXPECT_EQ(results[0], absl::OkStatus());
  EXPECT_FALSE(results[1].has_value());
  EXPECT_EQ(read(), ReadVerdict::kProceed);
  in_replica[1].done(absl::OkStatus());
  EXPECT_EQ(results[1], absl::OkStatus());
}

TEST_F(DelegatedReadTest, ANodeWithoutAStateServesNoRead) {
  context(2).view.standing = Standing::kNoState;
  apply_barrier(0);
  EXPECT_FALSE(results[0].has_value());
}

TEST_F(DelegatedReadTest, ANodeThatTakesTheLeadAppendsTheBarrierItself) {
  lead(2, 6);
  pass(0);
  EXPECT_EQ(context(2).appends.at(0).entry, context(1).appends.at(0).entry);
}

TEST_F(DelegatedReadTest, AReadByLeaseTakesNoDetour) {
  EXPECT_EQ(read({.done = nullptr, .only_by_lease = true}), ReadVerdict::kProceed);
}

TEST_F(DelegatedReadTest, ATakenReadEndsAtItsDeadlineOrWithTheNode) {
  read({.deadline = now().after(std::chrono::milliseconds(30)), .done = nullptr});
  read();
  pass(30);
  EXPECT_EQ(results[1].value().code(), absl::StatusCode::kDeadlineExceeded);
  EXPECT_FALSE(results[2].has_value());
  place(2).delegation.on_shut_down(context(2));
  EXPECT_EQ(results[2].value().code(), absl::StatusCode::kCancelled);
}

TEST(Delegation, WarnsOnceIfTheLeaderAnswersNothing) {
  Place origin(1);
  origin.event(led_by(2, 1));
  for (const std::uint64_t number : {1, 2}) {
    AppendRequest& request = origin.requests[id_of(number)];
    request.entry.id = id_of(number);
    request.deadline = origin.context.time.after(std::chrono::seconds(10));
    ASSERT_EQ(origin.offer(id_of(number)), AppendVerdict::kTaken);
  }
  origin.pass(std::chrono::seconds(2));
  EXPECT_TRUE(origin.context.warnings.empty());
  origin.pass(std::chrono::seconds(8));
  EXPECT_EQ(origin.context.warnings.size(), 1u);
}

// A node asks any other voter about each single entry.
TEST(Delegation, LeavesTheDefaultVoterUnwrapped) {
  auto given = std::make_unique<IndiscriminateVoter>();
  const Voter* const address = given.get();
  Delegation delegation;
  const std::unique_ptr<Voter> wrapped = delegation.wrap_voter(std::move(given));
  EXPECT_EQ(wrapped.get(), address);
}

}  // namespace
}  // namespace synod::testing
