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

// As back_at_machine().
template <class Result, class Work>
[[nodiscard]] Reply<Result> back_at_host(const HostParts& host, std::weak_ptr<void> owner,
                                         Work work) {
  return back_at_machine<Result>(host.environment, std::move(owner), std::move(work));
}

// A storage for a StorageFiller. `runtime` is on the host's strand, and outlives the storage.
[[nodiscard]] inline absl::StatusOr<std::unique_ptr<Storage>> storage_to_fill(
    const HostParts& host, GroupStorages& storages, GroupId group, AsioRuntime& runtime) {
  const NodeOptions& own = host.workshop.inherited();
  const HostContext context{host.strand, runtime,       own.id, ClusterId::of(own.cluster),
                            own.limits,  own.write_path};
  return storages.of(group, /*is_founded=*/false)(context);
}

}  // namespace synod::groups
