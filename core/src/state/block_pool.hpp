// Small blocks of memory that one thread has freed, for its next payloads.
#pragma once

#include <array>
#include <cstddef>
#include <new>
#include <utility>

namespace synod {

// A node frees the payloads of a whole batch at once, and then makes as many. The allocator's own
// cache holds only a few. A block may return to another pool than the one that it came from.
class BlockPool {
 public:
  static constexpr std::size_t kBlockBytesMax = 1024;

  constexpr explicit BlockPool(std::size_t bytes_max) : room_(bytes_max) {}

  // Both require a size from 1 to kBlockBytesMax.
  [[nodiscard]] void* take(std::size_t bytes) {
    Block*& first = free_[class_of(bytes)];
    if (first == nullptr) return ::operator new(rounded(bytes));
    room_ += rounded(bytes);
    return std::exchange(first, first->next);
  }
  void give(void* block, std::size_t bytes) {
    if (room_ < rounded(bytes)) return ::operator delete(block);
    room_ -= rounded(bytes);
    Block*& first = free_[class_of(bytes)];
    first = ::new (block) Block{first};
  }
  // Frees all blocks, and keeps none from now on. The pool has no destructor.
  void close() {
    for (Block*& first : free_) {
      while (first != nullptr) ::operator delete(std::exchange(first, first->next));
    }
    room_ = 0;
  }
  [[nodiscard]] std::size_t room() const { return room_; }

 private:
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

  std::array<Block*, (kBlockBytesMax + 7) / 16 + 1> free_ = {};
  std::size_t room_;
};

}  // namespace synod
