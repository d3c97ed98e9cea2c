// Publish and subscribe. As in a Redis Cluster, all counts are those of this node.
#include "store/commands/shared.hpp"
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

template <Topic kTopic>
void list_channels(Request& request) {
  require(request.left() <= 2, "ERR unknown subcommand or wrong number of arguments for '" +
                                   excerpt(request[1]) + "'. Try PUBSUB HELP.");
  const Text pattern = request.left() == 2 ? to_pattern(request[2]) : "*";
  std::vector<Text> names;
  Work work{.max = 500 * kMillisecondOfWork};
  for (const auto& [name, subscribers] : request.server.subscriptions.of(kTopic)) {
    work.spend(matching_work(pattern, name));
    if (request.left() == 1 || matches(pattern, name)) names.push_back(name);
  }
  request.reply.strings(names);
}

template <Topic kTopic>
void count_subscribers(Request& request) {
  const Subscriptions::ByName& channels = request.server.subscriptions.of(kTopic);
  request.next();
  request.reply.array(2 * request.left());
  for (const Text name : request.rest()) {
    const auto found = channels.find(name);
    request.reply.string(name);
    request.reply.integer(found != channels.end() ? found->second.size() : 0);
  }
}

void count_patterns(Request& request) {
  request.reply.integer(request.server.subscriptions.of(kPattern).size());
}

}  // namespace

// Without kAfterRead, a client of a slow node would get messages published before it subscribed.
NodeCommands pubsub_commands() {
  return {
      {"psubscribe", -2, subscribe<kPattern>, Timing::kAfterRead},
      {"publish", 3, count_receivers<false>},
      {"pubsub", -2, list_subcommands},
      {"pubsub|channels", -2, list_channels<kChannel>},
      {"pubsub|numpat", 2, count_patterns},
      {"pubsub|numsub", -2, count_subscribers<kChannel>},
      {"pubsub|shardchannels", -2, list_channels<kShardChannel>},
      {"pubsub|shardnumsub", -2, count_subscribers<kShardChannel>},
      {"punsubscribe", -1, unsubscribe<kPattern>},
      {"spublish", 3, count_receivers<true>},
      {"ssubscribe", -2, subscribe<kShardChannel>, Timing::kAfterRead},
      {"subscribe", -2, subscribe<kChannel>, Timing::kAfterRead},
      {"sunsubscribe", -1, unsubscribe<kShardChannel>},
      {"unsubscribe", -1, unsubscribe<kChannel>},
  };
}

}  // namespace store
