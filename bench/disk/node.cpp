#include <utility>

#include <synod/config.hpp>

#include "disk/bank.hpp"
#include "disk/roles.hpp"

namespace synod::bench {

int run_bank_node(std::vector<std::string> arguments) {
  std::string path;
  bool uses_rocksdb = false;
  bool skips = false;
  SqliteOptions sqlite_options;
  Settings settings("synod-bench-disk node", "Runs one node.");
  ServerConfig config(settings, {.node = {.cluster = kBankName}});
  settings.add({.flags = "--database", .is_required = true}, text_setting(path));
  settings.add({.flags = "--rocksdb"}, switch_setting(uses_rocksdb));
  settings.add({.flags = "--skip-openings"}, switch_setting(skips));
  settings.add({.key = "sqlite.page_checksums"}, switch_setting(sqlite_options.page_checksums));
  if (const std::optional<int> status = config.read(std::move(arguments))) return *status;
  ServeOptions& options = config.options();
  if (uses_rocksdb) {
    return serve<Bank<RocksDbTables>>(std::move(options), {}, rocksdb(path),
                                      synod::arguments(skips));
  }
  return serve<Bank<SqliteTables>>(std::move(options), {}, sqlite(path, sqlite_options),
                                   synod::arguments(skips));
}

}  // namespace synod::bench
