// The snapshots of a journal. They are written and read in parts, so that batches go between them.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <vector>

#include <synod/file_system.hpp>
#include <synod/storage.hpp>

#include "journal/format.hpp"
#include "journal/reading/careful_reader.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {

// The checksum of a snapshot up to the end of each block. The file has only the last one; with the
// others the journal verifies a part that it reads.
class BlockChecksums {
 public:
  static constexpr std::uint64_t kBlockBytes = 16u << 10;

  void add(std::span<const std::byte> bytes);
  [[nodiscard]] std::uint64_t size() const { return size_; }
  // Requires: `offset` is the start of a block, or size().
  [[nodiscard]] std::uint32_t before(std::uint64_t offset) const {
    return checksums_[(offset + kBlockBytes - 1) / kBlockBytes];
  }

 private:
  std::vector<std::uint32_t> checksums_ = {0};
  std::uint64_t size_ = 0;
};

// A file gets a snapshot's name only when it is whole and synced.
class SnapshotFiles : public std::enable_shared_from_this<SnapshotFiles> {
 public:
  // The outer error is that of a read, the inner one that of check_snapshot().
  using Verified = absl::AnyInvocable<void(absl::Status, absl::StatusOr<SavedSnapshot>)>;

  SnapshotFiles(FileSystem& files, Owner owner) : files_(files), owner_(owner) {}

  // Reads the whole file of an earlier start, which `reader` knows by `name`. If it is sound, it
  // counts as saved.
  void verify(RoundNum round, Incarnation memory, std::shared_ptr<CarefulReader> reader,
              std::string name, Verified done);
  // These three are those of Storage. A whole file gets its name after `before_naming`, if any.
  void save(const SnapshotPart& part, Incarnation memory, Step before_naming, WriteDone done);
  void read(const SnapshotRange& range, SnapshotReadDone done);
  void hold(const std::set<RoundNum>& rounds) { held_ = rounds; }
  // Forgets the snapshots before `round`, except the held ones. The caller removes their files.
  [[nodiscard]] std::vector<RoundNum> forget_before(RoundNum round);

  // 0 if there is none.
  [[nodiscard]] RoundNum newest() const {
    return saved_.empty() ? RoundNum(0) : saved_.rbegin()->first;
  }
  [[nodiscard]] std::uint64_t unfinished_bytes() const { return unfinished_.size(); }

 private:
  struct Verification;
  void verify_next(std::shared_ptr<Verification> verification);

  FileSystem& files_;
  Owner owner_;
  std::map<RoundNum, BlockChecksums> saved_;
  BlockChecksums unfinished_;
  std::set<RoundNum> held_;
};

}  // namespace synod::journal_format
