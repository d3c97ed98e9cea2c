// Asks the system to back glibc's main heap with huge pages. The keys lie there, scattered, so with
// small pages nearly every command waits for the translation of their addresses.
#pragma once

#include <cstdint>

namespace store {

// It is only a hint, and has no effect with another allocator. A process needs one.
class HugePages {
 public:
  // Makes the heap grow in large steps.
  HugePages();

  // Each new part of the heap needs the hint, which works at once only where no page has been
  // touched yet. So call this often. It costs nothing unless the heap's end has moved.
  void follow_heap();

 private:
  std::uintptr_t begin_;
  std::uintptr_t end_;  // Of the heap, at the last call.
};

}  // namespace store
