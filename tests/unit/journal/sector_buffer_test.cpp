#include <algorithm>
#include <utility>

#include <gtest/gtest.h>

#include "journal/reuse/sectors.hpp"

namespace synod::journal_format {
namespace {

TEST(SectorBuffer, EndsWithZerosWhateverItHeldBefore) {
  using Sizes = std::pair<std::size_t, std::size_t>;
  SectorBuffer buffer;
  for (const auto& [size, zeros] :
       {Sizes{8192, 0}, Sizes{512, 0}, Sizes{512, 1024}, Sizes{1024, 4096}, Sizes{0, 8192},
        Sizes{4096, 65536}, Sizes{512, 65536}}) {
    const std::span<std::byte> bytes = buffer.resize(size, zeros);
    ASSERT_EQ(bytes.size(), size + zeros);
    EXPECT_EQ(std::ranges::count(bytes.last(zeros), std::byte{0}), std::ssize(bytes.last(zeros)));
    std::ranges::fill(bytes.first(size), std::byte{0xff});
  }
}

}  // namespace
}  // namespace synod::journal_format
