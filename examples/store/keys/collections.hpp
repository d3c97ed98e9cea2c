// The tree of a large set, hash or sorted set. It counts the bytes of its elements.
#pragma once

#include <string>
#include <utility>

#include <absl/container/btree_set.h>

#include "store/keys/name.hpp"

namespace store {

// Maps names to values of type V.
template <class V>
class Dictionary {
 public:
  struct Element {
    std::uint64_t name_hash;
    std::string text;
    [[no_unique_address]] mutable V value;  // The order does not depend on it.

    [[nodiscard]] std::uint64_t hash() const { return name_hash; }
    [[nodiscard]] Text name() const { return text; }
  };

  [[nodiscard]] const absl::btree_set<Element, ByHash>& elements() const { return elements_; }
  [[nodiscard]] std::size_t size() const { return elements_.size(); }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  [[nodiscard]] const V* find(Text name) const {
    const auto found = elements_.find(Name(name));
    return found == elements_.end() ? nullptr : &found->value;
  }

  // Returns whether the name is new.
  bool put(Text name, V value = {}) {
    // Packed elements come in their order, so the hint saves a search.
    const std::size_t before = size();
    const auto at = elements_.insert(elements_.end(), {Name(name).hash(), std::string(name), {}});
    if (size() == before) bytes_ -= bytes_of(*at);
    std::swap(at->value, value);  // An assignment could keep the buffer of a longer value.
    bytes_ += bytes_of(*at);
    return size() > before;
  }
  bool erase(Text name) {
    const auto found = elements_.find(Name(name));
    if (found == elements_.end()) return false;
    bytes_ -= bytes_of(*found);
    elements_.erase(found);
    return true;
  }

 private:
  static std::size_t bytes_of(const Element& element) {
    if constexpr (std::same_as<V, std::string>) return element.text.size() + element.value.size();
    return element.text.size();
  }

  absl::btree_set<Element, ByHash> elements_;
  std::size_t bytes_ = 0;
};

}  // namespace store
