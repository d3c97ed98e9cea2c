// The keys as commands see them: at one time, with types, and without those that have expired.
// A missing key looks like an empty collection, and an empty collection is removed.
#pragma once

#include <map>
#include <optional>

#include "store/keys/databases.hpp"
#include "store/keys/work.hpp"

namespace store {

// A read has met a key that has expired by the node's time, but not yet by the log's. Another node
// could still show the key afterwards, so a Sweep must first advance the time of the log.
struct NeedsSweep {};

// Learns of each change that a command makes. Expiry is no such change.
class KeyObserver {
 public:
  virtual ~KeyObserver() = default;
  virtual void on_changed(std::size_t database, Text key) = 0;
  virtual void on_cleared(std::size_t database) = 0;
  virtual void on_swapped(std::size_t first, std::size_t second) = 0;
};

template <class T>
class Edit;
template <class T>
class Fresh;

// A value that a command may change.
struct Opened {
  ValuePtr value;
  Time expires = kNoExpiry;
  std::optional<Digest> digest = {};  // Set if the value is large, and so still its record's.
};

class Database {
 public:
  // For reading only. Throws NeedsSweep for a key that expired between the two times.
  Database(const Databases& all, Time log_time, Time now)
      : all_(all), log_time_(log_time), now_(now) {}
  Database(Databases& all, Time now, KeyObserver& observer)
      : all_(all), writable_(&all), log_time_(now), now_(now), observer_(&observer) {}

  [[nodiscard]] Time now() const { return now_; }
  [[nodiscard]] Work& work() { return work_; }
  // The estimated memory of all databases.
  [[nodiscard]] std::size_t weight() const;
  void swap(std::size_t first, std::size_t second);
  // All other calls concern the selected database, which is 0 at first.
  [[nodiscard]] const Keyspace& keys() const { return all_[selected_]; }
  [[nodiscard]] std::size_t selected() const { return selected_; }
  void select(std::size_t number) {
    release();
    selected_ = number;
  }
  [[nodiscard]] bool is_live(const Record& record) const;
  // The result is valid until the next change of any key.
  [[nodiscard]] const Record* find(Text key) const;
  // From here on, a key of another type causes the error WRONGTYPE.
  const Record* find(Text key, Type type) const;
  // These results are valid until that key changes, or release().
  [[nodiscard]] std::optional<Text> string(Text key) const;
  [[nodiscard]] std::optional<Text> field(Text key, Text name) {
    return field(find(key, Type::kHash), name);
  }
  [[nodiscard]] std::optional<Text> field(const Record* hash, Text name);
  template <class T>
  [[nodiscard]] const T& read(Text key) {
    static const T kEmpty;
    const Record* record = find(key, kTypeOf<T>);
    return record != nullptr ? std::get<T>(value_of(*record)) : kEmpty;
  }
  void release() {
    unpacked_.clear();
    unpacked_weight_ = 0;
  }

  // See edit.hpp.
  template <class T>
  [[nodiscard]] Edit<T> edit(Text key) {
    const Record* record = find(key, kTypeOf<T>);
    return {*this, key, record != nullptr ? open(*record) : Opened{empty_value(kTypeOf<T>)}};
  }
  // These replace a value of any type.
  template <class T>
  [[nodiscard]] Fresh<T> replace(Text key) {
    return {*this, key, Opened{empty_value(kTypeOf<T>)}};
  }
  void put(Text key, const Opened& opened);
  void put(Record record, Time expires, Successor successor = Successor::kOther);
  void put_string(Text key, Text value, Time expires = kNoExpiry);
  // Removes the key if that time has come.
  void expire(const Record& record, Time expires);
  void persist(const Record& record) { set_expiry(record, kNoExpiry); }
  bool erase(Text key);
  void clear();

  // Changes from now on can be undone. `bytes_max` bounds the keys and the undo together.
  void begin_undo(std::uint64_t bytes_max);
  // Null unless one has begun.
  [[nodiscard]] Undo* undo() { return undo_.has_value() ? &*undo_ : nullptr; }
  // Counts its new steps as work. Throws an Error at the limit of work or of memory.
  void pay_for_undo();
  // Does nothing unless one has begun.
  void end_undo(Fate fate);

 private:
  [[nodiscard]] const Value& value_of(const Record& record);
  [[nodiscard]] Opened open(const Record& record);
  void set_expiry(const Record& record, Time expires);
  void remove(Name key);

  [[nodiscard]] Keyspace& writable(std::size_t number);

  const Databases& all_;
  Databases* writable_ = nullptr;
  std::size_t selected_ = 0;
  Time log_time_;
  Time now_;
  KeyObserver* observer_ = nullptr;
  std::map<Change, ValuePtr> unpacked_;
  std::size_t unpacked_weight_ = 0;
  Work work_;
  std::optional<Undo> undo_;
  std::uint64_t undo_bytes_max_ = 0;
  std::size_t paid_steps_ = 0;
};

}  // namespace store
