#include "host/watch/watchdog.hpp"

#include <unistd.h>

#include <algorithm>
#include <future>
#include <mutex>
#include <utility>
#include <vector>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>

#include <synod/detail/bound_handler.hpp>

#include "host/posix/start_thread.hpp"
#include "host/shared/one_for_process.hpp"
#include "host/shared/reactor.hpp"
#include "host/watch/node_watch.hpp"

namespace synod::watch {

class Watchdog::Patrol {
 public:
  [[nodiscard]] asio::io_context& io() { return io_; }

  void run() {
    const auto at_work = asio::make_work_guard(io_);
    while (!io_.stopped()) {
      io_.run_for(kLookEvery);
      look();
    }
  }

  void add(NodeWatch& node) {
    const std::lock_guard lock(mutex_);
    nodes_.push_back(&node);
  }

  void remove(NodeWatch& node) {
    const std::lock_guard lock(mutex_);
    *std::ranges::find(nodes_, &node) = nodes_.back();
    nodes_.pop_back();
  }

  [[nodiscard]] std::size_t count() {
    const std::lock_guard lock(mutex_);
    return nodes_.size();
  }
  [[nodiscard]] bool has_seen_a_stall() const { return has_seen_a_stall_; }

 private:
  void look() {
    const std::lock_guard lock(mutex_);
    has_seen_a_stall_ = false;
    for (NodeWatch* const node : nodes_) has_seen_a_stall_ = node->look() || has_seen_a_stall_;
  }

  asio::io_context io_{1};
  bool has_seen_a_stall_ = false;  // At the last look.
  std::mutex mutex_;               // Guards the list.
  std::vector<NodeWatch*> nodes_;
};

absl::StatusOr<std::shared_ptr<Watchdog>> Watchdog::shared() {
  return one_for_process<Watchdog>([]() -> absl::StatusOr<std::shared_ptr<Watchdog>> {
    auto patrol = std::make_shared<Patrol>();
    absl::StatusOr<std::thread> thread = posix::start_thread([patrol] { patrol->run(); });
    if (!thread.ok()) return thread.status();
    return std::shared_ptr<Watchdog>(new Watchdog(std::move(patrol), *std::move(thread)));
  });
}

absl::StatusOr<std::shared_ptr<Watchdog>> Watchdog::shared_for_io() {
  absl::StatusOr<std::shared_ptr<Watchdog>> watchdog = shared();
  if (!watchdog.ok()) return watchdog;
  if (absl::Status opened = open_reactor((*watchdog)->executor()); !opened.ok()) return opened;
  return watchdog;
}

Watchdog::Watchdog(std::shared_ptr<Patrol> patrol, std::thread thread)
    : patrol_(std::move(patrol)), thread_(std::move(thread)) {}

Watchdog::~Watchdog() {
  patrol_->io().stop();
  thread_.get_id() == std::this_thread::get_id() ? thread_.detach() : thread_.join();
}

asio::any_io_executor Watchdog::executor() const { return patrol_->io().get_executor(); }

void Watchdog::run_and_wait(absl::FunctionRef<void()> work) const {
  if (thread_.get_id() == std::this_thread::get_id()) return work();
  std::packaged_task<void()> task(work);
  std::future<void> done = task.get_future();
  post_to(executor(), std::move(task));
  done.get();
}

bool Watchdog::sees_a_stall() const { return patrol_->has_seen_a_stall(); }
std::size_t Watchdog::node_count() const { return patrol_->count(); }
void Watchdog::add(NodeWatch& node) { patrol_->add(node); }
void Watchdog::remove(NodeWatch& node) { patrol_->remove(node); }

}  // namespace synod::watch
