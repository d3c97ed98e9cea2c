#include "host/log/log_queue.hpp"

#include <string>
#include <thread>
#include <utility>

#include "host/posix/start_thread.hpp"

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
  if (!has_news_) errand_ = posix::begin_errand();
  has_news_ = true;
  has_thread_ ? wake_.notify_one() : start_thread();
}

void LogQueue::hold_thread() {
  const Lock lock(mutex_);
  ++holds_;
  if (!has_thread_) start_thread();
}

void LogQueue::release_thread() {
  const Lock lock(mutex_);
  if (holds_ > 0) --holds_;  // The child of a fork may release a hold of its parent.
  wake_.notify_one();
}

// The thread takes no signals: those of the program are not its business, and SIGPIPE or SIGXFSZ
// from its own write would end the process. Without a thread, the records wait for the next call.
void LogQueue::start_thread() {
  absl::StatusOr<std::thread> thread =
      posix::start_thread([self = shared_from_this()] { self->work(); });
  has_thread_ = thread.ok();
  if (has_thread_) thread->detach();
}

void LogQueue::work() {
  Lock lock(mutex_);
  while (has_news_ || holds_ > 0) has_news_ ? write_all(lock) : wake_.wait(lock);
  has_thread_ = false;
}

void LogQueue::write_all(Lock& lock) {
  report_drops(lock);
  while (!records_.empty()) {
    const LogRecord record = std::move(records_.front());
    records_.pop_front();
    bytes_ -= memory_of(record);
    write(record, lock) ? report_drops(lock) : void(++dropped_);
  }
  has_news_ = false;
  errand_.reset();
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
  if (!has_thread_ && has_news_) start_thread();
  if (!has_thread_ && has_news_) {
    has_thread_ = true;  // This one, so that no other writes meanwhile.
    write_all(lock);
    has_thread_ = false;
  }
  const Duration bounded = std::min<Duration>(patience, std::chrono::years(1));
  return emptied_.wait_for(lock, bounded, [this] { return !has_news_; });
}

std::uint64_t LogQueue::dropped() const {
  const Lock lock(mutex_);
  return dropped_;
}

}  // namespace synod
