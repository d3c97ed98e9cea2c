// Single-decree Paxos to play with: see README.md.
#include <pthread.h>

#include <csignal>
#include <exception>
#include <iostream>
#include <optional>
#include <string>
#include <thread>

#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/signal_set.hpp>

#include "common/exit_status.hpp"
#include "common/lack.hpp"
#include "common/prompt.hpp"
#include "common/stats_file.hpp"
#include "console.hpp"
#include "errors.hpp"

namespace console {
namespace {

constexpr char kPrompt[] = "Paxos> ";

// Returns whether `work` ended without an error, which it prints.
template <class Work>
bool succeeds(Work work) {
  try {
    work();
    return true;
  } catch (const std::exception& error) {
    std::cerr << "error: " + printable(error.what()) + ".\n";
    return false;
  }
}

class Session {
 public:
  explicit Session(const Settings& settings) : settings_(settings) {}

  // Returns the exit status.
  int run() {
    signals_.async_wait([this](const asio::error_code& error, int signal) {
      if (!error) end_by(signal);
    });
    if (!succeeds([this] { open_files(); })) return examples::kCannotStart;
    const bool has_run = succeeds([this] { run_commands(); });
    if (!close_files() || !has_run) return examples::kCannotStart;
    return console_.has_failed() ? examples::kFailed : examples::kFine;
  }

 private:
  // A wrong path shows now, not after the session.
  void open_files() {
    cluster_.trace().save_diagram();
    if (const absl::Status status = stats_.start(); !status.ok()) {
      throw CannotRun(std::string(status.message()));
    }
  }

  bool close_files() {
    stats_.finish();
    return succeeds([this] { cluster_.trace().save_diagram(); });
  }

  void end_by(int signal) {
    close_files();
    std::signal(signal, SIG_DFL);
    std::raise(signal);
  }

  void run_commands() {
    for (const std::string& command : settings_.commands) {
      if (!console_.has_ended()) console_.run(command);
    }
    while (settings_.commands.empty() && !console_.has_ended()) {
      const std::optional<std::string> line = next_line();
      if (!line) return;
      console_.run(*line);
    }
  }

  // Another thread waits for the line, so that this one still serves sockets, signals and --stats.
  std::optional<std::string> next_line() {
    if (settings_.forces_prompt && !examples::reads_from_a_terminal()) {
      std::cout << kPrompt << std::flush;
    }
    std::optional<std::string> line;
    bool is_read = false;
    const std::jthread reader([&] {
      ignore_requests_for_stats();
      line = examples::read_line(kPrompt, Console::completions);
      asio::post(io_, [&is_read] { is_read = true; });
    });
    while (!is_read) io_.run_one();
    io_.poll();  // Ctrl-C can end the read too, and must not pass for the end of the input.
    return line;
  }

  // The signal would interrupt this thread's read, which looks like the end of the input.
  static void ignore_requests_for_stats() {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGUSR1);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  }

  const Settings& settings_;
  asio::io_context io_;
  asio::signal_set signals_{io_, SIGINT, SIGTERM};  // Its wait also keeps `io_` at work.
  Cluster cluster_{io_, settings_};
  Console console_{settings_, cluster_};
  examples::StatsFile stats_{io_.get_executor(), settings_.switches.stats_file, cluster_.network(),
                             [this](const auto& write) { write(console_.figures()); }};
};

}  // namespace
}  // namespace console

int main(int argc, char** argv) {
  console::Settings settings;
  if (const auto status = read_settings({argv + 1, argv + argc}, settings)) return *status;
  return examples::reporting_lack("synod-console",
                                  [&] { return console::Session(settings).run(); });
}
