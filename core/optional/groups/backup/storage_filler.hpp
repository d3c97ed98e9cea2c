// Writes a memory from elsewhere into a group's storage.
#pragma once

#include <memory>

#include <synod/storage.hpp>

#include "groups/machine/environment.hpp"
#include "protocol/members/salvage.hpp"

namespace synod::groups {

class StorageFiller final : public std::enable_shared_from_this<StorageFiller> {
 public:
  // `environment` outlives this object.
  StorageFiller(Environment& environment, GroupId group, protocol::Salvage::Memory memory);
  ~StorageFiller() { close(); }
  StorageFiller(const StorageFiller&) = delete;
  StorageFiller& operator=(const StorageFiller&) = delete;

  // Requires: the storage is new, and its group has no node here. It is closed before the call of
  // `done`. After an error, a part of the memory may be there.
  void fill(absl::StatusOr<std::unique_ptr<Storage>> storage, Reply<absl::Status> done);

 private:
  [[nodiscard]] Reply<absl::Status> then(void (StorageFiller::*method)());
  void write_records();
  void save_snapshot();
  void succeed() { end(absl::OkStatus()); }
  void end(const absl::Status& status);
  void close();

  Environment& environment_;
  GroupId group_;
  SnapshotPtr snapshot_;
  WriteBatch batch_;
  std::unique_ptr<Storage> storage_;
  Reply<absl::Status> done_;
};

}  // namespace synod::groups
