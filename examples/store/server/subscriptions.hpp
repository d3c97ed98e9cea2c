// The subscribers of one node. Messages go through the log, so all see them in the same order.
#pragma once

#include <map>
#include <set>

#include "store/server/clients.hpp"

namespace store {

class Subscriptions {
 public:
  using ByName = std::map<std::string, std::set<Client*>, std::less<>>;

  using OnChange = std::function<void(Topic, const std::string& name)>;

  Subscriptions(Clients& clients, std::chrono::nanoseconds busy_max, OnChange on_change)
      : clients_(clients), on_change_(std::move(on_change)), busy_max_(busy_max) {}

  [[nodiscard]] const ByName& of(Topic topic) const { return topics_[topic]; }
  [[nodiscard]] std::size_t count(Topic topic, Text name) const;
  [[nodiscard]] bool is_empty() const {
    return std::ranges::all_of(topics_, [](const ByName& each) { return each.empty(); });
  }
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
  void shed(Topic topic, ByName::iterator begin, ByName::iterator end);

  Clients& clients_;
  OnChange on_change_;
  std::chrono::nanoseconds busy_max_, busy_ = {};
  std::array<ByName, 3> topics_;
};

}  // namespace store
