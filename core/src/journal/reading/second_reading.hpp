// Reads the records of a journal once more, while its node runs (Storage::rewind_records()).
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <synod/file_system.hpp>
#include <synod/storage.hpp>

#include "journal/reading/record_reader.hpp"
#include "journal/scan.hpp"

namespace synod::journal_format {

// Changes no file. A write that is under way looks like a torn one, so it ends the chain. Damage
// may end the records early: the caller must check what they lead to.
class SecondReading : public std::enable_shared_from_this<SecondReading> {
 public:
  // `files` must outlive it. `snapshot` is the round of the newest one.
  SecondReading(FileSystem& files, Owner owner, RoundNum snapshot)
      : files_(files), scan_(owner, {.keeps_records = false}), snapshot_(snapshot) {}

  // As RecordReader::read(). `done` is dropped if this object is gone.
  void read(RecordPartDone done);

 private:
  void scan_segments(RecordPartDone done);
  void scan_window(std::uint64_t offset, std::uint64_t size_min, RecordPartDone done);

  FileSystem& files_;
  Scan scan_;
  RoundNum snapshot_;
  std::vector<std::uint64_t> segments_;  // Those that are left, the next one last.
  std::shared_ptr<RecordReader> reader_;
};

}  // namespace synod::journal_format
