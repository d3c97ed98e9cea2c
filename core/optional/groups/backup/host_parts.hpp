// What backups and imports use of their host.
#pragma once

#include <memory>
#include <utility>

#include <synod/groups/detail/host_core.hpp>

#include "groups/machine/environment.hpp"
#include "groups/node_workshop.hpp"

namespace synod::groups {

class Machine;

// They outlive their users, which run on the strand of group 0.
struct HostParts {
  HostCore& core;
  Environment& environment;
  const NodeWorkshop& workshop;
  Strand strand;
  Machine& machine;
};

// A completion for any thread. It calls `work(result)` on the strand of group 0, later, if `owner`
// still lives.
template <class Result, class Work>
[[nodiscard]] Reply<Result> back_at_host(const HostParts& host, std::weak_ptr<void> owner,
                                         Work work) {
  return [post = host.environment.way_back(), owner = std::move(owner),
          work = std::move(work)](Result result) mutable {
    post([owner = std::move(owner), work = std::move(work), result = std::move(result)]() mutable {
      if (const std::shared_ptr<void> alive = owner.lock()) work(std::move(result));
    });
  };
}

}  // namespace synod::groups
