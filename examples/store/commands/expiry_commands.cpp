// When keys expire. The time comes from the batch, never from a clock.
#include "store/commands/shared.hpp"

namespace store {
namespace {

template <const TimeUnit& kUnit>
void expire(Call& call) {
  const Text key = call.next(), amount = call.next();
  bool if_none = false, if_any = false, if_later = false, if_sooner = false;
  while (call.left() > 0) {
    if (call.flag("nx", if_none) || call.flag("xx", if_any)) continue;
    if (call.flag("gt", if_later) || call.flag("lt", if_sooner)) continue;
    fail("ERR Unsupported option " + excerpt(call.next(), kInlineBytesMax));
  }
  require(!if_none || !(if_any || if_later || if_sooner),
          "ERR NX and XX, GT or LT options at the same time are not compatible");
  require(!(if_later && if_sooner), "ERR GT and LT options at the same time are not compatible");
  const Time time = expiry_of(call, to_integer(amount), kUnit);
  const Record* record = call.database.find(key);
  if (record == nullptr) return call.reply.integer(0);
  const Time old = record->expires();
  const bool is_refused = old == kNoExpiry
                              ? if_any || if_later
                              : if_none || (if_later && time <= old) || (if_sooner && time >= old);
  if (!is_refused) call.database.expire(*record, time);
  call.reply.integer(!is_refused);
}

template <const TimeUnit& kUnit>
void ttl(Call& call) {
  const Record* record = call.database.find(call[1]);
  if (record == nullptr) return call.reply.integer(-2);
  if (record->expires() == kNoExpiry) return call.reply.integer(-1);
  const std::uint64_t time = record->expires() - (kUnit.is_relative ? call.database.now() : 0);
  call.reply.integer((time + kUnit.milliseconds / 2) / kUnit.milliseconds);
}

void persist(Call& call) {
  const Record* record = call.database.find(call[1]);
  const bool expires = record != nullptr && record->expires() != kNoExpiry;
  if (expires) call.database.persist(*record);
  call.reply.integer(expires);
}

void tell_time(Call& call) {
  call.reply.array(2);
  call.reply.string(std::to_string(call.database.now() / 1000));
  call.reply.string(std::to_string(call.database.now() % 1000 * 1000));
}

}  // namespace

Commands expiry_commands() {
  return {
      {"expire", -3, kWrites, expire<kInSeconds>},
      {"expireat", -3, kWrites, expire<kAtSecond>},
      {"expiretime", 2, kReads, ttl<kAtSecond>},
      {"persist", 2, kWrites, persist},
      {"pexpire", -3, kWrites, expire<kInMilliseconds>},
      {"pexpireat", -3, kWrites, expire<kAtMillisecond>},
      {"pexpiretime", 2, kReads, ttl<kAtMillisecond>},
      {"pttl", 2, kReads, ttl<kInMilliseconds>},
      {"time", 1, kReads, tell_time, kNoFixedKeys},
      {"ttl", 2, kReads, ttl<kInSeconds>},
  };
}

}  // namespace store
