// I22: a node keeps at most three snapshots, the records since the last one, and a constant.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include <synod/simulation/simulated_disk.hpp>
#include <synod/storage.hpp>

namespace synod::simulation {

// For one life of a node. Counts what the node asks its storage to keep, and compares that with the
// files. Each check returns what is wrong, or an empty text.
class SpaceWatch {
 public:
  SpaceWatch(const SimulatedDisk& disk, std::uint64_t segment_bytes)
      : disk_(disk), segment_bytes_(segment_bytes) {}

  [[nodiscard]] std::string check_start(const Loaded& loaded);
  void written(const WriteBatch& batch);
  // The write found no space, and may have left some of its bytes.
  void refused(const WriteBatch& batch);
  void saved(const SavedSnapshot& snapshot) { snapshot_ = snapshot; }
  // Both require an idle disk that works.
  [[nodiscard]] std::string check_files();
  // With `takes_stubs`, the size of the last snapshot excuses nothing.
  [[nodiscard]] std::string check_log(std::uint64_t snapshot_every_bytes,
                                      bool takes_stubs = false) const;

 private:
  // The batches from one checkpoint to the next.
  struct Stretch {
    RoundNum checkpoint;
    std::uint64_t bytes = 0;
    std::uint64_t entry_bytes = 0;
  };

  const SimulatedDisk& disk_;
  std::uint64_t segment_bytes_;
  SavedSnapshot snapshot_;
  std::uint64_t refused_bytes_ = 0;  // Of the largest attempt since the last write.
  // A start that lacks its snapshot keeps all earlier segments, even one that a power cut emptied.
  std::vector<std::string> kept_empty_segments_;
  std::deque<Stretch> stretches_ = {{}};
};

}  // namespace synod::simulation
