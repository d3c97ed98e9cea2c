// XREAD and XREADGROUP: the new entries of several streams. If there are none, they can wait.
#include "store/streams/commands.hpp"

namespace store {
namespace {

struct ReadOptions {
  Words keys, ids;
  std::size_t count_max = SIZE_MAX;  // For each stream.
  std::optional<std::int64_t> timeout;
  Text group, consumer;
  bool needs_no_ack = false;
};

std::int64_t take_timeout(Call& call) {
  require(!call.is_nested,
          "ERR " + std::string(call[0]) + " command is not allowed with BLOCK option from scripts");
  const std::int64_t milliseconds = call.integer("ERR timeout is not an integer or out of range");
  require(milliseconds >= 0, "ERR timeout is negative");
  require(milliseconds <= INT64_MAX - call.database.now(), "ERR timeout is out of range");
  return milliseconds;
}

ReadOptions take_read_options(Call& call, bool needs_group) {
  ReadOptions options;
  bool has_group = false;
  while (!call.accept("streams", 1)) {
    if (call.accept("block", 1)) {
      options.timeout = take_timeout(call);
    } else if (call.accept("count", 1)) {
      const std::int64_t count = call.integer();
      options.count_max = count > 0 ? count : SIZE_MAX;
    } else if (call.flag("noack", options.needs_no_ack)) {
      require(needs_group,
              "ERR The NOACK option is only supported by XREADGROUP. You called XREAD instead.");
    } else {
      call.expect("group", 2);
      require(needs_group,
              "ERR The GROUP option is only supported by XREADGROUP. You called XREAD instead.");
      options.group = call.next();
      options.consumer = to_new_name(call.next());
      has_group = true;
    }
  }
  require(call.left() % 2 == 0,
          "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be "
          "specified.");
  require(has_group == needs_group, "ERR Missing GROUP option for XREADGROUP");
  options.keys = call.next(call.left() / 2);
  options.ids = call.rest();
  return options;
}

using Found = std::vector<std::pair<Text, std::vector<StreamEntry>>>;  // With the keys.

// Returns whether the command waits.
bool reply_or_wait(Call& call, const ReadOptions& options, const Found& found) {
  if (found.empty() && options.timeout.has_value() && call.may_wait()) {
    call.answer.stop = Stop::kWaits;
    call.answer.wait = {
        {options.keys.begin(), options.keys.end()}, Type::kStream, *options.timeout};
    return true;
  }
  if (found.empty()) {
    call.reply.null_array();
  } else {
    call.reply.is_resp3() ? call.reply.map(found.size()) : call.reply.array(found.size());
  }
  for (const auto& [key, entries] : found) {
    if (!call.reply.is_resp3()) call.reply.array(2);
    call.reply.string(key);
    reply_entries(call.reply, entries);
  }
  return false;
}

// As in Redis, a key of another type is an error only before the wait.
bool is_gone_after_wait(const Call& call, Text key) {
  if (!call.batch.has_waited) return false;
  const Record* record = call.database.find(key);
  return record == nullptr || record->type() != Type::kStream;
}

void xread(Call& call) {
  const ReadOptions options = take_read_options(call, false);
  ReplyBudget budget(call);
  Found found;
  std::vector<std::string> ids;
  for (std::size_t i = 0; i < options.keys.size(); ++i) {
    const Text key = options.keys[i], word = options.ids[i];
    const Stream* stream = is_gone_after_wait(call, key) ? nullptr : find_stream(call, key);
    require(word != ">",
            "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> "
            "<consumer> option.");
    const StreamId last = stream != nullptr ? stream->last_id : kLowestId;
    const StreamId seen = word == "$" ? last : to_id(word);
    ids.push_back(seen.text());
    if (seen >= last) continue;
    auto entries = entries_in(*stream, {*seen.next(), kHighestId, options.count_max}, &budget);
    if (!entries.empty()) found.emplace_back(key, std::move(entries));
  }
  if (!reply_or_wait(call, options, found)) return;
  // "$" means the last id of this moment, and not that of the moment when the wait ends.
  std::vector<Text> words(call.words().begin(), call.words().end() - std::ssize(ids));
  words.append_range(ids);
  call.answer.wait.request = encode_request(words);
}

// One stream of an XREADGROUP.
class GroupRead {
 public:
  GroupRead(Call& call, const ReadOptions& options, Text key, Text id)
      : call_(call), options_(options), key_(key) {
    require(!is_gone_after_wait(call, key), "UNBLOCKED the stream key no longer exists");
    require(!call.batch.has_waited || stream().groups.find(options.group) != nullptr,
            "NOGROUP the consumer group this client was blocked on no longer exists");
    (void)group_at(call, key, options.group, " in XREADGROUP with GROUP option");
    require(id != "$",
            "ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the "
            "history of this consumer by specifying a proper ID, or use the > ID to get new "
            "messages. The $ ID would just return an empty result set.");
    // As in Redis, the highest id means the same as ">".
    if (id != ">") history_from_ = to_id(id).next();
  }

  // If the command names a key again, what it finds there depends on the earlier reads.
  void plan(ReplyBudget& budget, bool is_repeated) const {
    if (is_repeated) return budget.add(8 * stream().weight(), 8 * stream().weight());
    budget.add(kIdWork * select(stream(), &budget).size(), 0);
  }

  void run(Found& found) const {
    if (!history_from_.has_value() && select(stream(), nullptr, 1).empty()) return;
    change_group(call_, key_, options_.group, [&](const Stream& changed, ConsumerGroup& group) {
      group.see(options_.consumer, call_.database.now());
      found.emplace_back(key_, select(changed, nullptr));
      for (const StreamEntry& entry : found.back().second) deliver(changed, group, entry);
    });
  }

 private:
  [[nodiscard]] const Stream& stream() const { return call_.database.read<Stream>(key_); }

  void deliver(const Stream& from, ConsumerGroup& group, const StreamEntry& entry) const {
    const Time now = call_.database.now();
    if (!history_from_.has_value()) {
      from.advance(group, entry.id);
      if (!options_.needs_no_ack) group.deliver(entry.id, options_.consumer, now, 1);
    } else if (entry.word_count > 0) {
      group.deliver(entry.id, options_.consumer, now, group.delivery(entry.id)->count + 1);
    }
  }

  std::vector<StreamEntry> select(const Stream& from, ReplyBudget* budget,
                                  std::size_t count_max = SIZE_MAX) const {
    count_max = std::min(count_max, options_.count_max);
    const ConsumerGroup& group = *from.groups.find(options_.group);
    std::vector<StreamEntry> entries;
    if (!history_from_.has_value()) {
      if (group.last_delivered >= from.last_id) return entries;
      return entries_in(from, {*group.last_delivered.next(), kHighestId, count_max}, budget);
    }
    const ConsumerGroup::Consumer* consumer = group.consumer(options_.consumer);
    if (consumer == nullptr) return entries;
    for (auto id = consumer->pending.lower_bound(*history_from_);
         id != consumer->pending.end() && entries.size() < count_max; ++id) {
      entries.push_back(from.entries.find(*id).value_or(StreamEntry{*id}));
      if (budget != nullptr) budget->add(entries.back());
    }
    return entries;
  }

  Call& call_;
  const ReadOptions& options_;
  Text key_;
  std::optional<StreamId> history_from_;  // If it is set, the consumer's pending entries.
};

void xreadgroup(Call& call) {
  const ReadOptions options = take_read_options(call, true);
  ReplyBudget budget(call);
  std::vector<GroupRead> reads;
  std::set<Text> keys;
  for (std::size_t i = 0; i < options.keys.size(); ++i) {
    const Text key = options.keys[i];
    budget.add(kIdWork, key.size());
    reads.emplace_back(call, options, key, options.ids[i]).plan(budget, !keys.insert(key).second);
  }
  Found found;
  for (const GroupRead& read : reads) read.run(found);
  reply_or_wait(call, options, found);
}

}  // namespace

Commands stream_read_commands() {
  return {
      {"xread", -4, kReads, xread, kNoFixedKeys, kStreams},
      {"xreadgroup", -7, kWrites, xreadgroup, kNoFixedKeys, kStreams},
  };
}

}  // namespace store
