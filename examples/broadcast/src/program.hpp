// What the commands of synod-abcast have in common.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>

#include "broadcast/src/config.hpp"
#include "common/command_line.hpp"
#include "common/stats_file.hpp"
#include "common/switches.hpp"

namespace broadcast {

using Arguments = std::vector<std::string>;

// Each one returns the exit status.
[[nodiscard]] int run_member(Role role, const Arguments& arguments);
[[nodiscard]] int run_client(const Arguments& arguments);
[[nodiscard]] int run_demo(const Arguments& arguments);
[[nodiscard]] int run_sniffer(const Arguments& arguments);
[[nodiscard]] int check_config(const Arguments& arguments);

// A command line with a configuration file, and the switches that override the file.
class Setup {
 public:
  // With a role, the command also takes the process's id and the common switches.
  Setup(const std::string& command, const std::string& description, std::optional<Role> role);

  // Returns the exit status if the program is to end now.
  [[nodiscard]] std::optional<int> read(const Arguments& arguments);

  examples::CommandLine line;  // Add the command's own options before read().
  Process process;
  Config config;
  examples::Switches switches = {.transport = "", .interface = ""};

 private:
  [[nodiscard]] std::string load_config();

  const bool has_role_;
  std::string path_ = "./paxos.conf";
  std::uint64_t acceptors_ = 0;
};

// Runs an io_context until finish(), SIGINT or SIGTERM, and keeps the file of --stats.
class Life {
 public:
  // `stop` must end all work of the io_context. Returns the exit status.
  [[nodiscard]] int run(const examples::Switches& switches, const examples::Network& network,
                        examples::StatsFile::Source figures, std::function<void()> stop);
  // Only the first call counts. It logs `why`, unless that is empty.
  void finish(int exit_status, const std::string& why = {});
  [[nodiscard]] bool is_over() const { return exit_status_.has_value(); }
  // Writes to standard output at once. If that fails, it finishes.
  void print(std::string_view text);
  // Also finishes if the reader of standard output ends while there is nothing to print.
  void end_with_the_reader();

  asio::io_context io{1};
  std::string name = "synod-abcast";  // For its log lines.

 private:
  asio::signal_set signals_{io, SIGINT, SIGTERM};
  asio::io_context while_blocked_;  // print() runs inside a handler, so it must not run `io`.
  asio::signal_set signals_while_blocked_{while_blocked_, SIGINT, SIGTERM};
  bool is_signalled_ = false;
  asio::steady_timer reader_check_{io};
  std::optional<examples::StatsFile> stats_;
  std::function<void()> stop_;
  std::optional<int> exit_status_;
};

}  // namespace broadcast
