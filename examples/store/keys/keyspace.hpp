// All records, including expired ones that are not removed yet.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <synod/guarded_archive.hpp>

#include "store/keys/frozen_keys.hpp"
#include "store/keys/garbage.hpp"
#include "store/keys/undo.hpp"

namespace store {

// What WATCH saw. The connection keeps it, so the state needs no list of watchers.
struct Watch {
  std::string key;
  Change since = 0;
  bool existed = false;
  std::uint8_t database = 0;  // See BatchV1.

  void serialize(auto& archive) { archive(key, since, existed); }
};

struct KeyTotals {
  std::size_t keys = 0;
  std::size_t expiring = 0;
  std::size_t weight = 0;
  Time next_expiry = kNoExpiry;

  [[nodiscard]] bool has_expired(Time now) const { return expiring > 0 && next_expiry < now; }
  void add(const KeyTotals& other);
};

// What takes the place of a record.
enum class Successor : std::uint8_t {
  kOther,
  kSameValue,  // A record with the same large value, which may have changed in place.
  kCopy,       // An equal one. Whether a node needs that depends on its snapshots.
};

class Keyspace {
 public:
  // Each change invalidates all pointers to records.
  [[nodiscard]] const Record* find(Name key) const;
  [[nodiscard]] const Records& records() const { return *contents_.records; }
  [[nodiscard]] KeyTotals totals() const;
  [[nodiscard]] std::size_t weight() const { return contents_.weight; }
  [[nodiscard]] Change changes() const { return changes_; }
  // If the key was missing and still is, many removals of other keys can cause a false positive.
  [[nodiscard]] bool has_changed(const Watch& watch, Time now) const;
  // Covers all that a snapshot holds, but reads no record.
  [[nodiscard]] Digest digest() const;

  // From now until its end, `undo` learns of each change.
  void join(Undo& undo);
  void put(Record record, Time expires, Successor successor = Successor::kOther);
  // The record's value, which the caller may change if it then calls put() or erase().
  [[nodiscard]] ValuePtr open(const Record& record);
  void erase(Name key);
  void erase_expired(Time now, std::size_t count_max);
  void clear();
  // Requires: both have joined an Undo, or neither.
  void swap_records(Keyspace& other);

  [[nodiscard]] std::shared_ptr<FrozenKeys> freeze(std::size_t piece_bytes);
  void restore(const SavedKey& saved);
  void serialize(auto& archive) {
    archive(changes_, removals_, forgotten_);
    if (synod::snapshot_version(archive) >= 1) archive(swapped_, swapped_earlier_);
  }

 private:
  // The records, and what goes wherever they go.
  struct Contents {
    std::shared_ptr<Records> records = std::make_shared<Records>();
    // These follow from the records.
    absl::btree_set<std::pair<Time, Text>> expiries;
    std::size_t weight = 0;
    Digest digest = 0;
    // They differ between nodes, and no command can observe them.
    std::vector<std::weak_ptr<FrozenKeys>> views;
    Change joined_at = 0;  // An Undo needs no record that was written later.
  };

  void enter(const Record& record);
  void leave(const Record& record);
  void retire(Record record, Successor successor);
  void discard(Record record);
  void preserve(const Record& record);
  void forget_removals();
  // These undo a change, and so leave no trace.
  void take_out(Name key);
  void put_back(Record record);

  Contents contents_;
  Change changes_ = 0;
  // For WATCH: the hash and the last write of the latest removed records, and the highest last
  // write of all earlier ones.
  std::deque<std::pair<std::uint64_t, Change>> removals_;
  Change forgotten_ = 0;
  Change swapped_ = 0, swapped_earlier_ = 0;  // The last two swaps count as writes.

  Undo* undo_ = nullptr;
  ValuePtr restored_parts_;
  Digest restored_digest_ = 0;
  Garbage garbage_;
};

}  // namespace store
