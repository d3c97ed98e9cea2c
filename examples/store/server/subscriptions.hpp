// The subscribers of one node. Messages go through the log, so all see them in the same order.
#pragma once

#include <map>
#include <set>

#include "store/server/clients.hpp"

namespace store {

enum Topic : std::uint8_t { kChannel, kPattern, kShardChannel };

class Subscriptions {
 public:
  using ByName = std::map<std::string, std::set<Client*>, std::less<>>;

  Subscriptions(Clients& clients, std::chrono::nanoseconds busy_max)
      : clients_(clients), busy_max_(busy_max) {}

  [[nodiscard]] const ByName& of(Topic topic) const { return topics_[topic]; }
  [[nodiscard]] std::size_t count_receivers(Text channel, bool is_sharded);

  void add(Client& client, Topic topic, const std::string& name);
  void remove(Client& client, Topic topic, const std::string& name);
  void remove_all(Client& client);
  void deliver(Text channel, Text message, bool is_sharded);
  // Call this whenever the node has had time for other things.
  void on_break() { busy_ = {}; }

 private:
  // Calls `visit(subscribers, the words before the message)`.
  void each_match(Text channel, bool is_sharded,
                  const std::function<void(const std::set<Client*>&, Words)>& visit);
  void shed(ByName& topics, ByName::iterator begin, ByName::iterator end);

  Clients& clients_;
  std::chrono::nanoseconds busy_max_, busy_ = {};
  std::array<ByName, 3> topics_;
};

}  // namespace store
