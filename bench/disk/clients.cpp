#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <utility>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <synod/client.hpp>
#include <synod/settings.hpp>
#include <synod/text.hpp>

#include "disk/roles.hpp"
#include "disk/transfers.hpp"

namespace synod::bench {
namespace {

using BankClient = Client<Bank<SqliteTables>>;  // The messages are the same for RocksDB.
constexpr std::chrono::minutes kLongestRequest{10};

volatile std::sig_atomic_t is_interrupted = 0;

// Settings with the flag --connect.
struct ClientSettings : Settings {
  ClientSettings() : Settings("synod-bench-disk", "A client.") {
    add({.flags = "--connect", .is_required = true}, text_setting(nodes));
  }
  // With a long patience, the client stays with its node.
  [[nodiscard]] ClientOptions options(Duration patience) const {
    return {.nodes = split_list(nodes),
            .cluster = kBankName,
            .timeout = kLongestRequest,
            .patience = patience};
  }

  std::string nodes;
};

void require_ok(const absl::Status& status) {
  if (status.ok()) return;
  std::fprintf(stderr, "%s\n", std::string(status.message()).c_str());
  std::exit(1);
}

Payload entry_of(const Posting& posting, const std::string& memo) {
  return Payload::copy_of(std::string(reinterpret_cast<const char*>(&posting), sizeof(posting)) +
                          memo);
}

// Has its own connection and session, and one transfer outstanding.
class Teller {
 public:
  Teller(asio::io_context& io, ClientOptions options, Transfers& transfers, Duration interval)
      : client_(io, std::move(options)), timer_(io), transfers_(transfers), interval_(interval) {}

  void transfer() {
    if (is_interrupted != 0 || !transfers_.has_more()) {
      return client_.async_close([](const absl::Status&) {});
    }
    const Posting posting = transfers_.next();
    client_.async_append(
        entry_of(posting, transfers_.memo_of(posting)),
        [this](const absl::StatusOr<bool>& outcome) { on_answer(outcome.status()); });
  }

 private:
  void on_answer(const absl::Status& status) {
    require_ok(status);
    transfers_.note_answer();
    if (interval_ == Duration::zero()) return transfer();
    timer_.expires_at(std::max(timer_.expiry() + interval_, Transfers::Clock::now()));
    timer_.async_wait([this](std::error_code) { transfer(); });
  }

  BankClient client_;
  asio::steady_timer timer_;
  Transfers& transfers_;
  Duration interval_;
};

}  // namespace

int fill_bank(std::vector<std::string> arguments) {
  std::uint64_t accounts = 0;
  std::uint32_t filler_bytes = 0;
  ClientSettings settings;
  settings.add({.flags = "--accounts"}, number_setting(accounts));
  settings.add({.flags = "--filler-bytes"}, number_setting(filler_bytes));
  if (const std::optional<int> status = settings.parse(std::move(arguments))) return *status;
  asio::io_context io(1);
  BankClient client(io, settings.options(kLongestRequest));
  constexpr std::uint64_t kAccountsPerEntry = 8000;
  std::function<void(std::uint64_t)> open_from = [&](std::uint64_t first) {
    if (first == accounts) return client.async_close([](const absl::Status&) {});
    const std::uint64_t end = std::min(accounts, first + kAccountsPerEntry);
    client.async_append(entry_of({0, first, end, filler_bytes}, ""),
                        [&, end](const absl::StatusOr<bool>& outcome) {
                          require_ok(outcome.status());
                          open_from(end);
                        });
  };
  open_from(0);
  io.run();
  return 0;
}

int load_bank(std::vector<std::string> arguments) {
  Transfers transfers;
  std::uint32_t clients = 64;
  std::uint32_t rate = 0;
  ClientSettings settings;
  transfers.add_flags(settings);
  settings.add({.flags = "--clients"}, number_setting(clients, 1));
  settings.add({.flags = "--rate"}, number_setting(rate));
  if (const std::optional<int> status = settings.parse(std::move(arguments))) return *status;
  std::signal(SIGTERM, [](int) { is_interrupted = 1; });
  const Duration interval =
      rate == 0 ? Duration::zero() : Duration(std::chrono::seconds(clients)) / rate;
  asio::io_context io(1);
  std::deque<Teller> tellers;
  while (tellers.size() < clients) {
    tellers.emplace_back(io, settings.options(ClientOptions().patience), transfers, interval);
    tellers.back().transfer();
  }
  io.run();
  transfers.print();
  return 0;
}

int audit_bank(std::vector<std::string> arguments) {
  bool reads_all = false;
  ClientSettings settings;
  settings.add({.flags = "--all"}, switch_setting(reads_all));
  if (const std::optional<int> status = settings.parse(std::move(arguments))) return *status;
  asio::io_context io(1);
  BankClient client(io, settings.options(kLongestRequest));
  client.async_ask(reads_all, [&](const absl::StatusOr<Audit>& audit) {
    require_ok(audit.status());
    std::printf("%ld %ld %ld\n", audit->accounts, audit->gain, audit->transfers);
    client.async_close([](const absl::Status&) {});
  });
  io.run();
  return 0;
}

}  // namespace synod::bench
