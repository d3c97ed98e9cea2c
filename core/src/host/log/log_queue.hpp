// Stands between those who log and a writer that may block or fail.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>

#include <synod/log.hpp>

#include "host/posix/errand.hpp"

namespace synod {

// Hands records to the writer in order, on a thread that exists only while records wait or
// somebody holds it. That thread shares the ownership, so nobody ever has to wait for it. After a
// loss, the writer gets a record that says how many are missing. Any thread may call the functions.
class LogQueue : public std::enable_shared_from_this<LogQueue> {
 public:
  LogQueue(LogWriter writer, std::size_t bytes_max);

  void set_writer(LogWriter writer);
  // Only the child of a fork calls this, before it uses the queue. It takes no lock, because a
  // thread that the child lacks may hold that of `parent`.
  void inherit_writer(const LogQueue& parent) { writer_ = parent.writer_; }
  void put(LogRecord record);
  // Whether the queue became empty within `patience`. If no thread can start, the caller writes.
  [[nodiscard]] bool flush(Duration patience);
  [[nodiscard]] std::uint64_t dropped() const;
  // Between these calls the thread stays, so a later lack of threads cannot silence the log.
  void hold_thread();
  void release_thread();

 private:
  using Lock = std::unique_lock<std::mutex>;

  void start_thread();
  void work();
  // These release the lock while the writer runs.
  void write_all(Lock& lock);
  [[nodiscard]] bool write(const LogRecord& record, Lock& lock);
  void report_drops(Lock& lock);

  const std::size_t bytes_max_;
  mutable std::mutex mutex_;  // Guards the rest.
  std::condition_variable emptied_;
  std::condition_variable wake_;
  std::shared_ptr<const LogWriter> writer_;
  std::deque<LogRecord> records_;
  std::size_t bytes_ = 0;
  std::uint64_t dropped_ = 0;
  std::uint64_t reported_ = 0;  // Of the dropped ones.
  std::size_t holds_ = 0;
  bool has_news_ = false;  // Since the last write_all() ended.
  bool has_thread_ = false;
  posix::Errand errand_;  // It is set while there is news.
};

}  // namespace synod
