#include "host/watch/watchdog.hpp"

#include <unistd.h>

#include <future>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>

#include <synod/detail/bound_handler.hpp>

#include "host/posix/start_thread.hpp"
#include "host/shared/one_for_process.hpp"
#include "host/shared/reactor.hpp"
#include "host/watch/node_watch.hpp"
#include "host/watch/watched_threads.hpp"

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
    nodes_.emplace(&node, &node);
    if (node.is_probed()) probed_.insert(&node);
  }

  void remove(NodeWatch& node) {
    const std::lock_guard lock(mutex_);
    nodes_.erase(&node);
    probed_.erase(&node);
    stalled_.erase(&node);
  }

 private:
  void look() {
    const std::lock_guard lock(mutex_);
    // A node that was stalled needs a verdict too.
    std::map<NodeWatch*, Sightings> seen;
    for (NodeWatch* const node : std::exchange(stalled_, {})) seen.try_emplace(node);
    look_at_threads([&](const Stay& stay) {
      const auto node = nodes_.find(stay.node);
      if (node == nodes_.end() || !node->second->is_too_long(stay.looks)) return;
      seen[node->second].push_back(stay);
    });
    for (NodeWatch* const node : probed_) {
      if (const std::optional<Stay> stay = node->probe()) seen[node].push_back(*stay);
    }
    for (const auto& [node, stays] : seen) {
      node->judge(stays);
      if (!stays.empty()) stalled_.insert(node);
    }
  }

  asio::io_context io_{1};
  std::mutex mutex_;  // Guards the rest.
  std::map<const WatchedNode*, NodeWatch*> nodes_;
  std::set<NodeWatch*> probed_;
  std::set<NodeWatch*> stalled_;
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

void Watchdog::add(NodeWatch& node) { patrol_->add(node); }
void Watchdog::remove(NodeWatch& node) { patrol_->remove(node); }

}  // namespace synod::watch
