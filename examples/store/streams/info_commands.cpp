// XINFO: describes a stream, its groups and their consumers.
#include "store/streams/commands.hpp"

namespace store {
namespace {

// Writes the fields of maps, and counts the work for each.
class Description {
 public:
  explicit Description(Call& call) : call_(call) {}

  // The value follows.
  Reply& field(Text name) {
    call_.database.work().spend(kStep);
    call_.reply.string(name);
    return call_.reply;
  }
  void id(Text name, StreamId value) { field(name).string(value.text()); }
  void number(Text name, std::optional<std::uint64_t> value) {
    value.has_value() ? field(name).integer(*value) : field(name).null();
  }
  void entry(Text name, const std::optional<StreamEntry>& value) {
    value.has_value() ? reply_entry(field(name), *value) : field(name).null();
  }
  // Three fields.
  void progress(const Stream& stream, const ConsumerGroup& group) {
    id("last-delivered-id", group.last_delivered);
    number("entries-read", group.entries_read);
    number("lag", stream.lag_of(group));
  }
  // Two fields. `all` has the pending entries of the group, or those of one consumer.
  template <class All>
  void pending(const ConsumerGroup& group, const All& all, std::size_t count_max) {
    constexpr bool kNamesConsumers = std::same_as<All, ConsumerGroup::Pending>;
    number("pel-count", all.size());
    std::size_t count = std::min<std::size_t>(all.size(), count_max);
    field("pending").array(count);
    for (auto at = all.begin(); count > 0; ++at, --count) {
      call_.database.work().spend(2 * kStep);
      const StreamId pending_id = id_of(*at);
      const ConsumerGroup::Delivery& delivery = *group.delivery(pending_id);
      call_.reply.array(3 + kNamesConsumers);
      call_.reply.string(pending_id.text());
      if (kNamesConsumers) call_.reply.string(*delivery.consumer);
      call_.reply.integer(delivery.time);
      call_.reply.integer(delivery.count);
    }
  }

 private:
  static StreamId id_of(StreamId id) { return id; }
  static StreamId id_of(const ConsumerGroup::Pending::value_type& each) { return each.first; }

  Call& call_;
};

const Stream& take_stream(Call& call) {
  const Stream* stream = find_stream(call, call.next());
  require(stream != nullptr, kNoSuchKey);
  return *stream;
}

void describe_consumers(Call& call) {
  const ConsumerGroup& group = group_in(take_stream(call), call[2], call[3]);
  Description out(call);
  call.reply.array(group.consumers().size());
  for (const auto& [name, consumer] : group.consumers()) {
    call.reply.map(3);
    out.field("name").string(name);
    out.number("pending", consumer.pending.size());
    out.number("idle", std::max<Time>(call.database.now() - consumer.seen, 0));
  }
}

void describe_groups(Call& call) {
  const Stream& stream = take_stream(call);
  Description out(call);
  call.reply.array(stream.groups.all().size());
  for (const auto& [name, group] : stream.groups.all()) {
    call.reply.map(6);
    out.field("name").string(name);
    out.number("consumers", group.consumers().size());
    out.number("pending", group.pending().size());
    out.progress(stream, group);
  }
}

void describe_fully(Call& call, const Stream& stream, std::size_t count_max) {
  Description out(call);
  ReplyBudget budget(call);
  reply_entries(out.field("entries"), entries_in(stream, {.count_max = count_max}, &budget));
  out.field("groups").array(stream.groups.all().size());
  for (const auto& [group_name, group] : stream.groups.all()) {
    call.reply.map(7);
    out.field("name").string(group_name);
    out.progress(stream, group);
    out.pending(group, group.pending(), count_max);
    out.field("consumers").array(group.consumers().size());
    for (const auto& [name, consumer] : group.consumers()) {
      call.reply.map(4);
      out.field("name").string(name);
      out.number("seen-time", consumer.seen);
      out.pending(group, consumer.pending, count_max);
    }
  }
}

void describe_stream(Call& call) {
  const Stream& stream = take_stream(call);
  const bool is_full = call.accept("full");
  const std::int64_t count =
      is_full && call.left() == 2 && call.accept("count") ? call.integer() : -1;
  if (call.left() > 0) fail_subcommand(call);
  Description out(call);
  call.reply.map(is_full ? 9 : 10);
  out.number("length", stream.entries.size());
  // There is no radix tree, but clients expect these fields. Redis has a key for each block.
  out.number("radix-tree-keys", stream.entries.blocks().size());
  out.number("radix-tree-nodes", stream.entries.blocks().size() + 1);
  out.id("last-generated-id", stream.last_id);
  out.id("max-deleted-entry-id", stream.highest_deleted);
  out.number("entries-added", stream.entries_added);
  out.id("recorded-first-entry-id", stream.first_id());
  if (is_full) return describe_fully(call, stream, count < 0 ? 10 : count > 0 ? count : SIZE_MAX);
  out.number("groups", stream.groups.all().size());
  out.entry("first-entry", stream.entries.first());
  out.entry("last-entry", stream.entries.last());
}

void xinfo(Call& call) {
  static constexpr Subcommand kSubcommands[] = {
      {"consumers", 4, describe_consumers, "key group"},
      {"groups", 3, describe_groups, "key"},
      {"stream", -3, describe_stream, "key [FULL [COUNT count]]"},
  };
  run_subcommand(call, kSubcommands);
}

}  // namespace

Commands stream_info_commands() { return {{"xinfo", -2, kReads, xinfo, kNoFixedKeys, kStreams}}; }

}  // namespace store
