// Memory for FileSystem::write_sectors().
#pragma once

#include <cstddef>
#include <memory>
#include <span>

#include <synod/file_system.hpp>

namespace synod::journal_format {

// A direct write hands the disk one piece for each page that lies apart in physical memory, and
// each piece delays it. So the buffer moves to huge pages once it has served several large writes.
// One or two do not justify 2 MiB. A write's zeros count, because small batches in a new segment
// spend most of their time on them.
class SectorBuffer {
 public:
  static constexpr std::size_t kLargeBytes = 32u << 10;
  static constexpr std::size_t kManyWrites = 8;

  // `files` outlives this object. Without it, the buffer keeps to ordinary pages.
  explicit SectorBuffer(FileSystem* files = nullptr) : files_(files) {}

  // `size` arbitrary bytes, and then zeros, which must stay so. Valid until the next call.
  [[nodiscard]] std::span<std::byte> resize(std::size_t size, std::size_t zeros = 0);

 private:
  void allocate(std::size_t bytes);

  FileSystem* files_;
  // It stays large for small writes, because growing would fill it again.
  std::unique_ptr<std::byte[]> allocated_;
  std::span<std::byte> memory_;  // The aligned part.
  std::size_t used_ = 0;         // The later bytes are zeros.
  std::size_t large_writes_ = 0;
};

}  // namespace synod::journal_format
