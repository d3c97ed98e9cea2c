// What other threads need to run work at a node. It may outlive the node.
#pragma once

#include <memory>
#include <utility>

#include <synod/runtime.hpp>

#include "host/shared/prefetcher.hpp"
#include "host/shared/quick_strand.hpp"

namespace synod {

struct NodeStrand {
  explicit NodeStrand(Strand on) : strand(std::move(on)) {}

  // Null unless `runtime` is an AsioRuntime.
  [[nodiscard]] static std::shared_ptr<NodeStrand> of(Runtime& runtime);

  const QuickStrand strand;
  Prefetcher prefetcher;
};

}  // namespace synod
