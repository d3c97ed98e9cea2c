// Lets the allocator reuse the memory of large entries.
#pragma once

#include <cstddef>
#include <cstdlib>

namespace synod {

// A node frees old entries and allocates new ones in bursts of megabytes. At first, glibc returns
// all free memory above 128 KiB at the end of its heap to the system, so each new entry causes page
// faults. Once a program has freed a larger block, glibc keeps up to twice that size: see the
// dynamic threshold in mallopt(3). This has no effect if the program sets thresholds of its own.
inline void keep_heap_warm() {
  constexpr std::size_t kBlockBytes = 16u << 20;
  // NOLINTBEGIN(cppcoreguidelines-no-malloc): the block is for this allocator, whatever `new` uses.
  void* volatile const block = std::malloc(kBlockBytes);
  std::free(block);
  // NOLINTEND(cppcoreguidelines-no-malloc)
}

}  // namespace synod
