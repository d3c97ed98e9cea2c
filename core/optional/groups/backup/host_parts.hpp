// What backups and imports use of their host.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <synod/groups/detail/host_core.hpp>
#include <synod/status.hpp>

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

// For a failed read of the catalog. Its own text would pass for that of the group in trouble.
[[nodiscard]] inline absl::Status blaming_group_0(const absl::Status& read,
                                                  const std::string& way_out) {
  std::optional<AppendError> error = append_error(read);
  if (!error.has_value() || error->kind != AppendErrorKind::kDeadline) return read;
  error->detail = "this needs a quorum of group 0, the machines. Start more of them, or " +
                  way_out +
                  " (docs/how-to/groups-backups.md). `synod status` says what group 0 waits for";
  return to_status(*error);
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
