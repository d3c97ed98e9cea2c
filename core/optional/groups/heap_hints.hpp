// Prepares the heap for thousands of nodes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include <absl/functional/any_invocable.h>

namespace synod::groups {

using PageFetcher = absl::AnyInvocable<void(std::span<std::byte> pages)>;

// Has a thread of its own make the pages resident. It leaves out all but the main heap, from which
// glibc serves the main thread: other addresses may have been given back, and be a file's by now.
[[nodiscard]] PageFetcher fetcher_of_main_heap();

// Each frame reaches another of thousands of nodes, so with small pages nearly each one misses the
// processor's cache of addresses. And a machine that restarts on one thread would spend a quarter
// of its time waiting for the system to clear new pages. So this asks for huge pages where the next
// nodes will probably lie, and fetches them if those nodes are expected. If they do not come, the
// pages of one hint are resident in vain.
class HeapHints {
 public:
  static constexpr std::uint64_t kNodesPerHint = 256;

  explicit HeapHints(PageFetcher fetch) : fetch_(std::move(fetch)) {}

  // So many nodes will be made soon.
  void expect(std::uint64_t nodes);
  void note_node();

 private:
  void hint();

  PageFetcher fetch_;
  std::uint64_t made_ = 0;
  std::uint64_t expected_ = 0;
};

}  // namespace synod::groups
