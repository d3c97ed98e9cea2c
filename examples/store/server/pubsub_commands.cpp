// Publish and subscribe. From version 1 on, the state answers PUBLISH and PUBSUB for the whole
// cluster. Until then, the counts are those of this node.
#include "store/commands/pubsub.hpp"
#include "store/server/handler.hpp"

namespace store {
namespace {

void confirm(Request& request, Topic topic, std::optional<Text> name) {
  const auto& all = request.client.subscriptions;
  request.reply.push(3);
  request.reply.string(lower(request[0]));
  request.reply.string_or_null(name);
  request.reply.integer(topic == kShardChannel ? all[topic].size()
                                               : all[kChannel].size() + all[kPattern].size());
}

template <Topic kTopic>
void subscribe(Request& request) {
  if (kTopic == kPattern) {
    // Each message is matched against each pattern, while the node does nothing else.
    require(request.server.subscriptions.of(kPattern).size() + request.left() <= 10'000,
            "ERR a node serves at most 10000 patterns");
    for (const Text name : request.rest()) (void)to_pattern(name);
  }
  for (const Text name : request.rest()) check_channel(name);
  for (const Text name : request.rest()) {
    request.server.subscriptions.add(request.client, kTopic, std::string(name));
    confirm(request, kTopic, name);
  }
}

template <Topic kTopic>
void unsubscribe(Request& request) {
  const std::set<std::string>& own = request.client.subscriptions[kTopic];
  std::vector<std::string> names(request.rest().begin(), request.rest().end());
  if (names.empty()) names.assign(own.begin(), own.end());
  if (names.empty()) confirm(request, kTopic, std::nullopt);
  for (const std::string& name : names) {
    request.server.subscriptions.remove(request.client, kTopic, name);
    confirm(request, kTopic, name);
  }
}

template <bool kIsSharded>
void count_receivers(Request& request) {
  request.reply.integer(request.server.subscriptions.count_receivers(request[1], kIsSharded));
}

void pubsub(Request& request) {
  Work work{.max = 500 * kMillisecondOfWork};
  answer_pubsub(request, request.reply, request.server.subscriptions, work);
}

}  // namespace

// Without kAfterRead, a client of a slow node would get messages published before it subscribed.
NodeCommands pubsub_commands() {
  return {
      {"psubscribe", -2, subscribe<kPattern>, Timing::kAfterRead},
      {"publish", 3, count_receivers<false>},
      {"pubsub", -2, list_subcommands},
      {"pubsub|channels", -2, pubsub},
      {"pubsub|numpat", 2, pubsub},
      {"pubsub|numsub", -2, pubsub},
      {"pubsub|shardchannels", -2, pubsub},
      {"pubsub|shardnumsub", -2, pubsub},
      {"punsubscribe", -1, unsubscribe<kPattern>},
      {"spublish", 3, count_receivers<true>},
      {"ssubscribe", -2, subscribe<kShardChannel>, Timing::kAfterRead},
      {"subscribe", -2, subscribe<kChannel>, Timing::kAfterRead},
      {"sunsubscribe", -1, unsubscribe<kShardChannel>},
      {"unsubscribe", -1, unsubscribe<kChannel>},
  };
}

}  // namespace store
