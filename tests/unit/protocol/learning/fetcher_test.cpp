#include "protocol/learning/fetcher.hpp"

#include <gtest/gtest.h>
#include <synod/hash.hpp>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class FetcherTest : public ::testing::Test {
 protected:
  FetcherTest() { fetcher_.heard(); }

  // What it asks for in this turn, if anything.
  std::optional<Fetch> settle(std::uint64_t applied) {
    receiver_.settle(r(applied + 1));
    fetcher_.settle(r(applied), peers_);
    return fetch_of(parts_.take());
  }
  std::optional<Fetch> fetch_of(const Output& output) {
    const auto fetches = all_of<Fetch>(output.messages);
    if (!fetches.empty()) asked_ = output.messages[0].to[0];
    return fetches.empty() ? std::nullopt : std::optional(fetches[0]);
  }
  static Entries answer(const Fetch& fetch, std::uint64_t settled_to, std::uint64_t retained_from,
                        std::vector<PlacedEntry> entries = {}) {
    return {fetch.nonce,   fetch.first,      std::move(entries),
            r(settled_to), r(retained_from), r(settled_to)};
  }
  SnapshotChunk chunk(std::size_t offset, std::size_t size = std::dynamic_extent) {
    const auto part = std::span(whole_).subspan(offset, size);
    RunningFingerprint checksum;
    checksum.add(whole_);
    return {r(50),
            offset,
            whole_.size(),
            checksum.value(),
            Payload::copy_of(part),
            offset + part.size()};
  }
  // Falls back on a snapshot of node 2.
  void need_snapshot() {
    fetcher_.settled_elsewhere(n(2), r(60));
    const auto fetch = settle(4);
    ASSERT_TRUE(fetch.has_value());
    fetcher_.on(n(2), answer(*fetch, 60, 40));
    const auto requests = all_of<SnapshotRequest>(parts_.take().messages);
    ASSERT_EQ(requests.size(), 1u);
    EXPECT_EQ(requests[0], (SnapshotRequest{r(5), 0}));
  }

  // Node 3 answers beats, and once said that it retains all from round 2.
  void hear_of_a_peer_with_a_long_log() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(70), nullptr);
    parts_.pass(std::chrono::seconds(1));
    table_.hear(n(3), memory_of(3), answer({}, 4, 2));
    Echo echo{static_cast<std::uint64_t>(parts_.shared.now.microseconds()), {}};
    echo.report.applied = r(4);
    table_.hear(n(3), memory_of(3), echo);
    table_.on(n(3), echo, r(4));
  }
  // Node 2 says that it has dropped round 5. Returns the next question.
  std::optional<Fetch> ask_for_what_is_dropped() {
    fetcher_.settled_elsewhere(n(2), r(60));
    fetcher_.on(n(2), answer(settle(4).value(), 60, 40));
    return settle(4);
  }

  Output take(std::uint64_t from, const SnapshotChunk& chunk, std::uint64_t useful_from = 5) {
    receiver_.on(n(from), chunk);
    receiver_.settle(r(useful_from));
    saver_.settle();
    return parts_.take();
  }
  static SnapshotRequest request_in(const Output& output) {
    return all_of<SnapshotRequest>(output.messages).at(0);
  }

  Parts parts_;
  const Bytes whole_ =
      sealed(begin_snapshot({r(50),
                             0,
                             {genesis_of({1, 2, 3}), {}, r(58), {{r(51), cluster_of({1, 2, 3})}}},
                             r(0),
                             Origins(9)}));
  ClusterId cluster_;
  SnapshotSaver saver_{parts_.shared, cluster_};
  SnapshotReceiver receiver_{parts_.shared, saver_};
  Electorates electorates_;
  Peers table_{parts_.shared, electorates_};
  Fetcher fetcher_{parts_.shared, table_, receiver_};
  const std::vector<NodeId> peers_ = {n(2), n(3)};
  NodeId asked_;
};

// Otherwise it would take the members of its last round for lost, and advise a recovery.
TEST_F(FetcherTest, ANodeThatIsRefusedTheLogKnowsThatItLacksRounds) {
  fetcher_.settled_elsewhere(n(2), r(60));
  Entries cut_short = answer(settle(0).value(), 0, 1);
  cut_short.durable_to = r(60);
  fetcher_.on(n(2), cut_short);
  EXPECT_TRUE(fetcher_.lacks_what_another_has(r(0)));
}

TEST_F(FetcherTest, AsksAStrangerThatHasOnlyASnapshotEvenIfAPeerClaimsMore) {
  fetcher_.settled_elsewhere(n(2), r(90));
  ASSERT_TRUE(settle(4).has_value());
  fetcher_.on(n(9), answer({7, r(5), r(6)}, 60, 40));
  parts_.pass(std::chrono::seconds(10));
  const std::optional<Fetch> fetch = settle(4);
  ASSERT_EQ(asked_, n(9));
  fetcher_.on(n(9), answer(fetch.value(), 60, 40));
  EXPECT_EQ(all_of<SnapshotRequest>(parts_.take().messages).size(), 1u);
}

TEST_F(FetcherTest, AsksAPeerThatKnowsMoreForWhatIsMissing) {
  fetcher_.settled_elsewhere(n(3), r(9));
  const auto fetch = settle(4);
  ASSERT_TRUE(fetch.has_value());
  EXPECT_EQ(asked_, n(3));
  EXPECT_EQ(fetch->first, r(5));
  EXPECT_FALSE(settle(4).has_value()) << "one question at a time";
  EXPECT_GT(fetcher_.deadline(r(4)), parts_.shared.now);
  parts_.shared.now = fetcher_.deadline(r(4));
  EXPECT_TRUE(settle(4).has_value()) << "asked again after a while";
}

// Found by seed 1069183: a slow first chunk made the pauses grow to three seconds.
TEST_F(FetcherTest, AsksForALostChunkAtLeastOnceASecond) {
  need_snapshot();
  parts_.pass(std::chrono::milliseconds(300));
  (void)take(2, chunk(0, 10));
  while (receiver_.is_fetching()) {
    ASSERT_LE(receiver_.deadline().since(parts_.shared.now), std::chrono::seconds(1));
    parts_.shared.now = receiver_.deadline();
    receiver_.settle(r(5));
  }
}

TEST_F(FetcherTest, APeerThatOwesAnAnswerIsOnlyProbed) {
  const auto ask = [this] {
    parts_.shared.now = std::max(parts_.shared.now, fetcher_.deadline(r(4)));
    fetcher_.settle(r(4), {n(3)});
    return fetch_of(parts_.take()).value();
  };
  fetcher_.settled_elsewhere(n(3), r(9));
  fetcher_.settle(r(4), {n(3)});
  ASSERT_GE(fetch_of(parts_.take()).value().last, r(9));
  const Fetch probe = ask();
  EXPECT_LT(probe.last, probe.first);
  EXPECT_EQ(ask(), probe);
  fetcher_.on(n(3), answer(probe, 9, 1));
  EXPECT_GE(settle(4).value().last, r(9)) << "the first answer is lost";
  fetcher_.on(n(3), answer(probe, 9, 1));
  EXPECT_FALSE(settle(4).has_value()) << "the answer to the second probe says nothing new";
}

TEST_F(FetcherTest, AsksForAsManyEntriesAsTheLinkCarries) {
  fetcher_.settled_elsewhere(n(3), r(9000));
  Fetch fetch = settle(4).value();
  const auto count_after = [&](std::size_t entry_bytes, int milliseconds) {
    parts_.pass(std::chrono::milliseconds(milliseconds));
    const Entry one = entry(5, std::string(entry_bytes, 'x'));
    fetcher_.on(n(3), answer(fetch, 9000, 1, {placed(5, c(1), one)}));
    fetch = settle(4).value();
    return fetch.last.above(r(4));
  };
  EXPECT_EQ(count_after(100'000, 2000), 2u);
  EXPECT_GT(count_after(10, 100), 3000u) << "the entries have become small";
}

TEST_F(FetcherTest, GoesOnAtOnceWhileEntriesCome) {
  fetcher_.settled_elsewhere(n(3), r(9));
  const auto fetch = settle(4);
  fetcher_.on(n(3), answer(*fetch, 9, 1, {placed(5, c(1), entry(5))}));
  const auto next = settle(5);
  ASSERT_TRUE(next.has_value());
  EXPECT_EQ(next->first, r(6));
  EXPECT_FALSE(settle(9).has_value()) << "it has everything";
}

// A node that hears nothing, such as one that was just admitted, learned all from a node that is
// gone. It asks other peers, too, not that node for ever.
TEST_F(FetcherTest, AfterSilenceAnybodyIsAskedNotOnlyWhoHadNewsLast) {
  fetcher_.settled_elsewhere(n(3), r(4));
  EXPECT_FALSE(settle(4).has_value());
  bool asked_another = false;
  for (int i = 0; i < 30 && !asked_another; ++i) {
    parts_.shared.now = fetcher_.deadline(r(4));
    const auto fetch = settle(4);
    ASSERT_TRUE(fetch.has_value());
    asked_another = asked_ == n(2);
    fetcher_.on(asked_, answer(*fetch, 4, 1));
  }
  EXPECT_TRUE(asked_another);
}

TEST_F(FetcherTest, AfterSilenceAQuestionWithoutAnAnswerIsAskedAgainSoonAndThenNotAnyMore) {
  EXPECT_FALSE(settle(4).has_value());
  parts_.shared.now = fetcher_.deadline(r(4));
  ASSERT_TRUE(settle(4).has_value());
  const Timestamp asked_at = parts_.shared.now;
  parts_.shared.now = fetcher_.deadline(r(4));
  EXPECT_LE(parts_.shared.now.since(asked_at), parts_.shared.options.retransmit_after * 2);
  const auto again = settle(4);
  ASSERT_TRUE(again.has_value());
  fetcher_.on(asked_, answer(*again, 4, 1));
  const Timestamp answered_at = parts_.shared.now;
  EXPECT_FALSE(settle(4).has_value());
  EXPECT_GE(fetcher_.deadline(r(4)).since(answered_at), parts_.shared.options.idle_interval);
}

// The fetcher asks a node that shows that it has what is missing, also after many questions that
// went elsewhere.
TEST_F(FetcherTest, APeerThatShowsItAgainIsAskedAlsoAfterManyQuestionsInVain) {
  std::vector<NodeId> many;
  for (std::uint64_t id = 2; id <= 40; ++id) many.push_back(n(id));
  fetcher_.settled_elsewhere(n(3), r(9));
  int asked_the_other = 0;
  for (int i = 0; i < 12; ++i) {
    fetcher_.settled_elsewhere(n(2), r(9));  // Node 3 is gone; node 2 says so with each message.
    parts_.shared.now = std::max(parts_.shared.now, fetcher_.deadline(r(4)));
    fetcher_.settle(r(4), many);
    ASSERT_TRUE(fetch_of(parts_.take()).has_value());
    asked_the_other += asked_ == n(2) ? 1 : 0;
  }
  EXPECT_GE(asked_the_other, 6) << "every other question";
}

// An empty answer is no reason to ask the next node at the speed of the network.
TEST_F(FetcherTest, AnEmptyAnswerIsNotFollowedByAQuestionAtOnce) {
  fetcher_.settled_elsewhere(n(3), r(9));
  int questions = 0;
  for (int i = 0; i < 100; ++i) {
    const auto fetch = settle(4);
    if (!fetch.has_value()) continue;
    ++questions;
    fetcher_.on(asked_, answer(*fetch, 4, 1));
  }
  EXPECT_LE(questions, 2);
}

// Found by seed 501663 of three nodes: it had just heard that there was nothing, missed the next
// entry, and waited for so long that it took the lead to serve a read.
TEST_F(FetcherTest, NewsAfterAnEmptyAnswerIsFollowedAtOnce) {
  fetcher_.settled_elsewhere(n(3), r(9));
  const auto fetch = settle(4);
  fetcher_.on(n(3), answer(*fetch, 4, 1));
  EXPECT_FALSE(settle(4).has_value());
  fetcher_.settled_elsewhere(n(3), r(9));
  EXPECT_FALSE(settle(4).has_value()) << "it said so before";
  fetcher_.settled_elsewhere(n(3), r(10));
  EXPECT_TRUE(settle(4).has_value());
}

TEST_F(FetcherTest, AGapGetsAMomentToCloseByItself) {
  fetcher_.gap_below(r(9));
  EXPECT_FALSE(settle(4).has_value());
  EXPECT_LE(fetcher_.deadline(r(4)), parts_.shared.now.after(std::chrono::milliseconds(25)));
  parts_.shared.now = fetcher_.deadline(r(4));
  EXPECT_TRUE(settle(4).has_value());
}

TEST_F(FetcherTest, APeersNewsWaitsForEntriesThatArrive) {
  fetcher_.entries_arrive(r(4));
  fetcher_.settled_elsewhere(n(2), r(5));
  EXPECT_FALSE(settle(4).has_value());
  parts_.pass(2 * parts_.shared.beat());
  EXPECT_TRUE(settle(4).has_value());
}

TEST_F(FetcherTest, AGapThatClosedIsNotFetched) {
  fetcher_.gap_below(r(9));
  EXPECT_FALSE(settle(9).has_value());
  parts_.pass(std::chrono::milliseconds(50));
  EXPECT_FALSE(settle(9).has_value());
}

// H8: a node that missed everything finds out by itself.
TEST_F(FetcherTest, AfterSilenceItAsksAround) {
  EXPECT_FALSE(settle(4).has_value());
  parts_.shared.now = fetcher_.deadline(r(4));
  EXPECT_LE(parts_.shared.now, Timestamp().after(parts_.shared.options.idle_interval * 3));
  EXPECT_TRUE(settle(4).has_value());
}

TEST_F(FetcherTest, WhileALargeEntryMovesItAsksAroundLaterButNotNever) {
  EXPECT_FALSE(settle(4).has_value());
  const Duration timeout = parts_.shared.options.quorum_timeout;
  const Timestamp latest = fetcher_.deadline(r(4)).after(10 * timeout);
  for (; parts_.shared.now < latest; parts_.pass(timeout / 2)) {
    fetcher_.link_is_busy();
    ASSERT_FALSE(settle(4).has_value());
  }
  fetcher_.link_is_busy();
  EXPECT_TRUE(settle(4).has_value());
}

TEST_F(FetcherTest, WithoutPeersItHasNothingToWakeFor) {
  parts_.pass(std::chrono::seconds(60));
  fetcher_.settle(r(4), {});
  const Timestamp next = fetcher_.deadline(r(4));
  EXPECT_GT(next, parts_.shared.now.after(std::chrono::milliseconds(100)));
}

// Whatever happened: a moment that has passed would wake the node every 200 microseconds, and
// before the one that it names nothing is done.
TEST_F(FetcherTest, WakesWhenThereIsSomethingToDoAndNotBefore) {
  Prng prng(11);
  std::uint64_t applied = 4;
  Fetch last;
  for (int i = 0; i < 5000; ++i) {
    SCOPED_TRACE(i);
    switch (prng.below(8)) {
      case 0:
        fetcher_.settled_elsewhere(n(2 + prng.below(2)), r(applied + prng.below(3)));
        break;
      case 1:
        fetcher_.gap_below(r(applied + prng.below(3)));
        break;
      case 2:
        fetcher_.heard();
        break;
      case 3:
        fetcher_.on(asked_, answer(last, applied, 1));
        break;
      case 4:
        applied += prng.below(3);
        break;
      default:
        break;  // Nothing but time.
    }
    last = settle(applied).value_or(last);
    const Timestamp deadline = fetcher_.deadline(r(applied));
    ASSERT_GT(deadline, parts_.shared.now);
    const Duration pause = deadline.since(parts_.shared.now);
    parts_.shared.now = deadline.after(Duration(-1));
    ASSERT_FALSE(settle(applied).has_value()) << "too early";
    ASSERT_EQ(fetcher_.deadline(r(applied)), deadline);
    parts_.pass(prng.chance(0.5) ? Duration(1) : pause);
  }
}

TEST_F(FetcherTest, ChunksComeInAnyOrderAndMoreOfThemEachTime) {
  need_snapshot();
  EXPECT_EQ(request_in(take(2, chunk(0, 6))), (SnapshotRequest{r(50), 6, 2}));
  EXPECT_TRUE(take(2, chunk(0, 6)).messages.empty()) << "a repeat";
  EXPECT_FALSE(take(3, chunk(6)).snapshot_part.has_value()) << "from another node";
  EXPECT_FALSE(take(2, chunk(12)).snapshot_part.has_value());
  const SnapshotPart part = take(2, chunk(6, 6)).snapshot_part.value();
  EXPECT_TRUE(part.is_last);
  EXPECT_EQ(part.bytes, Payload::copy_of(whole_));
}

TEST_F(FetcherTest, AsksForNoMoreChunksWhileTheDiskIsBehind) {
  parts_.shared.options.limits.snapshot_part_bytes = 4;
  need_snapshot();
  EXPECT_TRUE(take(2, chunk(0, 4)).snapshot_part.has_value());
  EXPECT_EQ(request_in(take(2, chunk(4, 4))).offset, 8u);
  EXPECT_TRUE(take(2, chunk(8, 4)).messages.empty());
  EXPECT_EQ(receiver_.deadline(), Timestamp::max());
}

TEST_F(FetcherTest, TheEntriesAboveASnapshotComeFromItsSender) {
  need_snapshot();
  (void)take(2, chunk(0));
  fetcher_.installed();
  parts_.pass(std::chrono::seconds(30));  // The state was slow to load.
  fetcher_.settled_elsewhere(n(3), r(70));
  const Fetch fetch = settle(50).value();
  EXPECT_EQ(asked_, n(2));
  fetcher_.on(n(2), answer(fetch, 50, 51));
  EXPECT_EQ(all_of<Retain>(parts_.take().messages), std::vector{Retain{}});
}

// Found by seed 56 of three nodes, decorated: an answer to a question from before began it anew.
TEST_F(FetcherTest, AnotherSnapshotTakesThePlaceOfOneOnlyWhereThatIsNotGivenAnyMore) {
  need_snapshot();
  (void)take(2, chunk(0, 6));
  SnapshotChunk other = chunk(0, 6);
  other.round = r(60);
  EXPECT_TRUE(take(2, other).messages.empty());
  parts_.shared.now = receiver_.deadline();
  (void)settle(4);
  EXPECT_EQ(request_in(take(2, other)).round, r(60));
}

TEST_F(FetcherTest, AsksAPeerThatAnswersInsteadOfASilentOne) {
  electorates_.found(genesis_of({1, 2, 3}));
  electorates_.extend(r(8), nullptr);
  Echo echo{static_cast<std::uint64_t>(parts_.shared.now.microseconds()), {}};
  echo.report.applied = r(60);
  table_.hear(n(3), Incarnation(3), echo);
  table_.on(n(3), echo);
  fetcher_.settled_elsewhere(NodeId(0), r(60));
  for (int i = 0; i < 20; ++i) {
    fetcher_.installed();
    ASSERT_TRUE(settle(4).has_value());
    EXPECT_EQ(asked_, n(3));
  }
}

TEST_F(FetcherTest, ASenderThatIsSlowToBeginKeepsItsEntries) {
  need_snapshot();
  parts_.pass(std::chrono::seconds(3));
  receiver_.settle(r(5));
  EXPECT_FALSE(receiver_.is_fetching());
  EXPECT_TRUE(parts_.take().messages.empty());
}

TEST_F(FetcherTest, ADamagedSnapshotIsNotSaved) {
  need_snapshot();
  SnapshotChunk damaged = chunk(0);
  damaged.checksum ^= 1;
  EXPECT_FALSE(take(2, damaged).snapshot_part.has_value());
  parts_.shared.now = fetcher_.deadline(r(4));
  EXPECT_TRUE(settle(4).has_value()) << "it begins anew";
}

TEST_F(FetcherTest, ASnapshotOfAnotherClusterIsNotSaved) {
  cluster_ = ClusterId(77);
  need_snapshot();
  EXPECT_FALSE(take(2, chunk(0)).snapshot_part.has_value());
}

// Found by seed 1643 of three nodes: a peer that has no other gave it as often as it was asked.
TEST_F(FetcherTest, ASnapshotThatLeadsNowhereIsNotAskedForAgainAtOnce) {
  need_snapshot();
  EXPECT_FALSE(take(2, chunk(0), 51).snapshot_part.has_value());
  EXPECT_FALSE(settle(50).has_value());
  EXPECT_GT(fetcher_.deadline(r(50)), parts_.shared.now);
  parts_.shared.now = fetcher_.deadline(r(50));
  EXPECT_TRUE(settle(50).has_value());
}

// Found by seeds 5020829 and 6021391: a node fetched one snapshot after the other over a lossy
// link.
TEST_F(FetcherTest, APeerThatMayRetainTheEntriesIsAskedBeforeASnapshot) {
  hear_of_a_peer_with_a_long_log();
  const auto fetch = ask_for_what_is_dropped();
  ASSERT_TRUE(fetch.has_value());
  EXPECT_EQ(asked_, n(3));
  EXPECT_EQ(fetch->first, r(5));
  EXPECT_FALSE(receiver_.is_fetching());
}

TEST_F(FetcherTest, APeerThatLacksTheEntriesAfterAllDelaysTheSnapshotOnce) {
  hear_of_a_peer_with_a_long_log();
  fetcher_.on(n(3), answer(ask_for_what_is_dropped().value(), 4, 2));
  parts_.shared.now = fetcher_.deadline(r(4));
  const auto fetch = settle(4);
  ASSERT_TRUE(fetch.has_value());
  ASSERT_EQ(asked_, n(2));
  fetcher_.on(n(2), answer(*fetch, 60, 40));
  EXPECT_EQ(receiver_.sender(), n(2));
}

TEST_F(FetcherTest, APeerThatReadsItsJournalGetsTheNextQuestionToo) {
  fetcher_.settled_elsewhere(n(2), r(60));
  fetcher_.on(n(2), answer(settle(4).value(), 60, 40, {placed(5, c(1), entry(5))}));
  fetcher_.settled_elsewhere(n(3), r(61));
  ASSERT_TRUE(settle(5).has_value());
  EXPECT_EQ(asked_, n(2));
}

TEST_F(FetcherTest, ChunksThatDoNotFitAreIgnored) {
  need_snapshot();
  SnapshotChunk longer = chunk(0);
  longer.size = 5;
  (void)take(2, longer);
  EXPECT_TRUE(saver_.is_idle());
  EXPECT_TRUE(take(2, chunk(0)).snapshot_part.has_value());
}

}  // namespace
}  // namespace synod::protocol::testing
