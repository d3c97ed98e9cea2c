// Strings and counters.
#include "store/commands/shared.hpp"

namespace store {
namespace {

// The option of SET and GETEX that concerns the expiry.
class ExpiryOption {
 public:
  // `other` is KEEPTTL or PERSIST. The option may be repeated, but not changed.
  void take(Call& call, Text other) {
    constexpr std::pair<Text, TimeUnit> kUnits[] = {
        {"ex", kInSeconds}, {"px", kInMilliseconds}, {"exat", kAtSecond}, {"pxat", kAtMillisecond}};
    const std::string word = lower(call.next());
    require(name_.empty() || name_ == word, kSyntaxError);
    name_ = word;
    if (word == other) return;
    const auto* found = std::ranges::find(kUnits, word, &std::pair<Text, TimeUnit>::first);
    require(found != std::end(kUnits), kSyntaxError);
    unit_ = found->second;
    amount_ = call.next();
  }
  bool is_other() const { return !name_.empty() && !unit_.has_value(); }
  Time time(const Call& call) const { return unit_ ? time_of(call, amount_, *unit_) : kNoExpiry; }

  static Time time_of(const Call& call, Text word, TimeUnit unit) {
    const std::int64_t amount = to_integer(word);
    call.check(amount > 0, "invalid expire time in");
    return expiry_of(call, amount, unit);
  }

 private:
  std::string name_;
  std::optional<TimeUnit> unit_;
  Text amount_;
};

Time kept_expiry(const Record* old) { return old != nullptr ? old->expires() : kNoExpiry; }

void get(Call& call) { call.reply.string_or_null(call.database.string(call[1])); }

void set(Call& call) {
  const Text key = call.next(), value = call.next();
  bool if_missing = false, if_present = false, gets = false;
  ExpiryOption expiry;
  while (call.left() > 0) {
    if (call.flag("nx", if_missing) || call.flag("xx", if_present) || call.flag("get", gets))
      continue;
    expiry.take(call, "keepttl");
  }
  require(!(if_missing && if_present), kSyntaxError);
  const Time expires = expiry.is_other() ? kept_expiry(call.database.find(key)) : expiry.time(call);
  const bool is_refused =
      (if_missing || if_present) && if_present != (call.database.find(key) != nullptr);
  if (gets) {
    get(call);
  } else {
    is_refused ? call.reply.null() : call.reply.ok();
  }
  if (!is_refused) call.database.put_string(key, value, expires);
}

template <const TimeUnit& kUnit>
void setex(Call& call) {
  call.database.put_string(call[1], call[3], ExpiryOption::time_of(call, call[2], kUnit));
  call.reply.ok();
}

void getset(Call& call) {
  get(call);
  call.database.put_string(call[1], call[2]);
}

void getdel(Call& call) {
  get(call);
  call.database.erase(call[1]);
}

void getex(Call& call) {
  const Text key = call.next();
  ExpiryOption expiry;
  while (call.left() > 0) expiry.take(call, "persist");
  get(call);
  const Record* record = call.database.find(key);
  if (record == nullptr) return;
  const Time expires = expiry.time(call);
  if (expires != kNoExpiry) return call.database.expire(*record, expires);
  if (expiry.is_other() && record->expires() != kNoExpiry) call.database.persist(*record);
}

void mget(Call& call) {
  call.reply.array(call.left());
  for (const Text key : call.rest()) {
    const Record* record = call.database.find(key);
    const bool is_string = record != nullptr && record->type() == Type::kString;
    is_string ? call.reply.string(record->bytes()) : call.reply.null();
  }
}

template <bool kIfAllMissing>
void mset(Call& call) {
  const Words pairs = call.rest();
  call.check_arity(pairs.size() % 2 == 0);
  for (std::size_t i = 0; kIfAllMissing && i < pairs.size(); i += 2) {
    if (call.database.find(pairs[i]) != nullptr) return call.reply.integer(0);
  }
  for (std::size_t i = 0; i < pairs.size(); i += 2)
    call.database.put_string(pairs[i], pairs[i + 1]);
  kIfAllMissing ? call.reply.integer(1) : call.reply.ok();
}

template <int kSign>
void incrby(Call& call) {
  const Text key = call.next();
  const std::int64_t step = call.left() > 0 ? call.integer() : 1;
  require(kSign > 0 || step != INT64_MIN, "ERR decrement would overflow");
  const Record* old = call.database.find(key, Type::kString);
  const std::int64_t sum = integer_sum(old != nullptr ? to_integer(old->bytes()) : 0, kSign * step);
  call.database.put_string(key, std::to_string(sum), kept_expiry(old));
  call.reply.integer(sum);
}

void incrbyfloat(Call& call) {
  const Record* old = call.database.find(call[1], Type::kString);
  const std::string sum =
      decimal_sum(old != nullptr ? to_float(old->bytes()) : 0, to_float(call[2]));
  call.database.put_string(call[1], sum, kept_expiry(old));
  call.reply.string(sum);
}

void string_length(Call& call) {
  call.reply.integer(call.database.string(call[1]).value_or("").size());
}

void append(Call& call) {
  auto value = call.database.edit<std::string>(call[1]);
  require(value->size() + call[2].size() <= string_bytes_max(call.version), kStringTooLong);
  value.write(value->size(), call[2]);
  store_result(call, value);
}

void getrange(Call& call) {
  const std::int64_t first = to_integer(call[2]), last = to_integer(call[3]);
  const Text value = call.database.string(call[1]).value_or("");
  const Range range = last < first && first < 0 ? Range() : string_range(first, last, value.size());
  call.reply.string(value.substr(range.begin, range.size()));
}

void setrange(Call& call) {
  const std::int64_t offset = to_integer(call[2]);
  const Text part = call[3];
  require(offset >= 0, "ERR offset is out of range");
  if (part.empty()) return string_length(call);
  auto value = call.database.edit<std::string>(call[1]);
  require(offset + part.size() <= string_bytes_max(call.version), kStringTooLong);
  value.write(offset, part);
  store_result(call, value);
}

}  // namespace

Commands string_commands() {
  return {
      {"append", 3, kGrows, append},
      {"decr", 2, kGrows, incrby<-1>},
      {"decrby", 3, kGrows, incrby<-1>},
      {"get", 2, kReads, get},
      {"getdel", 2, kWrites, getdel},
      {"getex", -2, kWrites, getex},
      {"getrange", 4, kReads, getrange},
      {"getset", 3, kGrows, getset},
      {"incr", 2, kGrows, incrby<1>},
      {"incrby", 3, kGrows, incrby<1>},
      {"incrbyfloat", 3, kGrows, incrbyfloat},
      {"mget", -2, kReads, mget, kOnlyKeys},
      {"mset", -3, kGrows, mset<false>, {1, -1, 2}},
      {"msetnx", -3, kGrows, mset<true>, {1, -1, 2}},
      {"psetex", 4, kGrows, setex<kInMilliseconds>},
      {"set", -3, kGrows, set},
      {"setex", 4, kGrows, setex<kInSeconds>},
      {"setnx", 3, kGrows, mset<true>},
      {"setrange", 4, kGrows, setrange},
      {"strlen", 2, kReads, string_length},
      {"substr", 4, kReads, getrange},
  };
}

}  // namespace store
