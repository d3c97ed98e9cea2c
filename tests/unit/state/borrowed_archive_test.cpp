// One value must leave nothing in the archive of the next. class_version_test.cpp has the versions.
#include <cstdint>
#include <vector>

#include <gtest/gtest.h>
#include <cereal/types/base_class.hpp>
#include <cereal/types/vector.hpp>

#include <synod/guarded_archive.hpp>

namespace synod::borrowed_archives {
namespace {

struct Base {
  template <class Archive>
  void serialize(Archive& archive) {
    archive(value);
  }
  std::uint8_t value = 0;
};

// cereal handles a virtual base only once for each address.
struct Derived : virtual Base {
  template <class Archive>
  void serialize(Archive& archive) {
    archive(cereal::virtual_base_class<Base>(this));
  }
};

// Holds another value as bytes.
struct Wrapper {
  template <class Archive>
  void save(Archive& archive) const {
    Bytes bytes;
    write_value(inner, bytes);
    archive(bytes, after);
  }
  template <class Archive>
  void load(Archive& archive) {
    Bytes bytes;
    archive(bytes);
    EXPECT_EQ(decode_value(bytes, inner), "");
    archive(after);
  }
  std::uint32_t inner = 0;
  std::uint8_t after = 0;
};

struct Endless {
  template <class Archive>
  void serialize(Archive& archive) {
    if (++calls < 2 * guarded::kDepthMax) archive(*this);
  }
  std::size_t calls = 0;
};

TEST(BorrowedArchiveTest, AnObjectIsWrittenAndReadWholeEachTime) {
  Derived written;
  Derived read;
  for (std::uint8_t value = 1; value <= 3; ++value) {
    written.value = value;
    Bytes bytes;
    write_value(written, bytes);
    EXPECT_EQ(bytes, Bytes{std::byte{value}});
    EXPECT_EQ(decode_value(bytes, read), "");
    EXPECT_EQ(read.value, value);
  }
}

TEST(BorrowedArchiveTest, AValueMayWriteAndReadAnother) {
  Bytes bytes;
  write_value(Wrapper{7, 8}, bytes);
  Wrapper read;
  EXPECT_EQ(decode_value(bytes, read), "");
  EXPECT_EQ(read.inner, 7U);
  EXPECT_EQ(read.after, 8U);
}

TEST(BorrowedArchiveTest, AFailureDoesNotCountAgainstTheNextValue) {
  Bytes bytes;
  Endless endless;
  EXPECT_FALSE(encode_value(Endless(), bytes));
  EXPECT_NE(decode_value(bytes, endless), "");
  const std::vector<std::uint8_t> many(5000, 1);
  EXPECT_TRUE(encode_value(many, bytes));
  std::vector<std::uint8_t> read;
  EXPECT_EQ(decode_value(bytes, read), "");
  EXPECT_EQ(read, many);
  Bytes few;
  EXPECT_TRUE(encode_value(std::uint8_t{1}, few));
}

}  // namespace
}  // namespace synod::borrowed_archives
