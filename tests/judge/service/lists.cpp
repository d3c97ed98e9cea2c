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
// while its working directory has the file `faulty`. An entry or a query may end with a mark such
// as "#12", which matters only to traps.hpp.
//
// With the file `extras` at its start, a node also has a voter, verification, a decoration of its
// own and an observer. Other nodes lack these, so that the judge also sees the default paths.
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
  const std::string_view unmarked = entry.text().substr(0, entry.text().find('#'));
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
  return synod::serve(config, hooks<InSqlite<kRelease>>(),
                      synod::sqlite("volume/database/lists.db"));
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
