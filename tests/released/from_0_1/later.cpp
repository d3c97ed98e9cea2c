// A program for release 0.2 that has kept some names of 0.1 behaves as with 0.2.
#include <cereal/types/optional.hpp>
#include <cereal/types/vector.hpp>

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
  EXPECT_EQ(nodes.take_snapshot(1).whole, nullptr);
  const auto copy = nodes.wait<absl::StatusOr<synod::SnapshotPtr>>(
      [&](auto done) { nodes.at(1).async_copy_snapshot(done); });
  // The last section, and then the seal: docs/formats/snapshot.md.
  synod::ByteReader tail(std::span(copy.value()->bytes).last(8 + 9 + 8));
  EXPECT_EQ(tail.u64(), 9u);
  EXPECT_EQ(tail.u8(), 1u);
  EXPECT_EQ(tail.u64(), 6u);
}

TEST(Later, TheOriginAndTheNumberDecideWhatAnIdEquals) {
  // A state gets the second in its ApplyContext.
  for (const synod::EntryId& id :
       {synod::Prng(1).entry_id(),
        synod::EntryId{{synod::RoundNum::max(), 2}, 1ull << 60}.with_halves()}) {
    synod::EntryId changed = id;
    for (const std::uint64_t number : {id.number, id.number + 1, std::uint64_t{0}}) {
      changed.number = number;
      const synod::EntryId plain{id.origin, number};
      EXPECT_EQ(changed, plain);
      EXPECT_EQ(changed <=> id, number <=> id.number);
      EXPECT_EQ(std::tuple(hash_of(changed), to_string(changed), changed.is_nil()),
                std::tuple(hash_of(plain), to_string(plain), plain.is_nil()));
      EXPECT_FALSE(synod::compat::needs_label<Moved>(changed, {}));
    }
    changed = id;
    changed.origin = {synod::RoundNum(5), 6};
    EXPECT_EQ(changed, (synod::EntryId{{synod::RoundNum(5), 6}, id.number}));
  }
}

// The next test is here because this program contains no call that marks it as one for 0.1.
SYNOD_OLD_NAMES_BEGIN
struct Halves {
  synod::EntryId id;
  void serialize(auto& archive) { archive(id.high, id.low); }
};
SYNOD_OLD_NAMES_END

struct Nested {
  struct Entry {
    std::vector<std::optional<Halves>> parts;
    [[nodiscard]] synod::EntryId id() const { return parts.front()->id; }  // Not for Entry().
    void serialize(auto& archive) { archive(parts); }
  };
};

TEST(Later, OnlyTheEntryAtHandShowsWhetherItSerialisesTheHalvesOfItsId) {
  const synod::EntryId id = synod::Prng(1).entry_id();
  synod::Bytes halves;
  synod::write_value(Nested::Entry{{Halves{id}}}, halves);
  EXPECT_TRUE(synod::compat::needs_label<Nested>(id, halves));
  synod::Bytes without;
  synod::write_value(Nested::Entry(), without);
  EXPECT_FALSE(synod::compat::needs_label<Nested>(id, without));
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
