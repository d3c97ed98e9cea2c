// Lists. A blocking command that finds nothing only says what it waits for: see presence/usher.hpp.
#include "store/commands/shared.hpp"

namespace store {
namespace {

constexpr bool kLeft = true, kRight = false;

constexpr std::size_t kShortElementBytes = 128;

void push_to(Edit<List>& list, bool is_left, Text element) {
  list.insert(is_left ? 0 : list->size(), element);
}
std::string pop_from(Edit<List>& list, bool is_left) {
  return list.take(is_left ? 0 : list->size() - 1);
}

template <bool kSide>
void push(Call& call) {
  auto list = call.database.edit<List>(call.next());
  for (const Text element : call.rest()) push_to(list, kSide, element);
  store_result(call, list);
}

template <bool kSide>
void pushx(Call& call) {
  call.database.find(call[1]) != nullptr ? push<kSide>(call) : call.reply.integer(0);
}

// With a count, the reply is an array.
void pop_elements(Call& call, Text key, bool is_left, std::optional<std::size_t> count) {
  auto list = call.database.edit<List>(key);
  if (list->size() == 0) return count.has_value() ? call.reply.null_array() : call.reply.null();
  const std::size_t popped = std::min(count.value_or(1), list->size());
  if (count.has_value()) call.reply.array(popped);
  for (std::size_t i = 0; i < popped; ++i) call.reply.string(pop_from(list, is_left));
  if (popped > 0) list.commit();
}

template <bool kSide>
void lpop(Call& call) {
  const Text key = call.next();
  call.check_arity(call.left() <= 1);
  if (call.left() == 0) return pop_elements(call, key, kSide, std::nullopt);
  pop_elements(call, key, kSide, call.at_least(0, kNotPositive));
}

void pop_first_list(Call& call, const Pop& pop, bool is_array) {
  const std::optional<Text> key = key_to_pop(call, pop, Type::kList);
  if (!key.has_value()) return;
  call.reply.array(2);
  call.reply.string(*key);
  pop_elements(call, *key, pop.is_front, is_array ? std::optional(pop.count) : std::nullopt);
}

template <bool kSide>
void blpop(Call& call) {
  pop_first_list(call, take_blocking_pop(call, kSide), false);
}

template <bool kBlocks>
void lmpop(Call& call) {
  pop_first_list(call, take_multi_pop(call, kBlocks, "left", "right"), true);
}

// source target [LEFT|RIGHT LEFT|RIGHT] [timeout]
void lmove(Call& call) {
  const Text from = call.next(), to = call.next();
  const bool has_sides = call.left() >= 2;
  const bool from_left = has_sides && call.either("left", "right");
  const bool to_left = !has_sides || call.either("left", "right");
  if (call.left() > 0) {
    const Pop pop{
        .keys = {&from, 1}, .is_front = from_left, .timeout = to_timeout(call, call.next())};
    if (call.may_wait() && !key_to_pop(call, pop, Type::kList).has_value()) return;
  }
  auto source = call.database.edit<List>(from);
  if (source->size() == 0) return call.reply.null();
  const auto move_to = [&](Edit<List>& target) {
    const std::string element = pop_from(source, from_left);
    push_to(target, to_left, element);
    source.commit();
    target.commit();
    call.reply.string(element);
  };
  if (from == to) {
    move_to(source);
  } else {
    auto target = call.database.edit<List>(to);
    move_to(target);
  }
  if (call.taken == nullptr || call.taken->elements.empty()) return;
  call.taken->is_moved = true;
  call.taken->target = to;
  call.taken->is_target_front = to_left;
}

std::optional<std::size_t> index_in(const List& list, Text word) {
  const std::int64_t index = to_integer(word);
  const Range range = index_range(index, index, list.size());
  return range.size() == 1 ? std::optional(range.begin) : std::nullopt;
}

void lindex(Call& call) {
  const List& list = call.database.read<List>(call[1]);
  const auto index = list.size() > 0 ? index_in(list, call[2]) : std::nullopt;
  index.has_value() ? call.reply.string(list[*index]) : call.reply.null();
}

void lset(Call& call) {
  auto list = call.database.edit<List>(call[1]);
  require(list->size() > 0, kNoSuchKey);
  const auto index = index_in(*list, call[2]);
  require(index.has_value(), "ERR index out of range");
  // Queues mark each job that they remove from a list in this way.
  const std::size_t old_size = (*list)[*index].size();
  if (call.version >= 2 && call[3].size() <= old_size && old_size <= kShortElementBytes) {
    call.database.work().spend(kStep);
    list.overwrite(*index, call[3]);
  } else {
    call.database.work().spend(list->bytes() / 128 + list->size() / 16);  // To renumber the chunks.
    list.take(*index);
    list.insert(*index, call[3]);
  }
  list.commit();
  call.reply.ok();
}

void lrange(Call& call) {
  const std::int64_t first = to_integer(call[2]), last = to_integer(call[3]);
  const List& list = call.database.read<List>(call[1]);
  const Range range = index_range(first, last, list.size());
  call.reply.array(range.size());
  for (std::size_t i = range.begin; i < range.end; ++i) call.reply.string(list[i]);
}

void ltrim(Call& call) {
  const std::int64_t first = to_integer(call[2]), last = to_integer(call[3]);
  auto list = call.database.edit<List>(call[1]);
  const Range kept = index_range(first, last, list->size());
  call.database.work().spend((list->size() - kept.size()) * kStep / 4);
  call.reply.ok();
  if (kept.size() == 0) return void(call.database.erase(call[1]));
  while (list->size() > kept.end) pop_from(list, kRight);
  while (list->size() > kept.size()) pop_from(list, kLeft);
  list.commit();
}

// The indexes of the first `count` copies among the first `steps` elements. 0 means all.
std::vector<std::size_t> positions_of(Call& call, const List& list, Text element, bool from_left,
                                      std::size_t count, std::size_t steps = 0) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < list.size() && (steps == 0 || i < steps); ++i) {
    const std::size_t index = from_left ? i : list.size() - 1 - i;
    call.database.work().spend(kStep / 4 + element.size() / 8);
    if (list[index] == element) found.push_back(index);
    if (count > 0 && found.size() == count) break;
  }
  return found;
}

void linsert(Call& call) {
  const Text key = call.next();
  const bool is_after = call.either("after", "before");
  auto list = call.database.edit<List>(key);
  const std::vector<std::size_t> pivot = positions_of(call, *list, call[3], kLeft, 1);
  if (pivot.empty()) return call.reply.integer(list->size() == 0 ? 0 : -1);
  list.insert(pivot[0] + is_after, call[4]);
  store_result(call, list);
}

void lrem(Call& call) {
  const std::int64_t count = std::max(to_integer(call[2]), -INT64_MAX);
  auto list = call.database.edit<List>(call[1]);
  const std::vector<std::size_t> found =
      positions_of(call, *list, call[3], count >= 0, std::abs(count));
  call.reply.integer(found.size());
  if (found.size() > List::kChunkElementsMax)
    call.database.work().spend(list->bytes() + list->size() * kStep / 2);
  list.remove(found);
  if (!found.empty()) list.commit();
}

void lpos(Call& call) {
  const Text key = call.next(), element = call.next();
  std::int64_t rank = 1, steps = 0;
  std::optional<std::size_t> count;
  while (call.left() > 0) {
    if (call.accept("count")) {
      count = call.at_least(0, "ERR COUNT can't be negative");
    } else if (call.accept("maxlen")) {
      steps = call.at_least(0, "ERR MAXLEN can't be negative");
    } else {
      call.expect("rank");
      rank = take_symmetric(call);
      require(rank != 0,
              "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... "
              "or use negative to start from the end of the list");
    }
  }
  const std::size_t skipped = std::abs(rank) - 1;
  std::vector<std::size_t> found =
      positions_of(call, call.database.read<List>(key), element, rank > 0,
                   count == 0u ? 0 : skipped + count.value_or(1), steps);
  found.erase(found.begin(), found.begin() + std::min(skipped, found.size()));
  if (count.has_value()) call.reply.array(found.size());
  if (!count.has_value() && found.empty()) call.reply.null();
  for (const std::size_t index : found) call.reply.integer(index);
}

}  // namespace

Commands list_commands() {
  return {
      {"blmove", 6, kGrows, lmove, kTwoKeys},
      {"blmpop", -5, kWrites, lmpop<true>, kNoFixedKeys},
      {"blpop", -3, kWrites, blpop<kLeft>, {1, -2, 1}},
      {"brpop", -3, kWrites, blpop<kRight>, {1, -2, 1}},
      {"brpoplpush", 4, kGrows, lmove, kTwoKeys},
      {"lindex", 3, kReads, lindex},
      {"linsert", 5, kGrows, linsert},
      {"llen", 2, kReads, count_elements<List>},
      {"lmove", 5, kGrows, lmove, kTwoKeys},
      {"lmpop", -4, kWrites, lmpop<false>, kNoFixedKeys},
      {"lpop", -2, kWrites, lpop<kLeft>},
      {"lpos", -3, kReads, lpos},
      {"lpush", -3, kGrows, push<kLeft>},
      {"lpushx", -3, kGrows, pushx<kLeft>},
      {"lrange", 4, kReads, lrange},
      {"lrem", 4, kWrites, lrem},
      {"lset", 4, kGrows, lset},
      {"ltrim", 4, kWrites, ltrim},
      {"rpop", -2, kWrites, lpop<kRight>},
      {"rpoplpush", 3, kGrows, lmove, kTwoKeys},
      {"rpush", -3, kGrows, push<kRight>},
      {"rpushx", -3, kGrows, pushx<kRight>},
  };
}

}  // namespace store
