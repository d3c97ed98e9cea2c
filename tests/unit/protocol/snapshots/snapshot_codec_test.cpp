#include "protocol/snapshots/snapshot_codec.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

SnapshotPtr made(std::uint64_t round) {
  SnapshotHead content;
  content.round = r(round);
  content.digest = 77;
  content.membership = {
      genesis_of({1, 2, 3}),
      {{n(2), r(9), Incarnation(5)}},
      r(round + 8),
      {{r(round + 1), cluster_of({1, 2, 3})}, {r(round + 4), cluster_of({1, 2})}}};
  content.origins = Origins(100);
  content.origins.obey(r(7), OpenOrigin{42});
  Bytes bytes = begin_snapshot(content);
  for (const std::size_t size : {0, 6}) {
    EXPECT_TRUE(add_section(bytes, [size](Bytes& out) {
      out.resize(out.size() + size, std::byte{7});
      return true;
    }));
  }
  return std::make_shared<Snapshot>(Snapshot{r(round), sealed(bytes)});
}

TEST(SnapshotCodec, IsTheSameAfterItsBytes) {
  const SnapshotPtr snapshot = made(12);
  const auto content = head_of(*snapshot);
  ASSERT_TRUE(content.has_value());
  EXPECT_EQ(content->round, r(12));
  EXPECT_EQ(content->digest, 77u);
  const MembershipContent& membership = content->membership;
  EXPECT_EQ(membership.genesis, genesis_of({1, 2, 3}));
  ASSERT_EQ(membership.changes.size(), 1u);
  EXPECT_EQ(membership.changes[0], (IncarnationChange{n(2), r(9), Incarnation(5)}));
  EXPECT_EQ(membership.known_to, r(20));
  ASSERT_EQ(membership.clusters.size(), 2u);
  EXPECT_EQ(membership.clusters[1], (ClusterChange{r(16), cluster_of({1, 2})}));
  EXPECT_EQ(content->origins.find(42), (OriginId{r(7), 42}));
}

TEST(SnapshotCodec, ListsTheVoidRoundsThatItIncludesInOrder) {
  const auto after_its_bytes = [](std::vector<RoundNum> voided) {
    SnapshotHead head = *head_of(*made(12));
    head.version = {kSkipFormat, 0};
    head.voided = std::move(voided);
    return decode_head(r(12), encode_head(head));
  };
  EXPECT_EQ(after_its_bytes({r(3), r(12)}).value().voided, (std::vector{r(3), r(12)}));
  EXPECT_FALSE(after_its_bytes({r(4), r(3)}).has_value());
  EXPECT_FALSE(after_its_bytes({r(13)}).has_value());
}

TEST(SnapshotCodec, HasTheSumOfTheAttemptsFromFormat9On) {
  SnapshotHead head = *head_of(*made(12));
  head.version = {9, 0};
  head.attempts = 77;
  for (const auto& voided : {std::vector<RoundNum>(), std::vector{r(3)}}) {
    head.voided = voided;
    const SnapshotHead read = decode_head(r(12), encode_head(head)).value();
    EXPECT_EQ(read.attempts, 77U);
    EXPECT_EQ(read.voided, voided);
  }
  head.version = {8, 0};
  EXPECT_FALSE(decode_head(r(12), encode_head(head)).has_value());
}

TEST(SnapshotCodec, RefusesEveryPrefixOfItsHead) {
  const SnapshotPtr snapshot = made(12);
  const std::size_t head = snapshot->bytes.size() - 22 - kSealBytes;
  for (std::size_t size = 0; size < head; ++size) {
    Snapshot cut = *snapshot;
    cut.bytes.resize(size);
    EXPECT_FALSE(head_of(cut).has_value()) << size;
  }
}

TEST(SnapshotCodec, RefusesAnotherVersionOrRound) {
  Snapshot other = *made(12);
  other.bytes[0] = std::byte{200};
  EXPECT_FALSE(head_of(other).has_value());
  Snapshot moved = *made(12);
  moved.round = r(13);
  EXPECT_FALSE(head_of(moved).has_value());
}

TEST(SnapshotCodec, SectionsAreTheSameWhereverTheBytesAreCut) {
  const Bytes bytes = made(12)->bytes;
  for (std::size_t step = 1; step <= bytes.size(); ++step) {
    SnapshotSections sections(bytes.size());
    std::vector<Bytes> found;
    for (std::size_t at = 0; at < bytes.size(); at += step) {
      auto part = std::span(bytes).subspan(at, std::min(step, bytes.size() - at));
      while (const std::optional<Bytes> section = sections.next(part)) found.push_back(*section);
    }
    ASSERT_EQ(found.size(), 3u) << step;
    EXPECT_TRUE(decode_head(r(12), found[0]).has_value());
    EXPECT_EQ(found[1], Bytes());
    EXPECT_EQ(found[2], Bytes(6, std::byte{7}));
  }
}

TEST(SnapshotCodec, ALengthBeyondTheEndLoadsNoState) {
  Snapshot hostile = *made(12);
  hostile.bytes.end()[-23] = std::byte{0x7f};
  LogState state;
  EXPECT_FALSE(load_snapshot(std::make_shared<Snapshot>(hostile), state)->has_state);
}

}  // namespace
}  // namespace synod::protocol::testing
