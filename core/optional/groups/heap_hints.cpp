#include "groups/heap_hints.hpp"

#include <memory>

#include <synod/heap.hpp>

#include "host/job_pool.hpp"
#include "host/shared/warm_heap.hpp"

namespace synod::groups {
namespace {

// The empty nodes of one hint take three quarters of it. The rest is the other thread's lead.
constexpr std::size_t kHintBytes = 15u << 20;

}  // namespace

PageFetcher fetcher_of_main_heap() {
  // With room for a second thread, an idle one ends.
  auto pool = std::make_unique<JobPool>(JobPool::Size{.jobs_max = 1, .threads_max = 2});
  return [pool = std::move(pool)](std::span<std::byte> pages) {
    if (!is_in_main_heap(pages)) return;
    pool->add([pages] { fetch_pages(pages); });
    (void)pool->staff();  // Without a thread, the nodes fetch their own pages.
  };
}

void HeapHints::expect(std::uint64_t nodes) {
  expected_ = made_ + nodes;
  if (nodes >= kNodesPerHint) hint();
}

void HeapHints::note_node() {
  if (++made_ % kNodesPerHint == 0) hint();
}

void HeapHints::hint() {
  keep_heap_warm();
  const std::span<std::byte> pages = ask_for_huge_pages(kHintBytes);
  if (made_ + kNodesPerHint <= expected_) fetch_(pages);
}

}  // namespace synod::groups
