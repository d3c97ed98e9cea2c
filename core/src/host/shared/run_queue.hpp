// The tasks that wait for the nodes of one io_context (ADR 98).
#pragma once

#include <cstddef>
#include <memory>
#include <mutex>

#include <asio/io_context.hpp>

#include "base/fifo.hpp"
#include "host/shared/node_task.hpp"

namespace synod {

// One handler of the context, a *pass*, runs the tasks of many nodes, each on its node's strand.
// It takes only as many tasks as it has found, so sockets and timers get their turns between two.
//
// Invariant: while a task waits, a pass waits in the context. So if one node blocks its thread, any
// free thread goes on with the others.
class RunQueue final : public asio::io_context::service {
 public:
  static inline asio::io_context::id id;

  explicit RunQueue(asio::io_context& context) : service(context) {}

  // On any thread.
  void push(std::shared_ptr<NodeTask> task);

 private:
  void shutdown() override;
  void run_pass();
  // These two require the lock.
  void post_pass();
  [[nodiscard]] std::shared_ptr<NodeTask> pop();

  std::mutex mutex_;
  Fifo<std::shared_ptr<NodeTask>> tasks_;
  bool is_pass_posted_ = false;
  bool is_shut_down_ = false;
};

}  // namespace synod
