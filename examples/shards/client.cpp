// synod-shards-client: adds to counters, and reads them.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <future>
#include <iostream>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <absl/strings/numbers.h>
#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>

#include <synod/groups/group_client.hpp>
#include <synod/settings.hpp>
#include <synod/text.hpp>
#include <synod/tls.hpp>

#include "counter.hpp"

namespace shards {
namespace {

using synod::groups::GroupClient;
using synod::groups::GroupId;
using Values = std::vector<std::uint64_t>;

constexpr std::uint64_t kGroupsMax = 1'000'000;
constexpr std::uint64_t kRequestsAtOnce = 32;

// The counters of neighbouring groups. A request that fails throws.
struct Counters {
  // The new values.
  [[nodiscard]] Values add_one() const {
    return for_each([](synod::Client<Counter> counter) {
      return counter.async_append(Counter::Entry{1}, asio::use_future);
    });
  }
  [[nodiscard]] Values get() const {
    return for_each([](synod::Client<Counter> counter) {
      return counter.async_ask(Counter::Query(), asio::use_future);
    });
  }

  template <class Request>
  [[nodiscard]] Values for_each(Request request) const {
    std::vector<std::future<absl::StatusOr<std::uint64_t>>> answers;
    Values values;
    while (values.size() < count) {
      while (answers.size() < std::min(count, values.size() + kRequestsAtOnce)) {
        answers.push_back(request(client.group<Counter>(GroupId(first + answers.size()))));
      }
      const absl::StatusOr<std::uint64_t> value = answers[values.size()].get();
      if (!value.ok()) fail(values.size(), std::string(value.status().message()));
      values.push_back(*value);
    }
    return values;
  }
  [[noreturn]] void fail(std::uint64_t place, const std::string& why) const {
    throw std::runtime_error("counter " + std::to_string(first + place) + ": " + why);
  }

  const GroupClient& client;
  std::uint64_t first;
  std::uint64_t count;
};

volatile std::sig_atomic_t is_stopping = 0;

// Nobody else may add to these counters, so each answer is known in advance.
void work(const Counters& counters) {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, [](int) { is_stopping = 1; });
  Values expected = counters.get();
  const auto check = [&](const Values& values) {
    const auto [found, wanted] = std::ranges::mismatch(values, expected);
    if (found == values.end()) return;
    counters.fail(found - values.begin(),
                  "it is " + std::to_string(*found) + ", not " + std::to_string(*wanted));
  };
  std::uint64_t acknowledged = 0;
  while (is_stopping == 0) {
    for (std::uint64_t& value : expected) ++value;
    check(counters.add_one());
    acknowledged += counters.count;
    std::cout << acknowledged << std::endl;
  }
  check(counters.get());
}

void run(const std::string& command, const Counters& counters) {
  if (command == "work") return work(counters);
  for (const std::uint64_t value : command == "add" ? counters.add_one() : counters.get()) {
    std::cout << value << '\n';
  }
}

// From "7" or "1-1000".
bool parse_groups(const std::string& text, std::uint64_t& first, std::uint64_t& last) {
  const std::size_t dash = text.find('-');
  return absl::SimpleAtoi(text.substr(0, dash), &first) &&
         absl::SimpleAtoi(dash == std::string::npos ? text : text.substr(dash + 1), &last) &&
         first >= 1 && first <= last && last - first < kGroupsMax;
}

synod::SettingValue addresses_setting(std::vector<std::string>& addresses) {
  return {.read = [&addresses](const std::string& list) {
    addresses = synod::split_list(list);
    bool is_sound = !addresses.empty();
    for (std::string& each : addresses) is_sound &= synod::address_setting(each).read(each).empty();
    return is_sound ? "" : "a list of HOST:PORT";
  }};
}

int run_client(std::vector<std::string> arguments) {
  synod::ClientOptions options{.cluster = kClusterName};
  std::vector<std::string> words;
  synod::Settings settings("synod-shards-client", "A client of the counters.",
                           "Commands, for a group such as 7 or a range such as 1-1000:\n"
                           "  get GROUPS   prints their values\n"
                           "  add GROUPS   adds 1 to each, and prints the new values\n"
                           "  work GROUPS  adds until SIGINT or SIGTERM, and checks every answer");
  settings.add({"", "--connect", "HOST:PORT,...", "The client ports of some machines",
                "SHARDS_CONNECT", true},
               addresses_setting(options.nodes));
  settings.add({"", "--timeout", "TIME", "How long a request may take"},
               synod::time_setting(options.timeout, std::chrono::milliseconds(1)));
  settings.add(
      {"", "--insecure", "", "Without TLS, also call another user's server on this machine"},
      synod::switch_setting(options.allow_plain));
#ifdef SYNOD_HAS_TLS
  std::string certificates;
  settings.add({"", "--tls", "DIR", "Use TLS, with the user's certificate from there"},
               synod::text_setting(certificates));
  settings.add_check([&] {
    if (certificates.empty()) return std::string();
    const auto loaded = synod::load_tls(synod::TlsFiles::in(certificates));
    options.tls = loaded.value_or(nullptr);
    return std::string(loaded.status().message());
  });
#endif
  settings.rest(words);
  if (const std::optional<int> status = settings.parse(std::move(arguments))) return *status;
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  if (words.size() != 2 || (words[0] != "get" && words[0] != "add" && words[0] != "work") ||
      !parse_groups(words[1], first, last)) {
    return settings.refuse("give get, add or work, and a group or a range of up to a million");
  }

  asio::thread_pool thread(1);
  GroupClient client(thread.get_executor(), options);
  int status = 0;
  try {
    run(words[0], {client, first, last - first + 1});
  } catch (const std::runtime_error& error) {
    std::cerr << std::string(error.what()) + '\n';
    status = 1;
  }
  client.async_close(asio::use_future).wait();  // Lets the groups forget its sessions.
  return status;
}

}  // namespace
}  // namespace shards

int main(int count, char** words) { return shards::run_client({words + 1, words + count}); }
