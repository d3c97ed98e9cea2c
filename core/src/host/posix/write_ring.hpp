// One write at a time through io_uring (ADR 60).
//
// The writer locks the segment, and the kernel keeps that lock until the write has ended. A start
// waits for it, so a killed process's write cannot land after those of the next process.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>

namespace synod::posix {

// Not thread-safe, but it may move between threads. Only wait() blocks.
class WriteRing {
 public:
  // Null if the build has no liburing, or the kernel refuses.
  [[nodiscard]] static std::unique_ptr<WriteRing> open();
  virtual ~WriteRing() = default;

  // It is readable while there is a result.
  [[nodiscard]] virtual int descriptor() const = 0;
  // Begins a write with RWF_DSYNC. False: the kernel refuses, and the ring must not be used again.
  [[nodiscard]] virtual bool submit(int file, std::uint64_t offset,
                                    std::span<const std::byte> bytes) = 0;
  // The bytes that were written, or a negative errno. Empty while the write is under way.
  [[nodiscard]] virtual std::optional<int> take_result() = 0;
  [[nodiscard]] int wait();
};

}  // namespace synod::posix
