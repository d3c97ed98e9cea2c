// Walks through the files of a running journal, and reads them from the disk.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>

#include <absl/functional/any_invocable.h>

#include <synod/file_system.hpp>
#include <synod/storage.hpp>

#include "journal/scrub/file_checks.hpp"
#include "journal/segments.hpp"
#include "journal/snapshot_files.hpp"

namespace synod::journal_format {

// A pass checks the mark, the segments from the last to the first, and the newest snapshot. It goes
// backwards because only a segment's header says where the segment before it ends.
//
// The journal goes on writing meanwhile, so a read counts only if the journal still needs the file
// afterwards and has not replaced it. After damage the pass ends, and the next one begins when the
// damaged file is replaced.
class Scrub : public std::enable_shared_from_this<Scrub> {
 public:
  // Writes both slots of the mark anew. `needs_file`: in a new file.
  using RepairMark = absl::AnyInvocable<void(bool needs_file)>;

  // The references belong to the journal, which must be the only owner of this object.
  Scrub(FileSystem& files, Owner owner, const Tail& tail, const Segments& segments,
        const SnapshotFiles& snapshots, RepairMark repair_mark)
      : files_(files),
        owner_(owner),
        tail_(tail),
        segments_(segments),
        snapshots_(snapshots),
        repair_mark_(std::move(repair_mark)) {}

  // As Storage::scrub(). Requires: `bytes_max` is at least kMarkFileBytes.
  void step(std::uint64_t bytes_max, ScrubDone done);

  // The journal calls these around each write that changes a file under its name: to the mark, and
  // of a snapshot's last part. `is_whole`: the file is now as the journal meant it to be.
  void begin_change(const std::string& name);
  void end_change(const std::string& name, bool is_whole);
  // Another reader has found this file damaged.
  void note_damage(const std::string& name, const std::string& text);
  // The disk must have a mark of this batch, or of a later one.
  void marked(std::uint64_t batch) { marked_ = batch; }

 private:
  struct Visit {
    std::string name;
    std::variant<MarkCheck, SegmentCheck, SnapshotCheck> check;
    std::uint64_t offset = 0;
    bool is_overtaken = false;  // The journal has changed the file since the visit began.
  };
  struct Damage {
    std::string name;
    std::string text;
  };

  void visit_mark();
  void visit_segment(std::uint64_t sequence_max, ChainLink last);
  void visit_snapshot();
  void visit_next();
  [[nodiscard]] bool is_needed(const std::string& name) const;
  [[nodiscard]] bool may_check(const std::string& name) const;
  [[nodiscard]] Scrubbed on_read(const absl::StatusOr<Bytes>& read, std::uint64_t wanted);
  void answer_later(ScrubDone done);

  FileSystem& files_;
  Owner owner_;
  const Tail& tail_;
  const Segments& segments_;
  const SnapshotFiles& snapshots_;
  RepairMark repair_mark_;
  std::optional<Visit> visit_;  // Empty between two passes.
  std::optional<Damage> damage_;
  std::set<std::string> changing_;
  std::uint64_t marked_ = 0;
};

}  // namespace synod::journal_format
