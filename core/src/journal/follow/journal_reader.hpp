// Reads the log from a journal's segments, a piece at a time, while the journal goes on.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>

#include "journal/follow/kept_files.hpp"
#include "journal/follow/log_replay.hpp"
#include "journal/reading/segment_window.hpp"

namespace synod::follow {

// The segment that has caused a reader's failure, if that is damaged or cannot be read.
[[nodiscard]] std::optional<std::string> damaged_file(const absl::Status& failure);

// It takes only durable batches, and checks that each follows from the one before.
class JournalReader : public std::enable_shared_from_this<JournalReader> {
 public:
  using Done = absl::AnyInvocable<void()>;

  // `kept` must outlive the reader, and have the start's segment.
  JournalReader(const KeptFiles& kept, ReplayStart start, Selection selection);
  // This one needs no head. It fails where the verdicts of `known` end.
  JournalReader(const KeptFiles& kept, const Bookmark& from, const Stretches& known,
                Selection selection);

  // Whether read() has work. Only a new batch changes that from false to true.
  [[nodiscard]] bool may_read() const;
  // Reads one piece. Calls `done` later, unless the reader is gone. One call at a time. Requires:
  // may_read(), and the kept files are ready.
  void read(Done done);

  // DataLoss: the files lack the round after window().through(). Other errors may pass.
  [[nodiscard]] const absl::Status& failure() const { return failure_; }
  [[nodiscard]] const EntryWindow& window() const { return replay_->window(); }
  void drop_through(RoundNum round) { replay_->window().drop_through(round); }
  [[nodiscard]] const BatchPlace& next() const { return next_; }
  [[nodiscard]] LogReplay& replay() { return *replay_; }

 private:
  void read_head(Done done);
  void find_segment();
  void blame_segment();
  void take(journal_format::SegmentWindow window, std::uint64_t last_batch);
  [[nodiscard]] bool take(const journal_format::Sighting& found);

  const KeptFiles& kept_;
  Selection selection_;
  std::optional<LogReplay> replay_;  // Never empty.
  bool has_head_;
  BatchPlace next_;
  std::uint64_t batch_bytes_ = 0;  // The size of the next batch, if the last piece was too short.
  absl::Status failure_;
};

}  // namespace synod::follow
