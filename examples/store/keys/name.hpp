// Keys, fields and members are sorted by a hash that is equal on all machines. So SCAN's cursor is
// a hash, and valid at every node; and all nodes pop the same "random" member. Unlike in a hash
// table, the order does not depend on a node's history, and colliding names cannot make a search
// slow.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <type_traits>

#include <synod/hash.hpp>
#include <synod/prng.hpp>

#include "store/resp/text.hpp"

namespace store {

// What a search in a tree takes. The elements of the trees have the same two methods.
class Name {
 public:
  // The hash has 53 bits, because some clients keep a cursor in a double.
  explicit Name(Text text) : Name(synod::fingerprint(std::as_bytes(std::span(text))) >> 11, text) {}
  Name(std::uint64_t hash, Text text) : hash_(hash), text_(text) {}

  [[nodiscard]] std::uint64_t hash() const { return hash_; }
  [[nodiscard]] Text name() const { return text_; }

 private:
  std::uint64_t hash_;
  Text text_;
};

struct ByHash {
  using is_transparent = void;
  // The processor then loads all cache lines of a node at once. A bisection waits for each in turn.
  using absl_btree_prefer_linear_node_search = std::true_type;
  bool operator()(const auto& a, const auto& b) const {
    return a.hash() != b.hash() ? a.hash() < b.hash() : a.name() < b.name();
  }
};

// Visits about `count` elements from `cursor` on. Returns the next cursor, or 0 at the end.
std::uint64_t scan(const auto& tree, std::uint64_t cursor, std::uint64_t count, auto visit) {
  std::uint64_t visited = 0;
  for (auto at = tree.lower_bound(Name(cursor, "")); at != tree.end(); ++at) {
    if (visited++ >= count && at->hash() != cursor) return at->hash();
    cursor = at->hash();
    visit(*at);
  }
  return 0;
}

// A random hash favours an element after a wide gap. A random number of steps evens that out.
// Requires: the tree is not empty.
auto random_in(const auto& tree, synod::Prng& prng) {
  auto at = tree.lower_bound(Name(prng.next() >> 11, ""));
  for (auto steps = prng.below(std::min<std::uint64_t>(tree.size(), 128));; --steps, ++at) {
    if (at == tree.end()) at = tree.begin();
    if (steps == 0) return at;
  }
}

}  // namespace store
