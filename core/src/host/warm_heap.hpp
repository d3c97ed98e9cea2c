// Hints that spare the heap page faults.
#pragma once

#include <sys/mman.h>
#include <unistd.h>

#include <atomic>
#include <cstddef>
#include <cstdlib>
#include <memory>

namespace synod {

// A node frees old entries and allocates new ones in bursts of megabytes. At first, glibc returns
// all free memory above 128 KiB at the end of its heap to the system, so each new entry causes page
// faults. Once a program has freed a larger block, glibc keeps up to twice that size: see the
// dynamic threshold in mallopt(3). This has no effect if the program sets thresholds of its own.
inline void keep_heap_warm() {
  constexpr std::size_t kBlockBytes = 16u << 20;
  static std::atomic_flag is_done;
  if (is_done.test_and_set()) return;
  // NOLINTBEGIN(cppcoreguidelines-no-malloc): the block is for this allocator, whatever `new` uses.
  void* volatile const block = std::malloc(kBlockBytes);
  std::free(block);
  // NOLINTEND(cppcoreguidelines-no-malloc)
}

// Asks for huge pages where this thread's next allocations will probably lie. It touches no memory.
// It has an effect only after keep_heap_warm(), and where the system gives huge pages on request.
inline void ask_for_huge_pages(std::size_t bytes) {
  const auto page = static_cast<std::size_t>(sysconf(_SC_PAGESIZE));
  // NOLINTBEGIN(cppcoreguidelines-no-malloc): as above.
  void* const block = std::malloc(bytes);
  void* first = block;
  if (block != nullptr && std::align(page, page, first, bytes) != nullptr) {
    (void)madvise(first, bytes / page * page, MADV_HUGEPAGE);
  }
  std::free(block);
  // NOLINTEND(cppcoreguidelines-no-malloc)
}

}  // namespace synod
