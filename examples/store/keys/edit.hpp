// A value that a command changes. A large one changes in place, so each change goes through a
// method here, which updates the value's digest and tells the undo of a script what was there.
//
// commit() must follow each change, with no error in between. If nothing changed, omit commit(), or
// WATCH sees a write. Only in a script can a change throw, and then the whole script is undone.
#pragma once

#include <absl/functional/function_ref.h>

#include "store/keys/database.hpp"
#include "store/keys/value_digest.hpp"

namespace store {

template <class T>
class BasicEdit {
 public:
  BasicEdit(Database& database, Text key, Opened opened)
      : database_(database), key_(key), opened_(std::move(opened)) {}
  BasicEdit(const BasicEdit&) = delete;

  const T& operator*() const { return std::get<T>(*opened_.value); }
  const T* operator->() const { return &**this; }
  void commit() const { database_.put(key_, opened_); }

 protected:
  [[nodiscard]] T& value() { return std::get<T>(*opened_.value); }
  // Otherwise the value is a copy, and its record stays as it is until commit().
  [[nodiscard]] bool is_in_place() const { return opened_.digest.has_value(); }
  // Requires: is_in_place().
  [[nodiscard]] Digest& digest() { return *opened_.digest; }
  [[nodiscard]] const ValuePtr& shared() const { return opened_.value; }

  // Call this before each change. Returns whether the change needs on_undone().
  [[nodiscard]] bool begin_change() {
    if (!is_in_place() || database_.undo() == nullptr) return false;
    database_.pay_for_undo();
    return true;
  }
  // If the value has gone by then, the script had made it.
  void on_undone(std::size_t bytes, auto inverse, std::size_t further_steps = 0) {
    auto step = [weak = std::weak_ptr(opened_.value), kept = std::move(inverse)]() mutable {
      if (const ValuePtr alive = weak.lock()) kept(std::get<T>(*alive));
    };
    database_.undo()->on(Fate::kUndone, bytes, std::move(step));
    database_.undo()->count(further_steps, 0);
  }

 private:
  Database& database_;
  Text key_;
  Opened opened_;
};

// A value that replaces that of a key. Nobody sees it before commit(), so it may change in any way.
template <class T>
class Fresh : public BasicEdit<T> {
 public:
  using BasicEdit<T>::BasicEdit;

  T& operator*() { return this->value(); }
  T* operator->() { return &this->value(); }
};

// For a set, a hash or a sorted set.
template <class T>
class Edit : public BasicEdit<T> {
  static constexpr bool kHasScores = std::same_as<T, SortedSet>;

 public:
  using BasicEdit<T>::BasicEdit;

  // Returns whether the name is new.
  bool put(Text name, std::conditional_t<kHasScores, double, Text> content = {}) {
    const std::size_t before = this->value().size();
    if (this->is_in_place()) {
      if (!take_note_of(name) && this->begin_change())
        this->on_undone(name.size(), [added = std::string(name)](T& all) { all.erase(added); });
      this->digest() += element_digest(name, content);
    }
    this->value().put(name, content);
    return this->value().size() > before;
  }
  bool erase(Text name) {
    return (!this->is_in_place() || take_note_of(name)) && this->value().erase(name);
  }
  SortedSet::Ranked take(std::size_t rank)
    requires kHasScores
  {
    const SortedSet::Member member = *this->value().at_rank(rank);
    SortedSet::Ranked taken(member.score, member.name);
    erase(taken.second);
    return taken;
  }

 private:
  // The element is about to go. Returns whether there is one.
  bool take_note_of(Text name) {
    const auto found = this->value().find(name);
    if (!found) return false;
    if (this->begin_change()) {
      std::conditional_t<kHasScores, double, std::string> content(*found);
      std::size_t bytes = name.size();
      if constexpr (!kHasScores) bytes += content.size();
      this->on_undone(bytes, [old_name = std::string(name), old = std::move(content)](T& all) {
        all.put(old_name, old);
      });
    }
    this->digest() -= element_digest(name, *found);
    return true;
  }
};

template <>
class Edit<std::string> : public BasicEdit<std::string> {
 public:
  using BasicEdit::BasicEdit;

  // `change` may alter only the bytes from `begin` up to `end`, and may extend the string to `end`.
  void alter(std::size_t begin, std::size_t end, absl::FunctionRef<void(std::string&)> change);
  // Fills a gap before `offset` with zeros.
  void write(std::size_t offset, Text part);
};

template <>
class Edit<List> : public BasicEdit<List> {
 public:
  using BasicEdit::BasicEdit;

  // As those of List.
  void insert(std::size_t index, Text element);
  std::string take(std::size_t index);
  void overwrite(std::size_t index, Text element);
  void remove(std::vector<std::size_t> indexes);
};

template <>
class Edit<Stream> : public BasicEdit<Stream> {
 public:
  using BasicEdit::BasicEdit;

  // Requires: `id` is higher than the last one.
  void append(StreamId id, std::span<const Text> words);
  bool erase(StreamId id);
  // Returns the number of removed entries.
  std::size_t trim(const Trim& rule);
  void set_history(StreamId last_id, StreamId highest_deleted, std::uint64_t entries_added);
  // Adds the group if it is new. `change` must not throw.
  void change_group(Text name, absl::FunctionRef<void(ConsumerGroup&)> change);
  // Requires: the group exists.
  void erase_group(Text name);

 private:
  void change_entries(absl::FunctionRef<void(Stream&, Inverses<StreamEntries>*)> change);
  void update_digest();
};

}  // namespace store
