// Hashes.
#include <cmath>

#include "store/commands/element_commands.hpp"

namespace store {
namespace {

void hget(Call& call) { call.reply.string_or_null(call.database.field(call[1], call[2])); }

void hmget(Call& call) {
  const Record* hash = call.database.find(call.next(), Type::kHash);
  call.reply.array(call.left());
  for (const Text field : call.rest()) call.reply.string_or_null(call.database.field(hash, field));
}

void hstrlen(Call& call) {
  call.reply.integer(call.database.field(call[1], call[2]).value_or("").size());
}

template <bool kFields, bool kValues>
void hgetall(Call& call) {
  const Hash& hash = call.database.read<Hash>(call[1]);
  (kFields && kValues) ? call.reply.map(hash.size()) : call.reply.array(hash.size());
  for (const Hash::Element& element : hash.elements()) {
    if (kFields) call.reply.string(element.text);
    if (kValues) call.reply.string(element.value);
  }
}

template <bool kCounts>
void hset(Call& call) {
  call.check_arity(call.left() % 2 == 1);
  auto hash = call.database.edit<Hash>(call.next());
  std::size_t added = 0;
  while (call.left() > 0) {
    const Words pair = call.next(2);
    added += hash.put(pair[0], pair[1]);
  }
  hash.commit();
  kCounts ? call.reply.integer(added) : call.reply.ok();
}

void hsetnx(Call& call) {
  if (call.database.field(call[1], call[2])) return call.reply.integer(0);
  hset<true>(call);
}

void hincrby(Call& call) {
  const std::int64_t step = to_integer(call[3]);
  auto hash = call.database.edit<Hash>(call[1]);
  const Text old = call.database.field(call[1], call[2]).value_or("0");
  const std::int64_t sum = integer_sum(to_integer(old, "ERR hash value is not an integer"), step);
  hash.put(call[2], std::to_string(sum));
  hash.commit();
  call.reply.integer(sum);
}

void hincrbyfloat(Call& call) {
  const double step = to_float(call[3]);
  require(std::isfinite(step), "ERR value is NaN or Infinity");
  auto hash = call.database.edit<Hash>(call[1]);
  const Text old = call.database.field(call[1], call[2]).value_or("0");
  const std::string sum = decimal_sum(to_float(old, "ERR hash value is not a float"), step);
  hash.put(call[2], sum);
  hash.commit();
  call.reply.string(sum);
}

}  // namespace

Commands hash_commands() {
  return {
      {"hdel", -3, kWrites, erase_elements<Hash>},
      {"hexists", 3, kReads, contains_element<Hash>},
      {"hget", 3, kReads, hget},
      {"hgetall", 2, kReads, hgetall<true, true>},
      {"hincrby", 4, kGrows, hincrby},
      {"hincrbyfloat", 4, kGrows, hincrbyfloat},
      {"hkeys", 2, kReads, hgetall<true, false>},
      {"hlen", 2, kReads, count_elements<Hash>},
      {"hmget", -3, kReads, hmget},
      {"hmset", -4, kGrows, hset<false>},
      {"hrandfield", -2, kReads, reply_drawn<Hash>},
      {"hscan", -3, kReads, scan_collection<Hash>},
      {"hset", -4, kGrows, hset<true>},
      {"hsetnx", 4, kGrows, hsetnx},
      {"hstrlen", 3, kReads, hstrlen},
      {"hvals", 2, kReads, hgetall<false, true>},
  };
}

}  // namespace store
