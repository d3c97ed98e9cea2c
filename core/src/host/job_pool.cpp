#include "host/job_pool.hpp"

#include <iterator>
#include <utility>

#include "host/posix/start_thread.hpp"
#include "host/shared/one_for_process.hpp"

namespace synod {

std::shared_ptr<JobPool> JobPool::of_process() {
  return *one_for_process<JobPool>(
      [] { return std::make_shared<JobPool>(Size{.jobs_max = 16, .threads_max = 256}); });
}

JobPool::~JobPool() {
  std::unique_lock lock(mutex_);
  is_stopping_ = true;
  lock.unlock();
  changed_.notify_all();
  for (std::thread& thread : threads_) thread.join();
  if (ended_.joinable()) ended_.join();
}

void JobPool::add(absl::AnyInvocable<void()> job) {
  const std::lock_guard lock(mutex_);
  jobs_.push_back(std::move(job));
}

absl::Status JobPool::staff() {
  std::unique_lock lock(mutex_);
  if (jobs_.empty()) return absl::OkStatus();
  absl::Status status = hire();
  lock.unlock();
  changed_.notify_one();
  return status;
}

absl::Status JobPool::hire() {
  const bool has_idle_one = threads_.size() > begun_.size();
  if (has_idle_one || threads_.size() == size_.threads_max) return absl::OkStatus();
  const auto self = threads_.emplace(threads_.end());
  absl::StatusOr<std::thread> thread = posix::start_thread([this, self] { work(self); });
  if (thread.ok()) {
    *self = *std::move(thread);
    return absl::OkStatus();
  }
  threads_.erase(self);
  return threads_.empty() ? thread.status() : absl::OkStatus();
}

JobPool::Clock::time_point JobPool::room_at() const {
  if (begun_.size() < size_.jobs_max) return Clock::time_point::min();
  return *std::prev(begun_.end(), static_cast<std::ptrdiff_t>(size_.jobs_max)) + kSlowAfter;
}

bool JobPool::await_job(std::unique_lock<std::mutex>& lock) {
  constexpr std::chrono::seconds kIdleMax{1};
  const auto has_news = [this] { return is_stopping_ || !jobs_.empty(); };
  while (!is_stopping_) {
    if (!jobs_.empty()) {
      if (room_at() <= Clock::now()) return true;
      changed_.wait_until(lock, room_at());
    } else if (size_.threads_max == size_.jobs_max) {
      changed_.wait(lock, has_news);
    } else if (threads_.size() - begun_.size() > size_.jobs_max ||
               !changed_.wait_for(lock, kIdleMax, has_news)) {
      break;
    }
  }
  return false;
}

void JobPool::work(Threads::iterator self) {
  std::unique_lock lock(mutex_);
  while (await_job(lock)) {
    absl::AnyInvocable<void()> job = std::move(jobs_.front());
    jobs_.pop_front();
    const auto begun = begun_.insert(Clock::now());
    // This job may hang, so another thread must look after the rest.
    if (!jobs_.empty() && hire().ok()) changed_.notify_one();
    lock.unlock();
    std::exchange(job, nullptr)();
    lock.lock();
    begun_.erase(begun);
  }
  if (is_stopping_) return;
  std::thread earlier = std::exchange(ended_, std::move(*self));
  threads_.erase(self);
  lock.unlock();
  if (earlier.joinable()) earlier.join();
}

}  // namespace synod
