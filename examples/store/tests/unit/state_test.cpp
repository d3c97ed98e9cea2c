#include <gmock/gmock.h>

#include <synod/simulation/check.hpp>

#include "local_node.hpp"
#include "random_requests.hpp"

namespace store {
namespace {

std::string request_from(synod::Prng& prng, synod::StateVersion version = 1) {
  return random_state_request([&prng](std::size_t bound) { return prng.below(bound); }, version);
}

TEST(StoreState, StaysEqualOnAllNodesThroughFaults) {
  const auto entries = [](synod::Prng& prng) -> Store::Entry {
    const Time time = prng.below(100);
    if (prng.chance(0.1)) return Sweep{time, prng.chance(0.5)};
    Batch batch{.time = time, .memory_max = 12'000, .is_transaction = prng.chance(0.3)};
    for (int i = 0; i < 5; ++i) batch.requests += request_from(prng);
    if (prng.chance(0.5)) batch.watches = {{"k", prng.below(200), prng.chance(0.5)}};
    return batch;
  };
  const auto read = [](const Store& state) {
    // A seed may begin at version 0, which has no streams.
    const std::string streams =
        state.type_of(0, "x") == Type::kStream ? "XINFO STREAM x FULL\n" : "";
    return state
        .read({"KEYS *\nGET k\nPTTL k\nHGETALL h\nLRANGE l 0 -1\nSMEMBERS s\nZRANGE z 0 -1\n" +
               streams},
              true, 0)
        .replies;
  };
  const auto result =
      synod::simulation::check<Store>({.seeds = 20, .entries = entries, .read = read});
  EXPECT_TRUE(result) << result;
}

// Any process may wait, claim, leave or be forgotten at any time, also while snapshots are made.
Store::Entry presence_entry(synod::Prng& prng) {
  const Ticket ticket{prng.below(3), 1 + prng.below(3)};
  constexpr std::array kRequests{"BLPOP a b 0\n",
                                 "BRPOP b 0\n",
                                 "BLMPOP 0 1 a LEFT COUNT 2\n",
                                 "BLMOVE a b LEFT RIGHT 0\n",
                                 "BZPOPMIN z 0\n",
                                 "MULTI\nRPUSH a x y\nRPUSH b z\nEXEC\n",
                                 "LPUSH b x\n",
                                 "ZADD z 1 m\n",
                                 "PUBLISH c m\n",
                                 "SWAPDB 0 1\n"};
  switch (prng.below(10)) {
    case 0:
      return Claim{ticket};
    case 1:
      return Forget{ticket.process, prng.below(8)};
    case 2:
      return Report{ticket.process,  prng.below(50), 0, {{kChannel, "c", prng.below(3)}},
                    {ticket.number}, {prng.below(4)}};
    case 3:
      return Part{ticket, 0, "INCR n\n"};
    case 4:
      return BatchV1{{.ticket = ticket, .uploaded = 7}};
    default:
      return BatchV1{{.requests = kRequests[prng.below(kRequests.size())],
                      .database = static_cast<std::uint8_t>(prng.below(2)),
                      .ticket = ticket}};
  }
}

TEST(StoreState, WaitersAndSubscribersStayEqualOnAllNodesThroughFaults) {
  // No client waits for a list or a sorted set that exists.
  const auto invariant = [](const Store& state) {
    for (const auto& [ticket, waiter] : state.presence().waiters.all()) {
      for (const std::string& key : waiter.keys) {
        if (state.type_of(waiter.database, key) == waiter.type) return false;
      }
    }
    return true;
  };
  const auto read = [](const Store& state) {
    return state.read({"LRANGE a 0 -1\nLRANGE b 0 -1\nZCARD z\n"}, true, 0).replies;
  };
  const auto entries = [](synod::Prng& prng) -> Store::Entry {
    return prng.chance(0.1) ? Batch{"RPUSH a old\n"} : presence_entry(prng);
  };
  const auto result = synod::simulation::check<Store>(
      {.seeds = 12, .entries = entries, .invariant = invariant, .read = read});
  EXPECT_TRUE(result) << result;
}

TEST(StoreState, ACommandThatFailsChangesNothing) {
  LocalNode node;
  synod::Prng prng(1);
  std::vector<Piece> before;
  for (int i = 0; i < 30'000; ++i) {
    const std::string request = request_from(prng);
    const bool failed = node.apply(Batch{request}).replies.starts_with('-');
    const std::vector<Piece> after = rest_of(node.state.freeze());
    ASSERT_TRUE(!failed || after == before) << request;
    before = after;
  }
}

TEST(StoreState, OverlappingSnapshotsEachShowTheirOwnMoment) {
  struct View {
    std::function<std::optional<Piece>()> next;
    std::vector<Piece> expected, seen = {};
  };
  LocalNode node;
  synod::Prng prng(2);
  std::array<std::optional<View>, 3> views;
  int finished = 0;
  for (int i = 0; i < 30'000; ++i) {
    node.apply(Batch{.requests = request_from(prng), .time = i});
    std::optional<View>& view = views[prng.below(views.size())];
    const std::size_t bytes = prng.chance(0.1) ? 20 : 1500;
    if (!view) view = View{node.state.freeze(bytes), rest_of(node.state.freeze(bytes))};
    if (const std::optional<Piece> piece = view->next()) {
      view->seen.push_back(*piece);
      continue;
    }
    ASSERT_EQ(view->seen, view->expected);
    finished += view->seen.size() > 1;
    view.reset();
  }
  EXPECT_GT(finished, 100);
}

TEST(StoreState, ASnapshotSurvivesFlushAllAndRestoresLargeValuesFromSmallPieces) {
  LocalNode node, copy;
  for (int i = 0; i < 5000; ++i) {
    for (const char* start : {"INCR ", "RPUSH l ", "SADD s ", "ZADD z 1 ", "APPEND k "}) {
      node.apply(Batch{start + std::to_string(i) + "\n"});
    }
  }
  const Batch reads{"KEYS *\nGET k\nLRANGE l 0 -1\nSMEMBERS s\nZRANGE z 0 -1\n"};
  const std::string expected = node.apply(reads).replies;
  const std::size_t weight = node.local.totals.weight;
  const auto frozen = node.state.freeze(1000);
  node.apply(Batch{"LPOP l\nFLUSHALL\nSET 1 other\n"});
  for (const Piece& piece : rest_of(frozen)) {
    EXPECT_LT(piece.size(), 2100u);
    copy.state.restore(piece);
  }
  EXPECT_EQ(copy.apply(reads).replies, expected);
  EXPECT_EQ(copy.local.totals.weight, weight);
}

TEST(StoreState, RefusesACommandOfALaterReleaseRatherThanSkipIt) {
  EXPECT_THROW(LocalNode().apply(Batch{"HEXPIRE h 1\n"}), std::runtime_error);
}

// The log holds commands, so what they do is part of its format. If this test fails, the new
// program would replay an old log differently: see docs/how-to/change-state.md.
TEST(StoreState, RepliesWorkAndSnapshotsAreThoseOfTheLastRelease) {
  LocalNode node({}, 0);
  synod::Prng prng(4);
  synod::RunningFingerprint print;
  for (int i = 0; i < 20'000; ++i) {
    const Store::Entry entry = Batch{.requests = request_from(prng, 0), .time = i};
    synod::Bytes bytes;
    synod::write_value(entry, bytes);
    synod::write_value(node.apply(entry), bytes);
    if (i % 100 == 0) synod::write_value(rest_of(node.state.freeze()), bytes);
    print.add(bytes);
  }
  EXPECT_EQ(print.value() ^ node.local.work, 1730110680659373911u);
}

TEST(StoreList, MergesTinyChunks) {
  List list;
  for (std::size_t i = 0; i < 1000; ++i) {
    list.insert(i, std::string(9000, 'x'));
    list.insert(i + 1, "short");
    list.take(i);
  }
  EXPECT_LT(list.chunk_count(), 100u);
}

TEST(StoreList, BehavesLikeADeque) {
  List list;
  std::deque<std::string> model;
  synod::Prng prng(3);
  for (int i = 0; i < 20'000; ++i) {
    const std::size_t size = model.size();
    const std::size_t at = std::array<std::size_t, 3>{0, size, prng.below(size + 1)}[prng.below(3)];
    if (at < size && prng.chance(i < 12'000 ? 0.3 : 0.95)) {
      ASSERT_EQ(list.take(at), model[at]);
      model.erase(model.begin() + at);
    } else {
      list.insert(at,
                  *model.insert(model.begin() + at,
                                std::to_string(i) + std::string(prng.chance(0.002) * 9000, 'x')));
    }
  }
  std::vector<std::size_t> odd;
  for (std::size_t i = 1; i < model.size(); i += 2) odd.push_back(i);
  ASSERT_GT(odd.size(), 1000u);
  std::ranges::reverse(odd);
  list = list.without(odd);
  ASSERT_EQ(list.size(), model.size() - odd.size());
  for (std::size_t i = 0; i < list.size(); ++i) ASSERT_EQ(list[i], model[2 * i]);
}

}  // namespace
}  // namespace store
