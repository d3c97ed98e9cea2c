#include "groups/heap_hints.hpp"

#include <cstddef>
#include <span>

#include "host/warm_heap.hpp"

namespace synod::groups {
namespace {

// The empty nodes of one hint take three quarters of it. The rest is the other thread's lead.
constexpr std::size_t kHintBytes = 15u << 20;

}  // namespace

void HeapHints::expect(std::uint64_t nodes) {
  expected_ = made_ + nodes;
  if (nodes >= kNodesPerHint) hint();
}

void HeapHints::note_node() {
  if (++made_ % kNodesPerHint == 0) hint();
}

void HeapHints::hint() {
  const std::span<std::byte> pages = ask_for_huge_pages(kHintBytes);
  if (made_ + kNodesPerHint > expected_) return;
  ++fetched_;
  // Elsewhere the allocator may have given the addresses back, and they may be a file's by now.
  if (!is_in_main_heap(pages)) return;
  pool_.add([pages] { fetch_pages(pages); });
  (void)pool_.staff();  // Without a thread, the nodes fetch their own pages.
}

}  // namespace synod::groups
