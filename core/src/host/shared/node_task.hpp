// Work that other threads give a node again and again, such as the delivery of its frames.
#pragma once

#include <functional>
#include <memory>

#include <absl/functional/any_invocable.h>

#include <synod/runtime.hpp>

namespace synod {

class QuickStrand;
class RunQueue;

// Make it with std::make_shared.
class NodeTask : public std::enable_shared_from_this<NodeTask> {
 public:
  // Runs the work on the node's strand, never inside the call. Any thread may call it.
  using Post = std::function<void(absl::AnyInvocable<void()>)>;
  // How a task reaches its node. One with a strand shares a RunQueue with the other nodes of its
  // io_context. Without one, as in a simulation, it is posted.
  struct Way {
    // Requires: unless it is an AsioRuntime, `runtime` outlives all calls of schedule() and post().
    [[nodiscard]] static Way to(Runtime& runtime);

    Post post = nullptr;
    std::shared_ptr<const QuickStrand> strand = nullptr;
  };

  explicit NodeTask(Way way);
  virtual ~NodeTask() = default;
  NodeTask(const NodeTask&) = delete;
  NodeTask& operator=(const NodeTask&) = delete;

  // Any thread may call these two. After each schedule(), run() follows on the node's strand, but
  // not inside the call, and in no order with other work.
  void schedule();
  void post(absl::AnyInvocable<void()> work) const;

 protected:
  virtual void run() = 0;

 private:
  friend class RunQueue;

  RunQueue* queue_ = nullptr;  // Null without an io_context.
  const Way way_;
};

}  // namespace synod
