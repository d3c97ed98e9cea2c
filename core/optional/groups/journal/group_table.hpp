// The live items of all groups: those that a start needs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/snapshot.hpp>
#include <synod/storage.hpp>

#include "groups/journal/item.hpp"

namespace synod::groups::shared_format {

class GroupFiles;

struct StoredGroup {
  // Only the table changes these.
  Item creation;
  // Consecutive. They begin with the group's first write, or with a checkpoint.
  std::vector<Item> writes;
  std::uint64_t last_index = 0;
  // The newest snapshot is one of these two.
  std::optional<Item> small_snapshot;
  std::optional<SavedSnapshot> large_snapshot;
  std::uint64_t bytes = 0;  // The cost of its items.
  std::uint64_t memory = 0;
  RoundNum checkpoint_round;  // Of the last one.

  // Of all its durable writes. A start without damage leaves them to the group's load, which
  // decodes the writes anyway.
  std::optional<GroupFacts> facts = GroupFacts();
  std::shared_ptr<GroupFiles> files;  // Null until it has a large snapshot.
  bool is_open = false;
  bool is_being_removed = false;
  bool was_asked = false;          // For a snapshot, which has not replaced any write yet.
  std::uint64_t space_wanted = 0;  // For its next snapshot.
  std::uint32_t under_way = 0;     // Writes and saves.
  std::vector<absl::AnyInvocable<void()>> waiting;  // For these to end.
  WriteDone written;             // Of the write under way, unless its storage has closed.
  std::uint64_t last_batch = 0;  // That has ended an operation, as SharedLog::batches() counts.

  [[nodiscard]] GroupFacts present_facts() const { return facts.has_value() ? *facts : sum_up(); }
  // Adds the facts of the writes after the index `known_to`.
  [[nodiscard]] GroupFacts sum_up(GroupFacts known = {}, std::uint64_t known_to = 0) const;
  [[nodiscard]] std::optional<SavedSnapshot> snapshot() const;
  // 0 if there is no snapshot.
  [[nodiscard]] RoundNum saved_round() const { return snapshot().value_or(SavedSnapshot{}).round; }
  // The writes need a snapshot of this round, and it is gone, or they are a mended write
  // that may lack entries up to this round. 0: neither.
  [[nodiscard]] RoundNum lost_round() const;
  // About the memory that a new snapshot and its checkpoint would free.
  [[nodiscard]] std::uint64_t replaceable_memory() const;
};

// Where a compaction goes on. In a group, the creation and the small snapshot have place 0, and a
// write has its index.
struct CopyCursor {
  std::uint64_t group = 0;
  std::uint64_t place = 0;
};

// Applying the items in the order of their numbers gives the same table, whichever dead ones are
// left out, provided that no creation comes without the removal that cancels it.
class GroupTable {
 public:
  // Requires: the item is durable, and no header.
  void apply(Item item);
  // The same for a write whose group is at hand.
  void add_write(StoredGroup& group, Item item);
  // A large snapshot is durable.
  void apply(StoredGroup& group, const SavedSnapshot& large);

  // Appends the next live items from before `epoch`, and adds their cost to `bytes`, until that
  // reaches `bytes_min`. Returns where to go on; nothing if they were the last.
  [[nodiscard]] std::optional<CopyCursor> collect(CopyCursor from, std::uint64_t epoch,
                                                  std::uint64_t bytes_min,
                                                  std::vector<Payload>& copies,
                                                  std::uint64_t& bytes) const;

  // Null if there is none. A group stays at its address until it is removed.
  [[nodiscard]] StoredGroup* find(std::uint64_t group);
  [[nodiscard]] const std::map<std::uint64_t, StoredGroup>& groups() const { return groups_; }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  [[nodiscard]] std::uint64_t memory() const { return memory_; }
  // The open groups whose snapshots would free `bytes` of memory, the largest first. It leaves out
  // those whose snapshot costs much more than it frees. Those that it has named before come again,
  // but do not count: they may be unable to save their state.
  [[nodiscard]] std::vector<std::uint64_t> choose_for_snapshots(std::uint64_t bytes);
  // The open groups that have written neither in this epoch nor in the whole one before it, and
  // whose writes cost more than their snapshot. It names each once.
  [[nodiscard]] std::vector<std::uint64_t> choose_idle(std::uint64_t epoch);

 private:
  void add_snapshot(StoredGroup& group, Item item);
  void drop_small_snapshot(StoredGroup& group);
  void drop_replaced_writes(StoredGroup& group);
  void drop_writes(StoredGroup& group, std::vector<Item>::iterator end);
  void count(StoredGroup& group, const Item& item);
  void discount(StoredGroup& group, const Item& item);

  std::map<std::uint64_t, StoredGroup> groups_;
  // The same groups. A search in the tree would miss the processor's cache at most of its steps.
  std::unordered_map<std::uint64_t, StoredGroup*> index_;
  std::uint64_t bytes_ = 0;
  std::uint64_t memory_ = 0;
};

}  // namespace synod::groups::shared_format
