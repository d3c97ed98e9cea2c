// All memory of a Lua interpreter. Equal requests get equal addresses, as far as Lua can tell.
#pragma once

#include <string>

#include "store/resp/text.hpp"

namespace store::scripts {

inline constexpr std::size_t kHeapBytes = 128u << 20;
// From version 2 on, a script may use as much as --max-memory, between these two.
inline constexpr std::size_t kHeapBytesMax = 512u << 20;

class Heap {
 public:
  Heap();
  Heap(const Heap&) = delete;
  ~Heap();

  // Like realloc, but frees nothing. Throws an Error if the heap is full.
  [[nodiscard]] void* resize(void* block, std::size_t old_bytes, std::size_t bytes);
  [[nodiscard]] const void* end() const { return begin_ + used_; }

  // A copy has pointers into this heap, and fits no other.
  [[nodiscard]] std::string copy() const { return {begin_, used_}; }
  // From now on, the heap is full at `bytes_max`.
  void restore(Text copy, std::size_t bytes_max = kHeapBytes);
  [[nodiscard]] std::size_t bytes_max() const { return bytes_max_; }
  // Forgets all blocks, and returns the memory of a large heap to the system.
  void clear();

 private:
  char* begin_;
  std::size_t used_ = 0;
  std::size_t bytes_max_ = kHeapBytes;
};

}  // namespace store::scripts
