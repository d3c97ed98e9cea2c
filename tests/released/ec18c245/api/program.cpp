// Uses what is new since 0.2. It listens at 127.0.0.1, on 3 ports from COMPAT_FIRST_PORT.
//
//   program databases|server|host|groups-server   checks that part, in the working directory
//   program stop|kill WORD...                     counts each word in RocksDB, in `data`, and
//   prints its count
#include <csignal>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

#include <asio/bind_cancellation_slot.hpp>
#include <asio/bind_executor.hpp>
#include <asio/post.hpp>
#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/string.hpp>
#include <synod/client.hpp>
#include <synod/config.hpp>
#include <synod/database.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/feed.hpp>
#include <synod/groups/admin_port.hpp>
#include <synod/groups/backup.hpp>
#include <synod/groups/config.hpp>
#include <synod/groups/group_client.hpp>
#include <synod/groups/monitor.hpp>
#include <synod/rocksdb.hpp>
#include <synod/sqlite.hpp>

#include "../../0.2/api/expect.hpp"

namespace {

namespace groups = synod::groups;
using asio::use_future;
using Numbers = std::vector<std::int64_t>;

// Each entry becomes the last digit, so the value shows their order.
struct Digits {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;
  using Query = std::int64_t;
  Outcome apply(const synod::ApplyContext& /*context*/, Entry digit) {
    return value = 10 * value + digit;
  }
  [[nodiscard]] Outcome answer(Query less) const { return value - less; }
  void serialize(auto& archive) { archive(value); }
  auto components() { return std::tie(members); }

  std::int64_t value = 0;
  synod::Membership members;
};

// What a database of one's own holds: one count for all words.
struct Commit {
  std::uint64_t count = 0;
  std::map<std::uint64_t, synod::Payload> rows;
};

class OwnView final : public synod::DatabaseView {
 public:
  explicit OwnView(Commit commit) : commit_(std::move(commit)) {}
  absl::StatusOr<synod::Payload> row(std::uint64_t key) override { return commit_.rows[key]; }
  absl::StatusOr<bool> next_piece(synod::Bytes& out) override {
    if (std::exchange(is_sent_, true)) return false;
    synod::ByteWriter(out).u64(commit_.count);
    return true;
  }
  absl::StatusOr<std::uint64_t> digest() override { return commit_.count; }
  [[nodiscard]] absl::Status trouble() const override { return absl::OkStatus(); }

 private:
  Commit commit_;
  bool is_sent_ = false;
};

class OwnDatabase final : public synod::Database {
 public:
  using View = OwnView;

  explicit OwnDatabase(Commit& disk) : disk_(disk), open_(disk) {}
  std::uint64_t add() { return ++open_.count; }

  absl::StatusOr<std::vector<synod::HeadRow>> open() override {
    std::vector<synod::HeadRow> rows;
    rows.reserve(open_.rows.size());
    for (const auto& [key, value] : open_.rows) rows.push_back({key, value});
    return rows;
  }
  absl::Status begin() override { return absl::OkStatus(); }
  absl::Status commit(std::span<const synod::HeadRow> rows) override {
    for (const synod::HeadRow& row : rows) open_.rows[row.key] = row.value;
    std::erase_if(open_.rows, [](const auto& row) { return row.second.size() == 0; });
    const std::lock_guard lock(mutex_);
    disk_ = open_;
    return absl::OkStatus();
  }
  void roll_back() override { open_ = disk_; }
  [[nodiscard]] absl::Status trouble() const override { return absl::OkStatus(); }
  absl::Status clear() override {
    open_ = {};
    return absl::OkStatus();
  }
  absl::Status restore(std::span<const std::byte> piece) override {
    synod::ByteReader reader(piece);
    open_.count = reader.u64();
    return reader.done() ? absl::OkStatus() : absl::DataLossError("malformed");
  }
  absl::Status sync() override { return absl::OkStatus(); }
  absl::StatusOr<std::unique_ptr<synod::DatabaseView>> view() override {
    const std::lock_guard lock(mutex_);
    return std::make_unique<OwnView>(disk_);
  }

 private:
  std::mutex mutex_;
  Commit& disk_;
  Commit open_;
};

std::int64_t count_of(OwnView& view, const std::string& /*word*/) {
  return static_cast<std::int64_t>(SYNOD_MUST(view.digest()));
}
std::int64_t add(OwnDatabase& db, const std::string& /*word*/) {
  return static_cast<std::int64_t>(db.add());
}

std::int64_t count_of(synod::SqlQueries& db, const std::string& word) {
  return db.first<std::int64_t>("SELECT count(*) FROM words WHERE word = ?", word).value_or(0);
}
std::int64_t add(synod::Sqlite& db, const std::string& word) {
  db.execute_script("CREATE TABLE IF NOT EXISTS words (word TEXT)");
  SYNOD_EXPECT(db.execute("INSERT INTO words VALUES (?)", word) == 1);
  {
    const synod::Sqlite::Savepoint undone(db);
    db.execute("DELETE FROM words");
  }
  return count_of(db, word);
}

std::int64_t count_of(synod::RocksDb::View& view, const std::string& word) {
  return std::stoll(view.get(word).value_or("0"));
}
std::int64_t add(synod::RocksDb& db, const std::string& word) {
  const std::int64_t count = std::stoll(db.get(word).value_or("0")) + 1;
  db.put(word, std::to_string(count));
  return count;
}

// Counts the first word of each entry.
template <class Own>
struct Tally {
  using Database = Own;
  using Entry = std::string;
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& entry, Own& db) {
    return add(db, entry.substr(0, entry.find(' ')));
  }
};

synod::NodeOptions alone() {
  synod::NodeOptions options{
      .id = synod::NodeId(1), .cluster = "released", .members = synod::members_at({address(0)})};
  options.found_alone = true;
  options.founding_delay = 0s;
  options.tuning.append_timeout = 60s;
  options.tuning.snapshot_every_bytes = 4u << 20;
  return options;
}

// Runs a node for the word `snapshot`, for `?WORD`, which only reads, and for words to count. The
// entry of `bulk` is large, to fill segments. Prints and returns the counts.
template <class Own>
Numbers tally(const std::string& directory, std::unique_ptr<Own> database,
              const std::vector<std::string>& words, bool is_killed = false) {
  asio::thread_pool pool(1);
  synod::Node<Tally<Own>> node(pool.get_executor(), alone(), synod::tcp(address(0)),
                               synod::journal(directory), std::move(database));
  synod::decorate_recommended(node);
  SYNOD_MUST(node.async_start(use_future).get());
  Numbers counts;
  for (const std::string& word : words) {
    const auto read = [word](const Tally<Own>& /*state*/, typename Own::View& view) {
      return count_of(view, word.substr(1));
    };
    if (word == "snapshot") {
      SYNOD_MUST(node.async_take_snapshot(use_future).get());
      continue;
    }
    const std::string entry = word + std::string(word == "bulk" ? 512u << 10 : 0, ' ');
    counts.push_back(SYNOD_MUST(word[0] == '?'
                                    ? node.async_read(synod::kLinearizable, read, use_future).get()
                                    : node.async_append(entry, use_future).get()));
    std::cout << counts.back() << std::endl;
  }
  if (is_killed) std::raise(SIGKILL);
  SYNOD_MUST(node.async_shut_down(use_future).get());
  return counts;
}

template <class Make>
void check_database(const std::string& directory, Make make) {
  SYNOD_EXPECT(tally(directory, make(), {"a", "a", "snapshot", "a", "?a"}) == Numbers{1, 2, 3, 3});
  SYNOD_EXPECT(tally(directory, make(), {"?a", "a"}) == Numbers{3, 4});
}

void check_databases() {
  Commit disk;
  check_database("sqlite", [] { return synod::sqlite("words.db"); });
  check_database("rocksdb", [] { return synod::rocksdb("words"); });
  check_database("own", [&] { return std::make_unique<OwnDatabase>(disk); });
}

Numbers values_of(const std::vector<absl::StatusOr<std::int64_t>>& results) {
  Numbers values;
  values.reserve(results.size());
  for (const auto& each : results) values.push_back(SYNOD_MUST(each));
  return values;
}

Numbers entries_of(const synod::FeedPage<std::int64_t>& page) {
  Numbers entries;
  entries.reserve(page.entries.size());
  for (const synod::Followed<std::int64_t>& each : page.entries) entries.push_back(each.entry);
  return entries;
}

synod::ClientOptions client_options() {
  synod::ClientOptions options{.nodes = {address(1)}, .cluster = "released", .timeout = 60s};
  options.ordered = true;
  return options;
}

void check_cancellation(synod::Node<Digits>& node, asio::thread_pool& pool) {
  asio::cancellation_signal signal;
  std::promise<absl::Status> ended;
  const auto done = [&](const absl::Status& status) { ended.set_value(status); };
  node.async_wait_stopped(
      asio::bind_cancellation_slot(signal.slot(), asio::bind_executor(pool, done)));
  asio::post(pool, use_future([&] { signal.emit(asio::cancellation_type::terminal); })).get();
  SYNOD_EXPECT(absl::IsCancelled(ended.get_future().get()));
  asio::post(pool, use_future([] {})).get();  // The handler has returned.
}

void check_streams_and_feed(synod::Node<Digits>& node) {
  asio::thread_pool pool(1);
  synod::Client<Digits> client(pool, client_options());
  SYNOD_EXPECT(values_of(client.async_append_all(Numbers{1, 2, 3}, use_future).get()) ==
               Numbers{1, 12, 123});
  const auto value = [](const Digits& state) { return state.value; };
  const auto view =
      SYNOD_MUST(synod::async_read_with_round(node, synod::kLinearizable, value, use_future).get());
  SYNOD_EXPECT(view.value == 123);

  synod::AppendOptions ordered;
  ordered.stream = synod::make_ordered_stream();
  SYNOD_EXPECT(values_of(node.async_append_all(Numbers{4, 5}, ordered, use_future).get()) ==
               Numbers{1234, 12345});
  SYNOD_EXPECT(entries_of(SYNOD_MUST(synod::async_follow(node, view.round, use_future).get())) ==
               Numbers{4, 5});
  const auto page = SYNOD_MUST(client.async_follow(synod::RoundNum(0), use_future).get());
  SYNOD_EXPECT(entries_of(page) == Numbers{1, 2, 3, 4, 5});
  const auto answer =
      SYNOD_MUST(client.async_ask_with_round(std::int64_t{45}, {}, use_future).get());
  SYNOD_EXPECT(answer.value == 12300 && answer.round >= page.entries.back().round);
  synod::release_feed(node, view.round);

  check_cancellation(node, pool);
  SYNOD_MUST(client.async_close(use_future).get());
}

std::vector<std::string> server_flags(std::vector<std::string> more) {
  more.insert(more.end(), {"--id", "1", "--cluster", "1=" + address(0), "--clients", address(1),
                           "--data", "data", "--found-alone", "--set", "founding_delay=0s"});
  return more;
}

void check_server() {
  std::uint32_t shelves = 10;
  synod::Duration pause = 1s;
  synod::Settings settings("program", "Runs one node.");
  synod::ServerConfig config(settings, {.node = {.cluster = "released"}});
  settings.add({.key = "shop.shelves",
                .flags = "--shelves",
                .value_name = "N",
                .help = "How many there are"},
               synod::number_setting(shelves, 1, 1000));
  settings.add({.key = "shop.pause"}, synod::time_setting(pause));
  SYNOD_EXPECT(
      !config.read(server_flags({"--shelves", "7", "--set", "shop.pause=2m"})).has_value());
  SYNOD_EXPECT(shelves == 7 && pause == 2min && settings.is_given("shop.pause"));
  SYNOD_EXPECT(!settings.set("shop.shelves", "1001").empty() &&
               config.options().directory == "data");

  std::thread user;
  const auto prepare = [&](synod::Node<Digits>& node) {
    node.decorate<synod::Feed>({.keep_bytes = 1u << 20});
    user = std::thread([&node] {
      check_streams_and_feed(node);
      ::kill(::getpid(), SIGTERM);
    });
    return absl::OkStatus();
  };
  SYNOD_EXPECT(synod::serve<Digits>(config, {.before_start = prepare}) == synod::kServerStopped);
  user.join();
}

void check_host() {
  const groups::GroupId seven(7);
  asio::thread_pool pool(2);
  groups::Host host(pool.get_executor(), {.machines = alone()}, synod::tcp(address(0)),
                    groups::shared_journal("data"));
  host.define("digits", [](groups::NodeParts parts) { return parts.make<Digits>(); });
  std::promise<groups::GroupId> erased;
  std::once_flag once;
  host.on_erase([&](groups::GroupId group) {
    std::call_once(once, [&] { erased.set_value(group); });
    return absl::OkStatus();
  });
  groups::AdminPort admin(host);
  groups::GroupPort clients(host, {.administer = admin.administer()});
  clients.offer<Digits>("digits");
  SYNOD_MUST(clients.listen(address(1)));
  SYNOD_MUST(admin.listen("admin.sock"));
  SYNOD_EXPECT(SYNOD_MUST(groups::open_monitor(host, address(2))) == address(2));
  SYNOD_MUST(host.async_start(use_future).get());

  SYNOD_MUST(host.async_create_all({seven, groups::GroupId(8)}, {.kind = "digits", .copies = 1},
                                   use_future)
                 .get());
  const auto node = SYNOD_MUST(host.async_open<Digits>(seven, use_future).get());
  SYNOD_MUST(host.async_open<Digits>(groups::GroupId(8), use_future).get());
  SYNOD_EXPECT(SYNOD_MUST(node->async_append(std::int64_t{4}, use_future).get()) == 4);
  groups::GroupClient client(pool.get_executor(), client_options());
  SYNOD_EXPECT(
      SYNOD_MUST(client.group<Digits>(seven).async_append(std::int64_t{2}, use_future).get()) ==
      42);
  SYNOD_MUST(client.async_close(use_future).get());

  SYNOD_EXPECT(SYNOD_MUST(host.async_locate(seven, use_future).get()).members ==
               std::vector{synod::NodeId(1)});
  SYNOD_EXPECT(SYNOD_MUST(host.async_list(use_future).get()).size() == 2);
  SYNOD_EXPECT(admin.async_ask("groups list", use_future).get().find("digits") !=
               std::string::npos);
  const synod::Backup backup =
      SYNOD_MUST(groups::async_back_up(host, "backups", {.keep = 1}, use_future).get());
  SYNOD_EXPECT(std::filesystem::file_size(backup.path) == backup.bytes);
  SYNOD_MUST(host.async_remove(seven, use_future).get());
  SYNOD_EXPECT(erased.get_future().get() == seven);
  SYNOD_EXPECT(absl::IsNotFound(host.async_locate(seven, use_future).get().status()));
  SYNOD_MUST(host.async_shut_down(use_future).get());
}

void use_groups() {
  asio::thread_pool pool(1);
  groups::GroupClient client(pool.get_executor(), client_options());
  const groups::GroupId three(3);
  SYNOD_MUST(client.async_create(three, {.kind = "digits", .copies = 1}, use_future).get());
  synod::Client<Digits> digits = client.group<Digits>(three);
  SYNOD_EXPECT(values_of(digits.async_append_all(Numbers{9, 8}, use_future).get()) ==
               Numbers{9, 98});
  SYNOD_EXPECT(SYNOD_MUST(digits.async_ask(std::int64_t{8}, use_future).get()) == 90);
  synod::Client<Digits> absent = client.group<Digits>(groups::GroupId(4));
  SYNOD_EXPECT(absl::IsNotFound(absent.async_ask(std::int64_t{0}, use_future).get().status()));
  SYNOD_MUST(client.async_close(use_future).get());
}

void check_groups_server() {
  synod::Settings settings("program", "Runs one machine.");
  groups::GroupServerConfig config(settings, {.kinds = {groups::kind<Digits>("digits")},
                                              .server = {.node = {.cluster = "released"}}});
  SYNOD_EXPECT(
      !config.read(server_flags({"--threads", "2", "--set", "groups.clients_change_groups=true"})));
  SYNOD_EXPECT(config.options().threads == 2);
  std::thread user;
  const auto prepare = [&](groups::Host& /*host*/) {
    user = std::thread([] {
      use_groups();
      ::kill(::getpid(), SIGTERM);
    });
    return absl::OkStatus();
  };
  SYNOD_EXPECT(groups::serve(config, {.before_start = prepare}) == synod::kServerStopped);
  user.join();
}

}  // namespace

int main(int count, char** words) {
  SYNOD_EXPECT(count > 1);
  const std::string mode = words[1];
  const std::map<std::string, void (*)()> checks = {{"databases", check_databases},
                                                    {"server", check_server},
                                                    {"host", check_host},
                                                    {"groups-server", check_groups_server}};
  if (mode == "stop" || mode == "kill") {
    tally("data/journal", synod::rocksdb("data/words"), {words + 2, words + count}, mode == "kill");
  } else {
    checks.at(mode)();
    std::cout << "passed\n";
  }
}
