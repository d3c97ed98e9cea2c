// File: backup.hpp
//
// A backup of a machine is one file, with the catalog and with each group that has a member on this
// machine. `synod recover` makes a new cluster from the backups of enough machines
// (docs/how-to/groups-backups.md).
#pragma once

#include <string>
#include <utility>

#include <synod/backup.hpp>
#include <synod/groups/host.hpp>

namespace synod::groups {

// Any thread may call it, and `done` runs on the strand of group 0. Backup::round is the catalog's.
// Each group is saved after a read with this `consistency`, so kStale makes a stale backup.
// Unavailable: a group could not be read or saved; the text names it, and the file that has the
// others. The call then removes no backup.
inline void back_up(const HostCorePtr& host, std::string directory, BackupOptions options,
                    HostCore::Done<absl::StatusOr<Backup>> done,
                    Consistency consistency = Consistency::kLinearizable) {
  host->back_up(std::move(directory), options, consistency, std::move(done));
}

// The same with a completion token: void(absl::StatusOr<Backup>). It ignores cancellations.
template <class Token>
auto async_back_up(Host& host, const std::string& directory, BackupOptions options,
                   Consistency consistency, Token&& token) {
  using Result = absl::StatusOr<Backup>;
  const auto start = [directory, options, consistency](auto handler, const HostCorePtr& core) {
    back_up(core, directory, options,
            bind_handler<Result>(std::move(handler), strand_of_host(core)), consistency);
  };
  return initiate<Result, Token>(
      token, InitiationAt<HostCorePtr, strand_of_host, decltype(start)>(host.host_core(), start));
}
template <class Token>
auto async_back_up(Host& host, const std::string& directory, BackupOptions options, Token&& token) {
  return async_back_up(host, directory, options, Consistency::kLinearizable,
                       std::forward<Token>(token));
}

}  // namespace synod::groups
