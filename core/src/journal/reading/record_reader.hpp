// Reads the records of a chain from the disk, in order and a part at a time.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <synod/file_system.hpp>
#include <synod/storage.hpp>

#include "journal/reading/careful_reader.hpp"
#include "journal/reading/chain.hpp"
#include "journal/reading/segment_window.hpp"

namespace synod::journal_format {

// A part has whole batches: those of one window, or one larger batch. Between two parts the reader
// holds no bytes of the journal.
class RecordReader : public std::enable_shared_from_this<RecordReader> {
 public:
  // The last part ends with `closing`. `files` must outlive the reader. Requires: !chain.empty().
  // With the reader that has found the chain, it need not find the unreadable sectors again.
  RecordReader(FileSystem& files, const Chain& chain, std::vector<Record> closing,
               std::shared_ptr<CarefulReader> careful = nullptr);

  // One call at a time, and none after the last part. DataLoss: the disk no longer returns the
  // chain's batches.
  void read(RecordPartDone done) { read(0, std::move(done)); }

 private:
  void read(std::uint64_t size_min, RecordPartDone done);
  // Takes whole batches of the first stretch, and returns 0. If not even one fits, returns its
  // size.
  absl::StatusOr<std::uint64_t> take(SegmentWindow window, RecordPart& part);

  FileSystem& files_;
  std::shared_ptr<CarefulReader> careful_;  // A window may reach into a hole.
  std::deque<Stretch> stretches_;           // What is left to read.
  std::deque<std::uint64_t> holes_;
  std::vector<Record> closing_;
  std::optional<std::uint32_t> checksum_;  // Of the last batch that was read of this stretch.
};

}  // namespace synod::journal_format
