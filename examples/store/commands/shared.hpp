// What the commands of several types have in common.
#pragma once

#include <optional>
#include <vector>

#include "store/commands/command.hpp"

namespace store {

inline constexpr Text kNotPositive = "ERR value is out of range, must be positive";
inline constexpr Text kNoSuchKey = "ERR no such key";
inline constexpr Text kNoKeyCount = "ERR numkeys should be greater than 0";
inline constexpr Text kStringTooLong =
    "ERR string exceeds maximum allowed size (proto-max-bulk-len)";

// From `begin` up to, but not including, `end`.
struct Range {
  std::size_t begin = 0, end = 0;
  [[nodiscard]] std::size_t size() const { return end - begin; }
};
// Both indexes are included, and a negative one counts from the end.
[[nodiscard]] Range index_range(std::int64_t first, std::int64_t last, std::size_t size);
// The same, but as in Redis' string commands, a `last` before the start means the start.
[[nodiscard]] Range string_range(std::int64_t first, std::int64_t last, std::size_t size);
// Takes an integer that can be negated without overflow.
[[nodiscard]] std::int64_t take_symmetric(Call& call);
// Throws unless `word` is the number of one of the first `count` databases.
[[nodiscard]] std::size_t to_database(Text word, std::size_t count = kDatabaseCount);
void check_channel(Text name);
[[nodiscard]] std::uint64_t matching_work(Text pattern, Text name);

// --- Time ---

struct TimeUnit {
  std::int64_t milliseconds;
  bool is_relative;
};
inline constexpr TimeUnit kInSeconds{1000, true}, kInMilliseconds{1, true};
inline constexpr TimeUnit kAtSecond{1000, false}, kAtMillisecond{1, false};
[[nodiscard]] Time expiry_of(const Call& call, std::int64_t amount, TimeUnit unit);

// --- Popping from the first of several keys ---

struct Pop {
  Words keys;
  bool is_front = true;  // LEFT or MIN.
  std::size_t count = 1;
  std::optional<std::int64_t> timeout = {};  // Set for a blocking command.
};
[[nodiscard]] std::int64_t to_timeout(const Call& call, Text seconds);
// key… timeout
[[nodiscard]] Pop take_blocking_pop(Call& call, bool is_front);
// [timeout] numkeys key… FRONT|BACK [COUNT count]
[[nodiscard]] Pop take_multi_pop(Call& call, bool blocks, Text front, Text back);
// The first key that exists. If none does, the command waits or gets its reply here.
[[nodiscard]] std::optional<Text> key_to_pop(Call& call, const Pop& pop, Type type);

// --- SCAN ---

struct ScanOptions {
  Text pattern = "*";
  std::uint64_t count = 10;
  std::optional<Text> type;

  [[nodiscard]] bool selects(Text name, Work& work) const;
};
[[nodiscard]] std::uint64_t take_cursor(Call& call);
[[nodiscard]] ScanOptions take_scan_options(Call& call, bool allows_type);
void reply_scanned(Call& call, std::uint64_t cursor, const auto& found) {
  call.reply.array(2);
  call.reply.string(std::to_string(cursor));
  call.reply.strings(found);
}

// --- Commands for any collection T ---

template <class T>
void count_elements(Call& call) {
  call.reply.integer(call.database.read<T>(call[1]).size());
}

template <class T>
void erase_elements(Call& call) {
  auto collection = call.database.edit<T>(call.next());
  std::size_t erased = 0;
  for (const Text name : call.rest()) erased += collection.erase(name);
  if (erased > 0) collection.commit();
  call.reply.integer(erased);
}

// Replies with the size of a result, and stores it.
template <class T>
void store_result(Call& call, const BasicEdit<T>& result) {
  call.reply.integer(result->size());
  result.commit();
}

void reply_members(Reply& reply, const Set& set);
void reply_ranks(Reply& reply, const SortedSet& set, Range ranks, bool is_reversed,
                 bool with_scores);

}  // namespace store
