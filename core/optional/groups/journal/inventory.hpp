// The files that list the live items of all groups, so that a start can tell what a hole has held.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <absl/container/btree_set.h>

#include <synod/file_system.hpp>
#include <synod/storage.hpp>

#include "groups/journal/listing.hpp"
#include "journal/reading/loss_finder.hpp"

namespace synod::groups::shared_format {

// A file begins with a block of all groups, and each update appends those that have changed. Each
// process begins a file of its own, and another one when that has grown, or has failed.
//
// Nothing waits for an update, and no failure is reported. A block names its batch by its checksum,
// so an old or a short inventory is still true, and at worst does not reach to the end of a hole.
class Inventory : public std::enable_shared_from_this<Inventory> {
 public:
  // A file may grow to twice its first block, and by `slack_bytes` more.
  Inventory(FileSystem& files, std::uint64_t slack_bytes)
      : files_(files), slack_bytes_(slack_bytes) {}

  void find_in(const std::vector<std::string>& names);
  void note_change(std::uint64_t group) { changed_.insert(group); }
  // Does nothing if the file has this moment. It queues all operations at once, so that they can
  // outlive this object.
  void update(const Moment& moment, const GroupTable& table);
  // About the free space that it may need: for its file to grow, and for the next one.
  [[nodiscard]] std::uint64_t bytes_wanted() const { return 2 * first_block_bytes_ + slack_bytes_; }

  // False if this process has no file to check.
  [[nodiscard]] bool begin_scrub();
  [[nodiscard]] bool is_scrubbing() const { return visit_.has_value(); }
  // Checks the next part. After damage, the next update begins a new file. Requires:
  // is_scrubbing().
  void scrub(std::uint64_t bytes_max, ScrubDone done);

 private:
  // The first bytes of a file.
  struct Extent {
    std::uint64_t file = 0;  // 0: there is none.
    std::uint64_t bytes = 0;
    std::uint32_t checksum = 0;
  };
  struct Visit {
    Extent expected;
    Extent found = {};
  };

  void begin_file();
  void on_written(const Extent& extent, bool is_first, const absl::Status& status);
  void remove_before(std::uint64_t file);
  [[nodiscard]] Scrubbed on_scrub_read(const absl::StatusOr<Bytes>& read);

  FileSystem& files_;
  const std::uint64_t slack_bytes_;
  std::set<std::uint64_t> existing_;  // The numbers of the files.
  std::uint64_t last_file_ = 0;
  absl::btree_set<std::uint64_t> changed_;
  Extent queued_;  // Of the file that takes the next block.
  Extent durable_;
  std::uint64_t first_block_bytes_ = 0;
  std::uint32_t block_checksum_ = 0;  // Of the last block,
  journal_format::ChainLink link_;    // and its batch.
  std::optional<Visit> visit_;
};

// Looks for an inventory that reaches to the end of the last hole.
class InventorySearch final : public journal_format::LossFinder {
 public:
  void find(const journal_format::Scan& scan, const std::vector<std::string>& names,
            journal_format::CarefulReader& reader, Done done) override;

  std::optional<Listing> listing;
  std::size_t listed_records = 0;  // So many of the scan's records came before its moment.

 private:
  void try_newest(const journal_format::Scan& scan, std::set<std::uint64_t> files,
                  journal_format::CarefulReader& reader, Done done);
  void take(const journal_format::Scan& scan, std::span<const std::byte> file);
};

}  // namespace synod::groups::shared_format
