// Keys of any type, whole databases, and the state's part of WATCH and PUBLISH.
#include "store/commands/pubsub.hpp"
#include "store/commands/shared.hpp"

namespace store {
namespace {

constexpr Text kSameObjects = "ERR source and destination objects are the same";
// Beyond it, the nodes close the subscribers of patterns anyway.
constexpr std::uint64_t kCountingWorkMax = 500 * kMillisecondOfWork;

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
bool copy_record(Database& database, Text from, std::size_t target, Text to, bool replaces) {
  const Record* record = database.find(from);
  if (record == nullptr) return false;
  const std::size_t source = database.selected();
  database.select(target);
  const bool has_room = replaces || database.find(to) == nullptr;
  if (has_room) database.put(record->copy_as(Name(to)), record->expires());
  database.select(source);
  return has_room;
}

template <bool kReplaces>
void rename_key(Call& call) {
  require(call.database.find(call[1]) != nullptr, kNoSuchKey);
  const bool is_moved =
      call[1] != call[2] &&
      copy_record(call.database, call[1], call.database.selected(), call[2], kReplaces);
  if (is_moved) call.database.erase(call[1]);
  kReplaces ? call.reply.ok() : call.reply.integer(is_moved);
}

void copy_key(Call& call) {
  const Text from = call.next(), to = call.next();
  bool replaces = false;
  std::size_t target = call.database.selected();
  while (call.left() > 0) {
    if (call.flag("replace", replaces)) continue;
    call.expect("db");
    target = to_database(call.next(), call.version >= 1 ? kDatabaseCount : 1);
  }
  require(from != to || target != call.database.selected(), kSameObjects);
  // The next change of either key makes the real copy.
  if (const Record* record = call.database.find(from))
    call.database.work().spend(2 * record->weight());
  call.reply.integer(copy_record(call.database, from, target, to, replaces));
}

void move_key(Call& call) {
  const std::size_t target = to_database(call[2]);
  require(target != call.database.selected(), kSameObjects);
  const bool is_moved = copy_record(call.database, call[1], target, call[1], false);
  if (is_moved) call.database.erase(call[1]);
  call.reply.integer(is_moved);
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

template <bool kAll>
void flush(Call& call) {
  if (call.left() > 0) call.either("sync", "async");
  call.finish();
  const std::size_t selected = call.database.selected();
  for (std::size_t number = 0; number < kDatabaseCount; ++number) {
    call.database.select(number);
    if (kAll || number == selected) call.database.clear();
  }
  call.database.select(selected);
  call.reply.ok();
}

void select_database(Call& call) {
  call.database.select(to_database(call[1]));
  if (call.is_nested) call.reply.ok();  // See has_gap().
}

void swapdb(Call& call) {
  for (const auto& [word, error] : {std::pair(call[1], "ERR invalid first DB index"),
                                    {call[2], "ERR invalid second DB index"}}) {
    require(std::in_range<std::int32_t>(to_integer(word, error)), error);
  }
  const std::size_t first = to_database(call[1]), second = to_database(call[2]);
  if (first != second) call.database.swap(first, second);
  call.reply.ok();
}

void watch_keys(Call& call) {
  for (const Text key : call.rest()) {
    const bool is_there = call.database.find(key) != nullptr;
    call.answer.watches.push_back({std::string(key), call.database.keys().changes(), is_there,
                                   static_cast<std::uint8_t>(call.database.selected())});
  }
  call.reply.ok();
}

template <bool kIsSharded>
void publish(Call& call) {
  check_channel(call[1]);
  if (Undo* undo = call.database.undo()) {
    auto send = [to = call.listener, channel = std::string(call[1]), text = std::string(call[2])] {
      to->on_published(channel, text, kIsSharded);
    };
    undo->on(Fate::kKept, call[1].size() + call[2].size(), std::move(send));
  } else {
    call.listener->on_published(call[1], call[2], kIsSharded);
  }
  if (call.version == 0) return;  // Its node counts its own subscribers.
  std::uint64_t count = call.audience->count(kIsSharded ? kShardChannel : kChannel, call[1]);
  if (kIsSharded) return call.reply.integer(count);
  std::uint64_t work = 0;
  for (const auto& [pattern, subscribers] : call.audience->of(kPattern)) {
    if (work > kCountingWorkMax) break;
    work += matching_work(pattern, call[1]);
    if (matches(pattern, call[1])) count += call.audience->count(kPattern, pattern);
  }
  call.database.work().done += work;  // The message is out, so this must not fail.
  call.reply.integer(count);
}

void pubsub(Call& call) { answer_pubsub(call, call.reply, *call.audience, call.database.work()); }

}  // namespace

Commands key_commands() {
  return {
      {"copy", -3, kGrows, copy_key, kTwoKeys},
      {"dbsize", 1, kReads, dbsize, kNoFixedKeys},
      {"del", -2, kWrites, del, kOnlyKeys},
      {"exists", -2, kReads, exists, kOnlyKeys},
      {"flushall", -1, kWrites, flush<true>, kNoFixedKeys},
      {"flushdb", -1, kWrites, flush<false>, kNoFixedKeys},
      {"keys", 2, kReads, all_keys, kNoFixedKeys},
      {"move", 3, kWrites, move_key, {}, 1},
      {"publish", 3, kPublishes, publish<false>, kNoFixedKeys},
      {"pubsub", -2, kReads, pubsub, kNoFixedKeys, 1},
      {"randomkey", 1, kReads, randomkey, kNoFixedKeys},
      {"rename", 3, kGrows, rename_key<true>, kTwoKeys},
      {"renamenx", 3, kGrows, rename_key<false>, kTwoKeys},
      {"scan", -2, kReads, some_keys, kNoFixedKeys},
      {"select", 2, kReads, select_database, kNoFixedKeys, 1},
      {"spublish", 3, kPublishes, publish<true>},
      {"swapdb", 3, kWrites, swapdb, kNoFixedKeys, 1},
      {"touch", -2, kReads, exists, kOnlyKeys},
      {"type", 2, kReads, key_type},
      {"unlink", -2, kWrites, del, kOnlyKeys},
      {"watch", -2, kReads, watch_keys, kOnlyKeys},
  };
}

}  // namespace store
