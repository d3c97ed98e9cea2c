// File: large_map.hpp
//
// An ordered map for a state that is saved in pieces: docs/how-to/databases.md.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <cereal/types/utility.hpp>
#include <cereal/types/vector.hpp>

namespace synod {

// Like a std::map, but freeze() copies nothing. While a snapshot is under way, the map keeps the
// old value of each key that changes before the snapshot has it. So all iterators are constant, and
// a value changes only through operator[] and insert_or_assign(). A copy of a value must share
// nothing that can change. Leave the map out of the state's serialize().
template <class Key, class Value, class Compare = std::less<Key>>
class LargeMap {
  using Items = std::map<Key, Value, Compare>;

 public:
  // Some consecutive keys with their values. Make it the state's `Piece`.
  using Piece = std::vector<std::pair<Key, Value>>;
  // Points to a pair of a key and its value, as in a std::map.
  using Iterator = Items::const_iterator;

  // Makes an empty map.
  LargeMap() = default;
  // A copy has no part in the snapshots of the original.
  LargeMap(const LargeMap& other) : items_(other.items_) {}
  // Leaves `other` empty. Its snapshots go on, for which it may copy values.
  LargeMap(LargeMap&& other) noexcept(false) : items_(other.take_items()) {}
  // Replaces all items. The snapshots of this map go on.
  LargeMap& operator=(LargeMap other) {
    clear();
    for (const auto& item : other.items_) keep_old(item.first);
    items_ = std::move(other.items_);
    return *this;
  }

  // The number of keys.
  [[nodiscard]] std::size_t size() const { return items_.size(); }
  // Whether there is no key.
  [[nodiscard]] bool empty() const { return items_.empty(); }
  // The item with the lowest key.
  [[nodiscard]] Iterator begin() const { return items_.begin(); }
  // The place after the last item.
  [[nodiscard]] Iterator end() const { return items_.end(); }
  // The item with this key, or end().
  [[nodiscard]] Iterator find(const Key& key) const { return items_.find(key); }
  // The first item whose key is not below `key`.
  [[nodiscard]] Iterator lower_bound(const Key& key) const { return items_.lower_bound(key); }
  // The first item whose key is above `key`.
  [[nodiscard]] Iterator upper_bound(const Key& key) const { return items_.upper_bound(key); }
  // Whether there is an item with this key.
  [[nodiscard]] bool contains(const Key& key) const { return items_.contains(key); }
  // Whether both have the same items.
  friend bool operator==(const LargeMap& a, const LargeMap& b) { return a.items_ == b.items_; }

  // Adds the key if it is missing. Do not keep the reference beyond the present apply().
  Value& operator[](const Key& key) {
    keep_old(key);
    return items_[key];
  }
  // Sets the value of the key, and returns whether the key is new.
  bool insert_or_assign(Key key, Value value) {
    keep_old(key);
    return items_.insert_or_assign(std::move(key), std::move(value)).second;
  }
  // Returns how many items it has removed: 0 or 1.
  std::size_t erase(const Key& key) {
    keep_old(key);
    return items_.erase(key);
  }
  // Removes the item, and returns the next one.
  Iterator erase(Iterator item) {
    keep_old(item->first);
    return items_.erase(item);
  }
  // Removes all items.
  void clear() { take_items(); }

  // Return this from the state's freeze(). The map must outlive the result.
  [[nodiscard]] std::function<std::optional<Piece>()> freeze() const {
    const auto frozen = std::make_shared<Frozen>();
    if (!items_.empty()) frozen->last = items_.rbegin()->first;
    std::erase_if(frozen_, [](const auto& each) { return each.expired(); });
    frozen_.push_back(frozen);
    return [this, frozen] { return next_piece(*frozen); };
  }
  // Call this from the state's restore().
  void restore(Piece piece) {
    for (auto& [key, value] : piece) {
      keep_old(key);
      items_.insert_or_assign(items_.end(), std::move(key), std::move(value));
    }
  }

 private:
  static constexpr int kKeysInPiece = 32;

  // One snapshot. It has yet to give the keys above `given`, up to `last`.
  struct Frozen {
    std::optional<Key> given;
    std::optional<Key> last;  // Empty if nothing is left.
    // Those of these keys that have changed. An empty value means that the key did not exist.
    std::map<Key, std::optional<Value>, Compare> old;

    [[nodiscard]] bool awaits(const Key& key) const {
      return last.has_value() && !Compare()(*last, key) &&
             (!given.has_value() || Compare()(*given, key));
    }
  };

  void keep_old(const Key& key) {
    for (const std::weak_ptr<Frozen>& each : frozen_) {
      const std::shared_ptr<Frozen> frozen = each.lock();
      if (frozen == nullptr || !frozen->awaits(key) || frozen->old.contains(key)) continue;
      const auto item = items_.find(key);
      frozen->old.emplace(key, item != end() ? std::optional<Value>(item->second) : std::nullopt);
    }
  }
  Items take_items() {
    for (const auto& item : items_) keep_old(item.first);
    return std::exchange(items_, {});
  }
  // Merges the old values with the items that have not changed. A piece may be empty.
  std::optional<Piece> next_piece(Frozen& frozen) const {
    if (!frozen.last.has_value()) return std::nullopt;
    Piece piece;
    auto item = frozen.given.has_value() ? upper_bound(*frozen.given) : begin();
    for (int keys = 0; keys < kKeysInPiece && frozen.last.has_value(); ++keys) {
      const bool has_item = item != end() && frozen.awaits(item->first);
      const auto old = frozen.old.begin();
      if (old != frozen.old.end() && (!has_item || !Compare()(item->first, old->first))) {
        if (has_item && !Compare()(old->first, item->first)) ++item;
        if (old->second.has_value()) piece.emplace_back(old->first, *std::move(old->second));
        frozen.given = std::move(frozen.old.extract(old).key());
      } else if (has_item) {
        frozen.given = piece.emplace_back(*item++).first;
      } else {
        frozen.last.reset();
      }
    }
    return piece;
  }

  Items items_;
  mutable std::vector<std::weak_ptr<Frozen>> frozen_;
};

}  // namespace synod
