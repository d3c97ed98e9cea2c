// Ends a server whose shutdown waits for a group that hangs.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdlib>
#include <memory>
#include <utility>

#include <asio/bind_executor.hpp>
#include <asio/steady_timer.hpp>

#include <synod/log.hpp>
#include <synod/serve.hpp>

namespace synod::groups {

// Many groups may need a minute to stop, but one that hangs never does. So while any group is
// stalled, the shutdown gets only the time of a single node. Killing a machine is always safe.
class HangLimit {
 public:
  // Counts the stalls of all nodes that inherit `server.node.watch`.
  explicit HangLimit(ServeOptions& server) : limit_(server.shutdown_max), id_(server.node.id) {
    auto& on_stall = server.node.watch.on_stall;
    on_stall = [stalls = stalls_, given = std::move(on_stall)](const Stall* stall) {
      *stalls += stall != nullptr ? 1 : -1;
      if (given != nullptr) given(stall);
    };
  }

  // This object must outlive the subject's shutdown.
  void apply_to(ServerLife::Subject& subject, asio::io_context& io) const {
    subject.shut_down = [this, &io, &node = *subject.node,
                         inner = std::move(subject.shut_down)](NodeCore::Done<absl::Status> done) {
      const auto timer = std::make_shared<asio::steady_timer>(io);
      look_after(limit_, timer, node);
      inner([timer, done = std::move(done)](absl::Status status) mutable {
        timer->cancel();
        done(std::move(status));
      });
    };
  }

 private:
  // The shutdown owns the timer, so no look follows its end.
  void look_after(std::chrono::seconds wait, const std::shared_ptr<asio::steady_timer>& timer,
                  const NodeCore& node) const {
    auto look = [this, weak = std::weak_ptr(timer), &node](const asio::error_code& cancelled) {
      const std::shared_ptr<asio::steady_timer> pending = weak.lock();
      if (cancelled || pending == nullptr) return;
      if (*stalls_ > 0) give_up();
      look_after(std::chrono::seconds(1), pending, node);
    };
    timer->expires_after(wait);
    timer->async_wait(asio::bind_executor(node.executor(), std::move(look)));
  }

  [[noreturn]] void give_up() const {
    write_log({.level = LogLevel::kError,
               .source = "node " + to_string(id_),
               .text = "the shutdown waits for a group that hangs, so the process ends",
               .fields = {{"node", id_.value()}, {"event", "failed"}}});
    flush_log(std::chrono::milliseconds(500));
    std::_Exit(kServerFailed);
  }

  std::chrono::seconds limit_;
  NodeId id_;
  std::shared_ptr<std::atomic<int>> stalls_ = std::make_shared<std::atomic<int>>(0);
};

}  // namespace synod::groups
