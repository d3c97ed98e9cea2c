// Types whose serialize() takes cereal's class version.
#include <cstdint>
#include <typeindex>

#include <gtest/gtest.h>

#include <synod/guarded_archive.hpp>

namespace class_versions {

// Keeps the version that it was last given.
template <int kTag>
struct Versioned {
  template <class Archive>
  void serialize(Archive& archive, std::uint32_t version) {
    seen = version;
    archive(value);
  }

  std::uint8_t value = 9;
  std::uint32_t seen = 99;
};
using Plain = Versioned<0>;
using Declared = Versioned<1>;
using DeclaredElsewhere = Versioned<2>;

struct Pair {
  template <class Archive>
  void serialize(Archive& archive) {
    archive(first, second);
  }

  Declared first, second;
};

}  // namespace class_versions

CEREAL_CLASS_VERSION(class_versions::Declared, 3)

namespace class_versions {
namespace {

auto& table_of_cereal() {
  return cereal::detail::StaticObject<cereal::detail::Versions>::getInstance().mapping;
}

template <class T>
synod::Bytes written(const T& value) {
  synod::Bytes bytes;
  synod::write_value(value, bytes);
  return bytes;
}

// Threads that encode at the same moment would race for it.
TEST(ClassVersion, LeavesTheTableOfCerealAlone) {
  const auto before = table_of_cereal();
  EXPECT_EQ(written(Plain()).size(), 5u);
  EXPECT_EQ(table_of_cereal(), before);
}

TEST(ClassVersion, IsWrittenOnceForEachType) {
  const synod::Bytes expected = {std::byte{3}, {}, {}, {}, std::byte{9}, std::byte{9}};
  EXPECT_EQ(written(Pair()), expected);
  Pair read;
  EXPECT_EQ(synod::decode_value(expected, read), "");
  EXPECT_EQ(read.second.seen, 3u);
}

TEST(ClassVersion, MayBeDeclaredInAnotherSource) {
  table_of_cereal()[std::type_index(typeid(DeclaredElsewhere)).hash_code()] = 7;
  EXPECT_EQ(written(DeclaredElsewhere()).front(), std::byte{7});
}

}  // namespace
}  // namespace class_versions
