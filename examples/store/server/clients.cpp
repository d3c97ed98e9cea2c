#include "store/server/clients.hpp"

namespace store {

bool Clients::make_room() {
  if (by_id_.size() < limits_.count_max) return true;
  for (const auto& [id, client] : by_id_) {
    if (client->rights != Rights::kNone) continue;
    evict(*client, "it has not logged in, and --max-clients is reached");
    return true;
  }
  return false;
}

void Clients::add(Client& client) {
  client.id = ++last_id_;
  client.connected = client.last_input = std::chrono::steady_clock::now();
  by_id_[client.id] = &client;
}

void Clients::count_memory(Client& client) {
  if (client.phase == Client::Phase::kDropped) return;
  held_ += client.held() - std::exchange(client.counted_bytes, client.held());
  // Clients that have not logged in go first.
  const auto blame = [](const auto& each) {
    const std::size_t bytes = each.second->counted_bytes;
    return std::pair(each.second->rights == Rights::kNone && bytes > 0, bytes);
  };
  while (held_ > limits_.bytes_max) {
    evict(*std::ranges::max_element(by_id_, {}, blame)->second,
          "the buffers of all clients exceed --client-memory");
  }
}

void Clients::drop(Client& client) {
  if (by_id_.erase(client.id) == 0) return;
  held_ -= client.counted_bytes;
  client.phase = Client::Phase::kDropped;
  client.output.take(client.output.size());
  client.link.update_soon();
}

void Clients::evict(Client& client, Text reason) {
  if (client.phase == Client::Phase::kDropped) return;
  drop(client);
  ++evicted_;
  const auto now = std::chrono::steady_clock::now();
  if (now < quiet_until_) return;
  quiet_until_ = now + std::chrono::seconds(1);
  log_("closed the client at " + client.address + ": " + std::string(reason));
}

}  // namespace store
