// The members of one sorted set.
#include <cmath>

#include "store/commands/element_commands.hpp"

namespace store {
namespace {

constexpr bool kLowest = true, kHighest = false;

struct AddOptions {
  bool increments = false, counts_changes = false;
  bool if_missing = false, if_present = false, if_greater = false, if_less = false;

  void take(Call& call) {
    while (call.flag("incr", increments) || call.flag("ch", counts_changes) ||
           call.flag("nx", if_missing) || call.flag("xx", if_present) ||
           call.flag("gt", if_greater) || call.flag("lt", if_less)) {
    }
    require(call.left() > 0 && call.left() % 2 == 0, kSyntaxError);
    require(!(if_missing && if_present),
            "ERR XX and NX options at the same time are not compatible");
    require(if_missing + if_greater + if_less <= 1,
            "ERR GT, LT, and/or NX options at the same time are not compatible");
    require(!increments || call.left() == 2,
            "ERR INCR option supports a single increment-element pair");
  }

  // Nothing if a condition fails.
  std::optional<double> next_score(std::optional<double> old, double score) const {
    if (!old.has_value() ? if_present : if_missing) return std::nullopt;
    if (!old.has_value()) return score;
    if (increments) score += *old;
    require(!std::isnan(score), "ERR resulting score is not a number (NaN)");
    if ((if_greater && score <= *old) || (if_less && score >= *old)) return std::nullopt;
    return score;
  }
};

template <bool kIncrements>
void zadd(Call& call) {
  const Text key = call.next();
  AddOptions options{.increments = kIncrements};
  options.take(call);
  std::vector<std::pair<double, Text>> pairs;
  while (call.left() > 0) pairs.push_back({to_float(call.next()), call.next()});
  auto sorted = call.database.edit<SortedSet>(key);
  const std::size_t before = sorted->size();
  std::size_t changes = 0;
  std::optional<double> score;
  for (const auto& [given, member] : pairs) {
    const std::optional<double> old = sorted->find(member);
    score = options.next_score(old, given);
    if (!score.has_value() || old == score) continue;
    sorted.put(member, *score);
    ++changes;
  }
  if (changes > 0) sorted.commit();
  if (options.increments) return score.has_value() ? call.reply.score(*score) : call.reply.null();
  call.reply.integer(options.counts_changes ? changes : sorted->size() - before);
}

template <bool kIsArray>
void zscore(Call& call) {
  const SortedSet& sorted = call.database.read<SortedSet>(call.next());
  if (kIsArray) call.reply.array(call.left());
  for (const Text member : call.rest()) {
    const std::optional<double> score = sorted.find(member);
    score.has_value() ? call.reply.score(*score) : call.reply.null();
  }
}

template <bool kFirst>
void zrank(Call& call) {
  const SortedSet& sorted = call.database.read<SortedSet>(call[1]);
  const std::optional<double> score = sorted.find(call[2]);
  if (!score.has_value()) return call.reply.null();
  const std::size_t rank = sorted.count_below({*score, std::string(call[2])});
  call.reply.integer(kFirst == kLowest ? rank : sorted.size() - 1 - rank);
}

std::vector<SortedSet::Ranked> pop_ranked(Call& call, Text key, bool is_lowest, std::size_t count) {
  auto sorted = call.database.edit<SortedSet>(key);
  std::vector<SortedSet::Ranked> popped;
  while (popped.size() < count && sorted->size() > 0) {
    popped.push_back(sorted.take(is_lowest ? 0 : sorted->size() - 1));
  }
  if (!popped.empty()) sorted.commit();
  return popped;
}

void reply_ranked(Reply& reply, const SortedSet::Ranked& ranked) {
  reply.string(ranked.second);
  reply.score(ranked.first);
}

template <bool kEnd>
void zpop(Call& call) {
  const Text key = call.next();
  require(call.left() <= 1, kSyntaxError);
  const bool has_count = call.left() == 1;
  const auto popped = pop_ranked(call, key, kEnd, has_count ? call.at_least(0, kNotPositive) : 1);
  has_count ? call.reply.pairs(popped.size()) : call.reply.array(2 * popped.size());
  for (const SortedSet::Ranked& ranked : popped) {
    if (has_count) call.reply.pair();
    reply_ranked(call.reply, ranked);
  }
}

template <bool kEnd>
void bzpop(Call& call) {
  const auto key = key_to_pop(call, take_blocking_pop(call, kEnd), Type::kSortedSet);
  if (!key.has_value()) return;
  call.reply.array(3);
  call.reply.string(*key);
  reply_ranked(call.reply, pop_ranked(call, *key, kEnd, 1).at(0));
}

template <bool kBlocks>
void zmpop(Call& call) {
  const Pop pop = take_multi_pop(call, kBlocks, "min", "max");
  const auto key = key_to_pop(call, pop, Type::kSortedSet);
  if (!key.has_value()) return;
  const auto popped = pop_ranked(call, *key, pop.is_front, pop.count);
  call.reply.array(2);
  call.reply.string(*key);
  call.reply.array(popped.size());
  for (const SortedSet::Ranked& ranked : popped) {
    call.reply.array(2);
    reply_ranked(call.reply, ranked);
  }
}

}  // namespace

Commands sorted_set_commands() {
  return {
      {"bzmpop", -5, kWrites, zmpop<true>, kNoFixedKeys},
      {"bzpopmax", -3, kWrites, bzpop<kHighest>, {1, -2, 1}},
      {"bzpopmin", -3, kWrites, bzpop<kLowest>, {1, -2, 1}},
      {"zadd", -4, kGrows, zadd<false>},
      {"zcard", 2, kReads, count_elements<SortedSet>},
      {"zincrby", 4, kGrows, zadd<true>},
      {"zmpop", -4, kWrites, zmpop<false>, kNoFixedKeys},
      {"zmscore", -3, kReads, zscore<true>},
      {"zpopmax", -2, kWrites, zpop<kHighest>},
      {"zpopmin", -2, kWrites, zpop<kLowest>},
      {"zrandmember", -2, kReads, reply_drawn<SortedSet>},
      {"zrank", 3, kReads, zrank<kLowest>},
      {"zrem", -3, kWrites, erase_elements<SortedSet>},
      {"zrevrank", 3, kReads, zrank<kHighest>},
      {"zscan", -3, kReads, scan_collection<SortedSet>},
      {"zscore", 3, kReads, zscore<false>},
  };
}

}  // namespace store
