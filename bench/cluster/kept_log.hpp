// What a control does with its messages, beside sending them.
#pragma once

#include <sys/mman.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <span>
#include <vector>

#include <synod/checksum.hpp>
#include <synod/limits.hpp>

namespace synod::bench {

// The work that no node can avoid for a large entry of this benchmark. Each message has a checksum.
// Its serialize() writes it once, and reads it once on each node. And each node retains the newest
// messages for peers that lag, within the default limits. The sockets use the log's own memory.
class KeptLog {
 public:
  explicit KeptLog(std::size_t message_bytes)
      : own_(message_bytes, std::byte{'m'}),
        size_(message_bytes * std::clamp<std::size_t>(Limits().retained_bytes_max / message_bytes,
                                                      1, Limits().retained_entries_max)) {
    const std::size_t pages_bytes = (size_ / kHugePageBytes + 1) * kHugePageBytes;
    ring_.reset(static_cast<std::byte*>(std::aligned_alloc(kHugePageBytes, pages_bytes)));
    if (ring_ == nullptr) std::abort();
    (void)madvise(ring_.get(), pages_bytes, MADV_HUGEPAGE);
    std::memset(ring_.get(), 0, size_);
  }

  // The memory for the stream of messages from this byte on, as far as it lies in one place.
  [[nodiscard]] std::span<std::byte> from(std::uint64_t offset) {
    return std::span(ring_.get(), size_).subspan(offset % size_);
  }

  // Messages have numbers, from 0.
  void write(std::uint64_t number) { std::ranges::copy(own_, message(number).begin()); }
  void check(std::uint64_t number) { checksum_ = crc32c(message(number), checksum_); }
  void read(std::uint64_t number) { std::ranges::copy(message(number), own_.begin()); }

 private:
  static constexpr std::size_t kHugePageBytes = 2u << 20;

  [[nodiscard]] std::span<std::byte> message(std::uint64_t number) {
    return from(number * own_.size()).first(own_.size());
  }

  std::vector<std::byte> own_;  // The application's message.
  std::size_t size_;
  std::unique_ptr<std::byte, decltype(&std::free)> ring_{nullptr, &std::free};
  std::uint32_t checksum_ = 0;
};

}  // namespace synod::bench
