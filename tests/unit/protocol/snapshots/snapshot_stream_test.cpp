// The receiver's end of a stream. tests/simulation/on_disk_test.cpp has whole transfers.
#include "protocol/snapshots/snapshot_stream.hpp"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace synod::protocol::stream_test {
namespace {

using Verdict = StreamSections::Verdict;

Bytes sound_stream() {
  Bytes bytes;
  ByteWriter out(bytes);
  for (const std::string_view section : {"head", "", "a piece"}) {
    out.u64(section.size());
    out.raw(std::as_bytes(std::span(section)));
  }
  out.u64(kEndOfStream);
  return sealed(std::move(bytes));
}

TEST(StreamSections, DoNotDependOnWhereTheChunksEnd) {
  const Bytes bytes = sound_stream();
  for (std::size_t cut = 0; cut < bytes.size(); ++cut) {
    StreamSections stream;
    std::string found;
    for (const auto chunk : {std::span(bytes).first(cut), std::span(bytes).subspan(cut)}) {
      EXPECT_EQ(stream.verdict(), Verdict::kGoesOn);
      for (const Payload& section : stream.add(chunk)) found += std::string(section.text()) + ";";
    }
    EXPECT_EQ(found, "head;;a piece;");
    EXPECT_EQ(stream.verdict(), Verdict::kSound);
  }
}

TEST(StreamSections, NoFlippedBitAndNoFurtherByteIsSound) {
  Bytes bytes = sound_stream();
  const auto verdict = [&] {
    StreamSections stream;
    (void)stream.add(bytes);
    return stream.verdict();
  };
  for (std::size_t bit = 0; bit < 8 * bytes.size(); ++bit) {
    bytes[bit / 8] ^= std::byte{1} << bit % 8;
    EXPECT_NE(verdict(), Verdict::kSound) << bit;
    bytes[bit / 8] ^= std::byte{1} << bit % 8;
  }
  bytes.emplace_back();
  EXPECT_EQ(verdict(), Verdict::kDamaged);
}

}  // namespace
}  // namespace synod::protocol::stream_test
