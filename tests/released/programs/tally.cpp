// Servers whose states count words. A word that begins with `throw` or `abort` makes apply() do
// that, unless the variable TALLY_CORRECTED is set.
//
//   program memory|rocksdb|groups FLAG...   serves; the kinds of groups are `memory` and `rocksdb`
//   program client ADDRESS GROUP WORD...    appends the words at once, and reads each `?WORD`;
//                                           GROUP is 0 for a server without groups
#include <filesystem>
#include <future>
#include <map>
#include <stdexcept>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <synod/client.hpp>
#include <synod/config.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/groups/config.hpp>
#include <synod/groups/group_client.hpp>
#include <synod/rocksdb.hpp>

#include "programs.hpp"

namespace released {
namespace {

namespace groups = synod::groups;

constexpr char kCluster[] = "tally";

void fail_if_poisoned(const std::string& word) {
  if (std::getenv("TALLY_CORRECTED") != nullptr) return;
  if (word.starts_with("throw")) throw std::runtime_error("no such word");
  if (word.starts_with("abort")) std::abort();
}

// Both states count a word before they fail, so a skip must also undo that.
struct Tally {
  using Entry = std::string;
  using Outcome = void;
  using Query = std::string;
  void apply(const synod::ApplyContext& /*context*/, const Entry& word) {
    ++counts[word];
    fail_if_poisoned(word);
  }
  [[nodiscard]] std::int64_t answer(const Query& word) const {
    return counts.contains(word) ? counts.at(word) : 0;
  }
  void serialize(auto& archive) { archive(counts); }
  auto components() { return std::tie(members); }

  std::map<std::string, std::int64_t> counts;
  synod::Membership members;
};

// It has the entries, queries and answers of Tally, so one client serves for both.
struct TallyOnDisk {
  using Database = synod::RocksDb;
  using Entry = std::string;
  using Outcome = void;
  using Query = std::string;
  void apply(const synod::ApplyContext& /*context*/, const Entry& word, Database& db) {
    db.put(word, std::to_string(std::stoll(db.get(word).value_or("0")) + 1));
    fail_if_poisoned(word);
  }
  [[nodiscard]] std::int64_t answer(const Query& word, Database::View& view) const {
    return std::stoll(view.get(word).value_or("0"));
  }
  auto components() { return std::tie(members); }

  synod::Membership members;
};

// Prints each count that it reads, and then `ok` or `failed` for each append.
void talk(synod::Client<Tally> client, const Words& words) {
  std::vector<std::future<absl::Status>> appends;
  for (const std::string& word : words) {
    if (word.starts_with('?')) {
      std::cout << must(client.async_ask(word.substr(1), asio::use_future).get()) << '\n';
    } else {
      appends.push_back(client.async_append(word, asio::use_future));
    }
  }
  for (auto& each : appends) std::cout << (each.get().ok() ? "ok\n" : "failed\n");
}

}  // namespace

int serve_tally(bool is_on_disk, const Words& flags) {
  synod::Settings settings("program", "Runs one node.");
  synod::ServerConfig config(settings, {.node = {.cluster = kCluster}});
  if (const std::optional<int> status = config.read(flags)) return *status;
  if (!is_on_disk) return synod::serve<Tally>(config);
  const std::string words = config.options().directory + "/words";
  return synod::serve<TallyOnDisk>(config, {}, synod::rocksdb(words));
}

int serve_tally_groups(const Words& flags) {
  std::string directory;
  const auto words_of = [&](groups::GroupId group) {
    return directory + "/words-" + std::to_string(group.value());
  };
  const auto on_disk = [&](groups::NodeParts parts) {
    synod::Node<TallyOnDisk> node = parts.make<TallyOnDisk>(synod::rocksdb(words_of(parts.group)));
    synod::decorate_recommended(node);
    return node;
  };
  const auto prepare = [&](groups::Host& host) {
    host.on_erase([&](groups::GroupId group) {
      std::filesystem::remove_all(words_of(group));
      return absl::OkStatus();
    });
    return absl::OkStatus();
  };
  synod::Settings settings("program", "Runs one machine.");
  groups::GroupServerConfig config(
      settings,
      {.kinds = {groups::kind<Tally>("memory"), groups::kind<TallyOnDisk>("rocksdb", on_disk)},
       .server = {.node = {.cluster = kCluster}}});
  if (const std::optional<int> status = config.read(flags)) return *status;
  directory = config.options().server.directory;
  return groups::serve(config, {.before_start = prepare});
}

int run_tally_client(const Words& words) {
  asio::thread_pool pool(1);
  const synod::ClientOptions options{
      .nodes = {words.at(0)}, .cluster = kCluster, .timeout = std::chrono::minutes(10)};
  const groups::GroupId group(std::stoull(words.at(1)));
  const Words rest(words.begin() + 2, words.end());
  if (group.value() == 0) {
    talk(synod::Client<Tally>(pool, options), rest);
  } else {
    talk(groups::GroupClient(pool.get_executor(), options).group<Tally>(group, "*"), rest);
  }
  return 0;
}

}  // namespace released
