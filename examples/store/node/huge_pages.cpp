#include "store/node/huge_pages.hpp"

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <utility>

namespace store {
namespace {

constexpr int kStepBytes = 32 << 20;

std::uintptr_t end_of_heap() { return reinterpret_cast<std::uintptr_t>(sbrk(0)); }

}  // namespace

HugePages::HugePages() : begin_(end_of_heap()), end_(begin_) {
#ifdef __GLIBC__
  // Any setting turns off glibc's own choice of the two thresholds: see mallopt(3).
  mallopt(M_TOP_PAD, kStepBytes);
  mallopt(M_MMAP_THRESHOLD, kStepBytes / 2);
  mallopt(M_TRIM_THRESHOLD, kStepBytes);
#endif
}

void HugePages::follow_heap() {
  const std::uintptr_t end = end_of_heap();
  if (std::exchange(end_, end) == end || end <= begin_) return;
  const std::uintptr_t first = begin_ - begin_ % static_cast<std::uintptr_t>(sysconf(_SC_PAGESIZE));
  // NOLINTNEXTLINE(performance-no-int-to-ptr): the heap is no object.
  (void)madvise(reinterpret_cast<void*>(first), end - first, MADV_HUGEPAGE);
}

}  // namespace store
