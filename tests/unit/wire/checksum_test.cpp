#include <gtest/gtest.h>

#include <string_view>

#include <synod/bytes.hpp>
#include <synod/checksum.hpp>

namespace synod {
namespace {

std::uint32_t sum_of(std::string_view text) { return crc32c(std::as_bytes(std::span(text))); }

// RFC 3720, appendix B.4, and the usual check value.
TEST(Checksum, IsCrc32c) {
  EXPECT_EQ(sum_of(""), 0u);
  EXPECT_EQ(sum_of("123456789"), 0xe3069283u);
  EXPECT_EQ(crc32c(Bytes(32, std::byte{0})), 0x8a9136aau);
  EXPECT_EQ(crc32c(Bytes(32, std::byte{0xff})), 0x62a8ab43u);
}

TEST(Checksum, GoesOnFromWhatIsBefore) {
  const std::string_view text = "a checksum in two parts is the checksum of the whole";
  const auto bytes = std::as_bytes(std::span(text));
  for (std::size_t at = 0; at <= bytes.size(); ++at) {
    EXPECT_EQ(crc32c(bytes.subspan(at), crc32c(bytes.first(at))), crc32c(bytes));
  }
}

// Short and long inputs take different paths.
TEST(Checksum, IsTheSameHoweverTheInputIsCut) {
  std::vector<std::byte> bytes(9000);
  for (std::size_t i = 0; i < bytes.size(); ++i) bytes[i] = static_cast<std::byte>(i * i / 7);
  const std::span<const std::byte> all(bytes);
  for (std::size_t cut = 0; cut <= all.size(); ++cut) {
    ASSERT_EQ(crc32c(all.subspan(cut), crc32c(all.first(cut))), crc32c(all)) << cut;
  }
}

}  // namespace
}  // namespace synod
