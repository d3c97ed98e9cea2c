// File: delivered_handler.hpp
//
// A completion handler that its node calls. Not for applications: they use synod/node.hpp.
#pragma once

#include <utility>

#include <asio/any_io_executor.hpp>

#include <synod/detail/bound_handler.hpp>
#include <synod/detail/cancellable.hpp>
#include <synod/detail/node_core.hpp>

namespace synod {

// A handler without an executor of its own. Unlike a BoundHandler, it needs no copy of the node's
// strand and no post of its own, which would cost allocations and a system call. It counts as work
// of the node's context until it is called. Requires: only the node calls it, on its strand, and at
// most once.
template <class Handler, class Result>
class DeliveredHandler {
 public:
  DeliveredHandler(NodeCore& core, Handler handler)
      : core_(&core), work_(core.context_at_work()), handler_(std::move(handler)) {}

  void operator()(Result result) {
    core_->deliver([own = std::move(handler_), value = std::move(result)]() mutable {
      std::move(own)(std::move(value));
    });
    work_ = nullptr;
  }

 private:
  NodeCore* core_;
  asio::any_io_executor work_;
  Handler handler_;
};

// As bind_until_cancelled(), for a call that `core` ends on its strand. A cancellation ends the
// call without the node, so the node delivers no handler that has a slot.
template <class Result, class Handler>
[[nodiscard]] auto bind_to_node(NodeCore& core, Handler handler,
                                const CancellationPtr& cancellation, Fate fate) {
  if constexpr (has_own_executor<Handler> || has_own_slot<Handler>) {
    return bind_until_cancelled<Result>(std::move(handler), core.executor(), cancellation, fate);
  } else {
    return DeliveredHandler<Handler, Result>(core, std::move(handler));
  }
}

}  // namespace synod
