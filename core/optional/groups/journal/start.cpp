// How a shared journal loads.
#include <algorithm>
#include <iterator>
#include <map>
#include <span>
#include <utility>
#include <variant>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <synod/version.hpp>

#include "groups/journal/history.hpp"
#include "groups/journal/replay.hpp"
#include "groups/journal/shared_log.hpp"
#include "journal/reading/other_cluster.hpp"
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
  if (!journal_format::is_other_cluster_error(status)) return status;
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
journal_format::Step verification_of(SharedLog& log, const StoredGroup& group,
                                     const std::shared_ptr<journal_format::CarefulReader>& reader) {
  return log.guarded([&log, &group, reader](FileSystem::Done next) {
    log.post([&group, reader, next = std::move(next)]() mutable {
      group.files->verify(group.saved_round(), reader, std::move(next));
    });
  });
}

// The writes that a start would have kept, had it found the snapshot of this round. If that came
// from another node, the earlier writes lack its entries.
std::span<const Item> writes_after(RoundNum snapshot, const std::vector<Item>& writes) {
  std::size_t first = 0;
  for (std::size_t place = 0; place < writes.size(); ++place) {
    const Item& write = writes[place];
    if (write.kind == ItemKind::kCheckpoint && write.round <= snapshot) first = place;
  }
  return std::span(writes).subspan(first);
}

std::string name_the_hit(const std::vector<Item>& mended, std::size_t groups) {
  constexpr std::size_t kNamedMax = 20;
  std::vector<std::uint64_t> named;
  for (const Item& item : std::span(mended).first(std::min(mended.size(), kNamedMax))) {
    named.push_back(item.group);
  }
  return absl::StrCat(". The damage has hit ", mended.size(), " of ", groups, " groups",
                      named.empty() ? "" : ": ", absl::StrJoin(named, ", "),
                      mended.size() > kNamedMax ? ", and more" : "");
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
  const auto search = std::make_shared<InventorySearch>();
  journal_.load_with(
      search,
      guarded([this, search, done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
        if (!loaded.ok()) return done(explain_refusal(loaded.status()));
        if (const absl::Status status = recover(*loaded, *search); !status.ok())
          return done(status);
        files_.list(guarded([this, loaded = *std::move(loaded), done = std::move(done)](
                                const absl::StatusOr<std::vector<std::string>>& names) mutable {
          if (!names.ok()) return done(names.status());
          if (sealed_ > header_.copied) return refuse_lost_copies(*names, std::move(done));
          open_files(*names, std::move(loaded), std::move(done));
        }));
      }));
}

absl::Status SharedLog::recover(Loaded& loaded, const InventorySearch& search) {
  std::vector<Record> records = std::exchange(loaded.records, {});
  if (loaded.memory != MemoryKind::kIntact) return absl::OkStatus();
  has_identity_ = true;
  incarnation_ = std::get<IdentityRecord>(records.front()).incarnation;
  const Listing* const listing = search.listing.has_value() ? &*search.listing : nullptr;
  const absl::StatusOr<Replayed> replayed =
      replay(std::move(records), table_, listing, search.listed_records);
  if (!replayed.ok()) return replayed.status();
  header_ = replayed->header;
  last_number_ = replayed->last_number;
  epoch_bytes_ = replayed->epoch_bytes;
  sealed_ = loaded.snapshot.has_value() ? loaded.snapshot->round.value() : 0;
  loaded.snapshot.reset();
  wants_compaction_ = std::exchange(loaded.wants_checkpoint, false);
  if (listing != nullptr) {
    wants_compaction_ = true;
    // A compaction that is under way may have lost copies, so it goes through all groups again.
    header_.copied = std::min(header_.copied, sealed_);
    for (const auto& [id, listed] : listing->groups) {
      const StoredGroup* const group = table_.find(id);
      if (group == nullptr || group->creation.number != listed.creation.number) continue;
      listed_snapshots_[id] = listed.small_snapshot;
    }
  }
  // The underlying journal forgets these two with its next batch, but each group must hear of them
  // until it has written itself. So that batch carries them in its header.
  if (!loaded.is_fresh) header_.doubted_at = take_number();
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
  const bool has_files = std::ranges::any_of(names, is_of_a_group);
  if (loaded.memory == MemoryKind::kAbsent && has_files) {
    loaded.memory = MemoryKind::kDamaged;
    loaded.detail = "the shared journal has snapshots of groups, but no segments";
  }
  std::map<std::string, StoredGroup*> by_prefix;
  if (has_files) {
    for (const auto& [id, group] : table_.groups()) {
      by_prefix[files_prefix(incarnation_, group.creation.number)] = table_.find(id);
    }
  }
  // The files of a journal that was set aside stay, for a person to recover.
  const std::string own = files_prefix(incarnation_);
  for (const std::string& name : names) {
    if (has_identity_ && name.starts_with(own)) claim_file(*this, files_, name, by_prefix);
  }
  violations_.find_in(names);
  inventory_->find_in(names);
  using journal_format::CarefulReader;
  const auto reader = std::make_shared<CarefulReader>(files_, CarefulReader::kBytesMaxOfStart);
  std::vector<journal_format::Step> steps;
  for (const auto& [id, group] : table_.groups()) {
    if (group.files != nullptr) steps.push_back(verification_of(*this, group, reader));
  }
  journal_format::run_in_turn(std::move(steps),
                              guarded([this, loaded = std::move(loaded),
                                       done = std::move(done)](absl::Status status) mutable {
                                if (status.ok()) status = take_files(loaded);
                                if (!status.ok()) return done(status);
                                mend_groups(std::move(loaded), std::move(done));
                              }));
}

absl::Status SharedLog::take_files(const Loaded& loaded) {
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
  return absl::OkStatus();
}

// If the node crashes before all of these items are durable, the next start finds the holes again.
void SharedLog::mend_groups(Loaded loaded, LoadDone done) {
  std::vector<Item> items;
  if (std::exchange(loaded.loss, std::nullopt).has_value()) {
    items = plan_mending();
    loaded.detail += name_the_hit(items, table_.groups().size());
  }
  struct Mending {
    std::size_t left;
    Loaded loaded;
    LoadDone done;
    absl::Status status = {};
  };
  const auto mending =
      std::make_shared<Mending>(Mending{items.size() + 1, std::move(loaded), std::move(done)});
  const auto count = [this, mending](const absl::Status& status) {
    mending->status.Update(status);
    if (--mending->left > 0) return;
    if (!mending->status.ok()) return mending->done(mending->status);
    end_load();
    mending->done(std::move(mending->loaded));
  };
  for (Item& item : items) submit({.item = std::move(item), .done = count, .frees_space = true});
  count(absl::OkStatus());
}

std::vector<Item> SharedLog::plan_mending() {
  std::vector<Item> items;
  std::uint64_t oldest_write = UINT64_MAX;
  for (const auto& [id, snapshot] : std::exchange(listed_snapshots_, {})) {
    const StoredGroup& group = *table_.find(id);
    const bool lacks_snapshot = snapshot > group.saved_round() && !group.writes.empty();
    if (!lacks_snapshot && std::ranges::none_of(group.writes, &Item::is_lost)) continue;
    oldest_write = std::min(oldest_write, group.writes.back().number);
    const std::optional<WriteBatch> mended =
        mend(writes_after(snapshot, group.writes), group.present_facts());
    if (!mended.has_value()) {
      items.push_back(make_item({ItemKind::kReplacement, id, take_number()}));
      continue;
    }
    // The gap in the indexes drops the earlier writes.
    const ItemLabel label{ItemKind::kCheckpoint, id, take_number(), group.last_index + 2,
                          mended->checkpoint_round};
    items.push_back(make_item(label, EncodedWrite(*mended)));
  }
  // A mended write is not the group's own, so it must not end what the group has yet to hear of.
  if (oldest_write < header_.doubted_at) header_.doubted_at = take_number();
  if (oldest_write < header_.crashed_at) header_.crashed_at = take_number();
  return items;
}

void SharedLog::end_load() {
  link_ = journal_.last_link();
  is_loaded_ = true;
  schedule();
}

}  // namespace synod::groups::shared_format
