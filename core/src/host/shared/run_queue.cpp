#include "host/shared/run_queue.hpp"

#include <utility>

#include <asio/post.hpp>

#include "host/shared/node_strand.hpp"

namespace synod {
namespace {

// The base class, and what a derived class reads before it fetches its node.
constexpr std::size_t kTaskBytes = 6 * AddressRange::kLineBytes;

}  // namespace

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
    const QuickStrand& strand = task->way_.strand->strand;
    strand.dispatch([owned = std::move(task)] { owned->run(); });
    if (get_io_context().stopped()) return;
    lock.lock();
  }
}

std::shared_ptr<NodeTask> RunQueue::pop() {
  std::shared_ptr<NodeTask> task = std::move(tasks_.front());
  tasks_.pop_front();
  post_pass();
  prefetch_next();
  return task;
}

// Each step reads only what the step before has fetched, one task earlier. The first one lets the
// processor look up the page.
void RunQueue::prefetch_next() const {
  if (tasks_.size() > 3) prefetch_bytes(tasks_[3].get(), 1);
  if (tasks_.size() > 2) AddressRange::of(tasks_[2].get(), kTaskBytes).with_counts().prefetch();
  if (tasks_.size() > 1) prefetch_object(&tasks_[1]->way_.strand->strand);
  if (tasks_.empty()) return;
  const NodeTask& next = *tasks_.front();
  next.prefetcher_->prefetch_lists(next.cause_);
  next.way_.strand->strand.prefetch_queue();
}

}  // namespace synod
