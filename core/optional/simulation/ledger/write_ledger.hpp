// The simulator's own record of what one node's journal has written where.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/record.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

// Bytes that were written to one place of a file.
struct Extent {
  std::uint64_t offset = 0;
  Bytes bytes;

  // Whether the file still has the first `count` of them.
  [[nodiscard]] bool is_in(const Bytes& content, std::size_t count = std::dynamic_extent) const;
};

using SharedRecords = std::shared_ptr<const std::vector<Record>>;

struct WrittenBatch {
  enum class Kind : std::uint8_t { kPlain, kCheckpoint, kCheckpointBeforeItsSnapshot };

  Extent extent;  // With its header and its padding.
  Kind kind = Kind::kPlain;
  std::uint64_t number = 0;
  Incarnation incarnation;
  RoundNum snapshot;  // The round that a checkpoint rests on.
  std::uint32_t body_checksum = 0;
  SharedRecords records;  // Never null.
  bool is_synced = false;
};

// One write to a slot of the mark.
struct WrittenMark {
  Extent extent;  // Up to the end of the summary.
  std::uint64_t number = 0;
  bool is_closed = false;
};

struct WrittenFile {
  Extent head;  // The header of a segment, or a whole snapshot.
  std::vector<WrittenBatch> batches;
  std::vector<WrittenMark> marks;  // For each slot, the last synced write and all later ones.
  std::vector<Extent> strays;      // A fault has brought them here from an earlier journal.
};

// It takes a few fields from the written headers, at the offsets of docs/formats/journal.md, and
// uses none of the journal's readers. So a mistake of theirs cannot decide which faults strike.
class WriteLedger {
 public:
  // `records` are those of a batch. Null: a start writes an earlier batch again, or an empty one.
  void note_write(const std::string& name, std::uint64_t offset, std::span<const std::byte> bytes,
                  SharedRecords records);
  // The last write to this place is durable.
  void note_sync(const std::string& name, std::uint64_t offset);
  void note_snapshot(const std::string& name, Bytes content);
  void note_stray(const std::string& name, Extent stray);
  void note_rename(const std::string& from, const std::string& to);
  void note_removal(const std::string& name) { files_.erase(name); }
  // Forgets all files but these.
  void keep_only(const std::vector<std::string>& names);

  // The result is empty if the node has not written this file, as with a copy.
  [[nodiscard]] const WrittenFile& file(const std::string& name) const;

 private:
  void note_segment_write(WrittenFile& segment, std::uint64_t offset,
                          std::span<const std::byte> bytes, SharedRecords records);
  [[nodiscard]] SharedRecords records_repeated_by(const WrittenBatch& again) const;

  std::map<std::string, WrittenFile> files_;
};

}  // namespace synod::simulation
