#include "store/commands/name_range.hpp"

namespace store {
namespace {

// Up to this size, Redis keeps a sorted set as a row of members.
constexpr std::size_t kWalkedMax = 128;

// Version 0 searches only among the members with the lowest score.
bool searches_one_score(const Call& call, const SortedSet& sorted) {
  return call.version == 0 || sorted.at_rank(0)->score == sorted.at_rank(sorted.size() - 1)->score;
}

}  // namespace

Range without_first(std::size_t begin, std::size_t end, std::size_t offset, bool is_reversed) {
  if (begin >= end || offset >= end - begin) return {};
  return is_reversed ? Range{begin, end - offset} : Range{begin + offset, end};
}

NameRange::Cut::Cut(Text word, bool is_max) {
  if (word == "+") return;
  next = word.substr(!word.empty());
  if (word == "-") return;
  const bool is_open = word.starts_with('(');
  require(is_open || word.starts_with('['), "ERR min or max not valid string range item");
  if (is_max != is_open) *next += '\0';
}

std::size_t NameRange::Cut::rank_in(const Call& call, const SortedSet& sorted) const {
  if (!next.has_value()) return sorted.size();
  if (searches_one_score(call, sorted))
    return sorted.count_below({sorted.at_rank(0)->score, *next});
  std::size_t low = 0;
  for (std::size_t high = sorted.size(); low < high;) {
    call.database.work().spend(kStep + next->size());
    const std::size_t middle = low + (high - low) / 2;
    follows(sorted.at_rank(middle)->name) ? low = middle + 1 : high = middle;
  }
  return low;
}

Range NameRange::ranks_in(const Call& call, const SortedSet& sorted, bool is_reversed,
                          std::size_t offset) const {
  if (sorted.size() == 0) return {};
  if (sorted.size() <= kWalkedMax && !searches_one_score(call, sorted)) {
    call.database.work().spend(sorted.size() * kStep / 8 + sorted.bytes());
    return walk(sorted, is_reversed, offset);
  }
  const std::size_t begin = min_.rank_in(call, sorted);
  return without_first(begin, max_.rank_in(call, sorted), offset, is_reversed);
}

// From the first member that has reached the range, up to the next one that is beyond it.
Range NameRange::walk(const SortedSet& sorted, bool is_reversed, std::size_t offset) const {
  std::vector<Text> names;
  for (auto at = sorted.at_rank(0); names.size() < sorted.size(); ++at) names.push_back(at->name);
  if (min_.follows(names.back()) || !max_.follows(names.front())) return {};
  if (is_reversed) std::ranges::reverse(names);
  const auto is_before = [&](Text name) {
    return is_reversed ? !max_.follows(name) : min_.follows(name);
  };
  const auto is_beyond = [&](Text name) {
    return is_reversed ? min_.follows(name) : !max_.follows(name);
  };
  const auto first = std::ranges::find_if_not(names, is_before);
  if (std::cmp_greater_equal(offset, names.end() - first) || is_beyond(*first)) return {};
  const std::size_t begin = first - names.begin() + offset;
  const std::size_t end =
      std::find_if(names.begin() + begin, names.end(), is_beyond) - names.begin();
  return is_reversed ? Range{names.size() - end, names.size() - begin} : Range{begin, end};
}

}  // namespace store
