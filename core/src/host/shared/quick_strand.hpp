// A cheaper way onto a strand, for what happens in every turn.
#pragma once

#include <optional>
#include <typeinfo>
#include <utility>

#include <asio/bind_executor.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/require.hpp>
#include <asio/strand.hpp>

#include <synod/asio_runtime.hpp>

#include "base/thread_blocks.hpp"

namespace synod {

// A Strand hides the type of its executor, and so copies and allocates for each handler. If that is
// the plain executor of an io_context, this class reaches the same strand with the type known.
class QuickStrand {
 public:
  explicit QuickStrand(Strand strand) : strand_(std::move(strand)) {
    if (strand_.get_inner_executor().target_type() != typeid(Plain)) return;
    typed_.emplace(asio::strand<Revealed>(strand_));
    later_.emplace(asio::require(*typed_, asio::execution::blocking.never));
  }

  [[nodiscard]] const Strand& strand() const { return strand_; }

  // Runs `work` on the strand, never inside this call.
  template <class Work>
  void post(Work work) const {
    later_.has_value() ? later_->execute(std::move(work)) : asio::post(strand_, std::move(work));
  }
  // Calls `begin` with a handler that runs `handler` on the strand. Requires: `begin` starts an
  // operation of an object whose executor is this strand, or the strand's inner executor.
  template <class Handler, class Begin>
  void with_handler(Handler handler, Begin begin) const {
    if (!typed_.has_value()) return begin(asio::bind_executor(strand_, std::move(handler)));
    begin(Entering<Handler>{*typed_, std::move(handler)});
  }

 private:
  using Plain = asio::io_context::executor_type;
  // A strand converts to one of another type, with the same queue, if its executor does.
  struct Revealed : Plain {
    Revealed(const asio::any_io_executor& hidden)
        : Plain(*hidden.target<Plain>()) {}  // NOLINT: converts.
  };

  // Asio keeps the memory of only two operations for each thread, and a node has more.
  template <class Handler>
  struct Entering {
    using executor_type = Plain;
    using allocator_type = BlockAllocator<void>;

    [[nodiscard]] Plain get_executor() const noexcept { return strand.get_inner_executor(); }
    [[nodiscard]] allocator_type get_allocator() const noexcept { return {}; }
    void operator()(auto... results) {
      strand.execute(
          [own = std::move(handler), results...]() mutable { std::move(own)(results...); });
    }

    asio::strand<Plain> strand;
    Handler handler;
  };

  Strand strand_;
  std::optional<asio::strand<Plain>> typed_;
  std::optional<asio::strand<Plain>> later_;  // Never runs a function at once.
};

}  // namespace synod
