#include "store/commands/shared.hpp"

#include <cerrno>
#include <cmath>

#include <absl/strings/ascii.h>

namespace store {
namespace {

void note_taken(Taken& taken, Database& database, const Record& record, const Pop& pop) {
  taken = {std::string(record.name()), record.type(), pop.is_front, record.expires()};
  const auto note = [&](std::size_t size, auto element_at) {
    for (std::size_t i = 0; i < std::min(pop.count, size); ++i) {
      taken.elements.push_back(element_at(pop.is_front ? i : size - 1 - i));
    }
  };
  if (record.type() == Type::kList) {
    const List& list = database.read<List>(taken.key);
    note(list.size(), [&](std::size_t at) { return std::pair(std::string(list[at]), 0.0); });
  } else {
    const SortedSet& set = database.read<SortedSet>(taken.key);
    note(set.size(), [&](std::size_t at) {
      return std::pair(std::string(set.at_rank(at)->name), set.at_rank(at)->score);
    });
  }
}

}  // namespace

Range index_range(std::int64_t first, std::int64_t last, std::size_t size) {
  const auto count = static_cast<std::int64_t>(size);
  if (first < 0) first = std::max<std::int64_t>(first + count, 0);
  last = last < 0 ? last + count : std::min(last, count - 1);
  if (first > last) return {};
  return {static_cast<std::size_t>(first), static_cast<std::size_t>(last + 1)};
}

Range string_range(std::int64_t first, std::int64_t last, std::size_t size) {
  return index_range(first, std::max(last, -static_cast<std::int64_t>(size)), size);
}

std::int64_t take_symmetric(Call& call) {
  const std::int64_t number = call.integer();
  require(number != INT64_MIN,
          "ERR value is out of range, value must between -9223372036854775807 and "
          "9223372036854775807");
  return number;
}

std::size_t to_database(Text word, std::size_t count) {
  const std::int64_t index = to_integer(word);
  require(std::in_range<std::int32_t>(index),
          "ERR value is out of range, value must between -2147483648 and 2147483647");
  require(0 <= index && std::cmp_less(index, count), "ERR DB index is out of range");
  return index;
}

Time expiry_of(const Call& call, std::int64_t amount, TimeUnit unit) {
  const Time now = std::max(call.database.now(), call.batch.time_max);
  Time time = 0;
  call.check(!__builtin_mul_overflow(amount, unit.milliseconds, &time) &&
                 !__builtin_add_overflow(time, unit.is_relative && amount > 0 ? now : 0, &time),
             "invalid expire time in");
  return time;
}

std::int64_t to_timeout(const Call& call, Text seconds) {
  const double milliseconds =
      std::ceil(1000 * to_float(seconds, "ERR timeout is not a float or out of range"));
  require(milliseconds >= 0, "ERR timeout is negative");
  require(milliseconds < static_cast<double>(INT64_MAX - call.database.now()),
          "ERR timeout is out of range");
  return static_cast<std::int64_t>(milliseconds);
}

Pop take_blocking_pop(Call& call, bool is_front) {
  return {call.next(call.left() - 1), is_front, 1, to_timeout(call, call.next())};
}

Pop take_multi_pop(Call& call, bool blocks, Text front, Text back) {
  if (blocks) call.next();
  Pop pop{call.next(call.at_least(1, kNoKeyCount)), call.either(front, back)};
  if (call.accept("count", 1)) pop.count = call.at_least(1, "ERR count should be greater than 0");
  call.finish();
  if (blocks) pop.timeout = to_timeout(call, call[1]);
  return pop;
}

std::optional<Text> key_to_pop(Call& call, const Pop& pop, Type type) {
  for (const Text key : pop.keys) {
    if (call.turn.has_value() && key != *call.turn) continue;
    // As in Redis, a key of another type is an error only before the wait.
    const Record* record =
        call.batch.has_waited ? call.database.find(key) : call.database.find(key, type);
    if (record == nullptr || record->type() != type) continue;
    if (call.taken != nullptr && pop.timeout.has_value())
      note_taken(*call.taken, call.database, *record, pop);
    return key;
  }
  if (pop.timeout.has_value() && call.may_wait()) {
    call.answer.stop = Stop::kWaits;
    call.answer.wait = {{pop.keys.begin(), pop.keys.end()}, type, *pop.timeout};
  } else {
    call.reply.null_array();
  }
  return std::nullopt;
}

void check_channel(Text name) {
  require(name.size() <= kPatternBytesMax, "ERR a channel may have at most 1024 bytes");
}

std::uint64_t matching_work(Text pattern, Text name) {
  const std::size_t after_star = pattern.size() - std::min(pattern.find('*'), pattern.size());
  return kStep + pattern.size() + name.size() * after_star;
}

bool ScanOptions::selects(Text name, Work& work) const {
  work.spend(matching_work(pattern, name));
  return pattern == "*" || matches(pattern, name);
}

std::uint64_t take_cursor(Call& call) {
  const std::string word(call.next());
  char* end = nullptr;
  errno = 0;
  const std::uint64_t cursor = std::strtoull(word.c_str(), &end, 10);
  require(*end == '\0' && errno != ERANGE && !absl::ascii_isspace(word[0]), "ERR invalid cursor");
  return cursor;
}

ScanOptions take_scan_options(Call& call, bool allows_type) {
  ScanOptions options;
  while (call.left() > 0) {
    if (call.accept("match")) {
      options.pattern = to_pattern(call.next());
    } else if (allows_type && call.accept("type")) {
      options.type = call.next();
    } else {
      call.expect("count");
      const std::int64_t count = call.integer();
      require(count > 0, kSyntaxError);
      options.count = count;
    }
  }
  return options;
}

void reply_members(Reply& reply, const Set& set) {
  reply.set(set.size());
  for (const Set::Element& member : set.elements()) reply.string(member.text);
}

void reply_ranks(Reply& reply, const SortedSet& set, Range ranks, bool is_reversed,
                 bool with_scores) {
  with_scores ? reply.pairs(ranks.size()) : reply.array(ranks.size());
  auto at = set.at_rank(is_reversed ? ranks.end - 1 : ranks.begin);
  for (std::size_t i = 0; i < ranks.size(); ++i) {
    if (i > 0) is_reversed ? --at : ++at;
    if (with_scores) reply.pair();
    reply.string(at->name);
    if (with_scores) reply.score(at->score);
  }
}

}  // namespace store
