// Sets and hashes. Each begins dense, and becomes a tree when it outgrows that form. The form can
// differ between nodes, so no command may depend on it: both have the same order and size.
#pragma once

#include <variant>

#include "store/keys/collections.hpp"
#include "store/keys/dense_elements.hpp"

namespace store {

// V is std::string, or std::monostate for names without values.
template <class V>
class CompactDictionary {
  static constexpr bool kHasValues = std::same_as<V, std::string>;
  using Tree = Dictionary<V>;
  using TreeIterator = absl::btree_set<typename Tree::Element, ByHash>::const_iterator;

 public:
  // Valid until the dictionary changes.
  struct Element {
    ElementName text;
    Text value;
    std::optional<std::uint64_t> known_hash = {};

    [[nodiscard]] Text name() const { return text; }
    [[nodiscard]] std::uint64_t hash() const {
      return known_hash ? *known_hash : Name(text).hash();
    }
    const Element* operator->() const { return this; }
  };

  class Iterator {
   public:
    explicit Iterator(TreeIterator in_tree) : in_tree_(in_tree) {}
    Iterator(const DenseElements* dense, DenseElements::Place place)
        : dense_(dense), place_(place) {}

    Element operator*() const {
      if (dense_ != nullptr) return {dense_->name_at(place_), dense_->value_at(place_)};
      return {ElementName(in_tree_->name()), text_of(in_tree_->value), in_tree_->hash()};
    }
    Element operator->() const { return **this; }
    void operator++() {
      dense_ != nullptr ? void(place_ = dense_->after(place_)) : void(++in_tree_);
    }
    bool operator==(const Iterator& other) const {
      return dense_ != nullptr ? place_ == other.place_ : in_tree_ == other.in_tree_;
    }

   private:
    const DenseElements* dense_ = nullptr;
    DenseElements::Place place_ = 0;
    TreeIterator in_tree_ = {};
  };

  // It has those methods of a tree that scan() and random_in() need.
  [[nodiscard]] const CompactDictionary& elements() const { return *this; }
  [[nodiscard]] Iterator begin() const {
    return dense() ? Iterator(dense(), 0) : Iterator(tree().elements().begin());
  }
  [[nodiscard]] Iterator end() const {
    return dense() ? Iterator(dense(), dense()->end()) : Iterator(tree().elements().end());
  }
  [[nodiscard]] Iterator lower_bound(Name name) const {
    return dense() ? Iterator(dense(), dense()->lower_bound(name))
                   : Iterator(tree().elements().lower_bound(name));
  }
  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] std::size_t size() const { return dense() ? dense()->size() : tree().size(); }
  [[nodiscard]] std::size_t bytes() const { return dense() ? dense()->bytes() : tree().bytes(); }
  [[nodiscard]] bool is_dense() const { return dense() != nullptr; }

  [[nodiscard]] bool contains(Text name) const { return find(name).has_value(); }
  // The value, which is empty in a set.
  [[nodiscard]] std::optional<Text> find(Text name) const {
    if (dense() != nullptr) {
      const auto place = dense()->find(Name(name));
      return place.has_value() ? std::optional(dense()->value_at(*place)) : std::nullopt;
    }
    const V* value = tree().find(name);
    return value != nullptr ? std::optional(text_of(*value)) : std::nullopt;
  }

  // Returns whether the name is new. Requires: neither text lies in this dictionary.
  bool put(Text name, Text value = {}) {
    auto* const small = std::get_if<DenseElements>(&form_);
    if (small == nullptr) return std::get<Tree>(form_).put(name, value_of(value));
    const std::size_t before = size();
    if (!small->put(Name(name), value)) {
      Tree grown;
      for (const Element& element : *this) grown.put(element.text, value_of(element.value));
      grown.put(name, value_of(value));
      form_ = std::move(grown);
    }
    return size() > before;
  }
  bool erase(Text name) {
    auto* const small = std::get_if<DenseElements>(&form_);
    return small != nullptr ? small->erase(Name(name)) : std::get<Tree>(form_).erase(name);
  }

 private:
  [[nodiscard]] const DenseElements* dense() const { return std::get_if<DenseElements>(&form_); }
  [[nodiscard]] const Tree& tree() const { return std::get<Tree>(form_); }
  static Text text_of(const std::string& value) { return value; }
  static Text text_of(std::monostate /*none*/) { return {}; }
  static V value_of([[maybe_unused]] Text text) {
    if constexpr (kHasValues) {
      return V(text);
    } else {
      return {};
    }
  }

  std::variant<DenseElements, Tree> form_ = DenseElements(kHasValues);
};

using Set = CompactDictionary<std::monostate>;
using Hash = CompactDictionary<std::string>;

}  // namespace store
