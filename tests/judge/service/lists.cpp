// The service that the judge runs: lists of numbers, each under a key.
//
//   lists memory|sqlite|careless-sqlite|groups 0|1 FLAGS
//
// The second word is the release of this program. Entries, queries and answers are text:
// - The entry "7 42" appends 42 to list 7. Its outcome is that whole list, such as " 40 42".
// - The query "7" asks for list 7, and "0" for all lists. The answer has a line such as "7 40 42"
//   for each of them that exists.
// - In SQLite, the entry "7 42*500" first tries to write two rows of 500 bytes within a budget. If
//   they exceed it, the outcome is "refused", and the list stays as it is. `careless-sqlite`
//   decides by a sum of REAL values instead, which the manual forbids: releases of SQLite differ.
//
// An entry that does not begin with a number throws at every node. All entries throw at a node
// while its working directory has the file `faulty`. An entry or a query may end with a mark such
// as "#12", which matters only to traps.hpp.
//
// With the file `extras` at its start, a node also has a voter, verification, a decoration of its
// own and an observer. Other nodes lack these, so that the judge also sees the default paths.
#include <sqlite3.h>

#include <cstdint>
#include <filesystem>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <synod/config.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/verification.hpp>
#include <synod/groups/config.hpp>
#include <synod/sqlite.hpp>

#include "traps.hpp"

namespace {

using judge::pass_trap;
using synod::Payload;

std::int64_t key_of(const Payload& text) { return std::stoll(std::string(text.text())); }

// What an entry appends: a blank and the number.
std::string item_of(const Payload& entry) {
  if (std::filesystem::exists("faulty")) throw std::runtime_error("this machine is faulty");
  pass_trap("apply", entry.text());
  const std::string_view unmarked = entry.text().substr(0, entry.text().find_first_of("#*"));
  return std::string(unmarked.substr(unmarked.find(' ')));
}

template <class Archive>
void pass_trap_of(const Archive& /*archive*/) {
  pass_trap(Archive::is_loading::value ? "load" : "save");
}

// All states have the same digest, so that verification repairs nothing that the judge should find.
std::uint64_t constant_digest() {
  pass_trap("digest");
  return 1;
}

// The hooks of two releases of SQLite show other values for the rows of these tables.
constexpr const char* kAwkwardTables =
    "CREATE TABLE computed (size AS (length(data)), id INTEGER PRIMARY KEY, data);"
    "CREATE TABLE widened (id REAL, data); INSERT INTO widened (id) VALUES (1), (2);"
    "ALTER TABLE widened ADD COLUMN added DEFAULT 'four'";

// It keeps none of the rows, so that the database stays small.
bool fits_budget(synod::Sqlite& database, std::int64_t key, std::int64_t bytes) {
  const synod::Sqlite::Savepoint undone(database);
  database.execute("PRAGMA synod_bytes_max = 1048576");
  try {
    database.execute(key % 2 == 0
                         ? "INSERT INTO computed VALUES (1, zeroblob(?1)), (2, zeroblob(?1))"
                         : "UPDATE widened SET data = zeroblob(?1)",
                     bytes);
    return true;
  } catch (const synod::SqlError& error) {
    if (error.code() != SQLITE_TOOBIG) throw;
    return false;
  }
}

bool sums_exactly(synod::Sqlite& database) {
  return database.first<int>("SELECT sum(column1) = 0.6 FROM (VALUES (0.1), (0.2), (0.3))") == 1;
}

// What both states share. The releases differ only in their version.
template <synod::StateVersion kRelease>
struct Lists {
  using Entry = Payload;
  using Outcome = Payload;
  using Query = Payload;

  static constexpr synod::StateVersion kVersion = kRelease;
  static synod::StateVersion version_of(const Entry& /*entry*/) { return 0; }
  auto components() { return std::tie(members); }

  synod::Membership members;
};

template <synod::StateVersion kRelease>
struct InMemory : Lists<kRelease> {
  Payload apply(const synod::ApplyContext& /*context*/, const Payload& entry) {
    const std::int64_t key = key_of(entry);
    const std::string item = item_of(entry);
    return Payload::copy_of(lists[key] += item);
  }
  [[nodiscard]] Payload answer(const Payload& query) const {
    pass_trap("answer", query.text());
    const std::int64_t wanted = key_of(query);
    std::string lines;
    for (const auto& [key, items] : lists) {
      if (wanted == 0 || wanted == key) lines += std::to_string(key) + items + "\n";
    }
    return Payload::copy_of(lines);
  }
  void serialize(auto& archive) {
    pass_trap_of(archive);
    archive(lists);
  }
  [[nodiscard]] std::uint64_t digest() const { return constant_digest(); }

  std::map<std::int64_t, std::string> lists;
};

template <synod::StateVersion kRelease>
struct InSqlite : Lists<kRelease> {
  using Database = synod::Sqlite;

  static inline bool is_careless = false;  // It is set before the node starts.

  // The ballast spreads the lists over many pages.
  void create(synod::Sqlite& database) const {
    database.execute("CREATE TABLE lists (key INTEGER PRIMARY KEY, items TEXT, ballast BLOB)");
    database.execute_script(kAwkwardTables);
  }
  Payload apply(const synod::ApplyContext& /*context*/, const Payload& entry,
                synod::Sqlite& database) {
    const std::int64_t key = key_of(entry);
    const std::string item = item_of(entry);
    if (const std::size_t star = entry.text().find('*'); star != std::string_view::npos) {
      const std::int64_t bytes = std::stoll(std::string(entry.text().substr(star + 1)));
      const bool is_allowed =
          is_careless ? sums_exactly(database) : fits_budget(database, key, bytes);
      if (!is_allowed) return Payload::copy_of("refused");
    }
    database.execute(
        "INSERT INTO lists VALUES (?, ?, zeroblob(1000))"
        " ON CONFLICT DO UPDATE SET items = items || excluded.items",
        key, item);
    return Payload::copy_of(
        database.first<std::string>("SELECT items FROM lists WHERE key = ?", key).value_or(""));
  }
  [[nodiscard]] Payload answer(const Payload& query, synod::Sqlite::View& view) const {
    pass_trap("answer", query.text());
    std::string lines;
    for (const std::string& line : view.query<std::string>(
             "SELECT key || items FROM lists WHERE ? IN (0, key) ORDER BY key", key_of(query))) {
      lines += line + "\n";
    }
    return Payload::copy_of(lines);
  }
  void serialize(auto& archive) {
    pass_trap_of(archive);
    archive(field);
  }
  [[nodiscard]] std::uint64_t digest(synod::Sqlite& /*database*/) const {
    return constant_digest();
  }

  std::int64_t field = 0;  // It gives serialize() something to save.
};

void add_voter(synod::NodeOptions& options) {
  if (std::filesystem::exists("extras")) options.voter = std::make_unique<judge::TrappedVoter>();
}

template <class State>
void append_with_handler(synod::Node<State>& node) {
  synod::AppendOptions options;
  options.rounds.last = synod::RoundNum(1);  // That round is taken, so the entry has no effect.
  node.async_append(Payload::copy_of("late"), options,
                    [](const auto& /*result*/) { pass_trap("handler"); });
}

// `append` must lead to append_with_handler() for this node.
template <class State>
void add_extras(synod::Node<State>& node, auto append) {
  if (!std::filesystem::exists("extras")) return;
  node.template decorate<synod::Verification>();
  node.template decorate<judge::TrappedDecoration>();
  node.on_event([append](const synod::Event& event) {
    // The node of a group leaves its warnings to an observer, if it has one.
    if (const auto* warning = std::get_if<synod::Warning>(&event))
      std::cerr << "observed: " + warning->text + "\n";
    if (!std::holds_alternative<synod::Applied>(event)) return;
    pass_trap("observer");
    if (std::filesystem::exists("trap-handler")) append();
  });
}

template <class State>
synod::ServeHooks<State> hooks() {
  return {.before_start = [](synod::Node<State>& node) {
    add_extras(node, [&node] { append_with_handler(node); });
    return absl::OkStatus();
  }};
}

template <class State>
void append_to_group(synod::groups::Host& host, auto group) {
  host.async_open<State>(group, [](const auto& opened) {
    if (opened.ok()) append_with_handler(**opened);
  });
}

template <class State>
void define_kind(synod::groups::Host& host, synod::groups::GroupPort& clients) {
  host.define("lists", [&host](synod::groups::NodeParts parts) {
    add_voter(parts.options);
    synod::Node<State> node = parts.make<State>();
    synod::decorate_recommended(node);
    add_extras(node, [&host, group = parts.group] { append_to_group<State>(host, group); });
    return node;
  });
  clients.offer<State>("lists");
}

template <synod::StateVersion kRelease>
int serve(const std::string& state, std::vector<std::string> flags) {
  synod::Settings settings("lists", "Runs one node of the judge's service.");
  if (state == "groups") {
    synod::groups::GroupServerConfig config(settings, {.kinds = {define_kind<InMemory<kRelease>>}});
    const std::optional<int> status = config.read(std::move(flags));
    return status.has_value() ? *status : synod::groups::serve(config);
  }
  synod::ServerConfig config(settings, {});
  if (const std::optional<int> status = config.read(std::move(flags))) return *status;
  add_voter(config.options().node);
  if (state == "memory") return synod::serve(config, hooks<InMemory<kRelease>>());
  std::cerr << "this process has SQLite " << sqlite3_libversion() << "\n";
  InSqlite<kRelease>::is_careless = state == "careless-sqlite";
  return synod::serve(config, hooks<InSqlite<kRelease>>(),
                      synod::sqlite("volume/database/lists.db"));
}

}  // namespace

int main(int count, char** words) {
  const std::span all(words, static_cast<std::size_t>(count));
  if (all.size() < 3) {
    std::cerr << "usage: lists memory|sqlite|careless-sqlite|groups 0|1 FLAGS\n";
    return synod::kWrongSettings;
  }
  const std::vector<std::string> flags(all.begin() + 3, all.end());
  return std::string(all[2]) == "0" ? serve<0>(all[1], flags) : serve<1>(all[1], flags);
}
