#include "ledger/node.hpp"

#include <optional>
#include <utility>

#include <synod/config.hpp>
#include <synod/feed.hpp>
#include <synod/http.hpp>
#include <synod/sqlite.hpp>

#include "ledger/ledger.hpp"

namespace ledger {

int run_node(std::vector<std::string> arguments) {
  synod::Feed::Options feed;
  synod::SqliteOptions sqlite;
  synod::Settings settings("synod-ledger node", "Runs one node of the ledger.");
  synod::ServeOptions defaults{.node = {.cluster = kClusterName}};
#ifdef SYNOD_HAS_HTTP
  defaults.client_port.http = synod::http_for<Ledger>();
#endif
  synod::ServerConfig config(settings, std::move(defaults));
  settings.add({.key = "feed.keep_bytes"}, synod::bytes_setting(feed.keep_bytes));
  settings.add({.key = "feed.memory_bytes"}, synod::bytes_setting(feed.memory_bytes));
  settings.add({.key = "sqlite.wal_bytes_max"}, synod::bytes_setting(sqlite.wal_bytes_max));
  if (const std::optional<int> status = config.read(std::move(arguments))) return *status;

  const auto prepare = [&](synod::Node<Ledger>& node) {
    node.decorate<synod::Feed>(feed);
    return absl::OkStatus();
  };
  const std::string file = config.options().directory + "/ledger.db";
  return synod::serve<Ledger>(config, {.before_start = prepare}, synod::sqlite(file, sqlite));
}

}  // namespace ledger
