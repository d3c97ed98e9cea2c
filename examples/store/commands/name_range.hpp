// The members of a sorted set between two names, for BYLEX.
//
// The set is in the order of its scores. If that is also the order of the names, the result is the
// obvious one. Otherwise Redis walks through a small set, and so does the store. In a set of more
// than 128 members, the result of Redis is random, and the store's is that of a binary search.
#pragma once

#include "store/commands/shared.hpp"

namespace store {

// The ranks from `begin` up to `end`, without the first `offset` in the direction of reading.
[[nodiscard]] Range without_first(std::size_t begin, std::size_t end, std::size_t offset,
                                  bool is_reversed);

class NameRange {
 public:
  // Each is "-", "+", "[name" or "(name".
  NameRange(Text min, Text max) : min_(min, false), max_(max, true) {}

  [[nodiscard]] Range ranks_in(const Call& call, const SortedSet& sorted, bool is_reversed,
                               std::size_t offset) const;

 private:
  // A place between two names.
  struct Cut {
    Cut(Text word, bool is_max);
    [[nodiscard]] bool follows(Text name) const { return !next.has_value() || name < *next; }
    [[nodiscard]] std::size_t rank_in(const Call& call, const SortedSet& sorted) const;

    std::optional<std::string> next;  // The lowest name after it. Nothing for "+".
  };

  [[nodiscard]] Range walk(const SortedSet& sorted, bool is_reversed, std::size_t offset) const;

  Cut min_, max_;
};

}  // namespace store
