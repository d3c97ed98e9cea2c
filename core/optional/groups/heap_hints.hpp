// Prepares the heap for thousands of nodes.
#pragma once

#include <cstdint>

#include "host/job_pool.hpp"

namespace synod::groups {

// Each frame reaches another of thousands of nodes, so with small pages nearly each one misses the
// processor's cache of addresses. And a machine that restarts would spend a quarter of its time
// waiting for the system to clear new pages. So this asks for huge pages where the next nodes will
// probably lie, and has another thread fetch them if those nodes are sure to come.
class HeapHints {
 public:
  static constexpr std::uint64_t kNodesPerHint = 256;

  // So many nodes will be made soon.
  void expect(std::uint64_t nodes);
  void note_node();
  // The hints whose pages it has asked for in advance.
  [[nodiscard]] std::uint64_t fetched() const { return fetched_; }

 private:
  void hint();

  std::uint64_t made_ = 0;
  std::uint64_t expected_ = 0;
  std::uint64_t fetched_ = 0;
  JobPool pool_{{.jobs_max = 1, .threads_max = 2}};  // With two, an idle thread ends.
};

}  // namespace synod::groups
