// synod-abcast client
#include <chrono>
#include <cstring>
#include <fstream>
#include <iostream>
#include <utility>

#include <asio/steady_timer.hpp>

#include "broadcast/src/client.hpp"
#include "broadcast/src/member.hpp"
#include "broadcast/src/program.hpp"
#include "broadcast/src/standard_input.hpp"
#include "common/exit_status.hpp"

namespace broadcast {
namespace {

using Clock = std::chrono::steady_clock;

struct FeedOptions {
  std::string acks_file;
  std::uint64_t window = ClientOptions().window;
  std::uint64_t rate = 0;  // 0: no limit.
  std::uint64_t timeout = 30;
  std::uint64_t value_bytes = 64u << 10;
  bool stops_at_blank = false;
};

// Feeds the lines of standard input to a Client, as fast as that takes them.
class Feed {
 public:
  Feed(const Setup& setup, FeedOptions options)
      : setup_(setup),
        options_(std::move(options)),
        network_(setup.switches),
        client_(life_.io, setup.process, setup.config, network_,
                {options_.window, std::bind_front(&Feed::record, this), examples::log_line}) {
    life_.name = setup.process.name();
  }

  int run() {
    if (!options_.acks_file.empty()) acks_.open(options_.acks_file, std::ios::binary);
    if (acks_.fail())
      life_.finish(examples::kCannotStart,
                   "cannot write " + options_.acks_file + ": " + std::strerror(errno));
    if (const absl::Status started = client_.start(); !started.ok()) {
      life_.finish(examples::kCannotStart, std::string(started.message()));
    }
    feed();
    watch();
    const int status = life_.run(
        setup_.switches, network_,
        [this](auto done) {
          done(
              {.role = "client", .id = setup_.process.number, .delivered = client_.acknowledged()});
        },
        [this] { stop(); });
    if (status == examples::kCannotStart) return status;
    // In one write, because the thread of the log writes there too.
    std::cerr << life_.name + ": " + std::to_string(client_.acknowledged()) + " of " +
                     std::to_string(client_.submitted()) + " values acknowledged\n";
    return is_done() && input_error_.empty() ? status : examples::kFailed;
  }

 private:
  [[nodiscard]] bool is_waiting() const { return client_.acknowledged() < client_.submitted(); }
  [[nodiscard]] bool is_done() const { return has_ended_ && !is_waiting(); }

  void feed() {
    if (!is_waiting()) progress_at_ = Clock::now();
    while (!has_ended_ && !is_paused_ && !client_.is_full() && !life_.is_over()) {
      const std::size_t end = std::min(unread_.find('\n', taken_), unread_.size());
      if (end - taken_ > options_.value_bytes) {
        end_input("line " + std::to_string(client_.submitted() + 1) + " is longer than " +
                  std::to_string(options_.value_bytes) + " bytes: raise --value-bytes");
      } else if (end == unread_.size()) {
        read_more();
      } else if (options_.stops_at_blank &&
                 (end == taken_ || unread_.compare(taken_, 2, "\r\n") == 0)) {
        end_input({});
      } else if (keeps_the_rate()) {
        client_.submit(std::string_view(unread_).substr(taken_, end - taken_));
        taken_ = end + 1;
      }
    }
    if (is_done()) life_.finish(examples::kFine, input_error_);
  }

  void end_input(std::string error) {
    has_ended_ = true;
    input_error_ = std::move(error);
  }

  void read_more() {
    if (is_at_the_end_) return end_input({});
    is_paused_ = true;
    input_.read([this](std::string_view bytes, int error) {
      unread_.erase(0, std::exchange(taken_, 0)).append(bytes);
      is_at_the_end_ = bytes.empty();
      if (is_at_the_end_ && !unread_.empty()) unread_.push_back('\n');
      if (error != 0) end_input("cannot read standard input: " + std::string(std::strerror(error)));
      is_paused_ = false;
      feed();
    });
  }

  // Otherwise it pauses. After a wait for input, it makes up for at most ten milliseconds.
  bool keeps_the_rate() {
    if (options_.rate == 0) return true;
    const Clock::time_point now = Clock::now();
    if (due_at_ <= now) {
      due_at_ = std::max(due_at_, now - std::chrono::milliseconds(10)) +
                std::chrono::nanoseconds(1'000'000'000 / options_.rate);
      return true;
    }
    is_paused_ = true;
    pause_.expires_at(due_at_);
    pause_.async_wait([this](const asio::error_code&) {
      is_paused_ = false;
      feed();
    });
    return false;
  }

  void record(std::string_view lines) {
    progress_at_ = Clock::now();
    if (acks_.is_open() && !(acks_ << lines << std::flush)) {
      life_.finish(examples::kFailed,
                   "cannot write " + options_.acks_file + ": " + std::strerror(errno));
    }
    feed();
  }

  void watch() {
    if (life_.is_over()) return;
    if (const std::optional<std::uint64_t> survivors = client_.survivors()) {
      return life_.finish(examples::kFailed,
                          "the acceptors have begun a new broadcast, which has only the first " +
                              std::to_string(*survivors) +
                              " values of this client. If that is intended, send the others again");
    }
    if (is_waiting() && Clock::now() - progress_at_ > std::chrono::seconds(options_.timeout)) {
      return life_.finish(
          examples::kFailed,
          "no acknowledgement for " + std::to_string(options_.timeout) +
              " s: check that a proposer and a majority of the acceptors run with "
              "this configuration. The unacknowledged values may still be delivered");
    }
    watchdog_.expires_after(std::chrono::milliseconds(100));
    watchdog_.async_wait([this](const asio::error_code&) { watch(); });
  }

  void stop() {
    client_.stop();
    input_.close();
    pause_.cancel();
    watchdog_.cancel();
  }

  const Setup& setup_;
  const FeedOptions options_;
  Life life_;
  examples::Network network_;
  Client client_;
  StandardInput input_{life_.io};
  asio::steady_timer pause_{life_.io};
  asio::steady_timer watchdog_{life_.io};
  std::ofstream acks_;

  std::string unread_;
  std::size_t taken_ = 0;       // Bytes at the front of `unread_`.
  bool is_at_the_end_ = false;  // Standard input has no more bytes.
  bool is_paused_ = false;      // For input, or for the rate.
  bool has_ended_ = false;      // No further value will be submitted.
  std::string input_error_;
  Clock::time_point due_at_;
  Clock::time_point progress_at_;
};

}  // namespace

int run_client(const Arguments& arguments) {
  Setup setup("client", "Broadcasts each line of standard input, and ends when all are decided.",
              Role::kClient);
  FeedOptions options;
  examples::CommandLine& line = setup.line;
  line.text({"--acks", "FILE", "Write each acknowledged value to this file"}, options.acks_file);
  line.number({"--window", "N", "At most N unacknowledged values (default 65536)"}, options.window,
              1, 1'000'000);
  line.number({"--rate", "N", "At most N values a second (default: no limit)"}, options.rate, 1,
              1'000'000'000);
  line.number(
      {"--timeout", "S", "Give up after so many seconds without an acknowledgement (default 30)"},
      options.timeout, 1, 31'536'000);
  line.number({"--value-bytes", "N", "The longest value (default 65536)"}, options.value_bytes, 1,
              kValueBytesMax);
  line.flag("--stop-at-blank", "An empty line ends the input", options.stops_at_blank);
  if (const std::optional<int> status = setup.read(arguments)) return *status;
  return Feed(setup, std::move(options)).run();
}

}  // namespace broadcast
