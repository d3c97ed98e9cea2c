// Holds each member twice: by name, and by score in a tree that knows the ranks. A packed one has
// no such tree, and sorts its members only when a command asks for one by its rank.
#pragma once

#include <ext/pb_ds/assoc_container.hpp>

#include "store/keys/compact_dictionary.hpp"

namespace store {

class SortedSet {
 public:
  using Ranked = std::pair<double, std::string>;
  // Valid until the set changes.
  struct Member {
    double score;
    Text name;

    const Member* operator->() const { return this; }
  };

 private:
  using Ranks =
      __gnu_pbds::tree<Ranked, __gnu_pbds::null_type, std::less<>, __gnu_pbds::rb_tree_tag,
                       __gnu_pbds::tree_order_statistics_node_update>;

 public:
  class RankIterator {
   public:
    RankIterator(const SortedSet& set, std::size_t rank)
        : set_(&set), rank_(rank), in_tree_(set.ranks_.find_by_order(rank)) {}

    Member operator*() const {
      return set_->packed() ? set_->packed_at(rank_) : Member{in_tree_->first, in_tree_->second};
    }
    Member operator->() const { return **this; }
    void operator++() { set_->packed() ? void(++rank_) : void(++in_tree_); }
    void operator--() { set_->packed() ? void(--rank_) : void(--in_tree_); }

   private:
    const SortedSet* set_;
    std::size_t rank_;
    Ranks::const_iterator in_tree_;
  };

  SortedSet() = default;
  // Takes the bytes of a small record. Throws std::runtime_error if they are invalid.
  explicit SortedSet(Text bytes) : scores_(bytes) {}

  [[nodiscard]] const CompactDictionary<double>& elements() const { return scores_; }
  [[nodiscard]] std::size_t size() const { return scores_.size(); }
  [[nodiscard]] std::size_t bytes() const { return scores_.bytes(); }
  // Null in the other forms.
  [[nodiscard]] const PackedElements* packed() const { return scores_.packed(); }
  [[nodiscard]] std::optional<double> find(Text member) const { return scores_.find(member); }
  [[nodiscard]] RankIterator at_rank(std::size_t rank) const { return {*this, rank}; }
  [[nodiscard]] std::size_t count_below(const Ranked& at) const;

  // Requires: `score` is not NaN, and `member` does not lie in this set.
  void put(Text member, double score);
  bool erase(Text member);

 private:
  // A packed member.
  struct Scored {
    double score;
    std::size_t index;
  };

  [[nodiscard]] Member packed_at(std::size_t rank) const;

  CompactDictionary<double> scores_;
  Ranks ranks_;
  mutable std::vector<Scored> packed_ranks_;  // Empty until a command needs them.
};

}  // namespace store
