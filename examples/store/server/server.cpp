#include "store/server/server.hpp"

#include "store/server/handler.hpp"

namespace store {

Rights Accounts::rights_of(const std::string& user) const {
  if (!needs_login || user == synod::kOperator) return Rights::kAdmin;
  if (user.empty() || (users.has_value() && !users->contains(user))) return Rights::kNone;
  if (users.has_value() && users->at(user).access == synod::Access::kRead) return Rights::kRead;
  if (users.has_value() && users->at(user).access == synod::Access::kAdmin) return Rights::kAdmin;
  return admins.contains(user) ? Rights::kAdmin : Rights::kWrite;
}

void Server::log_in(Client& client, const std::string& user) const {
  client.user = user.empty() ? "default" : user;
  client.rights = settings.accounts.rights_of(user);
}

void Server::set_accounts(Accounts accounts) {
  settings.accounts = std::move(accounts);
  for (const auto& [id, client] : std::map(clients.by_id())) {
    if (client->rights == Rights::kNone) continue;
    const Rights rights = settings.accounts.rights_of(client->user);
    // A client with fewer rights may have queued commands that need the old ones.
    if (rights < client->rights) clients.evict(*client, "its user has lost rights");
    client->rights = rights;
  }
}

std::vector<Figure> Server::figures() const {
  const Overview node = backend.overview();
  const KeyTotals& totals = node.totals;
  return {
      {"clients", "connected_clients", "clients", "Connected clients.", clients.by_id().size()},
      {"clients", "blocked_clients", "blocked_clients", "Clients in a blocking command.",
       waiters.size()},
      {"clients", "maxclients", "clients_max", "The limit of clients.", settings.clients.count_max},
      {"memory", "used_memory", "memory_bytes", "The estimated memory of all keys.", totals.weight},
      {"memory", "maxmemory", "memory_max_bytes", "The memory limit for keys and values.",
       settings.memory_max},
      {"memory", "mem_clients_normal", "client_bytes", "The buffers of all clients.",
       clients.held()},
      {"stats", "total_connections_received", "connections_total", "Accepted connections.",
       clients.received()},
      {"stats", "total_commands_processed", "commands_total", "Commands from this node's clients.",
       counters.commands},
      {"stats", "rejected_connections", "rejected_connections_total",
       "Connections beyond the limit of clients.", counters.rejected_connections},
      {"stats", "evicted_clients", "evicted_clients_total",
       "Clients that the node closed; its log says why.", clients.evicted()},
      {"stats", "acl_access_denied_auth", "failed_logins_total", "Wrong passwords.",
       counters.failed_logins},
      {"stats", "pubsub_channels", "channels", "Channels with subscribers at this node.",
       subscriptions.of(kChannel).size()},
      {"synod", "failed_commands", "failed_commands_total",
       "Commands that the cluster did not answer.", counters.failed_commands},
      {"synod", "clocks_agree", "clocks_agree", "1 if the clocks of a quorum agree.",
       node.clocks_agree},
      {"", "", "keys", "Keys.", totals.keys},
      {"", "", "expiring_keys", "Keys with an expiry.", totals.expiring},
  };
}

void Server::on_published(Text channel, Text message, bool is_sharded) {
  subscriptions.deliver(channel, message, is_sharded);
}

void Server::on_loaded() {
  for (const auto& [id, client] : std::map(clients.by_id())) {
    if (client->is_subscribed())
      clients.evict(*client, "this node has skipped messages, because it loaded a snapshot");
  }
  waiters.on_loaded();
}

void Server::on_note(std::uint64_t from, Note note) {
  if (auto* hello = std::get_if<Hello>(&note)) sentinel.on_hello(from, std::move(*hello));
  if (const auto* part = std::get_if<ListPart>(&note)) roll_call.on_part(from, *part);
  if (const auto* request = std::get_if<ListRequest>(&note))
    roll_call.answer(from, *request, list_named_clients(*this, *request));
}

void Server::on_cut_off() {
  for (const auto& [id, client] : std::map(clients.by_id())) {
    if (client->is_subscribed() || client->ticket != 0)
      clients.evict(*client, "it waits for messages or elements, but this node reaches no leader");
  }
}

// Some Sentinel clients ask for another master only when their connection ends.
void Server::on_out_of_service() {
  is_in_service = false;
  if (!sentinel.take_use()) return;
  for (const auto& [id, client] : std::map(clients.by_id())) {
    if (!client->allows_stale)
      clients.evict(*client, "Sentinel may have sent clients here, but this node is not ready");
  }
}

void Server::begin_stop() {
  is_stopping = true;
  is_in_service = false;
  for (const auto& [id, client] : clients.by_id()) client->link.update_soon();
}

bool Server::has_finished() const {
  const auto is_served = [](const auto& each) {
    return each.second->phase != Client::Phase::kOpen && each.second->output.size() == 0;
  };
  return job_bytes == 0 && reporter.is_idle() && std::ranges::all_of(clients.by_id(), is_served);
}

std::uint64_t seconds_since(std::chrono::steady_clock::time_point then) {
  return (std::chrono::steady_clock::now() - then) / std::chrono::seconds(1);
}

}  // namespace store
