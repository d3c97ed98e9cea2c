#include "journal/survey.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include <synod/probe.hpp>
#include <synod/storage.hpp>
#include <synod/text.hpp>

#include "journal/copies.hpp"
#include "journal/set_aside.hpp"

namespace synod::journal_format {
namespace {

std::string list_problems(const Scan& scan) {
  std::string text;
  for (const Problem& problem : scan.problems()) text += "; " + describe(problem);
  return text;
}

std::string explain_damage(const Scan& scan) {
  return "the journal is damaged, and entries or votes are missing (it was durable up to batch " +
         std::to_string(scan.synced()) + ", and is sound up to batch " +
         std::to_string(scan.last()) + ")" + list_problems(scan);
}

std::string explain_lost_snapshot(RoundNum round) {
  return snapshot_name(round) + ", which the records need, is missing or damaged";
}

absl::Status refusal_by(std::string_view note) {
  if (note.starts_with(kRetiredNote))
    return absl::FailedPreconditionError(
        printable_text(std::string(note.substr(0, note.find('\n')))));
  return absl::FailedPreconditionError(
      "this node stopped earlier because its data contradicts that of another node; the file "
      "`violation` in its directory has the details. Stop all nodes, delete nothing, and follow "
      "docs/how-to/recover.md");
}

}  // namespace

void Survey::run(FileSystem::Done done) {
  parts_.files.lock([this, done = std::move(done)](const absl::Status& locked) mutable {
    if (!locked.ok()) return done(locked);
    parts_.files.list([this, done = std::move(done)](auto listed) mutable {
      if (!listed.ok()) return done(listed.status());
      names = *std::move(listed);
      std::ranges::sort(names);
      if (std::ranges::contains(names, kViolationName)) return read_note(std::move(done));
      read_files(std::move(done));
    });
  });
}

// The note forbids the start even if it cannot be read.
void Survey::read_note(FileSystem::Done done) {
  careful->read(std::string(kViolationName), [done = std::move(done)](const auto& note) mutable {
    const auto* const text = note.ok() ? reinterpret_cast<const char*>(note->data()) : nullptr;
    done(refusal_by({text, note.ok() ? note->size() : 0}));
  });
}

void Survey::read_files(FileSystem::Done done) {
  static_assert(kMarkName < "segment-", "the scan needs the mark before the segments");
  std::vector<Step> steps;
  for (const std::string& name : names) {
    if (name == kMarkName) steps.push_back(std::bind_front(&Survey::read_mark, this));
    if (const auto sequence = segment_sequence(name)) {
      steps.push_back(std::bind_front(&Survey::read_segment, this, *sequence, 0, 0));
    }
  }
  steps.push_back(std::bind_front(&Survey::check_segments, this));
  steps.push_back(std::bind_front(&Survey::find_snapshot, this, names.size()));
  steps.push_back(std::bind_front(&Survey::check_loss, this));
  run_in_turn(std::move(steps), std::move(done));
}

void Survey::read_mark(FileSystem::Done done) {
  const std::string name(kMarkName);
  careful->read(name, [this, name, done = std::move(done)](const auto& content) mutable {
    if (!content.ok()) return done(content.status());
    parts_.segments->add_file(name, content->size());
    scan.add_mark(*content);
    parts_.mark->found(content->size(), scan.mark_slot());
    if (careful->has_met_unreadable(name)) parts_.mark->replace();
    done(scan.status());
  });
}

void Survey::read_segment(std::uint64_t sequence, std::uint64_t offset, std::uint64_t size_min,
                          FileSystem::Done done) {
  auto on_window = [this, done = std::move(done)](absl::StatusOr<SegmentWindow> window) mutable {
    if (!window.ok()) return done(window.status());
    if (const std::uint64_t needed = scan.add_window(*window); needed > 0) {
      return read_segment(window->segment, window->offset, needed, std::move(done));
    }
    parts_.segments->add_file(segment_name(window->segment), window->offset);
    done(scan.status());
  };
  read_window(*careful, sequence, offset, size_min, std::move(on_window));
}

void Survey::check_segments(FileSystem::Done done) {
  scan.finish();
  if (const auto set = incomplete_set(names)) {
    defect = Defect{*set, "an earlier start, or `synod-journal adopt`, was interrupted"};
  }
  if (scan.damaged()) found_damage(explain_damage(scan));
  if (defect.has_value() || scan.empty() || copies_ == Copies::kTrusted) return done({});
  // A copy may lack the votes that the node gave after it was made (H25).
  find_copies(parts_.files, scan.files(), [this, done = std::move(done)](auto copied) mutable {
    if (copied.ok() && !copied->empty()) {
      SYNOD_MARK("journal.sets-a-copy-aside");
      defect = Defect{next_set(kCopied, names), explain_copy(parts_.owner, *copied)};
    }
    done(copied.status());
  });
}

// Tries the snapshots among the first `count` names, from the newest on.
void Survey::find_snapshot(std::size_t count, FileSystem::Done done) {
  while (count > 0 && !snapshot_round(names[count - 1]).has_value()) --count;
  if (count == 0) return done({});
  const RoundNum round = *snapshot_round(names[count - 1]);
  if (scan.empty()) found_damage("the journal has a snapshot, but no segments");
  if (defect.has_value() || round < scan.checkpoint_round()) return done({});
  auto verified = [this, round, count, done = std::move(done)](
                      const absl::Status& read, absl::StatusOr<SavedSnapshot> found) mutable {
    if (!read.ok()) return done(read);
    // A person put a foreign snapshot here, unless this journal had one of that round. In that
    // case a write went to the wrong place, which is damage.
    const bool is_foreign = absl::IsFailedPrecondition(found.status());
    if (is_foreign && !scan.has_checkpoint(round)) return done(found.status());
    if (found.ok()) {
      snapshot = *found;
      return done({});
    }
    SYNOD_MARK("journal.takes-an-older-snapshot");
    find_snapshot(count - 1, std::move(done));
  };
  parts_.snapshots->verify(round, scan.incarnation(), careful, snapshot_name(round),
                           std::move(verified));
}

void Survey::check_loss(FileSystem::Done done) {
  if (defect.has_value() || scan.empty()) return done({});
  if (snapshot.has_value()) scan.begin_after(snapshot->round);
  const RoundNum lacking = snapshot.has_value() ? RoundNum(0) : scan.checkpoint_round();
  const bool has_holes = !scan.chain().holes().empty();
  if (lacking == RoundNum(0) && !has_holes) return done({});
  auto conclude = [this, lacking, has_holes,
                   done = std::move(done)](const absl::StatusOr<bool>& is_known) mutable {
    if (!is_known.ok()) return done(is_known.status());
    if (*is_known) {
      loss = KnownLoss{lacking, has_holes ? scan.summary().last_round() : RoundNum(0)};
    } else {
      found_damage(has_holes ? "the journal is damaged, and cannot tell what it has lost" +
                                   list_problems(scan)
                             : explain_lost_snapshot(lacking));
    }
    done({});
  };
  if (parts_.loss_finder == nullptr) return conclude(scan.knows_its_loss());
  parts_.loss_finder->find(scan, names, *careful, std::move(conclude));
}

std::string Survey::explain_loss() const {
  std::string text = "the journal is damaged";
  if (!scan.chain().holes().empty()) text += list_problems(scan);
  if (loss->snapshot > RoundNum(0)) text += "; " + explain_lost_snapshot(loss->snapshot);
  return text +
         ". The node keeps the rest, and fetches what it has lost from the other nodes: check the "
         "disk";
}

// The first defect counts.
void Survey::found_damage(std::string why) {
  if (defect.has_value()) return;
  SYNOD_MARK("journal.sets-damage-aside");
  defect = Defect{next_set(kDamaged, names), std::move(why)};
}

}  // namespace synod::journal_format
