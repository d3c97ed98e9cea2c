// What the commands of several types have in common.
#pragma once

#include <optional>
#include <set>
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
void has_element(Call& call) {
  call.reply.integer(call.database.read<T>(call[1]).find(call[2]) != nullptr);
}

template <class T>
void erase_elements(Call& call) {
  const Edit<T> collection = call.database.edit<T>(call.next());
  std::size_t erased = 0;
  for (const Text name : call.rest()) erased += collection->erase(name);
  if (erased > 0) collection.commit();
  call.reply.integer(erased);
}

template <class T>
void scan_elements(Call& call) {
  const Text key = call.next();
  std::uint64_t cursor = take_cursor(call);
  const T& collection = call.database.read<T>(key);
  ScanOptions options = collection.size() > 0 ? take_scan_options(call, false) : ScanOptions();
  if (collection.size() <= kSmallElementsMax) options.count = kSmallElementsMax;
  std::vector<std::string> found;
  cursor = scan(collection.elements(), cursor, options.count, [&](const auto& element) {
    if (!options.selects(element.text, call.database.work())) return;
    found.push_back(element.text);
    if constexpr (std::same_as<T, Hash>) {
      call.database.work().spend(element.value.size());
      found.push_back(element.value);
    }
    if constexpr (std::same_as<T, SortedSet>) found.push_back(score_text(element.value));
  });
  reply_scanned(call, cursor, found);
}

// Up to `count` different elements. If it is negative, exactly that many, with repeats.
template <class Tree, class Pointer = const typename Tree::value_type*>
std::vector<Pointer> pick_elements(const Tree& tree, std::int64_t count, Call& call) {
  std::vector<Pointer> picked;
  if (tree.empty()) return picked;
  const std::size_t size = tree.size();
  const std::size_t wanted = count < 0 ? -count : std::min<std::size_t>(count, size);
  require(count >= 0 || wanted <= kRandomPicksMax, "ERR count must not be below -1000000");
  std::set<Pointer> seen;
  const std::size_t tries = count < 0 || wanted < size / 16 ? 2 * wanted + 8 : 0;
  for (std::size_t i = 0; i < tries && picked.size() < wanted; ++i) {
    call.database.work().spend(2 * kStep);
    const Pointer element = &*random_in(tree, call.prng);
    if (count < 0 || seen.insert(element).second) picked.push_back(element);
  }
  if (picked.size() == wanted) return picked;
  call.database.work().spend(size * kStep / 8);
  picked.clear();
  for (const auto& element : tree) picked.push_back(&element);
  for (std::size_t i = 0; i < wanted; ++i)
    std::swap(picked[i], picked[i + call.prng.below(size - i)]);
  picked.resize(wanted);
  return picked;
}

template <class T>
void random_elements(Call& call) {
  const Text key = call.next();
  if (call.left() == 0) {
    const auto& all = call.database.read<T>(key).elements();
    return all.empty() ? call.reply.null() : call.reply.string(random_in(all, call.prng)->text);
  }
  require(!std::same_as<T, Set> || call.left() == 1, kSyntaxError);
  const std::int64_t count = take_symmetric(call);
  const bool with_values = call.accept(std::same_as<T, Hash> ? "withvalues" : "withscores");
  call.finish();
  require(!with_values || std::abs(count) <= INT64_MAX / 2, "ERR value is out of range");
  const auto picked = pick_elements(call.database.read<T>(key).elements(), count, call);
  with_values ? call.reply.pairs(picked.size()) : call.reply.array(picked.size());
  for (const auto* element : picked) {
    if (with_values) call.reply.pair();
    call.reply.string(element->text);
    if (!with_values) continue;
    if constexpr (std::same_as<T, Hash>) call.reply.string(element->value);
    if constexpr (std::same_as<T, SortedSet>) call.reply.score(element->value);
  }
}

// Replies with the size of a result, and stores it.
template <class T>
void store_result(Call& call, const Edit<T>& result) {
  call.reply.integer(result->size());
  result.commit();
}

void reply_members(Reply& reply, const Set& set);
void reply_ranks(Reply& reply, const SortedSet& set, Range ranks, bool is_reversed,
                 bool with_scores);

}  // namespace store
