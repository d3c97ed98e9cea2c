// File: memory_storage.hpp
//
// Keeps nothing when the process ends: for prototypes, and for clusters that accept the cost. A
// restarted node has a new memory, and does not vote until the cluster admits it.
#pragma once

#include <cstdint>

#include <synod/runtime.hpp>
#include <synod/storage.hpp>

namespace synod {

// Loads as kAbsent, completes every write at once (kWritten), and keeps only snapshots.
class MemoryStorage final : public Storage {
 public:
  // `runtime` must outlive it.
  explicit MemoryStorage(Runtime& runtime) : runtime_(runtime) {}

  void load(LoadDone done) override;
  [[nodiscard]] WriteStart write(const WriteBatch& batch, WriteDone done) override;
  void save(const SnapshotPart& part, WriteDone done) override;
  void read(const SnapshotRange& range, SnapshotReadDone done) override;
  void hold(const std::set<RoundNum>& rounds) override { snapshots_.hold(rounds); }
  [[nodiscard]] std::uint64_t size() const override { return 0; }

 private:
  Runtime& runtime_;
  MemorySnapshots snapshots_;
};

}  // namespace synod
