// Threads that take jobs which may block.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <list>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>

namespace synod {

// Begins the jobs in order, and starts a thread only for one that waits. Any thread may call it.
// Asio's pool would throw at a lack of threads, and could not replace one that hangs.
class JobPool {
 public:
  struct Size {
    std::size_t jobs_max = 1;  // At once, without the slow ones.
    // With more than `jobs_max`, a slow job makes room for another one, and idle threads end.
    std::size_t threads_max = 1;
  };
  static constexpr std::chrono::milliseconds kSlowAfter{100};

  explicit JobPool(const Size& size) : size_(size) {}
  // Waits for the jobs that run, and drops the others. No job may call it.
  ~JobPool();
  JobPool(const JobPool&) = delete;
  JobPool& operator=(const JobPool&) = delete;

  // The one that all groups share. It ends with its last owner.
  [[nodiscard]] static std::shared_ptr<JobPool> of_process();

  // The caller calls staff() afterwards, unless it is a job.
  void add(absl::AnyInvocable<void()> job);
  // An error if jobs wait, and the system has given the pool no thread at all.
  [[nodiscard]] absl::Status staff();

 private:
  using Clock = std::chrono::steady_clock;
  using Threads = std::list<std::thread>;

  // The callers of these hold the mutex.
  [[nodiscard]] absl::Status hire();
  [[nodiscard]] Clock::time_point room_at() const;
  // False if the thread should end.
  [[nodiscard]] bool await_job(std::unique_lock<std::mutex>& lock);

  void work(Threads::iterator self);

  const Size size_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<absl::AnyInvocable<void()>> jobs_;
  std::multiset<Clock::time_point> begun_;  // Of the jobs that run.
  Threads threads_;
  std::thread ended_;  // The next thread that ends joins it.
  bool is_stopping_ = false;
};

}  // namespace synod
