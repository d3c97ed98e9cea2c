// XGROUP: creates and removes the consumer groups of a stream, and their consumers.
#include "store/streams/commands.hpp"

namespace store {
namespace {

// The words of all subcommands: key group [id|consumer] [option…]
struct GroupRequest {
  Text key, group;
  bool makes_stream = false;
  std::optional<std::uint64_t> entries_read;
  const Stream* stream = nullptr;

  explicit GroupRequest(Call& call) : key(call.next()), group(call.next()) {
    if (call.left() > 0) call.next();
    while (call.left() > 0) {
      if (is(call[1], "create") && call.flag("mkstream", makes_stream)) continue;
      if (!call.accept("entriesread", 1)) fail_subcommand(call);
      const std::int64_t count = call.integer();
      require(count >= -1, "ERR value for ENTRIESREAD must be positive or -1");
      entries_read = count >= 0 ? std::optional<std::uint64_t>(count) : std::nullopt;
    }
    stream = &call.database.read<Stream>(key);
    require(makes_stream || call.database.find(key) != nullptr,
            "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may "
            "want to use the MKSTREAM option to create an empty stream automatically.");
    call.database.work().spend(kIdWork);
  }

  [[nodiscard]] const ConsumerGroup& existing() const { return group_in(*stream, key, group); }

  void move_to(Call& call, StreamId id) const {
    change_group(call, key, group, [&](const Stream&, ConsumerGroup& changed) {
      changed.last_delivered = id;
      changed.entries_read = entries_read;
    });
    call.reply.ok();
  }
};

void create(Call& call) {
  const GroupRequest request(call);
  if (call.words().size() > 8) fail_subcommand(call);
  const StreamId id = call[4] == "$" ? request.stream->last_id : to_id(call[4]);
  require(request.stream->groups.find(to_new_name(request.group)) == nullptr,
          "BUSYGROUP Consumer Group name already exists");
  request.move_to(call, id);
}

void setid(Call& call) {
  const GroupRequest request(call);
  (void)request.existing();
  if (call.words().size() > 7) fail_subcommand(call);
  request.move_to(call, call[4] == "$" ? request.stream->last_id : to_id_or_edge(call[4]));
}

void destroy(Call& call) {
  const GroupRequest request(call);
  if (request.stream->groups.find(request.group) == nullptr) return call.reply.integer(0);
  auto stream = call.database.edit<Stream>(request.key);
  stream.erase_group(request.group);
  stream.commit();
  call.reply.integer(1);
}

void create_consumer(Call& call) {
  const GroupRequest request(call);
  const Text name = to_new_name(call[4]);
  if (request.existing().consumer(name) != nullptr) return call.reply.integer(0);
  change_group(call, request.key, request.group,
               [&](const Stream&, ConsumerGroup& group) { group.see(name, call.database.now()); });
  call.reply.integer(1);
}

void delete_consumer(Call& call) {
  const GroupRequest request(call);
  const ConsumerGroup::Consumer* consumer = request.existing().consumer(call[4]);
  if (consumer == nullptr) return call.reply.integer(0);
  const std::size_t pending = consumer->pending.size();
  call.database.work().spend(kStep * pending);
  change_group(call, request.key, request.group,
               [&](const Stream&, ConsumerGroup& group) { group.remove(call[4]); });
  call.reply.integer(pending);
}

void xgroup(Call& call) {
  static constexpr Subcommand kSubcommands[] = {
      {"create", -5, create, "key group id|$ [MKSTREAM] [ENTRIESREAD count]"},
      {"createconsumer", 5, create_consumer, "key group consumer"},
      {"delconsumer", 5, delete_consumer, "key group consumer"},
      {"destroy", 4, destroy, "key group"},
      {"setid", -5, setid, "key group id|$ [ENTRIESREAD count]"},
  };
  run_subcommand(call, kSubcommands);
}

}  // namespace

Commands stream_group_commands() {
  return {{"xgroup", -2, kGrows, xgroup, kNoFixedKeys, kStreams}};
}

}  // namespace store
