#include <algorithm>
#include <bit>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include <synod/checksum.hpp>
#include <synod/fields.hpp>
#include <synod/posix_file_system.hpp>
#include <synod/prng.hpp>
#include <synod/wire.hpp>

#include "journal/reuse/sector_buffer.hpp"
#include "journal/reuse/sectors.hpp"
#include "journal/segments.hpp"

namespace synod::journal_format {
namespace {

// The steps of the first size move the ends of the borrowed payloads through a sector.
TEST(BatchBuffer, WritesThePayloadsThatItBorrowsAsItsOwnAndThenLetsThemGo) {
  Prng prng(1);
  const auto noise = std::make_shared<Bytes>(kLoanBytesMin + 600);
  for (std::byte& each : *noise) each = static_cast<std::byte>(prng.next());
  BatchBuffer buffer;
  for (std::size_t step = 0; step < 1200; ++step) {
    std::vector<Entry> entries(3);
    entries[0].payload = Payload(noise, std::span(*noise).first(step / 2));
    entries[1].payload = entries[2].payload = Payload(noise, *noise);
    std::vector<Record> records = {AcceptedRecord{{RoundNum(1), {}, std::move(entries)}}};
    Bytes expected;
    ByteWriter out(expected);
    encode_record(records[0], out);
    ASSERT_EQ(buffer.encode(records), absl::OkStatus());
    records.clear();
    Tail tail;
    tail.segment = 1;
    tail.segment_bytes = 1u << 20;
    tail.offset = 1024;
    tail.sector_bytes = step % 2 == 0 ? 512 : 0;
    const std::span<const std::byte> written = buffer.seal(tail, 0).bytes;
    ASSERT_EQ(noise.use_count(), 1);

    BatchHeader header;
    ASSERT_TRUE(get(written, header));
    const auto stored = written.first(bytes_to_body_end(header)).subspan(kHeaderBytes);
    Bytes body(stored.begin(), stored.end());
    ASSERT_TRUE(tail.sector_bytes == 0 || gather_body(header, stored, body));
    ASSERT_TRUE(body == expected) << step;
    ASSERT_EQ(header.body_checksum, crc32c(expected));
    ASSERT_TRUE(all_zero(written.subspan(bytes_to_body_end(header))));
  }
}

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

TEST(SectorBuffer, MovesToHugePagesAfterSeveralLargeWritesOfBytesOrZeros) {
  PosixFileSystem files("never-opened", [](absl::AnyInvocable<void()> /*work*/) {});
  SectorBuffer buffer(&files);
  const std::byte* const small = buffer.resize(512, 1u << 20).data();
  for (std::size_t write = 2; write < SectorBuffer::kManyWrites; ++write) {
    ASSERT_EQ(buffer.resize(SectorBuffer::kLargeBytes).data(), small);
    ASSERT_EQ(buffer.resize(512).data(), small);
  }
  const std::span<std::byte> huge = buffer.resize(512, SectorBuffer::kLargeBytes);
  EXPECT_EQ(std::bit_cast<std::uintptr_t>(huge.data()) % FileSystem::kHugePageBytes, 0u);
  EXPECT_EQ(std::ranges::count(huge.subspan(512), std::byte{0}), SectorBuffer::kLargeBytes);
  EXPECT_EQ(buffer.resize(512).data(), huge.data());
  if (std::filesystem::exists("/sys/kernel/mm/transparent_hugepage")) {
    EXPECT_TRUE(is_advised(huge.data()));
  }
}

}  // namespace
}  // namespace synod::journal_format
