#line 81 "docs/how-to/databases.md"
#include <cereal/types/string.hpp>
#include <synod/serve.hpp>
#include <synod/sqlite.hpp>

struct Votes {
  using Database = synod::Sqlite;
  using Entry = std::string;
  using Outcome = std::int64_t;
  using Query = std::string;

  void create(synod::Sqlite& db) const {
    db.execute("CREATE TABLE votes (name TEXT PRIMARY KEY, count INTEGER NOT NULL)");
  }
  Outcome apply(const synod::ApplyContext&, const std::string& name, synod::Sqlite& db) {
    return db.execute("INSERT INTO votes VALUES (?, 1) ON CONFLICT DO UPDATE SET count = count + 1", name);
  }
  std::int64_t answer(const std::string& name, synod::Sqlite::View& view) const {
    return view.first<std::int64_t>("SELECT count FROM votes WHERE name = ?", name).value_or(0);
  }
};

int run_server(synod::ServeOptions options) {
  const std::string file = options.directory + "/votes.db";
  return synod::serve<Votes>(std::move(options), {}, synod::sqlite(file));
}
