// Commands that find, scan and pick the elements of a set, a hash or a sorted set T.
#pragma once

#include <set>

#include "store/commands/shared.hpp"

namespace store {

template <class T>
void contains_element(Call& call) {
  call.reply.integer(call.database.read<T>(call[1]).contains(call[2]));
}

template <class T>
void scan_collection(Call& call) {
  const Text key = call.next();
  std::uint64_t cursor = take_cursor(call);
  const T& collection = call.database.read<T>(key);
  ScanOptions options = collection.size() > 0 ? take_scan_options(call, false) : ScanOptions();
  if (collection.size() <= kSmallElementsMax) options.count = kSmallElementsMax;
  std::vector<std::string> found;
  cursor = scan(collection.elements(), cursor, options.count, [&](const auto& element) {
    if (!options.selects(element.text, call.database.work())) return;
    found.emplace_back(element.name());
    if constexpr (std::same_as<T, Hash>) {
      call.database.work().spend(element.value.size());
      found.emplace_back(element.value);
    }
    if constexpr (std::same_as<T, SortedSet>) found.push_back(score_text(element.value));
  });
  reply_scanned(call, cursor, found);
}

// Up to `count` different elements. If it is negative, exactly that many, with repeats.
template <class Tree, class Iterator = decltype(std::declval<const Tree&>().begin())>
std::vector<Iterator> draw_elements(const Tree& tree, std::int64_t count, Call& call) {
  std::vector<Iterator> picked;
  if (tree.empty()) return picked;
  const std::size_t size = tree.size();
  const std::size_t wanted = count < 0 ? -count : std::min<std::size_t>(count, size);
  require(count >= 0 || wanted <= kRandomPicksMax, "ERR count must not be below -1000000");
  const auto is_before = [](Iterator a, Iterator b) { return ByHash()(*a, *b); };
  std::set<Iterator, decltype(is_before)> seen;
  const std::size_t tries = count < 0 || wanted < size / 16 ? 2 * wanted + 8 : 0;
  for (std::size_t i = 0; i < tries && picked.size() < wanted; ++i) {
    call.database.work().spend(2 * kStep);
    const Iterator element = random_in(tree, call.prng);
    if (count < 0 || seen.insert(element).second) picked.push_back(element);
  }
  if (picked.size() == wanted) return picked;
  call.database.work().spend(size * kStep / 8);
  picked.clear();
  picked.reserve(size);
  for (Iterator at = tree.begin(); at != tree.end(); ++at) picked.push_back(at);
  for (std::size_t i = 0; i < wanted; ++i)
    std::swap(picked[i], picked[i + call.prng.below(size - i)]);
  picked.erase(picked.begin() + wanted, picked.end());
  return picked;
}

template <class T>
void reply_drawn(Call& call) {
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
  const auto picked = draw_elements(call.database.read<T>(key).elements(), count, call);
  with_values ? call.reply.pairs(picked.size()) : call.reply.array(picked.size());
  for (const auto& element : picked) {
    if (with_values) call.reply.pair();
    call.reply.string(element->text);
    if (!with_values) continue;
    if constexpr (std::same_as<T, Hash>) call.reply.string(element->value);
    if constexpr (std::same_as<T, SortedSet>) call.reply.score(element->value);
  }
}

}  // namespace store
