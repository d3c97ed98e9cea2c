// Names with values, in one of three forms. That of a small record is packed, and a new one is
// dense. Each moves on when it outgrows its form: from packed to dense, and from dense to a tree.
// The form can differ between nodes, so no command may depend on it: all have the same order and
// size.
#pragma once

#include <variant>

#include "store/keys/collections.hpp"
#include "store/keys/dense_elements.hpp"
#include "store/keys/packed_elements.hpp"

namespace store {

// V is std::string, double, or std::monostate for names without values.
template <class V>
class CompactDictionary {
  static constexpr bool kHasTexts = std::same_as<V, std::string>;
  static constexpr bool kHasScores = std::same_as<V, double>;
  using Tree = Dictionary<V>;
  using TreeIterator = absl::btree_set<typename Tree::Element, ByHash>::const_iterator;

 public:
  using Content = std::conditional_t<kHasScores, double, Text>;  // Empty in a set.

  // Valid until the dictionary changes.
  struct Element {
    ElementName text;
    Content value;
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
    Iterator(const PackedElements* packed, std::size_t index) : packed_(packed), place_(index) {}
    Iterator(const DenseElements* dense, DenseElements::Place place)
        : dense_(dense), place_(place) {}

    Element operator*() const {
      if (packed_ != nullptr)
        return {ElementName(packed_->name_at(place_)), decoded(packed_->value_at(place_))};
      if (dense_ != nullptr) return {dense_->name_at(place_), decoded(dense_->value_at(place_))};
      return {ElementName(in_tree_->name()), content_of(in_tree_->value), in_tree_->hash()};
    }
    Element operator->() const { return **this; }
    void operator++() {
      if (packed_ != nullptr) return void(++place_);
      dense_ != nullptr ? void(place_ = dense_->after(place_)) : void(++in_tree_);
    }
    bool operator==(const Iterator& other) const {
      return packed_ != nullptr || dense_ != nullptr ? place_ == other.place_
                                                     : in_tree_ == other.in_tree_;
    }

   private:
    const PackedElements* packed_ = nullptr;
    const DenseElements* dense_ = nullptr;
    std::size_t place_ = 0;
    TreeIterator in_tree_ = {};
  };

  CompactDictionary() = default;
  // Takes the bytes of a small record. Throws std::runtime_error if they are invalid.
  explicit CompactDictionary(Text bytes)
      : form_(PackedElements(bytes, kHasScores  ? PackedElements::Values::kScores
                                    : kHasTexts ? PackedElements::Values::kTexts
                                                : PackedElements::Values::kNone)) {}

  // It has those methods of a tree that scan() and random_in() need.
  [[nodiscard]] const CompactDictionary& elements() const { return *this; }
  [[nodiscard]] Iterator begin() const {
    if (packed()) return {packed(), 0};
    return dense() ? Iterator(dense(), 0) : Iterator(tree().elements().begin());
  }
  [[nodiscard]] Iterator end() const {
    if (packed()) return {packed(), packed()->size()};
    return dense() ? Iterator(dense(), dense()->end()) : Iterator(tree().elements().end());
  }
  [[nodiscard]] Iterator lower_bound(Name name) const {
    if (packed()) return {packed(), packed()->lower_bound(name)};
    return dense() ? Iterator(dense(), dense()->lower_bound(name))
                   : Iterator(tree().elements().lower_bound(name));
  }
  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] std::size_t size() const {
    return std::visit([](const auto& form) { return form.size(); }, form_);
  }
  // Scores do not count.
  [[nodiscard]] std::size_t bytes() const {
    const std::size_t all = std::visit([](const auto& form) { return form.bytes(); }, form_);
    return kHasScores && is_dense() ? all - size() * sizeof(double) : all;
  }
  [[nodiscard]] bool is_dense() const { return dense() != nullptr; }
  // Null in the other forms.
  [[nodiscard]] const PackedElements* packed() const { return std::get_if<PackedElements>(&form_); }

  [[nodiscard]] bool contains(Text name) const { return find(name).has_value(); }
  [[nodiscard]] std::optional<Content> find(Text name) const {
    const auto find_in = [name](const auto* form) {
      return form->find(Name(name)).transform([form](std::size_t place) {
        return decoded(form->value_at(place));
      });
    };
    if (packed()) return find_in(packed());
    if (dense()) return find_in(dense());
    const V* value = tree().find(name);
    return value != nullptr ? std::optional(content_of(*value)) : std::nullopt;
  }

  // Returns whether the name is new. Requires: neither text lies in this dictionary.
  bool put(Text name, Content content = {}) {
    if (Tree* const large = std::get_if<Tree>(&form_)) return large->put(name, value_of(content));
    const std::size_t before = size();
    const auto put_into = [&](auto& form) { return form.put(Name(name), encoded(content)); };
    if (!(packed() ? put_into(std::get<PackedElements>(form_))
                   : put_into(std::get<DenseElements>(form_)))) {
      CompactDictionary grown;
      if (is_dense()) grown.form_ = Tree();
      for (const Element& element : *this) grown.put(element.text, element.value);
      grown.put(name, content);
      form_ = std::move(grown.form_);
    }
    return size() > before;
  }
  bool erase(Text name) {
    if (packed()) return std::get<PackedElements>(form_).erase(Name(name));
    return dense() ? std::get<DenseElements>(form_).erase(Name(name))
                   : std::get<Tree>(form_).erase(name);
  }

 private:
  [[nodiscard]] const DenseElements* dense() const { return std::get_if<DenseElements>(&form_); }
  [[nodiscard]] const Tree& tree() const { return std::get<Tree>(form_); }
  // A tree holds a V.
  static Content content_of(const V& value) {
    if constexpr (kHasTexts || kHasScores) return value;
    return {};
  }
  static V value_of([[maybe_unused]] Content content) {
    if constexpr (kHasTexts || kHasScores) return V(content);
    return {};
  }
  // The other forms hold bytes.
  static Text encoded(Text text) { return text; }
  static Text encoded(const double& score) { return as_text(std::as_bytes(std::span(&score, 1))); }
  static Content decoded(Text bytes) {
    if constexpr (kHasScores) {
      return std::bit_cast<double>(synod::ByteReader(std::as_bytes(std::span(bytes))).u64());
    } else {
      return bytes;
    }
  }

  std::variant<DenseElements, PackedElements, Tree> form_ = DenseElements(kHasTexts || kHasScores);
};

using Set = CompactDictionary<std::monostate>;
using Hash = CompactDictionary<std::string>;

}  // namespace store
