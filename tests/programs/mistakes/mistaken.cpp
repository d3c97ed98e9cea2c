// A server with the mistakes that users make, and its client. Some entries make apply() misbehave.
//
//   mistaken memory|disk ID DIRECTORY CLIENTS MONITOR MEMBER...
//   mistaken append|append-and-stay|count NODE,... NAME...
//
// SIGHUP makes a handler of the server wait for its own node. With CORRECTED in the environment,
// apply() treats all entries alike. HOLD_BEFORE names a round before which the node stops, and with
// LATE_MARKS it writes no commit mark of its own.
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <iostream>
#include <map>
#include <stdexcept>
#include <thread>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>

#include <synod/client.hpp>
#include <synod/monitor.hpp>
#include <synod/serve.hpp>
#include <synod/sqlite.hpp>
#include <synod/text.hpp>

namespace {

using Words = std::vector<std::string>;

int recurse(int depth) {
  volatile char frame[1024] = {};
  int (*volatile const next)(int) = recurse;
  return next(depth + frame[0]) + frame[1];
}

// Comes after the entry's write. Returns what to add to the outcome.
std::int64_t misbehave(const std::string& name) {
  if (std::getenv("CORRECTED") != nullptr) return 0;
  if (name == "throw") throw std::runtime_error("no \"such\" <account>\n{a=\\b} \xff");
  if (name == "forge") throw std::runtime_error("ann\x1b[2K\r\nFORGED \xe2\x80\xae\xc2\x9b");
  if (name == "abort") std::abort();
  if (name == "killed") (void)std::raise(SIGKILL);  // As the kernel does for lack of memory.
  if (name == "large" && ::access("short-of-memory", F_OK) == 0) throw std::bad_alloc();
  if (name == "recurse") return recurse(0);
  if (name == "pid") return ::getpid();
  if (name == "pause") {
    std::cout << "pausing" << std::endl;
    std::this_thread::sleep_for(std::chrono::seconds(2));
  }
  while (name == "hang") std::this_thread::sleep_for(std::chrono::seconds(1));
  return 0;
}

// After an entry such as "save-abort" or "load-throw", saving or loading the state misbehaves.
struct Trap {
  void set_by(const std::string& entry) {
    if (entry.starts_with("save-") || entry.starts_with("load-")) name = entry;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(name);
    if (name.starts_with(Archive::is_loading::value ? "load-" : "save-")) misbehave(name.substr(5));
  }

  std::string name;
};

// Both states count how often each name was applied.
struct InMemory {
  using Entry = std::string;
  using Outcome = std::int64_t;
  using Query = std::string;

  Outcome apply(const synod::ApplyContext& /*context*/, const std::string& name) {
    const std::int64_t count = ++counts[name];
    trap.set_by(name);
    return count + misbehave(name);
  }
  [[nodiscard]] std::int64_t answer(const std::string& name) const {
    return counts.contains(name) ? counts.at(name) : 0;
  }
  void serialize(auto& archive) { archive(counts, trap); }

  std::map<std::string, std::int64_t> counts;
  Trap trap;
};

struct OnDisk {
  using Database = synod::Sqlite;
  using Entry = std::string;
  using Outcome = std::int64_t;
  using Query = std::string;

  void create(synod::Sqlite& db) const { db.execute("CREATE TABLE names (name TEXT)"); }
  Outcome apply(const synod::ApplyContext& /*context*/, const std::string& name,
                synod::Sqlite& db) {
    trap.set_by(name);
    if (name == "huge") {
      db.execute("PRAGMA synod_bytes_max = 0");  // Within a budget, the statement would fail alone.
      (void)db.first<std::int64_t>("SELECT length(hex(zeroblob(450000000)))");
    }
    const std::int64_t rows = db.execute("INSERT INTO names VALUES (?)", name);
    return rows + misbehave(name);
  }
  [[nodiscard]] std::int64_t answer(const std::string& name, synod::Sqlite::View& view) const {
    return view.first<std::int64_t>("SELECT count(*) FROM names WHERE name = ?", name).value_or(0);
  }
  void serialize(auto& archive) { archive(trap); }

  Trap trap;
};

template <class State>
void wait_for_own_node(synod::Node<State>& node) {
  node.async_append(std::string("outer"), [&node](const absl::StatusOr<std::int64_t>& /*count*/) {
    (void)node.async_append(std::string("inner"), asio::use_future).get();
  });
}

template <class State, class... ForState>
int run_server(const Words& words, ForState... for_state) {
  synod::Node<State>* served = nullptr;
  synod::ServeOptions options;
  options.node.id = synod::NodeId(std::stoul(words[1]));
  options.node.cluster = "mistakes";
  options.node.members = synod::members_at({words.begin() + 5, words.end()});
  options.node.founding_delay = {};
  options.node.found = synod::Found::kAutomatically;
  if (const char* const round = std::getenv("HOLD_BEFORE"))
    options.node.watch.hold_before = std::stoul(round);
  if (std::getenv("LATE_MARKS") != nullptr) {
    // In each idle interval a node reports its votes, and writes what waits before it does so.
    options.node.tuning.lazy_after = options.node.tuning.idle_interval = std::chrono::hours(1);
  }
  options.log_level = synod::LogLevel::kDebug;
  options.directory = words[2];
  options.admin = words[2] + "/admin.sock";
  options.clients = words[3];
  options.reload = [&served] {
    wait_for_own_node(*served);
    return std::string();
  };
  synod::ServeHooks<State> hooks;
  hooks.before_start = [&](synod::Node<State>& node) {
    served = &node;
    return synod::open_monitor(node, words[4]).status();
  };
  return synod::serve<State>(std::move(options), std::move(hooks), std::move(for_state)...);
}

// Prints one line for each name: the number, or the error.
int run_client(const Words& words) {
  asio::thread_pool thread(1);
  synod::Client<InMemory> client(thread, {.nodes = synod::split_list(words[1]),
                                          .cluster = "mistakes",
                                          .timeout = std::chrono::minutes(2)});
  for (const std::string& name : Words(words.begin() + 2, words.end())) {
    const absl::StatusOr<std::int64_t> number =
        words[0] != "count" ? client.async_append(name, asio::use_future).get()
                            : client.async_ask(name, asio::use_future).get();
    std::cout << (number.ok() ? std::to_string(*number)
                              : synod::printable_text(std::string(number.status().message())))
              << std::endl;
  }
  if (words[0] == "append-and-stay") ::pause();  // The end of the session would be a further entry.
  return 0;
}

}  // namespace

int main(int count, char** arguments) {
  const Words words(arguments + 1, arguments + count);
  if (words.size() > 5 && words[0] == "memory") return run_server<InMemory>(words);
  if (words.size() > 5 && words[0] == "disk") {
    return run_server<OnDisk>(words, synod::sqlite(words[2] + "/names.db"));
  }
  return words.size() > 2 ? run_client(words) : 2;
}
