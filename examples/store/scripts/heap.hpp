// All memory of a Lua interpreter. Equal requests get equal addresses, as far as Lua can tell.
#pragma once

#include <string>

#include "store/resp/text.hpp"

namespace store::scripts {

inline constexpr std::size_t kHeapBytes = 128u << 20;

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
  void restore(Text copy);
  // Forgets all blocks, and returns the memory of a large heap to the system.
  void clear();

 private:
  char* begin_;
  std::size_t used_ = 0;
};

}  // namespace store::scripts
