#include "host/shared/run_queue.hpp"

#include <utility>

#include <asio/post.hpp>

#include "host/shared/quick_strand.hpp"

namespace synod {

void RunQueue::push(std::shared_ptr<NodeTask> task) {
  const std::lock_guard lock(mutex_);
  if (is_shut_down_) return;
  tasks_.push_back(std::move(task));
  post_pass();
}

// The destructor of a task may schedule another one, so it must not run under the lock.
void RunQueue::shutdown() {
  Fifo<std::shared_ptr<NodeTask>> dropped;
  const std::lock_guard lock(mutex_);
  is_shut_down_ = true;
  std::swap(dropped, tasks_);
}

void RunQueue::post_pass() {
  if (tasks_.empty() || std::exchange(is_pass_posted_, true)) return;
  asio::post(get_io_context(), [this] { run_pass(); });
}

void RunQueue::run_pass() {
  std::unique_lock lock(mutex_);
  is_pass_posted_ = false;
  for (std::size_t left = tasks_.size(); left > 0 && !tasks_.empty(); --left) {
    std::shared_ptr<NodeTask> task = pop();
    lock.unlock();
    const QuickStrand& strand = *task->way_.strand;
    strand.dispatch([owned = std::move(task)] { owned->run(); });
    if (get_io_context().stopped()) return;
    lock.lock();
  }
}

std::shared_ptr<NodeTask> RunQueue::pop() {
  std::shared_ptr<NodeTask> task = std::move(tasks_.front());
  tasks_.pop_front();
  post_pass();
  return task;
}

}  // namespace synod
