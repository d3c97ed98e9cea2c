// The files of one group's large snapshots.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include <synod/file_system.hpp>
#include <synod/storage.hpp>

#include "groups/journal/item.hpp"
#include "journal/scrub/file_checks.hpp"
#include "journal/snapshot_files.hpp"

namespace synod::groups::shared_format {

// The names of all groups' files begin with this, and those of one journal with files_prefix().
inline constexpr std::string_view kGroupFilePrefix = "group-";
[[nodiscard]] std::string files_prefix(Incarnation journal);
// With the number of the group's creation, which a group that is created again does not share.
[[nodiscard]] std::string files_prefix(Incarnation journal, std::uint64_t creation);

// They are the snapshot files of a one-group journal, with a prefix before their names.
class GroupFiles : public std::enable_shared_from_this<GroupFiles> {
 public:
  GroupFiles(FileSystem& files, journal_format::Owner owner, Incarnation journal,
             const ItemLabel& creation);

  // A start has seen the file of this round.
  void found(RoundNum round) { unverified_.insert(round); }
  // Reads the files that were found, from the newest down to `round_min`, until one is sound.
  // Fails only if the disk does.
  void verify(RoundNum round_min, const std::shared_ptr<journal_format::CarefulReader>& reader,
              FileSystem::Done done);

  // These three are those of Storage.
  void save(const SnapshotPart& part, WriteDone done);
  void read(const SnapshotRange& range, SnapshotReadDone done);
  void hold(const std::set<RoundNum>& rounds) { snapshots_->hold(rounds); }

  // Checks the next part of this round's file, from the disk. After damage, and if a save has come
  // between, the next call begins again. One call at a time.
  void scrub(RoundNum round, std::uint64_t bytes_max, ScrubDone done);

  // Requires: no save is under way.
  void remove_unfinished();
  // Removes the damaged files, and those before `round` that are not held.
  void remove_before(RoundNum round);
  void remove_all();

  [[nodiscard]] bool contains(RoundNum round) const { return sizes_.contains(round); }
  [[nodiscard]] std::optional<SavedSnapshot> newest() const;
  [[nodiscard]] std::uint64_t bytes() const;

 private:
  struct Visit {
    RoundNum round;
    journal_format::SnapshotCheck check;
    std::uint64_t offset = 0;
  };

  [[nodiscard]] Scrubbed on_scrub_read(const absl::StatusOr<Bytes>& read, std::uint64_t wanted);
  void verify_below(RoundNum end, RoundNum round_min,
                    const std::shared_ptr<journal_format::CarefulReader>& reader,
                    FileSystem::Done done);
  void remove(const std::string& name);

  journal_format::Owner owner_;
  Incarnation memory_;
  std::string prefix_;
  std::unique_ptr<FileSystem> prefixed_;
  // Its saves and checks keep this object alive, because their later steps need `prefixed_`.
  std::shared_ptr<journal_format::SnapshotFiles> snapshots_;
  std::map<RoundNum, std::uint64_t> sizes_;  // Of the sound snapshots.
  std::set<RoundNum> unverified_;            // Damaged, or too old to be read.
  bool has_unfinished_ = false;
  bool is_saving_ = false;
  std::optional<Visit> visit_;  // Of a scrub. A save ends it.
};

}  // namespace synod::groups::shared_format
