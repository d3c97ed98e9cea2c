// Reads the parts of snapshots that the replica asks for.
#pragma once

#include <vector>

#include <synod/detail/lifetime.hpp>
#include <synod/storage.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/storage_driver.hpp"

namespace synod {

// Steps the replica with the bytes or the error. A read that lacks a resource is made again later,
// with one warning until a read ends in another way.
class SnapshotReads {
 public:
  SnapshotReads(const RunnerShared& shared, StorageDriver& driver, Storage& storage)
      : shared_(shared), driver_(driver), storage_(storage) {}
  SnapshotReads(const SnapshotReads&) = delete;
  SnapshotReads& operator=(const SnapshotReads&) = delete;

  void start(const protocol::SnapshotRead& read);
  [[nodiscard]] Timestamp deadline() const { return read_again_; }
  void run_timers();

 private:
  void on_read(protocol::SnapshotRead read, const absl::StatusOr<Payload>& bytes);

  const RunnerShared& shared_;
  StorageDriver& driver_;
  Storage& storage_;
  Lifetime lifetime_;
  Timestamp read_again_ = Timestamp::max();
  std::vector<protocol::SnapshotRead> postponed_;  // They found no file descriptor, for instance.
  bool has_warned_ = false;
};

}  // namespace synod
