// A packed run has the entries and the bytes of a plain one.
#include <array>
#include <memory>
#include <optional>
#include <vector>

#include <gtest/gtest.h>

#include <synod/fields.hpp>
#include <synod/prng.hpp>

#include "protocol/values/packed_entries.hpp"

namespace synod::testing {
namespace {

// Each field mostly continues the entry before. The numbers cross the lengths of var-ints.
std::vector<Entry> random_entries(Prng& prng, std::size_t count) {
  constexpr std::array<std::uint64_t, 6> kEdges = {0, 120, 16'380, 1u << 21, 1ull << 63, ~0ull - 9};
  const auto edge = [&] { return kEdges[prng.below(kEdges.size())]; };
  std::vector<Entry> entries;
  Entry next;
  while (entries.size() < count) {
    next.id.number = prng.chance(0.1) ? edge() : next.id.number + 1;
    if (prng.chance(0.1)) next.id.origin.round = RoundNum(edge());
    if (prng.chance(0.1)) next.id.origin.key = static_cast<std::uint32_t>(edge());
    if (prng.chance(0.1)) next.kind = static_cast<EntryKind>(prng.below(3));
    if (prng.chance(0.1)) next.tag = static_cast<ComponentTag>(edge());
    if (prng.chance(0.1)) next.released_below = edge();
    const std::size_t size =
        entries.size() != count / 2 && prng.chance(0.4) ? 0 : 30 + prng.below(200);
    next.payload = Payload::of(Bytes(size, static_cast<std::byte>(prng.next())));
    entries.push_back(next);
  }
  return entries;
}

std::optional<EntryRun> read_run(const Payload& bytes, PayloadSource payloads) {
  ByteReader in(bytes.bytes());
  EntryRun run;
  FieldReader(in, std::move(payloads)).get(run);
  return in.done() ? std::optional(run) : std::nullopt;
}

void expect_same_slices(const EntryRun& run, const EntryRun& plain) {
  ASSERT_TRUE(run.is_packed());
  ASSERT_EQ(run, plain);
  for (std::size_t from = 0; from <= plain.size(); ++from) {
    for (std::size_t count = 0; from + count <= plain.size(); ++count)
      ASSERT_EQ(to_payload(run.slice(from, count)), to_payload(plain.slice(from, count)));
  }
}

TEST(PackedRun, EachSliceHasTheBytesOfItsEntriesWhetherMadeOrRead) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE(seed);
    Prng prng(seed);
    const EntryRun plain = random_entries(prng, 2 + prng.below(20));
    expect_same_slices(packed(plain), plain);
    const Payload bytes = to_payload(plain);
    expect_same_slices(read_run(bytes, PayloadSource(bytes)).value(), plain);
  }
}

TEST(PackedRun, IsReadFromChangedBytesJustAsAPlainOne) {
  std::size_t refused = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    Prng prng(seed);
    const Payload sound = to_payload(EntryRun(random_entries(prng, 6)));
    for (std::size_t bit = 0; bit < 8 * sound.size(); ++bit) {
      Bytes changed(sound.bytes().begin(), sound.bytes().end());
      changed[bit / 8] ^= std::byte{1} << (bit % 8);
      const Payload bytes = Payload::of(std::move(changed));
      const std::optional<EntryRun> plain = read_run(bytes, PayloadSource::of_copies());
      ASSERT_EQ(read_run(bytes, PayloadSource(bytes)), plain) << seed << ", bit " << bit;
      refused += plain.has_value() ? 0 : 1;
    }
  }
  EXPECT_GT(refused, 100u);
}

TEST(PackedRun, ItsBytesLiveUntilItsLastPayloadHasGone) {
  Prng prng(1);
  std::vector<Entry> entries = random_entries(prng, 5);
  entries[3].payload = Payload::copy_of("kept");
  auto bytes = std::make_shared<Payload>(to_payload(EntryRun(entries)));
  const std::weak_ptr<Payload> watched = bytes;
  const std::span<const std::byte> view = bytes->bytes();
  std::optional<EntryRun> run;
  {
    const Payload frame(std::move(bytes), view);
    run = read_run(frame, PayloadSource(frame));
  }
  Payload kept = run.value()[3].payload;
  run.reset();
  ASSERT_FALSE(watched.expired());
  EXPECT_EQ(kept.text(), "kept");
  kept = {};
  EXPECT_TRUE(watched.expired());
}

TEST(PackedRun, ALoneEntryAndALargePayloadAreNotCopied) {
  Prng prng(1);
  EXPECT_FALSE(packed(random_entries(prng, 1)).is_packed());
  std::vector<Entry> entries = random_entries(prng, 3);
  entries[2].payload = Payload::of(Bytes(kLoanBytesMin));
  EXPECT_EQ(packed(entries)[2].payload.bytes().data(), entries[2].payload.bytes().data());
}

}  // namespace
}  // namespace synod::testing
