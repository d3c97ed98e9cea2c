#include "broadcast/src/program.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <utility>

#include <asio/post.hpp>

#include <synod/text_file.hpp>

#include "broadcast/src/wording.hpp"
#include "common/exit_status.hpp"

namespace broadcast {

Setup::Setup(const std::string& command, const std::string& description, std::optional<Role> role)
    : line("synod-abcast " + command, description),
      process{role.value_or(Role::kClient), 0},
      has_role_(role.has_value()) {
  if (has_role_) {
    line.number({"ID,--id", "N", "This process's number within its role, from 1"}, process.number,
                1, config.count(Role::kClient));
  }
  line.text({"CONFIG,--config", "FILE", "The configuration (default ./paxos.conf)"}, path_);
  line.number({"--acceptors", "N", "How many acceptors there are, whatever the file says"},
              acceptors_, 1, 62);
  switches.wording = line_of;
  add_transport_switches(line, switches, {"multicast", "tcp"});
  add_insecure_switch(line, switches);
}

std::optional<int> Setup::read(const Arguments& arguments) {
  if (process.role == Role::kAcceptor) add_storage_switches(line, switches);
  synod::add_log_settings(line);
  if (has_role_) add_testing_switches(line, switches);
  if (const std::optional<int> status = line.parse(arguments)) return status;
  if (has_role_ && process.number == 0) return line.refuse("ID is required");
  if (const std::string wrong = load_config(); !wrong.empty()) return line.refuse(wrong);
  const std::uint64_t count = config.count(process.role);
  if (process.number <= count) return std::nullopt;
  return line.refuse(path_ + " allows " + to_string(process.role) + "s 1 to " +
                     std::to_string(count) +
                     ": choose one of these, or raise the count there for all processes");
}

std::string Setup::load_config() {
  const absl::StatusOr<std::string> text = synod::read_text_file(path_);
  if (!text.ok())
    return std::string(text.status().message()) + ": give the path of a configuration file";
  absl::StatusOr<Config> parsed = Config::parse(*text);
  if (!parsed.ok()) return path_ + ": " + std::string(parsed.status().message());
  config = *std::move(parsed);
  config.acceptors = acceptors_;
  if (!switches.transport.empty()) config.transport = switches.transport;
  if (!switches.interface.empty()) config.interface = switches.interface;
  switches.transport = config.transport;
  switches.interface = config.interface;
  const std::string refusal = config.refusal();
  return refusal.empty() ? "" : path_ + ": " + refusal;
}

int Life::run(const examples::Switches& switches, const examples::Network& network,
              examples::StatsFile::Source figures, std::function<void()> stop) {
  stop_ = std::move(stop);
  stats_.emplace(io.get_executor(), switches.stats_file, network, std::move(figures));
  if (const absl::Status started = stats_->start(); !started.ok()) {
    finish(examples::kCannotStart, std::string(started.message()));
  }
  signals_.async_wait([this](const asio::error_code& cancelled, int) {
    if (!cancelled) finish(examples::kFine);
  });
  signals_while_blocked_.async_wait([this](const asio::error_code&, int) { is_signalled_ = true; });
  io.run();
  return exit_status_.value_or(examples::kFailed);
}

void Life::finish(int exit_status, const std::string& why) {
  if (is_over()) return;
  exit_status_ = exit_status;
  alarm(5);  // A process may be killed at any moment, so it need not wait for a disk that hangs.
  const auto level =
      exit_status == examples::kFine ? synod::LogLevel::kInfo : synod::LogLevel::kError;
  if (!why.empty()) synod::write_log({.level = level, .source = name, .text = why});
  asio::post(io, [this] {
    reader_check_.cancel();
    signals_.cancel();
    signals_.clear();  // A second signal ends the process at once.
    signals_while_blocked_.clear();
    stats_->finish();
    stop_();
  });
}

void Life::end_with_the_reader() {
  pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
  if (poll(&output, 1, 0) == 1 && (output.revents & POLLERR) != 0) finish(examples::kFine);
  if (is_over()) return;
  reader_check_.expires_after(std::chrono::milliseconds(100));
  reader_check_.async_wait([this](const asio::error_code&) { end_with_the_reader(); });
}

// A slow reader blocks the whole process, so the values cannot pile up here.
void Life::print(std::string_view text) {
  const std::size_t whole = text.size();
  while (!text.empty() && !is_over()) {
    while_blocked_.poll();
    if (is_signalled_ && text.size() == whole) return finish(examples::kFine);
    if (is_signalled_) {
      return finish(examples::kFailed, "stopped during a write: the last line may be cut off");
    }
    const ssize_t written = write(STDOUT_FILENO, text.data(), text.size());
    if (written < 0 && errno == EPIPE) return finish(examples::kFine);  // The reader has enough.
    if (written < 0 && errno != EINTR) {
      return finish(examples::kFailed,
                    "cannot write to standard output: " + std::string(std::strerror(errno)));
    }
    text.remove_prefix(std::max<ssize_t>(written, 0));
  }
}

}  // namespace broadcast
