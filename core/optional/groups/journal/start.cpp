// How a shared journal loads.
#include <algorithm>
#include <iterator>
#include <map>
#include <utility>
#include <variant>

#include <absl/strings/match.h>
#include <absl/strings/str_cat.h>

#include <synod/version.hpp>

#include "groups/journal/replay.hpp"
#include "groups/journal/shared_log.hpp"
#include "journal/set_aside.hpp"

namespace synod::groups::shared_format {
namespace {

// With another owner in its files, neither kind of journal takes the other's directory.
SharedJournalOptions with_shared_owner(SharedJournalOptions options) {
  constexpr std::uint64_t kSharedOwnerBits = 0x5350'554f'5247'0000;  // "GROUPS"
  options.journal.cluster = ClusterId(options.journal.cluster.value() ^ kSharedOwnerBits);
  return options;
}

absl::Status explain_refusal(const absl::Status& status) {
  if (!absl::StrContains(status.message(), "a cluster with another name")) return status;
  return {status.code(), absl::StrCat(status.message(),
                                      ". Or it is the directory of a node without groups, which a "
                                      "shared journal cannot use")};
}

// Removes the file unless a group takes it.
void claim_file(SharedLog& log, FileSystem& files, const std::string& name,
                const std::map<std::string, StoredGroup*>& by_prefix) {
  const auto above = by_prefix.upper_bound(name);
  if (above != by_prefix.begin()) {
    const auto& [prefix, group] = *std::prev(above);
    const auto round = name.starts_with(prefix)
                           ? journal_format::snapshot_round(name.substr(prefix.size()))
                           : std::nullopt;
    if (round.has_value()) return log.files_of(*group).found(*round);
  }
  files.remove(name, [](const absl::Status& /*the next start tries again*/) {});
}

// It posts, because steps that end inside their call would deepen the stack for each group.
journal_format::Step verification_of(SharedLog& log, const StoredGroup& group) {
  return log.guarded([&log, &group](FileSystem::Done next) {
    log.post([&group, next = std::move(next)]() mutable {
      group.files->verify(group.saved_round(), std::move(next));
    });
  });
}

}  // namespace

SharedLog::SharedLog(FileSystem& files, SharedJournal::Post post,
                     const SharedJournalOptions& options)
    : files_(files),
      post_(std::move(post)),
      options_(with_shared_owner(options)),
      incarnation_(options.incarnation),
      journal_(files, options_.journal) {}

void SharedLog::load(LoadDone done) {
  if (incarnation_ == Incarnation()) {
    return post([done = std::move(done)]() mutable {
      done(absl::InvalidArgumentError("SharedJournalOptions::incarnation is 0: draw it at random"));
    });
  }
  journal_.load(guarded([this, done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
    if (!loaded.ok()) return done(explain_refusal(loaded.status()));
    if (const absl::Status status = recover(*loaded); !status.ok()) return done(status);
    files_.list(guarded([this, loaded = *std::move(loaded), done = std::move(done)](
                            const absl::StatusOr<std::vector<std::string>>& names) mutable {
      if (!names.ok()) return done(names.status());
      if (sealed_ > header_.copied) return refuse_lost_copies(*names, std::move(done));
      open_files(*names, std::move(loaded), std::move(done));
    }));
  }));
}

absl::Status SharedLog::recover(Loaded& loaded) {
  std::vector<Record> records = std::exchange(loaded.records, {});
  if (loaded.memory != MemoryKind::kIntact) return absl::OkStatus();
  has_identity_ = true;
  incarnation_ = std::get<IdentityRecord>(records.front()).incarnation;
  const absl::StatusOr<Replayed> replayed = replay(std::move(records), table_);
  if (!replayed.ok()) return replayed.status();
  header_ = replayed->header;
  last_number_ = replayed->last_number;
  epoch_bytes_ = replayed->epoch_bytes;
  sealed_ = loaded.snapshot.has_value() ? loaded.snapshot->round.value() : 0;
  loaded.snapshot.reset();
  wants_compaction_ = std::exchange(loaded.wants_checkpoint, false);
  // The underlying journal forgets these two with its next batch, but each group must hear of them
  // until it has written itself. So that batch carries them in its header.
  if (loaded.is_doubtful) header_.doubted_at = take_number();
  if (!loaded.was_closed) header_.crashed_at = take_number();
  return absl::OkStatus();
}

// 1. A compaction ends, and the earlier epoch is removed. 2. The disk loses the mark, and the last
// copies. 3. The underlying journal sees at most a doubt, but groups that were idle for long are
// gone. A file system cannot be locked twice, so it is the next start that sets the files aside.
void SharedLog::refuse_lost_copies(const std::vector<std::string>& names, LoadDone done) {
  const std::string set = journal_format::next_set(journal_format::kDamaged, names);
  journal_format::mark_incomplete(
      files_, set)(guarded([done = std::move(done)](const absl::Status& status) mutable {
    done(absl::DataLossError(absl::StrCat(
        "the shared journal has lost both its mark and the end of a compaction: check the "
        "disk, and start again, which sets the journal aside as damaged",
        status.ok() ? "" : "; ", status.message())));
  }));
}

void SharedLog::open_files(const std::vector<std::string>& names, Loaded loaded, LoadDone done) {
  const auto is_of_a_group = [](const auto& name) { return name.starts_with(kGroupFilePrefix); };
  if (loaded.memory == MemoryKind::kAbsent && std::ranges::any_of(names, is_of_a_group)) {
    loaded.memory = MemoryKind::kDamaged;
    loaded.detail = "the shared journal has snapshots of groups, but no segments";
  }
  std::map<std::string, StoredGroup*> by_prefix;
  for (const auto& [id, group] : table_.groups()) {
    by_prefix[files_prefix(incarnation_, group.creation.number)] = table_.find(id);
  }
  // The files of a journal that was set aside stay, for a person to recover.
  const std::string own = files_prefix(incarnation_);
  for (const std::string& name : names) {
    if (has_identity_ && name.starts_with(own)) claim_file(*this, files_, name, by_prefix);
  }
  violations_.find_in(names);
  std::vector<journal_format::Step> steps;
  for (const auto& [id, group] : table_.groups()) {
    if (group.files != nullptr) steps.push_back(verification_of(*this, group));
  }
  journal_format::run_in_turn(std::move(steps),
                              guarded([this, loaded = std::move(loaded),
                                       done = std::move(done)](absl::Status status) mutable {
                                if (status.ok()) status = end_load(loaded);
                                status.ok() ? done(std::move(loaded)) : done(status);
                              }));
}

absl::Status SharedLog::end_load(const Loaded& loaded) {
  for (const auto& [id, listed] : table_.groups()) {
    if (listed.writes.empty() && listed.last_index > 0) {
      return absl::DataLossError(absl::StrCat(
          "the shared journal is sound, but lacks writes of group ", id, ": report this bug"));
    }
    if (listed.files == nullptr) continue;
    StoredGroup& group = *table_.find(id);
    // A lost end has taken the identity, and the next memory must not inherit a snapshot.
    if (group.writes.empty()) group.files->remove_all();
    if (const auto newest = group.files->newest()) table_.apply(group, *newest);
    remove_old_files(group);
  }
  if (loaded.memory == MemoryKind::kDamaged) header_.has_lost_groups = true;
  // A crash has come between a group's removal and that of its note.
  for (const std::uint64_t group : violations_.groups()) {
    const bool is_removed =
        has_identity_ && !header_.has_lost_groups && table_.find(group) == nullptr;
    if (is_removed) violations_.forget(group);
  }
  // The items do not show the padding of their batches, which may be far larger. The last segment,
  // and the one prepared behind it, may be empty.
  const std::uint64_t taken = journal_.size();
  const std::uint64_t unused = std::min(taken, 2 * options_.journal.segment_bytes);
  if (!is_compacting()) epoch_bytes_ = std::max(epoch_bytes_, taken - unused);
  // No release without padded segments reads a shared journal.
  journal_.allow_format(kNewestFormat);
  is_loaded_ = true;
  schedule();
  return absl::OkStatus();
}

}  // namespace synod::groups::shared_format
