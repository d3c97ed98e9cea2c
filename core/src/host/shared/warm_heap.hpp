// Hints that spare the heap page faults.
#pragma once

#include <sys/auxv.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <span>

namespace synod {

// Asks for huge pages where this thread's next allocations will probably lie, and returns these
// addresses. It touches no memory. It has an effect only after keep_heap_warm(), and where the
// system gives huge pages on request.
inline std::span<std::byte> ask_for_huge_pages(std::size_t bytes) {
  const auto page = static_cast<std::size_t>(sysconf(_SC_PAGESIZE));
  // NOLINTBEGIN(cppcoreguidelines-no-malloc): the block is for this allocator, whatever `new` uses.
  void* const block = std::malloc(bytes);
  void* first = block;
  std::span<std::byte> pages;
  if (block != nullptr && std::align(page, page, first, bytes) != nullptr) {
    pages = {static_cast<std::byte*>(first), bytes / page * page};
    (void)madvise(first, pages.size(), MADV_HUGEPAGE);
  }
  std::free(block);
  // NOLINTEND(cppcoreguidelines-no-malloc)
  return pages;
}

// That heap follows the program's own image. Mappings lie above it, or below the image.
[[nodiscard]] inline bool is_in_main_heap(std::span<const std::byte> pages) {
  const auto first = std::bit_cast<std::uintptr_t>(pages.data());
  return first > getauxval(AT_PHDR) &&
         first + pages.size() <= std::bit_cast<std::uintptr_t>(sbrk(0));
}

inline constexpr int kPopulateWrite = 23;  // MADV_POPULATE_WRITE, which glibc names from 2.35 on.

// Makes the pages resident, and changes no byte. Other threads may use them meanwhile. Does nothing
// before Linux 5.14. Requires: `pages` begins at a page.
inline void fetch_pages(std::span<std::byte> pages) {
  constexpr std::size_t kPieceBytes = 2u << 20;  // The heap cannot grow during a call.
  for (std::size_t at = 0; at < pages.size(); at += kPieceBytes) {
    if (madvise(&pages[at], std::min(kPieceBytes, pages.size() - at), kPopulateWrite) != 0) return;
  }
}

}  // namespace synod
