#include <algorithm>
#include <bit>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include <synod/posix_file_system.hpp>

#include "journal/reuse/sector_buffer.hpp"

namespace synod::journal_format {
namespace {

TEST(SectorBuffer, EndsWithZerosWhateverItHeldBefore) {
  using Sizes = std::pair<std::size_t, std::size_t>;
  SectorBuffer buffer;
  for (const auto& [size, zeros] :
       {Sizes{8192, 0}, Sizes{512, 0}, Sizes{512, 1024}, Sizes{1024, 4096}, Sizes{0, 8192},
        Sizes{4096, 65536}, Sizes{512, 65536}, Sizes{40'960, 512}, Sizes{512, 65536},
        Sizes{3u << 20, 0}, Sizes{1u << 20, 3u << 20}}) {
    const std::span<std::byte> bytes = buffer.resize(size, zeros);
    ASSERT_EQ(bytes.size(), size + zeros);
    EXPECT_EQ(std::ranges::count(bytes.last(zeros), std::byte{0}), std::ssize(bytes.last(zeros)));
    std::ranges::fill(bytes.first(size), std::byte{0xff});
  }
}

// Whether the kernel may give this address a huge page.
bool is_advised(const std::byte* address) {
  std::ifstream maps("/proc/self/smaps");
  const auto wanted = std::bit_cast<std::uintptr_t>(address);
  bool is_inside = false;
  for (std::string line; std::getline(maps, line);) {
    std::istringstream words(line);
    std::uintptr_t begin = 0;
    std::uintptr_t end = 0;
    char dash = 0;
    if (words >> std::hex >> begin >> dash >> end && dash == '-')
      is_inside = begin <= wanted && wanted < end;
    if (is_inside && line.starts_with("VmFlags:")) return line.find(" hg") != std::string::npos;
  }
  return false;
}

TEST(SectorBuffer, MovesToHugePagesAfterManyLargeBatches) {
  PosixFileSystem files("never-opened", [](absl::AnyInvocable<void()> /*work*/) {});
  SectorBuffer buffer(&files);
  const std::byte* const small = buffer.resize(512, 1u << 20).data();
  for (std::size_t batch = 1; batch < SectorBuffer::kManyBatches; ++batch) {
    ASSERT_EQ(buffer.resize(SectorBuffer::kLargeBytes).data(), small);
    ASSERT_EQ(buffer.resize(512).data(), small);
  }
  const std::span<std::byte> huge = buffer.resize(SectorBuffer::kLargeBytes, 4096);
  EXPECT_EQ(std::bit_cast<std::uintptr_t>(huge.data()) % FileSystem::kHugePageBytes, 0u);
  EXPECT_EQ(std::ranges::count(huge.last(4096), std::byte{0}), 4096);
  EXPECT_EQ(buffer.resize(512).data(), huge.data());
  if (std::filesystem::exists("/sys/kernel/mm/transparent_hugepage")) {
    EXPECT_TRUE(is_advised(huge.data()));
  }
}

}  // namespace
}  // namespace synod::journal_format
