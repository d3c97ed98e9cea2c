// Small blocks of memory that one thread has freed, for its next payloads and runs.
#pragma once

#include <array>
#include <cstddef>
#include <new>
#include <utility>

#include "base/prefetch.hpp"

namespace synod {

// A node frees the payloads of a whole batch at once, and then makes as many. The allocator's own
// cache holds only a few. A block may return to another pool than the one that it came from.
class BlockPool {
 public:
  static constexpr std::size_t kBlockBytesMax = 1024;

  constexpr explicit BlockPool(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // All three require a size from 1 to kBlockBytesMax.
  [[nodiscard]] bool has(std::size_t bytes) const { return free_[class_of(bytes)] != nullptr; }
  [[nodiscard]] void* take(std::size_t bytes) {
    if (!has(bytes)) return make(bytes);
    held_ -= rounded(bytes);
    Block*& first = free_[class_of(bytes)];
    Block* const taken = std::exchange(first, first->next);
    // A node retains its entries for long, so their blocks have left the processor's caches.
    if (first != nullptr) prefetch_bytes(first, bytes);
    return taken;
  }
  void give(void* block, std::size_t bytes) {
    if (room() < rounded(bytes)) return refuse(block, bytes);
    held_ += rounded(bytes);
    Block*& first = free_[class_of(bytes)];
    first = ::new (block) Block{first};
  }
  // Frees all blocks, and keeps none from now on. The pool has no destructor.
  void close() {
    free_all();
    bytes_max_ = 0;
  }
  [[nodiscard]] std::size_t room() const { return bytes_max_ - held_; }

 private:
  static constexpr std::size_t kNoClass = kBlockBytesMax;

  struct Block {
    Block* next;
  };
  // The sizes that glibc's malloc() hands out without waste.
  [[nodiscard]] static constexpr std::size_t class_of(std::size_t bytes) {
    return (bytes + 7) / 16;
  }
  [[nodiscard]] static constexpr std::size_t rounded(std::size_t bytes) {
    return class_of(bytes) * 16 + 8;
  }

  void refuse(void* block, std::size_t bytes) {
    refused_class_ = class_of(bytes);
    ::operator delete(block);
  }
  // If the pool lacks a size that it had no room for, other sizes fill it, and would do so for
  // good.
  [[nodiscard, gnu::noinline]] void* make(std::size_t bytes) {
    if (refused_class_ == class_of(bytes) && held_ > bytes_max_ / 2) free_all();
    return ::operator new(rounded(bytes));
  }
  void free_all() {
    for (Block*& first : free_) {
      while (first != nullptr) ::operator delete(std::exchange(first, first->next));
    }
    held_ = 0;
    refused_class_ = kNoClass;
  }

  std::array<Block*, (kBlockBytesMax + 7) / 16 + 1> free_ = {};
  std::size_t bytes_max_;
  std::size_t held_ = 0;
  std::size_t refused_class_ = kNoClass;
};

}  // namespace synod
