// Writes a memory from elsewhere into a group's storage.
#pragma once

#include <memory>

#include "groups/backup/host_parts.hpp"
#include "protocol/members/salvage.hpp"

namespace synod::groups {

class StorageFiller final : public std::enable_shared_from_this<StorageFiller> {
 public:
  // `storages` have started, and outlive this object.
  StorageFiller(HostParts host, GroupStorages& storages, protocol::Salvage::Memory memory);

  // Requires: the group has neither a storage nor a node here. The storage is closed before the
  // call of `done`. After an error, a part of the memory may be there.
  void fill(GroupId group, Reply<absl::Status> done);

 private:
  [[nodiscard]] Reply<absl::Status> then(void (StorageFiller::*method)());
  void write_records();
  void save_snapshot();
  void succeed() { end(absl::OkStatus()); }
  void end(const absl::Status& status);

  HostParts host_;
  GroupStorages& storages_;
  AsioRuntime runtime_;
  SnapshotPtr snapshot_;
  WriteBatch batch_;
  std::unique_ptr<Storage> storage_;
  Reply<absl::Status> done_;
};

}  // namespace synod::groups
