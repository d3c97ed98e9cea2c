// The service that the judge runs: lists of numbers, each under a key.
//
//   lists memory|sqlite|groups 0|1 FLAGS
//
// The second word is the release of this program. Entries, queries and answers are text:
// - The entry "7 42" appends 42 to list 7. Its outcome is that whole list, such as " 40 42".
// - The query "7" asks for list 7, and "0" for all lists. The answer has a line such as "7 40 42"
//   for each of them that exists.
//
// An entry that does not begin with a number throws at every node. All entries throw at a node
// while its working directory has the file `faulty`.
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <synod/config.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/groups/config.hpp>
#include <synod/sqlite.hpp>

namespace {

using synod::Payload;

std::int64_t key_of(const Payload& text) { return std::stoll(std::string(text.text())); }

// What an entry appends: a blank and the number.
std::string item_of(const Payload& entry) {
  if (std::filesystem::exists("faulty")) throw std::runtime_error("this machine is faulty");
  return std::string(entry.text().substr(entry.text().find(' ')));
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
    const std::int64_t wanted = key_of(query);
    std::string lines;
    for (const auto& [key, items] : lists) {
      if (wanted == 0 || wanted == key) lines += std::to_string(key) + items + "\n";
    }
    return Payload::copy_of(lines);
  }
  void serialize(auto& archive) { archive(lists); }

  std::map<std::int64_t, std::string> lists;
};

template <synod::StateVersion kRelease>
struct InSqlite : Lists<kRelease> {
  using Database = synod::Sqlite;

  // The ballast spreads the lists over many pages.
  void create(synod::Sqlite& database) const {
    database.execute("CREATE TABLE lists (key INTEGER PRIMARY KEY, items TEXT, ballast BLOB)");
  }
  Payload apply(const synod::ApplyContext& /*context*/, const Payload& entry,
                synod::Sqlite& database) {
    const std::int64_t key = key_of(entry);
    database.execute(
        "INSERT INTO lists VALUES (?, ?, zeroblob(1000))"
        " ON CONFLICT DO UPDATE SET items = items || excluded.items",
        key, item_of(entry));
    return Payload::copy_of(
        database.first<std::string>("SELECT items FROM lists WHERE key = ?", key).value_or(""));
  }
  [[nodiscard]] Payload answer(const Payload& query, synod::Sqlite::View& view) const {
    std::string lines;
    for (const std::string& line : view.query<std::string>(
             "SELECT key || items FROM lists WHERE ? IN (0, key) ORDER BY key", key_of(query))) {
      lines += line + "\n";
    }
    return Payload::copy_of(lines);
  }
};

template <synod::StateVersion kRelease>
int serve(const std::string& state, std::vector<std::string> flags) {
  synod::Settings settings("lists", "Runs one node of the judge's service.");
  if (state == "groups") {
    synod::groups::GroupServerConfig config(
        settings, {.kinds = {synod::groups::kind<InMemory<kRelease>>("lists")}});
    const std::optional<int> status = config.read(std::move(flags));
    return status.has_value() ? *status : synod::groups::serve(config);
  }
  synod::ServerConfig config(settings, {});
  if (const std::optional<int> status = config.read(std::move(flags))) return *status;
  if (state == "memory") return synod::serve<InMemory<kRelease>>(config);
  return synod::serve<InSqlite<kRelease>>(config, {}, synod::sqlite("volume/database/lists.db"));
}

}  // namespace

int main(int count, char** words) {
  const std::span all(words, static_cast<std::size_t>(count));
  if (all.size() < 3) {
    std::cerr << "usage: lists memory|sqlite|groups 0|1 FLAGS\n";
    return synod::kWrongSettings;
  }
  const std::vector<std::string> flags(all.begin() + 3, all.end());
  return std::string(all[2]) == "0" ? serve<0>(all[1], flags) : serve<1>(all[1], flags);
}
