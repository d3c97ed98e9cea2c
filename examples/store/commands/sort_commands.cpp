// SORT. It compares bytes, because a locale could differ between nodes.
#include <cerrno>
#include <deque>
#include <tuple>

#include "store/commands/shared.hpp"

namespace store {
namespace {

struct SortOptions {
  bool sorts = true, is_descending = false, is_alphabetic = false;
  std::int64_t offset = 0, count = -1;
  Text by = "#";
  std::vector<Text> gets;
  std::optional<Text> target;
};

SortOptions take_sort_options(Call& call, bool may_store) {
  SortOptions options;
  while (call.left() > 0) {
    if (call.accept("limit", 2)) {
      options.offset = std::max<std::int64_t>(call.integer(), 0);
      options.count = call.integer();
    } else if (call.accept("by")) {
      options.by = to_pattern(call.next());
      options.sorts &= options.by.find('*') != Text::npos;
    } else if (call.accept("get")) {
      options.gets.push_back(to_pattern(call.next()));
    } else if (may_store && call.accept("store")) {
      options.target = call.next();
    } else if (!call.flag("alpha", options.is_alphabetic)) {
      options.is_descending = call.either("desc", "asc");
    }
  }
  if (options.gets.empty()) options.gets = {"#"};
  return options;
}

// The value that a pattern such as "#", "weight:*" or "user:*->age" names for an element.
std::optional<Text> look_up(Database& database, Text pattern, Text element) {
  database.work().spend(2 * kStep + pattern.size() + element.size());
  if (pattern == "#") return element;
  const std::size_t star = pattern.find('*');
  if (star == Text::npos) return std::nullopt;
  const std::size_t arrow = pattern.find("->", star);
  const bool has_field = arrow != Text::npos && arrow + 2 < pattern.size();
  std::string key(has_field ? pattern.substr(0, arrow) : pattern);
  const Record* record = database.find(key.replace(star, 1, element));
  if (record == nullptr || record->type() != (has_field ? Type::kHash : Type::kString)) return {};
  return has_field ? database.field(record, pattern.substr(arrow + 2)) : record->bytes();
}

// `members` keeps the text of those of a set.
std::vector<Text> elements_at(Database& database, Text key, std::deque<ElementName>& members) {
  const Record* record = database.find(key);
  if (record != nullptr) database.work().spend(8 * record->weight());
  std::vector<Text> all;
  if (record != nullptr && record->type() == Type::kSortedSet) {
    const SortedSet& sorted = database.read<SortedSet>(key);
    for (auto at = sorted.at_rank(0); all.size() < sorted.size(); ++at) all.push_back(at->name);
  } else if (record != nullptr && record->type() == Type::kSet) {
    for (const Set::Element& member : database.read<Set>(key).elements()) {
      all.push_back(members.emplace_back(member.text));
    }
    std::ranges::sort(all);
  } else {
    const List& list = database.read<List>(key);
    while (all.size() < list.size()) all.push_back(list[all.size()]);
  }
  return all;
}

void sort_elements(Database& database, std::vector<Text>& elements, const SortOptions& options) {
  constexpr Text kNoScore = "ERR One or more scores can't be converted into double";
  std::vector<std::tuple<double, std::optional<Text>, Text>> rows;
  for (const Text element : elements) {
    const std::optional<Text> weight = look_up(database, options.by, element);
    database.work().spend(4 * weight.value_or("").size());
    errno = 0;
    if (options.is_alphabetic) {
      rows.emplace_back(0, weight, element);
    } else {
      rows.emplace_back(to_lenient_float(weight.value_or(""), kNoScore), std::nullopt, element);
    }
    require(errno != ERANGE, kNoScore);
  }
  std::ranges::sort(rows);
  for (std::size_t i = 0; i < rows.size(); ++i) elements[i] = std::get<2>(rows[i]);
}

template <bool kMayStore>
void sort_key(Call& call) {
  const Text key = call.next();
  const SortOptions options = take_sort_options(call, kMayStore);
  std::deque<ElementName> members;
  std::vector<Text> all = elements_at(call.database, key, members);
  if (options.sorts) sort_elements(call.database, all, options);
  if (options.is_descending) std::ranges::reverse(all);
  Words chosen = Words(all).subspan(std::min<std::size_t>(options.offset, all.size()));
  chosen = chosen.first(std::min<std::size_t>(options.count, chosen.size()));

  auto list = call.database.replace<List>(options.target.value_or(""));
  if (!options.target.has_value()) call.reply.array(chosen.size() * options.gets.size());
  std::size_t bytes = 0;
  for (const Text element : chosen) {
    for (const Text pattern : options.gets) {
      const std::optional<Text> value = look_up(call.database, pattern, element);
      bytes += value.value_or("").size() + 32;
      call.database.work().spend(value.value_or("").size());
      require(bytes <= kReplyBytesMax, kReplyTooLarge);
      options.target ? list->insert(list->size(), value.value_or(""))
                     : call.reply.string_or_null(value);
    }
  }
  if (options.target.has_value()) store_result(call, list);
}

}  // namespace

Commands sort_commands() {
  return {{"sort", -2, kGrows, sort_key<true>}, {"sort_ro", -2, kReads, sort_key<false>}};
}

}  // namespace store
