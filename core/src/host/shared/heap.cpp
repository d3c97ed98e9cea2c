#include <synod/heap.hpp>

#include <atomic>
#include <cstddef>
#include <cstdlib>

namespace synod {

// At first, glibc returns all free memory above 128 KiB at the end of its heap to the system. Once
// a program has freed a larger block, glibc keeps up to twice that size: see the dynamic threshold
// in mallopt(3).
void keep_heap_warm() {
  constexpr std::size_t kLargeBytes = 16u << 20;
  static std::atomic_flag is_done;
  if (is_done.test_and_set()) return;
  // NOLINTBEGIN(cppcoreguidelines-no-malloc): the block is for this allocator, whatever `new` uses.
  void* volatile const block = std::malloc(kLargeBytes);
  std::free(block);
  // NOLINTEND(cppcoreguidelines-no-malloc)
}

}  // namespace synod
