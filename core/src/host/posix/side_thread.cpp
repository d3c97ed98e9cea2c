#include "host/posix/side_thread.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <utility>

#include "host/posix/start_thread.hpp"

namespace synod::posix {

struct SideThread::Shared {
  std::mutex mutex;  // Guards the rest, and is held during a report.
  std::condition_variable wake;
  std::deque<Job> jobs;
  bool is_busy = false;
  bool is_stopping = false;
  Errand errand;  // It is set if a job outlives the SideThread.
};

SideThread::SideThread() : shared_(std::make_shared<Shared>()) {}

SideThread::~SideThread() {
  if (!thread_.joinable()) return;
  std::unique_lock guard(shared_->mutex);
  shared_->is_stopping = true;
  const bool is_busy = shared_->is_busy;
  if (is_busy) shared_->errand = begin_errand();
  guard.unlock();
  shared_->wake.notify_one();
  is_busy ? thread_.detach() : thread_.join();
}

bool SideThread::add(Job job) {
  if (!thread_.joinable()) {
    absl::StatusOr<std::thread> started = start_thread([shared = shared_] { run(shared); });
    if (!started.ok()) return false;
    thread_ = *std::move(started);
  }
  const std::lock_guard guard(shared_->mutex);
  shared_->jobs.push_back(std::move(job));
  shared_->wake.notify_one();
  return true;
}

void SideThread::run(const std::shared_ptr<Shared>& shared) {
  std::unique_lock guard(shared->mutex);
  while (true) {
    shared->wake.wait(guard, [&] { return shared->is_stopping || !shared->jobs.empty(); });
    if (shared->is_stopping) return;
    Job job = std::move(shared->jobs.front());
    shared->jobs.pop_front();
    shared->is_busy = true;
    guard.unlock();
    Report report = std::exchange(job, nullptr)();
    guard.lock();
    shared->is_busy = false;
    if (!shared->is_stopping) report();
  }
}

}  // namespace synod::posix
