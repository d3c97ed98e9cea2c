#include <synod/detail/entry_buffer.hpp>

#include <algorithm>
#include <string>
#include <thread>
#include <tuple>
#include <vector>

#include <gtest/gtest.h>
#include <cereal/types/string.hpp>
#include <cereal/types/tuple.hpp>
#include <cereal/types/vector.hpp>

#include <synod/guarded_archive.hpp>

namespace synod {
namespace {

Payload through_a_buffer(const std::string& text) {
  EntryBuffer buffer;
  buffer.bytes().clear();
  ByteWriter(buffer.bytes()).raw(std::as_bytes(std::span(text)));
  ByteWriter(buffer.bytes()).u8('?');
  return buffer.take_payload(text.size());
}

std::string text_of_size(std::size_t size) { return std::string(size, static_cast<char>(size)); }

TEST(EntryBuffer, PayloadsKeepTheirBytesWhileOthersComeAndGo) {
  std::vector<Payload> kept;
  for (std::size_t size = 0; size < 1200; ++size) {
    kept.push_back(through_a_buffer(text_of_size(size)));
    (void)through_a_buffer(std::string(size + 1, 'x'));
  }
  kept.push_back(through_a_buffer(text_of_size(100'000)));
  EXPECT_EQ(kept.back().size(), 100'000u);
  for (const Payload& each : kept) EXPECT_EQ(each.text(), text_of_size(each.size()));
  EXPECT_EQ(kept[1199].size(), 1199u);
}

TEST(EntryBuffer, AnEntrysFunctionMayEncodeAnother) {
  EntryBuffer outer;
  outer.bytes() = {std::byte{'a'}};
  EXPECT_EQ(through_a_buffer("an inner entry").text(), "an inner entry");
  EXPECT_EQ(outer.take_payload(1).text(), "a");
}

TEST(EntryBuffer, APayloadOutlivesItsThread) {
  Payload made;
  std::thread([&made] { made = through_a_buffer(text_of_size(100)); }).join();
  EXPECT_EQ(made.text(), text_of_size(100));
}

TEST(WriteOver, WritesTheSameBytesWhereverTheBufferEnds) {
  StateVersion needed = 0;
  const std::tuple<std::uint8_t, std::string, double, std::vector<std::uint16_t>> value = {
      1, "some text", 2.5, {3, 4, 5}};
  Bytes expected;
  write_value(value, expected);
  for (std::size_t size = 0; size < expected.size() + 3; ++size) {
    Bytes buffer(size, std::byte{0xff});
    ASSERT_EQ(guarded::write_over(value, buffer, needed), expected.size());
    ASSERT_EQ(buffer.size(), std::max(size, expected.size()));
    buffer.resize(expected.size());
    EXPECT_EQ(buffer, expected) << size;
  }
  Bytes appended(3);
  write_value(value, appended);
  EXPECT_EQ(appended.size(), 3 + expected.size()) << "the thread's archive appends again";
}

struct Nothing {
  void serialize(auto& /*archive*/) {}
};

TEST(WriteOver, RefusesTooManyEmptyElementsAlsoInALongBuffer) {
  StateVersion needed = 0;
  Bytes buffer(1000);
  EXPECT_EQ(guarded::write_over(std::vector<Nothing>(guarded::kEmptyElementsMax), buffer, needed),
            8u);
  EXPECT_THROW((void)guarded::write_over(std::vector<Nothing>(guarded::kEmptyElementsMax + 1),
                                         buffer, needed),
               cereal::Exception);
}

}  // namespace
}  // namespace synod
