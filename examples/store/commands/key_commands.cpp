// Keys of any type, and the state's part of WATCH and PUBLISH.
#include "store/commands/shared.hpp"

namespace store {
namespace {

void del(Call& call) {
  std::size_t erased = 0;
  for (const Text key : call.rest()) erased += call.database.erase(key);
  call.reply.integer(erased);
}

void exists(Call& call) {
  std::size_t found = 0;
  for (const Text key : call.rest()) found += call.database.find(key) != nullptr;
  call.reply.integer(found);
}

void key_type(Call& call) {
  const Record* record = call.database.find(call[1]);
  call.reply.status(record != nullptr ? name_of(record->type()) : "none");
}

// Returns whether it made the copy.
bool copy_record(Database& database, Text from, Text to, bool replaces) {
  const Record* record = database.find(from);
  if (record == nullptr || from == to || (!replaces && database.find(to) != nullptr)) return false;
  database.put(record->copy_as(Name(to)), record->expires());
  return true;
}

template <bool kReplaces>
void rename_key(Call& call) {
  require(call.database.find(call[1]) != nullptr, kNoSuchKey);
  const bool is_moved = copy_record(call.database, call[1], call[2], kReplaces);
  if (is_moved) call.database.erase(call[1]);
  kReplaces ? call.reply.ok() : call.reply.integer(is_moved);
}

void copy_key(Call& call) {
  const Text from = call.next(), to = call.next();
  bool replaces = false;
  while (call.left() > 0) {
    if (call.flag("replace", replaces)) continue;
    call.expect("db");
    check_database(call.next());
  }
  require(from != to, "ERR source and destination objects are the same");
  // The next change of either key makes the real copy.
  if (const Record* record = call.database.find(from))
    call.database.work().spend(2 * record->weight());
  call.reply.integer(copy_record(call.database, from, to, replaces));
}

std::vector<Text> scan_keys(Database& database, std::uint64_t& cursor, const ScanOptions& options) {
  std::vector<Text> found;
  cursor = scan(database.keys().records(), cursor, options.count, [&](const Record& record) {
    if (!options.selects(record.name(), database.work())) return;
    if (options.type.has_value() && !is(*options.type, name_of(record.type()))) return;
    if (database.is_live(record)) found.push_back(record.name());
  });
  return found;
}

void all_keys(Call& call) {
  std::uint64_t cursor = 0;
  call.reply.strings(scan_keys(call.database, cursor, {to_pattern(call[1]), UINT64_MAX, {}}));
}

void some_keys(Call& call) {
  std::uint64_t cursor = take_cursor(call);
  const std::vector<Text> found = scan_keys(call.database, cursor, take_scan_options(call, true));
  reply_scanned(call, cursor, found);
}

void randomkey(Call& call) {
  const Records& records = call.database.keys().records();
  if (records.empty()) return call.reply.null();
  const auto first = random_in(records, call.prng);
  auto at = first;
  do {
    call.database.work().spend(kStep);
    if (call.database.is_live(*at)) return call.reply.string(at->name());
    if (++at == records.end()) at = records.begin();
  } while (at != first);
  call.reply.null();
}

void dbsize(Call& call) { call.reply.integer(call.database.keys().totals().keys); }

void flushall(Call& call) {
  if (call.left() > 0) call.either("sync", "async");
  call.finish();
  call.database.clear();
  call.reply.ok();
}

void watch_keys(Call& call) {
  for (const Text key : call.rest()) {
    const bool is_there = call.database.find(key) != nullptr;
    call.answer.watches.push_back({std::string(key), call.database.keys().changes(), is_there});
  }
  call.reply.ok();
}

template <bool kIsSharded>
void publish(Call& call) {
  check_channel(call[1]);
  call.listener->on_published(call[1], call[2], kIsSharded);
}

}  // namespace

Commands key_commands() {
  return {
      {"copy", -3, kGrows, copy_key, kTwoKeys},
      {"dbsize", 1, kReads, dbsize, kNoFixedKeys},
      {"del", -2, kWrites, del, kOnlyKeys},
      {"exists", -2, kReads, exists, kOnlyKeys},
      {"flushall", -1, kWrites, flushall, kNoFixedKeys},
      {"flushdb", -1, kWrites, flushall, kNoFixedKeys},
      {"keys", 2, kReads, all_keys, kNoFixedKeys},
      {"publish", 3, kPublishes, publish<false>, kNoFixedKeys},
      {"randomkey", 1, kReads, randomkey, kNoFixedKeys},
      {"rename", 3, kGrows, rename_key<true>, kTwoKeys},
      {"renamenx", 3, kGrows, rename_key<false>, kTwoKeys},
      {"scan", -2, kReads, some_keys, kNoFixedKeys},
      {"spublish", 3, kPublishes, publish<true>},
      {"touch", -2, kReads, exists, kOnlyKeys},
      {"type", 2, kReads, key_type},
      {"unlink", -2, kWrites, del, kOnlyKeys},
      {"watch", -2, kReads, watch_keys, kOnlyKeys},
  };
}

}  // namespace store
