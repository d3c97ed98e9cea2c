#include "groups/journal/group_storage.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>
#include <variant>

#include <absl/strings/str_cat.h>

#include <synod/detail/check.hpp>

namespace synod::groups::shared_format {
namespace {

std::uint64_t bytes_of_writes(const StoredGroup& group) {
  return group.bytes - (group.small_snapshot.has_value() ? group.small_snapshot->cost() : 0);
}

// What so many bytes of writes become if the node takes part in an election, and votes again.
std::uint64_t after_votes(std::uint64_t bytes) {
  constexpr std::uint64_t kElectionBytes = 512;
  return 2 * bytes + kElectionBytes;
}

}  // namespace

GroupStorage::GroupStorage(std::shared_ptr<SharedLog> log, StoredGroup& group)
    : log_(std::move(log)),
      group_(group),
      bytes_after_votes_(group.writes.empty() ? 0 : after_votes(bytes_of_writes(group))) {
  group_.is_open = true;
}

// The next load of the group, and its removal, wait behind this work.
GroupStorage::~GroupStorage() {
  group_.is_open = false;
  group_.written = nullptr;
  group_.space_wanted = 0;
  if (group_.files == nullptr) return;
  log_->when_settled(group_, [&group = group_] {
    group.files->hold({});
    group.files->remove_unfinished();
    SharedLog::remove_old_files(group);
  });
}

// --- Loading -------------------------------------------------------------------------------------

void GroupStorage::begin_load(bool is_in_parts, LoadDone done) {
  log_->when_settled(group_, lifetime_.guard([this, is_in_parts, done = std::move(done)]() mutable {
    done(describe_memory(is_in_parts));
  }));
}

absl::StatusOr<Loaded> GroupStorage::describe_memory(bool is_in_parts) {
  if (!log_->failure().ok()) return log_->failure();
  if (absl::Status barred = log_->violations().check(group_.creation.group); !barred.ok()) {
    return barred;
  }
  Loaded loaded;
  if (group_.writes.empty()) {
    if (group_.creation.kind == ItemKind::kCreation) return loaded;
    loaded.memory = MemoryKind::kDamaged;
    loaded.detail = "the shared journal was damaged or a copy, so " + name() + " has no memory";
    return loaded;
  }
  GroupFacts facts;
  std::optional<History> history =
      read_history(group_.writes, group_.facts.has_value() ? nullptr : &facts);
  if (!history.has_value()) {
    return absl::FailedPreconditionError(
        name() + " has a record that this program does not know: use a newer one");
  }
  if (!group_.facts.has_value()) group_.facts = std::move(facts);
  loaded.memory = MemoryKind::kIntact;
  loaded.is_fresh = group_.writes.back().number > log_->header().doubted_at;
  loaded.was_closed = group_.writes.back().number > log_->header().crashed_at;
  if (history->snapshot <= group_.saved_round()) loaded.snapshot = group_.snapshot();
  if (group_.lost_round() == RoundNum(0)) {
    loaded.records = std::move(*history).records();
    return loaded;
  }
  absl::Status status = describe_loss(*std::move(history), is_in_parts, loaded);
  if (!status.ok()) return status;
  return loaded;
}

absl::Status GroupStorage::describe_loss(History history, bool is_in_parts, Loaded& loaded) {
  const bool lacks_snapshot = history.snapshot > group_.saved_round();
  const bool has_holes = history.parts.size() > 1;
  loaded.loss = KnownLoss{lacks_snapshot ? history.snapshot : RoundNum(0),
                          has_holes ? group_.lost_round() : RoundNum(0)};
  loaded.detail = lacks_snapshot
                      ? absl::StrCat("the snapshot of round ", history.snapshot.value(), ", which ",
                                     name(), " needs, is missing or damaged: check the disk")
                      : "damage to the shared journal has hit " + name() +
                            ", which keeps the rest, and fetches what it has lost: check the disk";
  const std::vector<Record>& first = history.parts.front().records;
  const auto genesis = std::ranges::find_if(
      first, [](const Record& each) { return std::get_if<GenesisRecord>(&each) != nullptr; });
  if (!is_in_parts || genesis == first.end()) return absl::DataLossError(loaded.detail);
  loaded.records = {first.front(), *genesis};
  loaded.has_more_records = true;
  unread_.assign(std::make_move_iterator(history.parts.begin()),
                 std::make_move_iterator(history.parts.end()));
  return absl::OkStatus();
}

void GroupStorage::read_records(RecordPartDone done) {
  log_->post(lifetime_.guard([this, done = std::move(done)]() mutable { done(take_part()); }));
}

// Without a load before it, this is all that the group has now.
absl::StatusOr<RecordPart> GroupStorage::take_part() {
  if (!unread_.empty()) {
    RecordPart part = std::move(unread_.front());
    unread_.pop_front();
    return part;
  }
  if (group_.writes.empty()) return RecordPart{.records = {}, .is_last = true};
  std::optional<History> history = read_history(group_.writes);
  if (!history.has_value() || (history->parts.size() > 1 && group_.lost_round() > RoundNum(0))) {
    return absl::DataLossError(name() + " lacks some of its records");
  }
  return RecordPart{.records = std::move(*history).records(), .is_last = true};
}

// --- Writing -------------------------------------------------------------------------------------

WriteStart GroupStorage::write(const WriteBatch& batch, WriteDone done) {
  write(EncodedWrite(batch), std::move(done));
  return WriteStart::kPending;
}

void GroupStorage::write(EncodedWrite encoded, WriteDone done) {
  SYNOD_CHECK(group_.written == nullptr, "a storage takes one write at a time");
  const bool is_checkpoint = encoded.checkpoint.has_value();
  const bool needs_identity = log_->failure().ok() && (group_.last_index == 0 || is_checkpoint);
  const bool is_in_order = encoded.has_identity || !needs_identity;
  SYNOD_CHECK(is_in_order, "a memory and a checkpoint begin with the identity");
  // 1. The node installs another node's snapshot. 2. Its file is lost. 3. A start takes the earlier
  // writes for the group's history. After a gap in the indexes it drops them, and reports the loss.
  const bool is_replacing = is_checkpoint && !group_.writes.empty() &&
                            group_.large_snapshot.has_value() &&
                            *encoded.checkpoint <= group_.large_snapshot->round;
  const ItemLabel label{is_checkpoint ? ItemKind::kCheckpoint : ItemKind::kWrite,
                        group_.creation.group, log_->take_number(),
                        group_.last_index + (is_replacing ? 2 : 1),
                        encoded.checkpoint.value_or(RoundNum(0))};
  GroupFacts facts = std::move(encoded.facts);
  Item item = make_item(label, std::move(encoded));
  // A node writes in order, so the checkpoint of a saved snapshot may be waiting behind this write.
  // And no snapshot replaces an entry before it is chosen, which can take another vote.
  if (is_checkpoint) bytes_after_votes_ = after_votes(item.cost());
  const bool frees_space = is_checkpoint || group_.saved_round() > group_.checkpoint_round ||
                           bytes_of_writes(group_) + item.cost() <= bytes_after_votes_;
  ++group_.under_way;
  group_.written = std::move(done);
  const auto end = [log = log_.get(), &group = group_](const absl::Status& status) {
    log->end_operation(group);
    if (group.written != nullptr) std::exchange(group.written, nullptr)(status);
  };
  log_->submit({std::move(item), end, frees_space, std::move(facts), &group_});
}

WriteDone GroupStorage::begin_save(WriteDone done) {
  ++group_.under_way;
  return [log = log_.get(), &group = group_,
          answer = lifetime_.guard(std::move(done))](const absl::Status& status) mutable {
    log->end_operation(group);
    answer(status);
  };
}

// --- Snapshots -----------------------------------------------------------------------------------

void GroupStorage::save(const SnapshotPart& part, WriteDone done) {
  if (part.offset == 0) {
    unfinished_ = Bytes();
    is_saving_large_ = false;
    if (group_.files != nullptr) group_.files->remove_unfinished();
  }
  const auto answer_later = [&] {
    log_->post(
        lifetime_.guard([this, done = std::move(done)]() mutable { done(log_->failure()); }));
  };
  const std::uint64_t end = part.offset + part.bytes.size();
  if (!log_->failure().ok() || (end == 0 && !part.is_last)) return answer_later();
  if (is_saving_large_) return save_large(part, std::move(done));
  SYNOD_CHECK(part.offset == unfinished_.size(), "the parts of a snapshot come in order");
  // A start prefers a file to an item of the same round, so only a file can replace one.
  const bool has_file = group_.files != nullptr && group_.files->contains(part.round);
  const std::uint64_t size_min = std::max(end, part.size_min);
  is_saving_large_ = has_file || size_min > log_->options().small_snapshot_bytes_max;
  SnapshotPart first{part.round, 0, part.bytes, size_min, part.is_last};
  if (is_saving_large_ && part.offset == 0) return save_large(first, std::move(done));
  ByteWriter(unfinished_).raw(part.bytes.bytes());
  if (!is_saving_large_)
    return part.is_last ? save_small(part.round, std::move(done)) : answer_later();
  first.bytes = Payload::of(std::exchange(unfinished_, Bytes()));
  save_large(first, std::move(done));
}

void GroupStorage::save_small(RoundNum round, WriteDone done) {
  const ItemLabel label{ItemKind::kSnapshot, group_.creation.group, log_->take_number(), 0, round};
  const Item item = make_item(label, std::exchange(unfinished_, Bytes()));
  auto saved = [this, item, done = std::move(done)](const absl::Status& status) mutable {
    if (status.ok() && held_.contains(item.round)) held_small_[item.round] = item.body();
    if (status.ok()) SharedLog::remove_old_files(group_);
    done(status);
  };
  log_->submit({.item = item, .done = begin_save(std::move(saved)), .frees_space = true});
}

void GroupStorage::save_large(const SnapshotPart& part, WriteDone done) {
  auto saved = [log = log_.get(), &group = group_, part,
                end = begin_save(std::move(done))](const absl::Status& status) mutable {
    if (!status.ok() && !absl::IsResourceExhausted(status)) log->fail(status);
    if (status.ok() && part.is_last) {
      log->note_saved(group, {part.round, part.offset + part.bytes.size()});
    }
    (void)log->journal().space_left();  // Measures anew: no segment may count on this space.
    end(status);
  };
  GroupFiles& files = log_->files_of(group_);
  files.hold(held_);
  files.save(part, log_->guarded(std::move(saved)));
}

void GroupStorage::read(const SnapshotRange& range, SnapshotReadDone done) {
  Read& read = reads_.emplace_back(Read{std::move(done), std::nullopt});
  auto finish = lifetime_.guard([this, &read](absl::StatusOr<Payload> result) {
    read.result = std::move(result);
    answer_reads();
  });
  if (group_.files != nullptr && group_.files->contains(range.round)) {
    return group_.files->read(range, std::move(finish));
  }
  log_->post([finish = std::move(finish), result = read_small(range)]() mutable {
    finish(std::move(result));
  });
}

absl::StatusOr<Payload> GroupStorage::read_small(const SnapshotRange& range) const {
  std::optional<Payload> whole;
  if (held_small_.contains(range.round)) whole = held_small_.at(range.round);
  const std::optional<Item>& newest = group_.small_snapshot;
  if (newest.has_value() && newest->round == range.round) whole = newest->body();
  if (!whole || range.offset > whole->size() || range.size > whole->size() - range.offset) {
    return absl::NotFoundError(
        absl::StrCat(name(), " lacks these bytes of a snapshot of round ", range.round.value()));
  }
  return whole->slice(range.offset, range.size);
}

void GroupStorage::answer_reads() {
  const Lifetime::Watch storage = lifetime_.watch();
  while (!storage.has_ended() && !reads_.empty() && reads_.front().result.has_value()) {
    Read read = std::move(reads_.front());
    reads_.pop_front();
    read.done(*std::move(read.result));
  }
}

void GroupStorage::hold(const std::set<RoundNum>& rounds) {
  held_ = rounds;
  std::erase_if(held_small_, [this](const auto& held) { return !held_.contains(held.first); });
  const std::optional<Item>& newest = group_.small_snapshot;
  if (newest && held_.contains(newest->round)) held_small_[newest->round] = newest->body();
  if (group_.files != nullptr) group_.files->hold(held_);
  SharedLog::remove_old_files(group_);
}

// --- The rest ------------------------------------------------------------------------------------

std::uint64_t GroupStorage::size() const {
  return group_.bytes + (group_.files != nullptr ? group_.files->bytes() : 0);
}

std::optional<std::uint64_t> GroupStorage::space_left() { return log_->journal().space_left(); }

void GroupStorage::keep_violation(const std::string& text) {
  log_->violations().keep(group_.creation.group, text);
}

WriteStatus GroupStorage::write_status() const { return log_->journal().write_status(); }

std::string GroupStorage::name() const { return absl::StrCat("group ", group_.creation.group); }

}  // namespace synod::groups::shared_format
