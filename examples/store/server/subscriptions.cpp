#include "store/server/subscriptions.hpp"

namespace store {
namespace {

constexpr std::size_t kUnreadMessagesMax = 32u << 20;  // In bytes.

std::size_t subscription_weight(Text name) { return 2 * name.size() + 256; }

}  // namespace

std::size_t Subscriptions::count(Topic topic, Text name) const {
  const auto found = topics_[topic].find(name);
  return found != topics_[topic].end() ? found->second.size() : 0;
}

std::size_t Subscriptions::count_receivers(Text channel, bool is_sharded) {
  std::size_t count = 0;
  each_match(channel, is_sharded,
             [&](const auto& subscribers, Words) { count += subscribers.size(); });
  return count;
}

void Subscriptions::add(Client& client, Topic topic, const std::string& name) {
  if (!client.subscriptions[topic].insert(name).second) return;
  client.subscription_bytes += subscription_weight(name);
  topics_[topic][name].insert(&client);
  on_change_(topic, name);
}

void Subscriptions::remove(Client& client, Topic topic, const std::string& name) {
  const auto found = topics_[topic].find(name);
  if (found == topics_[topic].end() || found->second.erase(&client) == 0) return;
  if (found->second.empty()) topics_[topic].erase(found);
  on_change_(topic, name);
  client.subscription_bytes -= subscription_weight(name);
  client.subscriptions[topic].erase(name);
}

void Subscriptions::remove_all(Client& client) {
  for (const Topic topic : {kChannel, kPattern, kShardChannel}) {
    for (const std::string& name : std::exchange(client.subscriptions[topic], {})) {
      remove(client, topic, name);
    }
  }
}

void Subscriptions::deliver(Text channel, Text message, bool is_sharded) {
  each_match(channel, is_sharded, [&](const std::set<Client*>& subscribers, Words header) {
    for (Client* client : subscribers) {
      if (client->output.size() > kUnreadMessagesMax) {
        clients_.evict(*client, "it has 32 MiB of unread messages");
      }
      if (client->phase != Client::Phase::kOpen) continue;
      client->reply().push(header.size() + 1);
      for (const Text word : header) client->reply().string(word);
      client->reply().string(message);
      client->link.update_soon();
      clients_.count_memory(*client);
    }
  });
}

void Subscriptions::each_match(Text channel, bool is_sharded,
                               const std::function<void(const std::set<Client*>&, Words)>& visit) {
  // Each node has other subscribers, so the state cannot count this as work.
  auto is_overloaded = [this, last = std::chrono::steady_clock::now()]() mutable {
    const auto now = std::chrono::steady_clock::now();
    // One long step may be a pause of the process.
    busy_ += std::min(now - std::exchange(last, now), busy_max_ / 10);
    return busy_ >= busy_max_;
  };
  const Topic topic = is_sharded ? kShardChannel : kChannel;
  ByName& channels = topics_[topic];
  if (const auto found = channels.find(channel); found != channels.end()) {
    visit(found->second, std::array<Text, 2>{is_sharded ? "smessage" : "message", channel});
    if (is_overloaded()) shed(topic, found, std::next(found));
  }
  if (is_sharded) return;
  ByName& patterns = topics_[kPattern];
  for (const auto& [pattern, subscribers] : patterns) {
    if (matches(pattern, channel))
      visit(subscribers, std::array<Text, 3>{"pmessage", pattern, channel});
    if (is_overloaded()) return shed(kPattern, patterns.begin(), patterns.end());
  }
}

void Subscriptions::shed(Topic topic, ByName::iterator begin, ByName::iterator end) {
  for (; begin != end; begin = topics_[topic].erase(begin)) {
    on_change_(topic, begin->first);
    for (Client* client : begin->second)
      clients_.evict(*client, "this node cannot deliver messages as fast as they come");
  }
  busy_ = busy_max_ - busy_max_ / 10;  // That may have been enough.
}

}  // namespace store
