// The one log of the process.
#include <poll.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include <absl/time/time.h>

#include <synod/detail/log_thread.hpp>
#include <synod/log.hpp>

#include "base/per_process.hpp"
#include "host/log/log_queue.hpp"

namespace synod {
namespace {

std::atomic<LogLevel> lowest_log_level = LogLevel::kWarning;

bool write_plain_record(const LogRecord& record) {
  const std::string time =
      absl::FormatTime("%Y-%m-%dT%H:%M:%E3SZ ", absl::FromChrono(record.time), absl::UTCTimeZone());
  return write_to_standard_error(time + describe(record) + "\n");
}

// The child of a fork keeps the writer, and leaves the waiting records to its parent.
struct ProcessLog {
  explicit ProcessLog(const ProcessLog* inherited) {
    if (inherited != nullptr) queue->inherit_writer(*inherited->queue);
  }
  std::shared_ptr<LogQueue> queue = std::make_shared<LogQueue>(write_plain_record, 4u << 20);
};

LogQueue& process_log() {
  static std::atomic_flag flushes_at_exit;
  if (!flushes_at_exit.test_and_set()) std::atexit([] { flush_log(std::chrono::seconds(1)); });
  return *per_process<ProcessLog>(::getpid()).queue;
}

// Removes what it has written from `rest`.
void write_until_failure(std::string_view& rest) {
  while (!rest.empty()) {
    const ssize_t written = ::write(STDERR_FILENO, rest.data(), rest.size());
    if (written > 0) {
      rest.remove_prefix(static_cast<std::size_t>(written));
    } else if (written < 0 && errno == EAGAIN) {
      pollfd output = {STDERR_FILENO, POLLOUT, 0};
      (void)::poll(&output, 1, -1);
    } else if (written == 0 || errno != EINTR) {
      return;
    }
  }
}

}  // namespace

LogThreadHold::LogThreadHold() { process_log().hold_thread(); }
LogThreadHold::~LogThreadHold() { process_log().release_thread(); }

void write_log(LogRecord record) {
  if (record.level >= lowest_log_level) process_log().put(std::move(record));
}

void set_log_level(LogLevel level) { lowest_log_level = level; }
LogLevel log_level() { return lowest_log_level; }
bool flush_log(Duration patience) { return process_log().flush(patience); }
std::uint64_t dropped_log_records() { return process_log().dropped(); }

void set_log_writer(LogWriter writer) {
  process_log().set_writer(writer ? std::move(writer) : write_plain_record);
}

// One write for each line, so that the lines of several processes do not mix.
bool write_to_standard_error(std::string_view line) {
  static std::atomic<bool> is_within_line = false;
  const std::string whole = (is_within_line ? "\n" : "") + std::string(line);
  std::string_view rest = whole;
  write_until_failure(rest);
  const std::size_t written = whole.size() - rest.size();
  if (written > 0) is_within_line = whole[written - 1] != '\n';
  return rest.empty();
}

}  // namespace synod
