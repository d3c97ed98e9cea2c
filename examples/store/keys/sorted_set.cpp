#include "store/keys/sorted_set.hpp"

namespace store {

std::size_t SortedSet::count_below(const Ranked& at) const {
  if (packed() == nullptr) return ranks_.order_of_key(at);
  std::size_t count = 0;
  for (const auto& each : scores_)
    count += each.value != at.first ? each.value < at.first : each.name() < at.second;
  return count;
}

void SortedSet::put(Text member, double score) {
  if (score == 0) score = 0;  // Not -0.
  if (packed() == nullptr) {
    if (const std::optional<double> old = find(member)) ranks_.erase(Ranked(*old, member));
    scores_.put(member, score);
    ranks_.insert(Ranked(score, member));
    return;
  }
  packed_ranks_ = std::vector<Scored>();
  scores_.put(member, score);
  if (packed() != nullptr) return;
  for (const auto& each : scores_) ranks_.insert(Ranked(each.value, each.name()));
}

bool SortedSet::erase(Text member) {
  if (packed() == nullptr) {
    if (const std::optional<double> score = find(member)) ranks_.erase(Ranked(*score, member));
  } else if (const std::optional<std::size_t> index = packed()->find(Name(member))) {
    // A command that pops many members must not sort again for each.
    std::erase_if(packed_ranks_, [&](const Scored& each) { return each.index == *index; });
    for (Scored& each : packed_ranks_) each.index -= each.index > *index;
  }
  return scores_.erase(member);
}

SortedSet::Member SortedSet::packed_at(std::size_t rank) const {
  const PackedElements& all = *packed();
  if (packed_ranks_.empty()) {
    packed_ranks_.reserve(all.size());
    for (const auto& each : scores_) packed_ranks_.push_back({each.value, packed_ranks_.size()});
    std::ranges::sort(packed_ranks_, [&all](const Scored& a, const Scored& b) {
      return a.score != b.score ? a.score < b.score : all.name_at(a.index) < all.name_at(b.index);
    });
  }
  return {packed_ranks_[rank].score, all.name_at(packed_ranks_[rank].index)};
}

}  // namespace store
