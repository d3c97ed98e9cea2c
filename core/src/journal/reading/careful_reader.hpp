// Reads the files of a journal that is not running, and goes on behind unreadable sectors.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <synod/file_system.hpp>

#include "journal/scan.hpp"

namespace synod::journal_format {

// It returns junk in the place of such a sector, so that to its callers this is damage like any
// other. Zeros would pass for the clean end of a journal.
//
// A disk that fails as a whole, or for a moment, has damaged nothing. So a sector counts only after
// several failures, between which the disk has returned another sector, the *witness*. Without a
// witness the read fails.
//
// It remembers the sectors by the file's name, so use it for one start or one command.
class CarefulReader : public std::enable_shared_from_this<CarefulReader> {
 public:
  static constexpr std::byte kJunk{0xee};
  // Each failure may take the disk seconds. A tool tries longer, because it may be the last resort.
  static constexpr std::uint64_t kBytesMaxOfStart = 1u << 20;
  static constexpr std::uint64_t kBytesMaxOfTool = 64u << 20;

  // `files` must outlive it. Reads fail once more than `unreadable_bytes_max` are unreadable.
  CarefulReader(FileSystem& files, std::uint64_t unreadable_bytes_max)
      : files_(files), unreadable_bytes_max_(unreadable_bytes_max) {}

  // As in FileSystem. If the last sector is unreadable, the file seems to end with that sector.
  void read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                 FileSystem::ReadDone done);
  void read(const std::string& name, FileSystem::ReadDone done) {
    read_part(name, 0, ~std::uint64_t{0}, std::move(done));
  }

  [[nodiscard]] bool has_met_unreadable(const std::string& name) const {
    return unreadable_.contains(name);
  }
  // One for each run of unreadable sectors so far.
  [[nodiscard]] std::vector<Problem> problems() const;
  // A sentence that names the first few of them; empty if there is none.
  [[nodiscard]] std::string explain() const;

 private:
  class Detour;

  FileSystem& files_;
  std::uint64_t unreadable_bytes_max_;
  std::uint64_t unreadable_bytes_ = 0;
  std::map<std::string, std::set<std::uint64_t>> unreadable_;  // The numbers of the sectors.
};

}  // namespace synod::journal_format
