// The entries that a group has delivered, and that no consumer has acknowledged yet.
#include "store/streams/commands.hpp"

namespace store {
namespace {

using Delivery = ConsumerGroup::Delivery;

// The time of the state can go back, so a delivery can lie in the future.
bool has_idled(const Delivery& delivery, Time now, std::int64_t milliseconds) {
  return milliseconds <= 0 || now - delivery.time >= milliseconds;
}

void reply_ids(Reply& reply, const std::vector<StreamId>& ids) {
  reply.array(ids.size());
  for (const StreamId id : ids) reply.string(id.text());
}

void xack(Call& call) {
  const Text key = call.next(), name = call.next();
  const ConsumerGroup* group = call.database.read<Stream>(key).groups.find(name);
  if (group == nullptr) return call.reply.integer(0);
  std::vector<StreamId> ids = to_ids(call.rest());
  call.database.work().spend(4 * kStep * ids.size());
  std::erase_if(ids, [group](StreamId id) { return group->delivery(id) == nullptr; });
  if (ids.empty()) return call.reply.integer(0);
  std::size_t acknowledged = 0;
  change_group(call, key, name, [&](const Stream&, ConsumerGroup& changed) {
    for (const StreamId id : ids) acknowledged += changed.acknowledge(id);
  });
  call.reply.integer(acknowledged);
}

// --- XPENDING ---

void summarize_pending(Call& call, const ConsumerGroup& group) {
  call.reply.array(4);
  call.reply.integer(group.pending().size());
  if (group.pending().empty()) {
    call.reply.null();
    call.reply.null();
    return call.reply.null_array();
  }
  call.reply.string(group.pending().begin()->first.text());
  call.reply.string(group.pending().rbegin()->first.text());
  call.database.work().spend(kStep * group.consumers().size());
  call.reply.array(std::ranges::count_if(
      group.consumers(), [](const auto& each) { return !each.second.pending.empty(); }));
  for (const auto& [name, consumer] : group.consumers()) {
    if (consumer.pending.empty()) continue;
    call.reply.array(2);
    call.reply.string(name);
    call.reply.string(std::to_string(consumer.pending.size()));
  }
}

// key group [[IDLE milliseconds] low high count [consumer]]
void xpending(Call& call) {
  const Text key = call.next(), name = call.next();
  if (call.left() == 0) return summarize_pending(call, group_at(call, key, name));
  require(call.left() >= 3 && call.left() <= 6, kSyntaxError);
  const std::int64_t idle_min = call.accept("idle") ? call.integer() : 0;
  const Words range = call.next(3);
  const std::int64_t count = to_integer(range[2]);
  const StreamId low = to_low_id(range[0]), high = to_high_id(range[1]);
  const ConsumerGroup& group = group_at(call, key, name);
  const Time now = call.database.now();

  std::vector<StreamId> found;
  ReplyBudget budget(call);
  const auto take = [&](StreamId id) {
    if (id > high || std::ssize(found) >= count) return false;
    const bool is_listed = has_idled(*group.delivery(id), now, idle_min);
    budget.add(kStep, is_listed ? 32 : 0);
    if (is_listed) found.push_back(id);
    return true;
  };
  if (call.left() == 0) {
    auto at = group.pending().lower_bound(low);
    while (at != group.pending().end() && take(at->first)) ++at;
  } else if (const ConsumerGroup::Consumer* consumer = group.consumer(call.next())) {
    auto at = consumer->pending.lower_bound(low);
    while (at != consumer->pending.end() && take(*at)) ++at;
  }
  call.reply.array(found.size());
  for (const StreamId id : found) {
    const Delivery& delivery = *group.delivery(id);
    call.reply.array(4);
    call.reply.string(id.text());
    call.reply.string(*delivery.consumer);
    call.reply.integer(std::max<Time>(now - delivery.time, 0));
    call.reply.integer(delivery.count);
  }
}

// --- XCLAIM and XAUTOCLAIM ---

// Gives pending entries to a consumer. Those that the stream has lost are no longer pending.
struct Takeover {
  Text key, group, consumer;
  Time time = 0;  // Of the new delivery.
  std::int64_t idle_min = 0;
  std::int64_t delivery_count = -1;  // If it is negative, the count goes on.
  bool is_forced = false, replies_ids = false;
  StreamId last_delivered = {};

  std::vector<StreamEntry> claimed = {};
  std::vector<StreamId> lost = {};

  void run(Call& call, const std::vector<StreamId>& ids) {
    const Stream& stream = call.database.read<Stream>(key);
    const ConsumerGroup& before = *stream.groups.find(group);
    ReplyBudget budget(call);
    bool changes = last_delivered > before.last_delivered;
    for (const StreamId id : ids) {
      budget.add(3 * kIdWork, 32);
      const std::optional<StreamEntry> entry = stream.entries.find(id);
      if (entry.has_value() && !replies_ids) budget.add(*entry);
      changes |= entry.has_value() ? may_take(call, before, id) : before.delivery(id) != nullptr;
    }
    if (!changes) return;
    change_group(call, key, group, [&](const Stream& changed, ConsumerGroup& after) {
      after.last_delivered = std::max(after.last_delivered, last_delivered);
      for (const StreamId id : ids) take(call, changed, after, id);
    });
  }

  [[nodiscard]] bool may_take(const Call& call, const ConsumerGroup& from, StreamId id) const {
    const Delivery* delivery = from.delivery(id);
    return delivery != nullptr ? has_idled(*delivery, call.database.now(), idle_min) : is_forced;
  }

  void take(const Call& call, const Stream& stream, ConsumerGroup& from, StreamId id) {
    const std::optional<StreamEntry> entry = stream.entries.find(id);
    if (!entry.has_value() && from.acknowledge(id)) lost.push_back(id);
    if (!entry.has_value() || !may_take(call, from, id)) return;
    const Delivery* old = from.delivery(id);
    const std::uint64_t next_count = (old != nullptr ? old->count : 1) + !replies_ids;
    from.see(consumer, call.database.now());
    from.deliver(id, consumer, time, delivery_count >= 0 ? delivery_count : next_count);
    claimed.push_back(*entry);
  }

  void reply_claimed(Reply& reply) const {
    if (!replies_ids) return reply_entries(reply, claimed);
    reply.array(claimed.size());
    for (const StreamEntry& entry : claimed) reply.string(entry.id.text());
  }
};

Takeover take_claim(Call& call) {
  return {call.next(), call.next(), to_new_name(call.next()), call.database.now()};
}

void take_claim_option(Call& call, Takeover& claim) {
  if (call.flag("force", claim.is_forced) || call.flag("justid", claim.replies_ids)) return;
  const Time now = call.database.now();
  if (call.accept("idle", 1)) {
    const std::int64_t idle = call.integer("ERR Invalid IDLE option argument for XCLAIM");
    claim.time = idle >= 0 && idle <= now ? now - idle : now;
  } else if (call.accept("time", 1)) {
    const Time time = call.integer("ERR Invalid TIME option argument for XCLAIM");
    claim.time = time >= 0 && time <= now ? time : now;
  } else if (call.accept("retrycount", 1)) {
    claim.delivery_count = call.integer("ERR Invalid RETRYCOUNT option argument for XCLAIM");
  } else if (call.accept("lastid", 1)) {
    claim.last_delivered = to_id(call.next());
  } else {
    fail("ERR Unrecognized XCLAIM option '" + excerpt(call.next(), kInlineBytesMax) + "'");
  }
}

void xclaim(Call& call) {
  Takeover claim = take_claim(call);
  (void)group_at(call, claim.key, claim.group);
  claim.idle_min = call.integer("ERR Invalid min-idle-time argument for XCLAIM");
  std::vector<StreamId> ids;
  while (call.left() > 0 && parse_id(call.rest()[0]).has_value()) ids.push_back(to_id(call.next()));
  while (call.left() > 0) take_claim_option(call, claim);
  claim.run(call, ids);
  claim.reply_claimed(call.reply);
}

void xautoclaim(Call& call) {
  constexpr Text kBadCount = "ERR COUNT must be > 0";
  Takeover claim = take_claim(call);
  claim.idle_min = call.integer("ERR Invalid min-idle-time argument for XAUTOCLAIM");
  const StreamId low = to_low_id(call.next());
  std::int64_t count = 100;
  while (call.left() > 0) {
    if (call.flag("justid", claim.replies_ids)) continue;
    call.expect("count", 1);
    count = call.at_least(1, kBadCount);
    require(count <= INT64_MAX / 16, kBadCount);
  }
  const ConsumerGroup& group = group_at(call, claim.key, claim.group);
  const StreamEntries& entries = call.database.read<Stream>(claim.key).entries;
  std::vector<StreamId> ids;
  auto at = group.pending().lower_bound(low);
  // As in Redis, it looks at ten pending entries for each that it may claim.
  for (std::int64_t looks = 10 * count;
       looks > 0 && std::ssize(ids) < count && at != group.pending().end(); --looks, ++at) {
    call.database.work().spend(kIdWork);
    const StreamId id = at->first;
    if (claim.may_take(call, group, id) || !entries.find(id).has_value()) ids.push_back(id);
  }
  const StreamId cursor = at != group.pending().end() ? at->first : kLowestId;
  claim.run(call, ids);
  call.reply.array(3);
  call.reply.string(cursor.text());
  claim.reply_claimed(call.reply);
  reply_ids(call.reply, claim.lost);
}

}  // namespace

Commands stream_pending_commands() {
  return {
      {"xack", -4, kWrites, xack, {}, kStreams},
      {"xautoclaim", -6, kWrites, xautoclaim, {}, kStreams},
      {"xclaim", -6, kWrites, xclaim, {}, kStreams},
      {"xpending", -3, kReads, xpending, {}, kStreams},
  };
}

}  // namespace store
