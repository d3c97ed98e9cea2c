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

  explicit Subscriptions(Clients& clients) : clients_(clients) {}

  [[nodiscard]] const ByName& of(Topic topic) const { return topics_[topic]; }
  [[nodiscard]] std::size_t count_receivers(Text channel, bool is_sharded) const;

  void add(Client& client, Topic topic, const std::string& name);
  void remove(Client& client, Topic topic, const std::string& name);
  void remove_all(Client& client);
  void deliver(Text channel, Text message, bool is_sharded);

 private:
  // Calls `visit(subscribers, the words before the message)`.
  void each_match(Text channel, bool is_sharded,
                  const std::function<void(const std::set<Client*>&, Words)>& visit) const;

  Clients& clients_;
  std::array<ByName, 3> topics_;
};

}  // namespace store
