// All clients of a node, and the limits on their number and their memory.
#pragma once

#include <functional>
#include <map>

#include "store/server/client.hpp"

namespace store {

struct ClientLimits {
  std::uint64_t count_max = 10'000;
  std::uint64_t bytes_max = 512u << 20;  // All together.
  // How long the node may work for its own clients without a break.
  std::chrono::microseconds busy_max = std::chrono::milliseconds(500);
};

class Clients {
 public:
  using Log = std::function<void(const std::string&)>;
  Clients(ClientLimits limits, Log log) : limits_(limits), log_(std::move(log)) {}

  [[nodiscard]] const std::map<std::uint64_t, Client*>& by_id() const { return by_id_; }
  [[nodiscard]] std::uint64_t held() const { return held_; }
  [[nodiscard]] std::uint64_t received() const { return last_id_; }
  [[nodiscard]] std::uint64_t evicted() const { return evicted_; }

  // Returns whether another client fits. At the limit, evicts the oldest that has not logged in.
  [[nodiscard]] bool make_room();
  void add(Client& client);
  // Call this when the client's buffers have changed. It may drop any client.
  void count_memory(Client& client);
  // The client object stays valid until its link closes.
  void drop(Client& client);
  // The same, and it tells the operator why, at most once a second.
  void evict(Client& client, Text reason);

 private:
  ClientLimits limits_;
  Log log_;
  std::map<std::uint64_t, Client*> by_id_;
  std::uint64_t last_id_ = 0;
  std::uint64_t held_ = 0;
  std::uint64_t evicted_ = 0;
  std::chrono::steady_clock::time_point quiet_until_;
};

}  // namespace store
