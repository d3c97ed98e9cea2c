#include <thread>

#include <absl/base/config.h>
#include <gtest/gtest.h>

#include "unit/wire/allocation_count.hpp"
#include "unit/wire/samples.hpp"
#include "wire/frame.hpp"

namespace synod {
namespace {

using testing::AllocationCount;

constexpr std::size_t kManyOfEachKind = 200;

TEST(RoundTrip, EveryKindOfMessageComesBackEqual) {
  Prng prng(3);
  for (const Message& message : testing::sample_messages(kManyOfEachKind)) {
    const Envelope envelope = testing::random_envelope(prng);
    const Bytes frame = testing::frame_of(envelope, message);
    const auto decoded = decode_frame(nullptr, frame, Limits{});
    ASSERT_TRUE(decoded.ok()) << kind_of(message) << ": " << decoded.status().ToString();
    EXPECT_EQ(decoded->first, envelope);
    EXPECT_EQ(decoded->second.index(), message.index());
    EXPECT_TRUE(decoded->second == message) << kind_of(message);
  }
}

TEST(RoundTrip, AFrameInAPayloadOfItsOwnHasTheSameBytes) {
  Prng prng(4);
  for (const Message& message : testing::sample_messages(kManyOfEachKind)) {
    const Envelope envelope = testing::random_envelope(prng);
    EXPECT_EQ(wire::frame_after(0, envelope, message).payload,
              Payload::of(testing::frame_of(envelope, message)))
        << kind_of(message);
  }
}

TEST(RoundTrip, EveryKindOfRecordComesBackEqual) {
  for (const Record& record : testing::sample_records(kManyOfEachKind)) {
    const Bytes bytes = testing::bytes_of(record);
    ByteReader in(bytes);
    const std::optional<Record> decoded = decode_record(in);
    ASSERT_TRUE(decoded.has_value()) << "kind " << record.index();
    EXPECT_TRUE(in.done());
    EXPECT_TRUE(*decoded == record) << "kind " << record.index();
  }
}

TEST(RoundTrip, ARunHasTheBytesOfItsSingleEntriesAndIds) {
  const OriginId longest(RoundNum::max(), 0xffffffff);
  const OriginId usual(RoundNum(7), 300);
  std::vector<Entry> entries;
  std::vector<EntryId> ids;
  Bytes entry_bytes{std::byte{8}};
  Bytes id_bytes{std::byte{8}};
  for (const OriginId& origin :
       {OriginId(), usual, usual, OriginId(RoundNum(7), 3), longest, longest, OriginId(), usual}) {
    Entry& entry = entries.emplace_back();
    entry.id = ids.emplace_back(EntryId{origin, entries.size() * 50});
    ByteWriter(entry_bytes).raw(to_payload(entry).bytes());
    ByteWriter(id_bytes).raw(to_payload(entry.id).bytes());
  }
  EXPECT_EQ(to_payload(EntryRun(entries)), Payload::of(entry_bytes));
  EXPECT_EQ(to_payload(ids), Payload::of(id_bytes));
  std::vector<EntryId> read;
  EXPECT_TRUE(from_bytes(id_bytes, read));
  EXPECT_EQ(read, ids);
}

TEST(RoundTrip, OriginsThatDifferInOneBitStayApart) {
  for (int shift = 0; shift < 64; ++shift) {
    const std::uint64_t round = ~0ull >> shift;
    std::vector<EntryId> ids;
    for (int bit = 0; bit < 96; ++bit) {
      ids.push_back({OriginId(RoundNum(round), ~0u), 1});
      ids.push_back({bit < 64 ? OriginId(RoundNum(round ^ 1ull << bit), ~0u)
                              : OriginId(RoundNum(round), ~(1u << (bit - 64))),
                     1});
    }
    std::vector<EntryId> read;
    ASSERT_TRUE(from_bytes(to_payload(ids).bytes(), read));
    EXPECT_EQ(read, ids);
  }
}

TEST(RoundTrip, RecordsFollowOneAnother) {
  const std::vector<Record> records = testing::sample_records(5);
  Bytes bytes;
  ByteWriter out(bytes);
  for (const Record& record : records) encode_record(record, out);

  ByteReader in(bytes);
  for (const Record& record : records) {
    const std::optional<Record> decoded = decode_record(in);
    ASSERT_TRUE(decoded.has_value());
    EXPECT_TRUE(*decoded == record);
  }
  EXPECT_TRUE(in.done());
}

TEST(RoundTrip, FramesAreAppendedToWhatIsThere) {
  Prng prng(4);
  Bytes stream;
  const std::vector<Message> messages = testing::sample_messages(3);
  for (const Message& message : messages) {
    encode_frame(testing::random_envelope(prng), message, stream);
  }
  std::span<const std::byte> rest = stream;
  for (const Message& message : messages) {
    std::size_t size = 0;
    ASSERT_EQ(peek_frame(rest, Limits{}, size), FrameStatus::kReady);
    const auto decoded = decode_frame(nullptr, rest.first(size), Limits{});
    ASSERT_TRUE(decoded.ok());
    EXPECT_TRUE(decoded->second == message);
    rest = rest.subspan(size);
  }
  EXPECT_TRUE(rest.empty());
}

TEST(RoundTrip, AnAgeInTheFutureIsNow) {
  const Bytes frame = testing::frame_of({}, protocol::TimeAnswer{{}, Duration(-5)});
  const auto decoded = decode_frame(nullptr, frame, Limits{});
  ASSERT_TRUE(decoded.ok());
  EXPECT_EQ(std::get<protocol::TimeAnswer>(decoded->second).passed, Duration::zero());
}

TEST(RoundTrip, OfAVoteWhatDoesNotFitIsDroppedFromTheEnd) {
  protocol::Acceptance acceptance;
  const Limits limits;
  const Payload half = Payload::copy_of(std::string(limits.vote_bytes_max / 2, 'x'));
  acceptance.vote = {{"", half}, {"a", half}, {"b", {}}};
  const Bytes frame = testing::frame_of({}, acceptance);
  const auto decoded = decode_frame(nullptr, frame, limits);
  ASSERT_TRUE(decoded.ok());
  const VoteSections& vote = std::get<protocol::Acceptance>(decoded->second).vote;
  ASSERT_EQ(vote.size(), 1u);
  EXPECT_EQ(vote[0].bytes, half);
}

protocol::Propose propose_of(std::size_t entries) {
  protocol::Propose propose{{7, NodeId(1), Incarnation(99)}, RoundNum(1000), {}, {}, Duration(50)};
  Prng prng(5);
  std::vector<Entry> run;
  for (std::size_t i = 0; i < entries; ++i) {
    run.push_back(
        {prng.entry_id(), EntryKind::kState, false, 0, 0, Payload::copy_of(std::string(256, 'p'))});
  }
  propose.entries = std::move(run);
  return propose;
}

TEST(RoundTrip, PayloadsShareTheOwnersBytes) {
  const auto frame = std::make_shared<const Bytes>(testing::frame_of({}, Message(propose_of(3))));
  auto decoded = decode_frame(frame, *frame, Limits{});
  ASSERT_TRUE(decoded.ok());
  for (const Entry& entry : std::get<protocol::Propose>(decoded->second).entries) {
    const std::byte* const at = entry.payload.bytes().data();
    EXPECT_TRUE(std::less_equal<>()(frame->data(), at));
    EXPECT_TRUE(std::less<>()(at, frame->data() + frame->size()));
  }
  EXPECT_EQ(frame.use_count(), 2);
  decoded->second = {};
  EXPECT_EQ(frame.use_count(), 1);
}

TEST(RoundTrip, WithoutAnOwnerPayloadsOutliveTheFrame) {
  const protocol::Propose propose = propose_of(3);
  Bytes frame = testing::frame_of({}, Message(propose));
  const auto decoded = decode_frame(nullptr, frame, Limits{});
  ASSERT_TRUE(decoded.ok());
  std::fill(frame.begin(), frame.end(), std::byte{0});
  EXPECT_TRUE(std::get<protocol::Propose>(decoded->second) == propose);
}

// On a new thread, which has no small blocks to use again.
std::size_t allocations_to_decode(const std::shared_ptr<const Bytes>& owner, const Bytes& frame) {
  std::size_t allocations = 0;
  std::thread([&] {
    const Limits limits;
    const AllocationCount count;
    const auto decoded = decode_frame(owner, frame, limits);
    allocations = count.allocations();
    EXPECT_TRUE(decoded.ok());
  }).join();
  return allocations;
}

TEST(RoundTrip, DecodingAProposeAllocatesTheSameWhateverItsLength) {
  for (const std::size_t entries : {1u, 64u, 1024u}) {
    const auto frame =
        std::make_shared<const Bytes>(testing::frame_of({}, Message(propose_of(entries))));
    // One owner for the bytes, and the entries. Several of them share another owner.
    const std::size_t expected = entries == 1 ? 2 : 3;
    EXPECT_EQ(allocations_to_decode(frame, *frame), expected) << entries;
    EXPECT_EQ(allocations_to_decode(nullptr, *frame), expected) << entries;
  }
}

// With the address sanitizer, a thread keeps no blocks.
#ifndef ABSL_HAVE_ADDRESS_SANITIZER
TEST(RoundTrip, AThreadDecodesItsSecondLoneEntryWithoutAllocating) {
  const auto frame = std::make_shared<const Bytes>(testing::frame_of({}, Message(propose_of(1))));
  const Limits limits;
  ASSERT_TRUE(decode_frame(frame, *frame, limits).ok());
  const AllocationCount count;
  const auto decoded = decode_frame(frame, *frame, limits);
  EXPECT_EQ(count.allocations(), 0u);
  EXPECT_TRUE(decoded.ok());
}
#endif

TEST(RoundTrip, EncodingIntoAReusedBufferAllocatesNothing) {
  const Message propose = propose_of(64);
  const Message acceptance =
      protocol::Acceptance{{7, NodeId(1), Incarnation(99)}, RoundNum(1000), 64, {}};
  Bytes buffer;
  encode_frame({}, propose, buffer);
  buffer.clear();
  const AllocationCount count;
  encode_frame({}, propose, buffer);
  buffer.clear();
  encode_frame({}, acceptance, buffer);
  EXPECT_EQ(count.allocations(), 0u);
  EXPECT_LT(buffer.size(), 64u);
}

}  // namespace
}  // namespace synod
