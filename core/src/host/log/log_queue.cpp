#include "host/log/log_queue.hpp"

#include <string>
#include <system_error>
#include <thread>
#include <utility>

#include "host/posix/blocked_signals.hpp"

namespace synod {
namespace {

std::size_t memory_of(const LogRecord& record) {
  std::size_t bytes = sizeof(record) + record.source.size() + record.text.size();
  for (const LogField& field : record.fields) {
    const auto* const text = std::get_if<std::string>(&field.value);
    bytes += sizeof(field) + field.name.size() + (text != nullptr ? text->size() : 0);
  }
  return bytes;
}

}  // namespace

LogQueue::LogQueue(LogWriter writer, std::size_t bytes_max) : bytes_max_(bytes_max) {
  set_writer(std::move(writer));
}

void LogQueue::set_writer(LogWriter writer) {
  auto other = std::make_shared<const LogWriter>(std::move(writer));
  const Lock lock(mutex_);
  writer_.swap(other);
}

void LogQueue::put(LogRecord record) {
  const std::size_t bytes = memory_of(record);
  const Lock lock(mutex_);
  if (bytes_ + bytes > bytes_max_) {
    ++dropped_;
  } else {
    bytes_ += bytes;
    records_.push_back(std::move(record));
  }
  if (!has_thread_) start_thread();
}

// The thread takes no signals: those of the program are not its business, and SIGPIPE or SIGXFSZ
// from its own write would end the process.
void LogQueue::start_thread() {
  const posix::BlockedSignals blocked;
  try {
    std::thread(&LogQueue::write_all, shared_from_this()).detach();
    has_thread_ = true;
  } catch (const std::system_error&) {
    has_thread_ = false;  // The records wait for the next call.
  }
}

void LogQueue::write_all() {
  Lock lock(mutex_);
  report_drops(lock);
  while (!records_.empty()) {
    const LogRecord record = std::move(records_.front());
    records_.pop_front();
    bytes_ -= memory_of(record);
    write(record, lock) ? report_drops(lock) : void(++dropped_);
  }
  has_thread_ = false;
  emptied_.notify_all();
}

bool LogQueue::write(const LogRecord& record, Lock& lock) {
  bool is_written = false;
  std::shared_ptr<const LogWriter> writer = writer_;
  lock.unlock();
  try {
    is_written = (*writer)(record);
  } catch (...) {
    is_written = false;
  }
  writer.reset();
  lock.lock();
  return is_written;
}

void LogQueue::report_drops(Lock& lock) {
  const std::uint64_t count = dropped_ - reported_;
  if (count == 0) return;
  const LogRecord notice{.level = LogLevel::kWarning,
                         .text = "the log has dropped " + std::to_string(count) +
                                 (count == 1 ? " line" : " lines") +
                                 ": check the program that reads it, or its disk",
                         .fields = {{"event", "log_dropped"}, {"lines", count}}};
  if (write(notice, lock)) reported_ += count;
}

bool LogQueue::flush(Duration patience) {
  Lock lock(mutex_);
  if (!has_thread_ && !records_.empty()) start_thread();
  const Duration bounded = std::min<Duration>(patience, std::chrono::years(1));
  return emptied_.wait_for(lock, bounded, [this] { return !has_thread_ && records_.empty(); });
}

std::uint64_t LogQueue::dropped() const {
  const Lock lock(mutex_);
  return dropped_;
}

}  // namespace synod
