// A cluster with a long past: very high rounds, and very many void rounds and former members.
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include <gmock/gmock.h>

#include <synod/wire.hpp>

#include "protocol/members/salvage.hpp"
#include "protocol/snapshots/head_rows.hpp"
#include "protocol/snapshots/store_start.hpp"
#include "support/small_cluster.hpp"

namespace synod::testing {
namespace {

using protocol::SnapshotHead;
using ::testing::HasSubstr;

// A restore can lead to such rounds. Each takes seven bytes in a message.
constexpr RoundNum kLongAgo(std::uint64_t{1} << 47);
constexpr std::uint64_t kFormerMembers = 10'000;

class OldCluster : public ::testing::Test {
 protected:
  OldCluster() {
    cluster_.options.replica.knows_all_applied = true;  // The notes of a host would say so.
    cluster_.decorate = [](std::uint64_t /*id*/, Journal& /*journal*/) {
      return SmallCluster::Decorations();
    };
    cluster_.on_the_way = [this](Message& message) {
      Bytes frame;
      encode_frame({}, message, frame);
      auto decoded = decode_frame(nullptr, frame, cluster_.options.replica.limits);
      ASSERT_EQ(decoded.status(), absl::OkStatus()) << kind_of(message);
      message = std::move(decoded->second);
    };
  }

  // Nodes 1 and 2 install a snapshot with all of the past. Node 3 must learn it from them.
  void grow_old(std::uint64_t void_rounds) {
    cluster_.start_all();
    ASSERT_TRUE(append(1, "young"));
    const SnapshotPtr old = aged(*snapshot_of(1), void_rounds);
    cluster_.end(3, false);
    for (const std::uint64_t id : {1U, 2U}) runner(id).install_snapshot(old);
    ASSERT_TRUE(
        cluster_.wait([&] { return applied(1) >= old->round && applied(2) >= old->round; }));
    cluster_.start_all();
    ASSERT_TRUE(append(1, "old"));
    ASSERT_TRUE(cluster_.wait([&] { return applied(3) == applied(1); }));
  }
  static SnapshotPtr aged(const Snapshot& young, std::uint64_t void_rounds) {
    SnapshotHead head = protocol::head_of(young).value();
    head.round = kLongAgo;
    head.membership = {head.membership.genesis, {}, {}, {}, 0};
    for (std::uint64_t i = 0; i < kFormerMembers; ++i) {
      for (const Incarnation memory : {Incarnation(i + 1), Incarnation(0)}) {
        head.round = head.round.next();
        head.membership.changes.push_back({NodeId(100 + i), head.round, memory});
      }
    }
    for (std::uint64_t i = 0; i < void_rounds; ++i) {
      head.round = head.round.next();
      head.voided.push_back(head.round);
    }
    head.membership.known_to = head.round;
    return protocol::with_head(young, head);
  }

  void restart_all() {
    for (const std::uint64_t id : {1U, 2U, 3U}) cluster_.end(id, true);
    cluster_.start_all();
  }
  [[nodiscard]] bool append(std::uint64_t id, const std::string& text) {
    bool has_succeeded = false;
    AppendRequest request = SmallCluster::request_for(text);
    request.done = [&has_succeeded](const auto& receipt) { has_succeeded = receipt.ok(); };
    runner(id).append(std::move(request));
    return cluster_.wait([&has_succeeded] { return has_succeeded; });
  }
  SnapshotPtr snapshot_of(std::uint64_t id) {
    absl::StatusOr<SnapshotPtr> copy;
    runner(id).copy_snapshot([&copy](absl::StatusOr<SnapshotPtr> made) { copy = std::move(made); });
    EXPECT_TRUE(cluster_.wait([&copy] { return copy.ok(); }));
    return copy.value();
  }
  void append_poison() {
    AppendRequest request = SmallCluster::request_for(SmallCluster::kPoison);
    request.done = [](const auto& /*receipt*/) {};
    runner(1).append(std::move(request));
  }
  absl::Status skip_failed_entry() {
    cluster_.world.run_for(std::chrono::seconds(3));
    const auto failure = runner(1).view().failure;
    if (failure == nullptr) return absl::NotFoundError("no entry has failed");
    std::optional<absl::Status> result;
    runner(1).skip(failure->round, {}, [&result](absl::Status end) { result = std::move(end); });
    EXPECT_TRUE(cluster_.wait([&result] { return result.has_value(); }));
    return result.value_or(absl::DeadlineExceededError("the command did not end"));
  }
  // The cluster may have so many void rounds, until its operator raises the limit.
  void expect_skips_to_end_at(std::uint64_t void_rounds) {
    ASSERT_NO_FATAL_FAILURE(grow_old(void_rounds - 1));
    append_poison();
    ASSERT_EQ(skip_failed_entry(), absl::OkStatus());
    ASSERT_TRUE(append(1, "between"));
    append_poison();
    const absl::Status refused = skip_failed_entry();
    ASSERT_EQ(refused.code(), absl::StatusCode::kFailedPrecondition);
    EXPECT_THAT(refused.message(),
                HasSubstr("skipped " + std::to_string(void_rounds) + " entries"));
    EXPECT_THAT(refused.message(), HasSubstr("raise Limits::entry_bytes_max"));

    cluster_.options.replica.limits.entry_bytes_max = 2U << 20;
    restart_all();
    ASSERT_EQ(skip_failed_entry(), absl::OkStatus());
    EXPECT_TRUE(append(3, "after"));
  }

  Runner& runner(std::uint64_t id) { return cluster_.node(id).runner; }
  RoundNum applied(std::uint64_t id) { return runner(id).view().applied; }

  SmallCluster cluster_{1};
};

void expect_whole_past(const SnapshotHead& head, std::uint64_t void_rounds) {
  EXPECT_GT(head.round, kLongAgo);
  EXPECT_EQ(head.voided.size(), void_rounds);
  EXPECT_EQ(head.membership.changes.size(), 2 * kFormerMembers);
}

// The head of its snapshots is longer than a chunk, a segment, or one read of a peek.
TEST_F(OldCluster, SendsSavesAndLoadsItsWholePast) {
  constexpr std::uint64_t kVoidRounds = 20'000;
  ASSERT_NO_FATAL_FAILURE(grow_old(kVoidRounds));
  restart_all();
  ASSERT_TRUE(append(3, "restarted"));
  EXPECT_EQ(runner(3).view().void_rounds.size(), kVoidRounds);
  const SnapshotPtr snapshot = snapshot_of(3);
  const SnapshotHead head = protocol::head_of(*snapshot).value();
  expect_whole_past(head, kVoidRounds);

  // A state on disk peeks at the head of a snapshot, and keeps the head in rows.
  protocol::SnapshotPeek peek({snapshot->round, snapshot->bytes.size()});
  int reads = 0;
  for (; !peek.is_done(); ++reads) {
    peek.add(std::span(snapshot->bytes).subspan(peek.next().offset, peek.next().size));
  }
  EXPECT_GT(reads, 1);
  expect_whole_past(protocol::decode_head(head.round, peek.found().head).value(), kVoidRounds);
  const ClusterId name = cluster_.options.replica.cluster;
  expect_whole_past(protocol::decode_rows(protocol::rows_of(head, name)).value().head, kVoidRounds);

  // A restore keeps the void rounds, and forgets the former members.
  protocol::Salvage salvage(name);
  ASSERT_EQ(salvage.add(protocol::Salvage::Memory{{}, snapshot}).refusal, "");
  const protocol::Salvage::Result restored = salvage.finish(NodeId(3), Incarnation(7), kLongAgo);
  ASSERT_EQ(restored.refusal, "");
  const SnapshotHead first = protocol::head_of(*restored.memory.snapshot).value();
  EXPECT_GT(first.round, head.round);
  EXPECT_EQ(first.voided, head.voided);
  EXPECT_TRUE(first.membership.changes.empty());
}

TEST_F(OldCluster, RefusesASkipOnceTheVoidRoundsFillAnEntry) {
  expect_skips_to_end_at(Limits().entry_bytes_max / 7);
}

TEST_F(OldCluster, HasRoomFor32KiBOfVoidRoundsHoweverSmallItsEntriesAre) {
  cluster_.options.replica.limits.entry_bytes_max = 100;
  expect_skips_to_end_at((32U << 10) / 7);
}

}  // namespace
}  // namespace synod::testing
