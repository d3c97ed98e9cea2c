// A program for release 0.2 that has kept some names of 0.1 behaves as with 0.2.
#include <synod/decorations/catch_up.hpp>
#include <synod/storage.hpp>

#include "nodes.hpp"

namespace {

struct Moved {
  struct Entry {
    synod::EntryId number;
    std::int64_t by = 0;
    [[nodiscard]] synod::EntryId id() const { return number; }
    void serialize(auto& archive) {
      archive(number.origin.round, number.origin.key, number.number, by);
    }
  };
  using Outcome = std::int64_t;

  Outcome apply(const synod::ApplyContext& context, const Entry& entry) {
    const auto& [origin, number] = context.id;
    EXPECT_FALSE(origin.is_nil());
    EXPECT_EQ(context.id, (synod::EntryId{{origin.round, origin.key}, number}));
    return sum += entry.by;
  }
  [[nodiscard]] std::optional<Outcome> repeat(const synod::EntryId& /*id*/) const { return -1; }
  // Release 0.2 refused this name, unless it was a template or overloaded.
  [[nodiscard]] std::shared_ptr<const synod::Cluster> cluster_at(auto /*round*/) const {
    ADD_FAILURE() << "cluster_at() was called";
    return nullptr;
  }
  void serialize(auto& archive) { archive(sum); }

  std::int64_t sum = 0;
};

TEST(Later, AnIdMeansNothingAndTheSnapshotHasOnlyTheState) {
  Nodes<Moved> nodes(1, fresh_folder());
  nodes.start_all();
  std::int64_t sum = 0;
  for (const synod::EntryId& id : {synod::EntryId{.number = 7}, synod::Prng(1).entry_id(),
                                   synod::EntryId{{synod::RoundNum(3), 0}, 1}}) {
    for (int copy = 0; copy < 2; ++copy) EXPECT_EQ(nodes.append(1, {id, 1}).value(), ++sum);
  }
  const auto copy = nodes.wait<absl::StatusOr<synod::SnapshotPtr>>(
      [&](auto done) { nodes.at(1).async_copy_snapshot(done); });
  // The last section, and then the seal: docs/formats/snapshot.md.
  synod::ByteReader tail(std::span(copy.value()->bytes).last(8 + 9 + 8));
  EXPECT_EQ(tail.u64(), 9u);
  EXPECT_EQ(tail.u8(), 1u);
  EXPECT_EQ(tail.u64(), 6u);
}

TEST(Later, StructsBindAndCompareAsBefore) {
  synod::EntryId id{{synod::RoundNum(1), 2}, 3};
  auto& [origin, number] = id;
  const auto [round, key] = origin;
  number += key + round.value();
  EXPECT_EQ(to_string(id), "1.6");
  const auto [saved_round, size] = synod::SavedSnapshot{round, 9};
  const auto [rounds, bytes, in_flight, timeout] = synod::CatchUp::Options{1, 2, 3, {}};
  const auto [resend_after, message, window, dissents] =
      synod::Delegation::Options{.dissents = true};
  EXPECT_EQ(std::tuple(size, in_flight, dissents), std::tuple(9u, 3u, true));
  synod::Loaded loaded;
  EXPECT_TRUE(loaded.snapshot == std::optional<synod::SavedSnapshot>());
  loaded.snapshot = synod::SavedSnapshot{saved_round, size};
  EXPECT_FALSE(loaded.snapshot == std::nullopt);
}

}  // namespace
