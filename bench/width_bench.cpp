// The servers and callers that width.py starts.
//
//   synod-bench-width counter|texts|feed|pieces|sqlite|rocksdb|groups FLAGS   runs a node
//   synod-bench-width load FLAGS    calls nodes; width/load.hpp says what it prints
//   synod-bench-width json FILE     prints the seconds to read and to write the string in FILE
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <deque>
#include <fstream>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <asio/signal_set.hpp>

#include <synod/client.hpp>
#include <synod/config.hpp>
#include <synod/dated_key.hpp>
#include <synod/feed.hpp>
#include <synod/groups/config.hpp>
#include <synod/groups/group_client.hpp>
#include <synod/http.hpp>
#include <synod/json.hpp>
#include <synod/prng.hpp>
#include <synod/text.hpp>
#include <synod/tls.hpp>

#include "width/https_caller.hpp"
#include "width/load.hpp"
#include "width/states.hpp"

namespace synod::bench {
namespace {

using Words = std::vector<std::string>;
constexpr const char* kClusterName = "counter";

auto then(Load::Done done) {
  return [done = std::move(done)](const auto& result) {
    if (!result.ok()) give_up(result.status().ToString());
    done();
  };
}

Add add_of(std::uint64_t seed, std::uint64_t number) {
  return {static_cast<std::int64_t>(mix(seed + number) % 100)};
}

template <class S, class... ForState>
int run_node(Words words, ServeHooks<S> hooks = {}, ForState (*... database)(const std::string&)) {
  Settings settings("synod-bench-width", "Runs one node.");
  ServerConfig config(settings,
                      {.node = {.cluster = kClusterName}, .client_port = {.http = http_for<S>()}});
  if (const std::optional<int> status = config.read(std::move(words))) return *status;
  return serve<S>(config, std::move(hooks), database(config.options().directory + "/database")...);
}

void start_appending(Load& load, Node<Counter>& node) {
  constexpr std::size_t kOutstanding = 512;
  const Load::Caller caller = [&node](std::uint64_t number, Load::Done done) {
    node.async_append(Counter::Entry(add_of(0, number)), then(std::move(done)));
  };
  load.start(std::vector(kOutstanding, caller), {.time = std::chrono::seconds(1)}, [] {});
}

// At SIGUSR1 the node appends in its own process for a second, as the control for a client.
int run_counter(Words words) {
  Load load;
  std::optional<asio::signal_set> signals;
  std::function<absl::Status(Node<Counter>&)> await_signal = [&](Node<Counter>& node) {
    signals.emplace(node.get_executor(), SIGUSR1).async_wait([&](std::error_code error, int) {
      if (error) return;
      start_appending(load, node);
    });
    return absl::OkStatus();
  };
  return run_node<Counter>(std::move(words),
                           {.before_start = await_signal, .after_stop = [&] { signals.reset(); }});
}

int run_feed(Words words) {
  const auto decorate = [](Node<Texts>& node) {
    node.decorate<Feed>();
    return absl::OkStatus();
  };
  return run_node<Texts>(std::move(words), {.before_start = decorate});
}

// The table of commands needs one signature for all of them.
// NOLINTNEXTLINE(performance-unnecessary-value-param)
int run_groups(Words words) {
  std::vector<const char*> pointers = {"synod-bench-width"};
  for (const std::string& word : words) pointers.push_back(word.c_str());
  return groups::serve(
      static_cast<int>(pointers.size()), pointers.data(),
      {.kinds = {groups::kind<Counter>("counter")}, .server = {.node = {.cluster = kClusterName}}});
}

// The callers of one load, with their connections and their inputs.
class Callers {
 public:
  int run(Words words) {
    if (const std::optional<int> status = parse(std::move(words))) return *status;
    std::signal(SIGINT, [](int) { Load::is_interrupted = 1; });
    Prng random(seed_);
    std::generate_n(std::back_inserter(letters_), bytes_ + kTexts,
                    [&] { return static_cast<char>('a' + random.below(26)); });
    if (!certificates_.empty()) load_certificates();
    std::vector<Load::Caller> callers;
    while (callers.size() < connections_ * outstanding_)
      callers.insert(callers.end(), outstanding_, connect());
    load_.start(std::move(callers), limits_, [this] {
      counters_.clear();
      texts_.clear();
      machines_.clear();
    });
    io_.run();
    return 0;
  }

 private:
  static constexpr std::uint64_t kTexts = 1 << 20;
  // A prime, so consecutive calls reach all rows before they repeat one.
  static constexpr std::uint64_t kStride = 2'147'483'647;

  std::optional<int> parse(Words words) {
    Settings settings("synod-bench-width load", "Calls nodes.");
    settings.add({.flags = "--call", .help = "add, put, ask, group or post"}, text_setting(call_));
    settings.add({.flags = "--connect", .is_required = true}, text_setting(nodes_));
    settings.add({.flags = "--tls"}, text_setting(certificates_));
    settings.add({.flags = "--connections"}, number_setting(connections_, 1));
    settings.add({.flags = "--outstanding"}, number_setting(outstanding_, 1));
    settings.add({.flags = "--calls"}, number_setting(limits_.calls));
    settings.add({.flags = "--time"}, time_setting(limits_.time));
    settings.add({.flags = "--seed"}, number_setting(seed_));
    settings.add({.flags = "--keys"}, switch_setting(has_keys_));
    settings.add({.flags = "--stale"}, switch_setting(is_stale_));
    settings.add({.flags = "--rows", .help = "Rows or groups"}, number_setting(rows_, 1));
    settings.add({.flags = "--bytes"}, number_setting(bytes_));
    settings.add({.flags = "--large-outcome"}, number_setting(large_outcome_bytes_));
    settings.add({.flags = "--path"}, text_setting(path_));
    settings.add({.flags = "--body"}, text_setting(body_));
    return settings.parse(std::move(words));
  }

  void load_certificates() {
    absl::StatusOr<std::shared_ptr<Tls>> loaded = load_tls(TlsFiles::in(certificates_));
    if (!loaded.ok()) give_up(loaded.status().ToString());
    tls_ = *std::move(loaded);
    https_.use_certificate_chain_file(certificates_ + "/tls.crt");
    https_.use_private_key_file(certificates_ + "/tls.key", asio::ssl::context::pem);
  }

  Load::Caller connect() {
    const ClientOptions options{.nodes = split_list(nodes_), .cluster = kClusterName, .tls = tls_};
    if (call_ == "post") {
      const auto port = static_cast<std::uint16_t>(std::stoi(nodes_.substr(nodes_.find(':') + 1)));
      return [this, &caller = posters_.emplace_back(io_, https_, port)](auto, Load::Done done) {
        caller.post(path_, next_options().key, body_, std::move(done));
      };
    }
    if (call_ == "add" || call_ == "group") return connect_to_counters(options);
    return [this, &client = texts_.emplace_back(io_, options)](std::uint64_t number, auto done) {
      if (call_ == "ask") {
        client.async_ask(row_of(number), next_options(), then(std::move(done)));
      } else {
        client.async_append(put_of(number), next_options(), then(std::move(done)));
      }
    };
  }

  Load::Caller connect_to_counters(const ClientOptions& options) {
    const std::size_t first = counters_.size();
    if (call_ == "group") {
      const groups::GroupClient& machines = machines_.emplace_back(io_.get_executor(), options);
      for (std::uint64_t group = 1; group <= rows_; ++group)
        counters_.push_back(machines.group<Counter>(groups::GroupId(group)));
    } else {
      counters_.emplace_back(io_, options);
    }
    return [this, first, count = counters_.size() - first](std::uint64_t number, Load::Done done) {
      counters_[first + number % count].async_append(Counter::Entry(add_of(seed_, number)),
                                                     next_options(), then(std::move(done)));
    };
  }

  [[nodiscard]] ClientRequestOptions next_options() const {
    return {.stale = is_stale_, .key = has_keys_ ? make_dated_key() : ""};
  }
  [[nodiscard]] std::uint64_t row_of(std::uint64_t number) const {
    return (seed_ + number) * kStride % rows_;
  }
  // The large outcome comes once, when all callers are busy.
  [[nodiscard]] Put put_of(std::uint64_t number) const {
    return {row_of(number), letters_.substr(mix(seed_ + number) % kTexts, bytes_),
            number == 2 * connections_ * outstanding_ ? large_outcome_bytes_ : 0};
  }

  std::string call_ = "add";
  std::string nodes_;
  std::string certificates_;
  std::string path_ = "/append";
  std::string body_;
  std::uint64_t connections_ = 1;
  std::uint64_t outstanding_ = 1;
  std::uint64_t seed_ = 0;
  std::uint64_t rows_ = 1000;
  std::uint64_t bytes_ = 256;
  std::uint64_t large_outcome_bytes_ = 0;
  bool has_keys_ = false;
  bool is_stale_ = false;
  Load::Limits limits_;

  std::string letters_;
  std::shared_ptr<Tls> tls_;
  asio::io_context io_{1};
  asio::ssl::context https_{asio::ssl::context::tls_client};
  std::deque<HttpsCaller> posters_;
  std::deque<groups::GroupClient> machines_;
  std::deque<Client<Counter>> counters_;
  std::deque<Client<Texts>> texts_;
  Load load_;
};

double least_seconds(const std::function<absl::Status()>& work) {
  std::chrono::duration<double> least = std::chrono::hours(1);
  for (int round = 0; round < 9; ++round) {
    const Load::Clock::time_point began = Load::Clock::now();
    if (const absl::Status status = work(); !status.ok()) give_up(status.ToString());
    least = std::min<decltype(least)>(least, Load::Clock::now() - began);
  }
  return least.count();
}

int time_json(Words words) {
  std::string json;
  std::getline(std::ifstream(words.at(0)), json);
  std::cout << least_seconds([&] { return from_json<std::string>(json).status(); }) << ' ';
  const std::string text = *from_json<std::string>(json);
  std::cout << least_seconds([&] { return to_json(text).status(); }) << '\n';
  return 0;
}

int run_sqlite(Words words) {
  return run_node<TextsInSqlite>(
      std::move(words), {}, +[](const std::string& path) { return sqlite(path); });
}

int run_rocksdb(Words words) {
  return run_node<TextsInRocksDb>(
      std::move(words), {}, +[](const std::string& path) { return rocksdb(path); });
}

}  // namespace
}  // namespace synod::bench

int main(int count, char** words) {
  using namespace synod::bench;
  const std::map<std::string, int (*)(Words)> roles = {
      {"counter", run_counter},
      {"texts", [](Words rest) { return run_node<Texts>(std::move(rest)); }},
      {"feed", run_feed},
      {"pieces", [](Words rest) { return run_node<TextsInPieces>(std::move(rest)); }},
      {"sqlite", run_sqlite},
      {"rocksdb", run_rocksdb},
      {"groups", run_groups},
      {"load", [](Words rest) { return Callers().run(std::move(rest)); }},
      {"json", time_json}};
  const auto role = roles.find(count > 1 ? words[1] : "");
  if (role != roles.end()) return role->second({words + 2, words + count});
  std::cerr << "bench/width.py runs this program\n";
  return 2;
}
