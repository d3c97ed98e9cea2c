// File: shared_journal.hpp
//
// One journal for many groups. The writes that are waiting go to the disk as one batch, with one
// sync. The batches lie in an ordinary Journal, which finds damage, doubt and copies. ADR 65 has
// the design, and docs/formats/shared-journal.md the files.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/file_system.hpp>
#include <synod/journal.hpp>
#include <synod/storage.hpp>
#include <synod/types.hpp>

namespace synod::groups {

class JournalStation;  // NOLINT(cppcoreguidelines-virtual-class-destructor): it is final.
namespace shared_format {
class SharedLog;
}

// Where a SharedJournal lies, and how it stores.
struct SharedJournalOptions {
  // Required. The owner is the machine. A one-group journal and a shared one refuse each other's
  // directory.
  JournalOptions journal = {};
  // Required. Names the journal if load() finds none that is intact. Draw it at random for each
  // start; not 0.
  Incarnation incarnation = {};
  // A snapshot up to this size lies among the records, and in memory. A larger one gets a file.
  std::uint64_t small_snapshot_bytes_max = 16u << 10;
};

// What the caller knows about a group that it creates.
enum class GroupPast : std::uint8_t {
  // This machine may have voted in it. If the journal was ever damaged or a copy, the group loads
  // as damaged until its first write. Otherwise it loads as absent.
  kUnknown,
  // This machine has never voted in it, so it loads as absent, and may found a cluster (H21).
  kNone,
};

// The figures of a SharedJournal.
struct SharedJournalStatus {
  Incarnation incarnation;       // Names this journal.
  bool has_lost_groups = false;  // This journal replaces a damaged one, or a copy.
  std::uint64_t groups = 0;      // How many it lists.
  // The records and small snapshots that a start needs. The journal keeps them in memory, too.
  std::uint64_t live_bytes = 0;
  std::uint64_t log_bytes = 0;  // On the disk, without the files of large snapshots.
  // These three count from load() on.
  std::uint64_t batches = 0;
  std::uint64_t compactions = 0;   // Each frees old segments.
  std::uint64_t copied_bytes = 0;  // What the compactions have written again.
  SYNOD_PRINTED(incarnation, has_lost_groups, groups, live_bytes, log_bytes, batches, compactions,
                copied_bytes);
};

// All calls, also those of the groups' storages, are made on one thread: that of the file system's
// completions. Completions come on it too, never inside the call. Any failure to write but
// ResourceExhausted is permanent, for all groups.
//
// The journal closes when this object and all its storages are destroyed. It then drops the
// pending completions.
class SharedJournal {
 public:
  // Runs the work on the journal's thread, later, never inside the call.
  using Post = absl::AnyInvocable<void(absl::AnyInvocable<void()>)>;
  // Gets the result of a change.
  using Done = absl::AnyInvocable<void(absl::Status)>;
  // Of Loaded, only `memory`, `detail`, `is_doubtful`, `was_closed` and `is_fresh` are set.
  using LoadDone = synod::LoadDone;

  // `files` must outlive the journal and its storages.
  SharedJournal(FileSystem& files, Post post, const SharedJournalOptions& options);
  ~SharedJournal();
  SharedJournal(const SharedJournal&) = delete;
  SharedJournal& operator=(const SharedJournal&) = delete;

  // Call this once, first; all other functions require that it has succeeded. It fails as
  // Journal::load() does. Damage costs only the groups whose records it has hit: see open(). In a
  // copy, or if it cannot tell which groups those are, the journal has no groups: see GroupPast.
  void load(LoadDone done);

  // In ascending order. A group is listed from the end of create() to the end of remove().
  [[nodiscard]] std::vector<std::uint64_t> groups() const;
  // Whether groups() lists it.
  [[nodiscard]] bool contains(std::uint64_t group) const;
  // Ok: the group exists durably, and is empty. AlreadyExists: it is listed, or being created.
  // ResourceExhausted: there is no space, and nothing changed.
  void create(std::uint64_t group, GroupPast past, Done done);
  // Creates the group with a memory from elsewhere: for a tool that fills a new directory. The
  // records begin with the identity; `snapshot` may be null. It fails as create() does, but a
  // failure or a crash may leave a part of the group. Calls that overlap share their syncs.
  // Requires: no other storage is open if this object is destroyed before `done` is called.
  void import(std::uint64_t group, std::vector<Record> records, SnapshotPtr snapshot, Done done);
  // NotFound: the group is not listed. FailedPrecondition: it is open, or being removed.
  // Destroy the storage to close the group: that drops its completions, but a write or a save that
  // is under way may still take effect. The group can be opened again at once.
  // If entries or a snapshot are lost, load_in_parts() reports a KnownLoss, and load() fails.
  // After keep_violation(), all loads of this group fail until it is removed.
  [[nodiscard]] absl::StatusOr<std::unique_ptr<Storage>> open(std::uint64_t group);
  // Ok: no later start lists the group, or gives its data to a new group of that number. It fails
  // as open() does, and with ResourceExhausted as create() does.
  void remove(std::uint64_t group, Done done);

  // As Storage::mark_durable(), for all groups. Each mark costs two syncs, so a host with many
  // busy groups calls this once a second, instead of passing on the call of each group.
  void mark_durable();
  // As Storage::scrub(), for all but the files of large snapshots, which Storage::read() checks.
  // The journal repairs damage from its memory; no group has to act.
  void scrub(std::uint64_t bytes_max, ScrubDone done);
  // Its present figures.
  [[nodiscard]] SharedJournalStatus status() const;

 private:
  friend class JournalStation;

  std::shared_ptr<shared_format::SharedLog> log_;
  std::map<std::uint64_t, std::unique_ptr<Storage>> imports_;  // Under way.
};

using synod::operator<<;
SYNOD_PRINTS_NAMES(GroupPast);

}  // namespace synod::groups
