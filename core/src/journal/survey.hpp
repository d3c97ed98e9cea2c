// Reads the directory of a journal and checks it, without changing any file.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/file_system.hpp>
#include <synod/journal.hpp>

#include "journal/mark_file.hpp"
#include "journal/reading/careful_reader.hpp"
#include "journal/reading/loss_finder.hpp"
#include "journal/scan.hpp"
#include "journal/segments.hpp"
#include "journal/snapshot_files.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {

// The parts of a journal. A start tells them which files exist.
struct JournalParts {
  FileSystem& files;
  Owner owner;
  std::shared_ptr<Segments> segments;
  std::shared_ptr<MarkFile> mark;
  std::shared_ptr<SnapshotFiles> snapshots;
  bool has_custodian = false;  // A start then leaves the old segments to the journal.
  std::shared_ptr<LossFinder> loss_finder = nullptr;  // Without one, the mark's summary tells.
};

class Survey {
 public:
  // The journal is damaged or a copy, so the node must not vote with it.
  struct Defect {
    std::string set;  // As in set_aside.hpp.
    std::string why;
  };

  Survey(const JournalParts& parts, Copies copies, ScanOptions options)
      : careful(std::make_shared<CarefulReader>(parts.files, CarefulReader::kBytesMaxOfStart)),
        scan(parts.owner, options),
        parts_(parts),
        copies_(copies) {}

  // Fails if the directory belongs to another process, node or release, or cannot be read. A defect
  // is no failure. `done` must keep the survey alive.
  void run(FileSystem::Done done);

  // Requires: there is a loss.
  [[nodiscard]] std::string explain_loss() const;

  // The results.
  std::shared_ptr<CarefulReader> careful;  // It knows the unreadable sectors.
  std::vector<std::string> names;  // Sorted. Their numbers have a fixed width, so they ascend.
  Scan scan;
  std::optional<SavedSnapshot> snapshot;  // The newest sound one that the records can follow.
  std::optional<Defect> defect;
  std::optional<KnownLoss> loss;  // Never with a defect.

 private:
  void read_files(FileSystem::Done done);
  void read_note(FileSystem::Done done);
  void read_mark(FileSystem::Done done);
  void read_segment(std::uint64_t sequence, std::uint64_t offset, std::uint64_t size_min,
                    FileSystem::Done done);
  void check_segments(FileSystem::Done done);
  void find_snapshot(std::size_t count, FileSystem::Done done);
  void check_loss(FileSystem::Done done);
  void found_damage(std::string why);

  const JournalParts& parts_;
  const Copies copies_;
};

}  // namespace synod::journal_format
