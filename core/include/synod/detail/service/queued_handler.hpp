// File: queued_handler.hpp
//
// A completion handler that its node calls. Not for applications: they use synod/node.hpp.
#pragma once

#include <memory>
#include <utility>

#include <asio/any_io_executor.hpp>

#include <synod/detail/bound_handler.hpp>
#include <synod/detail/cancellable.hpp>
#include <synod/detail/node_core.hpp>

namespace synod {

// Passes a handler without an executor of its own to the node's queue of handlers. Unlike a
// BoundHandler, it needs no copy of the node's strand and no post, which would cost allocations and
// a system call. It counts as work of the node's context until it is called.
// Requires: it is called at most once.
template <class Handler, class Result>
class QueuedHandler {
 public:
  QueuedHandler(const NodeCorePtr& core, Handler handler)
      : core_(core),
        context_(core->context_at_work()),
        post_(core->poster()),
        handler_(std::move(handler)) {}

  void operator()(Result result) {
    auto call = [own = std::move(handler_), value = std::move(result)]() mutable {
      std::move(own)(std::move(value));
    };
    // A decoration that has taken a read may fail it when the node has gone.
    if (const NodeCorePtr core = core_.lock()) {
      core->queue_handler(std::move(call));
    } else {
      post_(std::move(call));
    }
    // The context may end once its work is released, so the node and its strand must go first.
    post_ = nullptr;
    context_ = nullptr;
  }

 private:
  std::weak_ptr<NodeCore> core_;
  asio::any_io_executor context_;
  NodeCore::Poster post_;
  Handler handler_;
};

// As bind_until_cancelled(), but the node calls a handler that has no executor of its own.
template <class Result, class Handler>
[[nodiscard]] auto bind_to_node(const NodeCorePtr& core, Handler handler,
                                const CancellationPtr& cancellation, Fate fate) {
  using Queued = QueuedHandler<Handler, Result>;
  if constexpr (has_own_executor<Handler>) {
    return bind_until_cancelled<Result>(std::move(handler), core->executor(), cancellation, fate);
  } else if constexpr (has_own_slot<Handler>) {
    return until_cancelled<Result>(cancellation, fate, Queued(core, std::move(handler)));
  } else {
    return Queued(core, std::move(handler));
  }
}

}  // namespace synod
