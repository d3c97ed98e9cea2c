#include "groups/network/bundle.hpp"

#include <algorithm>
#include <functional>
#include <vector>

#include <gtest/gtest.h>

#include <synod/fields.hpp>
#include <synod/prng.hpp>

namespace synod::groups {
namespace {

// Of any width as a var-int.
std::uint64_t any_number(Prng& random) { return random.next() >> random.below(64); }

Bundle any_bundle(Prng& random) {
  Bundle bundle{.mark = any_number(random), .echo = any_number(random)};
  for (std::uint64_t left = random.below(2) * random.below(200); left > 0; --left) {
    const std::size_t size = random.below(random.below(50) == 0 ? 100'000 : 300);
    bundle.frames.push_back(
        {GroupId(any_number(random)), Payload::of(Bytes(size, static_cast<std::byte>(left)))});
  }
  return bundle;
}

bool lies_in(const Payload& part, const Payload& whole) {
  const std::byte* const first = part.bytes().data();
  return !std::less()(first, whole.bytes().data()) &&
         std::less()(first, whole.bytes().data() + whole.size());
}

// The fields of a Bundle define its bytes.
TEST(Bundle, the_writer_and_the_reader_agree_with_its_fields) {
  Prng random(1);
  BundleWriter writer;
  Payload last;
  Payload last_expected;
  for (int trial = 0; trial < 300; ++trial) {
    const Bundle bundle = any_bundle(random);
    ASSERT_TRUE(writer.empty());
    for (const CarriedFrame& one : bundle.frames) writer.add(to_payload(Bundle{.frames = {one}}));
    const Payload written = writer.finish(bundle.mark, bundle.echo);
    ASSERT_TRUE(last == last_expected) << "a bundle has changed on its way";
    last = written;
    last_expected = to_payload(bundle);
    ASSERT_TRUE(written == last_expected) << trial;
    ASSERT_TRUE(to_payload(read_bundle(written).value()) == written) << trial;
  }
}

TEST(Bundle, a_message_is_encoded_into_a_bundle_of_its_own) {
  Prng random(1);
  const Envelope envelope{ClusterId(7), NodeId(1), Incarnation(1)};
  for (int trial = 0; trial < 100; ++trial) {
    const GroupId group(any_number(random));
    const Message message = protocol::Note{"n", Payload::of(Bytes(any_number(random) % 50'000))};
    Bytes frame;
    encode_frame(envelope, message, frame);
    const BundledFrame lone = bundle_of(group, envelope, message);
    ASSERT_EQ(lone.frame_bytes, frame.size());
    ASSERT_TRUE(lone.bundle == to_payload(Bundle{.frames = {{group, Payload::of(frame)}}}))
        << trial;
  }
}

TEST(Bundle, only_a_frame_that_nearly_fills_a_large_note_keeps_it_in_memory) {
  const CarriedFrame small{GroupId(1), Payload::of(Bytes(100))};
  const CarriedFrame large{GroupId(2), Payload::of(Bytes(50'000))};
  const auto shared_frames = [](std::vector<CarriedFrame> frames) {
    const Payload note = to_payload(Bundle{.frames = std::move(frames)});
    const Bundle read = read_bundle(note).value();
    return std::ranges::count_if(read.frames,
                                 [&](const CarriedFrame& one) { return lies_in(one.frame, note); });
  };
  EXPECT_EQ(shared_frames({small}), 0);
  EXPECT_EQ(shared_frames({small, large}), 1);
  EXPECT_EQ(shared_frames({large, large}), 0);
}

TEST(Bundle, a_false_count_or_a_surplus_byte_is_malformed) {
  EXPECT_TRUE(read_bundle(Payload::copy_of("\x01\x01\x01\x07\x01z")).has_value());
  EXPECT_FALSE(read_bundle(Payload::copy_of("\x01\x01\x01\x07\x01zz")).has_value());
  EXPECT_FALSE(read_bundle(Payload::copy_of("\x01\x01\x02\x07\x01z")).has_value());
  EXPECT_FALSE(read_bundle(Payload::copy_of("\x01\x01\xff\xff\xff\xff\xff\xff\x7f")).has_value());
}

}  // namespace
}  // namespace synod::groups
