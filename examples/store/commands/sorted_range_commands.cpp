// Ranges of a sorted set. Each kind of range is first turned into a range of ranks.
#include <cmath>

#include "store/commands/name_range.hpp"

namespace store {
namespace {

enum class By : std::uint8_t { kRank, kScore, kName };

// The arguments are checked before the key, so these take the set later.
using Bound = std::function<std::size_t(const SortedSet&)>;
using Ranks = std::function<Range(const SortedSet&)>;

Bound score_bound(Text word, bool is_max) {
  const bool is_open = word.starts_with('(');
  const double score = to_lenient_float(word.substr(is_open), "ERR min or max is not a float");
  const bool is_after = is_max != is_open;
  if (is_after && score == HUGE_VAL) return &SortedSet::size;
  const double first = is_after ? std::nextafter(score, HUGE_VAL) : score;
  return [first](const SortedSet& sorted) { return sorted.count_below({first, ""}); };
}

Ranks ranks_between(const Call& call, By by, Text from, Text to, bool is_reversed = false,
                    std::size_t offset = 0) {
  if (by == By::kRank) {
    return [first = to_integer(from), last = to_integer(to), is_reversed](const SortedSet& sorted) {
      const Range range = index_range(first, last, sorted.size());
      return is_reversed ? Range{sorted.size() - range.end, sorted.size() - range.begin} : range;
    };
  }
  if (is_reversed) std::swap(from, to);
  if (by == By::kName) {
    return [&call, names = NameRange(from, to), is_reversed, offset](const SortedSet& sorted) {
      return names.ranks_in(call, sorted, is_reversed, offset);
    };
  }
  return [min = score_bound(from, false), max = score_bound(to, true), is_reversed,
          offset](const SortedSet& sorted) {
    return without_first(min(sorted), max(sorted), offset, is_reversed);
  };
}

struct RangeQuery {
  By by = By::kRank;
  bool is_reversed = false;
  bool is_general = false;  // Options may change the two above.
  bool stores = false;
  bool with_scores = false;
  std::int64_t offset = 0, count = -1;  // A negative offset skips all.

  void take_options(Call& call) {
    while (call.left() > 0) {
      if (!stores && call.flag("withscores", with_scores)) continue;
      if (is_general && !is_reversed && call.flag("rev", is_reversed)) continue;
      if (call.accept("limit", 2)) {
        offset = call.integer();
        count = call.integer();
        continue;
      }
      require(is_general && by == By::kRank, kSyntaxError);
      by = call.either("byscore", "bylex") ? By::kScore : By::kName;
    }
    require(
        count == -1 || by != By::kRank,
        "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    require(!with_scores || by != By::kName,
            "ERR syntax error, WITHSCORES not supported in combination with BYLEX");
  }

  // A negative count takes all.
  Range limited(Range all) const {
    if (by == By::kRank) return all;
    const std::size_t size = std::min<std::size_t>(count, all.size());
    const std::size_t begin = is_reversed ? all.end - size : all.begin;
    return {begin, begin + size};
  }
};

void query_range(Call& call, RangeQuery query) {
  const Text target = query.stores ? call.next() : "";
  const Text key = call.next(), from = call.next(), to = call.next();
  query.take_options(call);
  const Ranks ranks = ranks_between(call, query.by, from, to, query.is_reversed, query.offset);
  const SortedSet& sorted = call.database.read<SortedSet>(key);
  const Range range = query.limited(ranks(sorted));
  if (!query.stores)
    return reply_ranks(call.reply, sorted, range, query.is_reversed, query.with_scores);
  auto result = call.database.replace<SortedSet>(target);
  for (auto at = sorted.at_rank(range.begin); result->size() < range.size(); ++at) {
    call.database.work().spend(3 * (kStep + at->name.size()));
    result->put(at->name, at->score);
  }
  store_result(call, result);
}

void zrange(Call& call) { query_range(call, {.is_general = true}); }
void zrangestore(Call& call) { query_range(call, {.is_general = true, .stores = true}); }

template <By kBy, bool kIsReversed>
void zrangeby(Call& call) {
  query_range(call, {kBy, kIsReversed});
}

template <By kBy>
void zcount(Call& call) {
  const Ranks ranks = ranks_between(call, kBy, call[2], call[3]);
  call.reply.integer(ranks(call.database.read<SortedSet>(call[1])).size());
}

template <By kBy>
void zremrange(Call& call) {
  const Ranks ranks = ranks_between(call, kBy, call[2], call[3]);
  auto sorted = call.database.edit<SortedSet>(call[1]);
  const Range range = ranks(*sorted);
  call.database.work().spend(2 * kStep * range.size());
  for (std::size_t i = 0; i < range.size(); ++i) sorted.take(range.begin);
  if (range.size() > 0) sorted.commit();
  call.reply.integer(range.size());
}

}  // namespace

Commands sorted_range_commands() {
  return {
      {"zcount", 4, kReads, zcount<By::kScore>},
      {"zlexcount", 4, kReads, zcount<By::kName>},
      {"zrange", -4, kReads, zrange},
      {"zrangebylex", -4, kReads, zrangeby<By::kName, false>},
      {"zrangebyscore", -4, kReads, zrangeby<By::kScore, false>},
      {"zrangestore", -5, kGrows, zrangestore, kTwoKeys},
      {"zremrangebylex", 4, kWrites, zremrange<By::kName>},
      {"zremrangebyrank", 4, kWrites, zremrange<By::kRank>},
      {"zremrangebyscore", 4, kWrites, zremrange<By::kScore>},
      {"zrevrange", -4, kReads, zrangeby<By::kRank, true>},
      {"zrevrangebylex", -4, kReads, zrangeby<By::kName, true>},
      {"zrevrangebyscore", -4, kReads, zrangeby<By::kScore, true>},
  };
}

}  // namespace store
