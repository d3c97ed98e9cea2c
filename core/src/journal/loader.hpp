// Opens a journal, and makes sure that the records it returns are durable.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/storage.hpp>

#include "journal/reading/record_reader.hpp"
#include "journal/survey.hpp"

namespace synod::journal_format {

// A checkpoint that is durable, and where.
struct WrittenCheckpoint {
  RoundNum round;  // Of its snapshot.
  std::uint64_t segment = 0;
  std::uint64_t batch = 0;
};

struct Opened {
  Loaded loaded;
  Tail tail;
  BatchHeader found_end;           // The last batch, before the start has written one of its own.
  std::uint16_t sector_bytes = 0;  // For new segments.
  std::vector<WrittenCheckpoint> checkpoints;  // Of the chain, in order.
  bool has_doubt_file = false;                 // It must go once a write is durable.
  Summary summary;
  std::shared_ptr<RecordReader> reader;      // With Loaded::has_more_records.
  std::vector<RoundNum> unusable_snapshots;  // They must go once another one is saved.
  std::vector<std::string> old_segments;     // For the custodian: the chain does not need them.
};

enum class Loading : std::uint8_t { kWhole, kInParts };

using OpenDone = absl::AnyInvocable<void(absl::StatusOr<Opened>)>;

// Surveys the directory, plans the file operations that it needs, and runs them in order. The node
// may crash between any two of them. Afterwards `parts` know the files that remain.
void open_journal(JournalParts parts, Copies copies, Loading loading, OpenDone done);

}  // namespace synod::journal_format
