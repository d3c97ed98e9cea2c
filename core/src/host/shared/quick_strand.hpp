// A cheaper way onto a strand, for what happens in every turn.
#pragma once

#include <exception>
#include <optional>
#include <type_traits>
#include <typeindex>
#include <typeinfo>
#include <utility>
#include <variant>

#include <absl/functional/any_invocable.h>
#include <asio/bind_executor.hpp>
#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/prefer.hpp>
#include <asio/require.hpp>
#include <asio/strand.hpp>

#include <synod/asio_runtime.hpp>

#include "base/thread_blocks.hpp"

namespace synod {

// A Strand hides the type of its executor, and so copies and allocates for each handler. If that is
// the plain executor of an io_context, this class reaches the same strand with the type known.
class QuickStrand {
  using Plain = asio::io_context::executor_type;
  using Tracked = std::decay_t<
      asio::prefer_result<Plain, asio::execution::outstanding_work_t::tracked_t>::type>;
  // As later_of() makes it, it never runs a function at once.
  using Later = asio::io_context::basic_executor_type<BlockAllocator<void>, 0>;

 public:
  using Hold = std::variant<asio::executor_work_guard<Plain>, Strand>;

  explicit QuickStrand(Strand strand) : strand_(std::move(strand)) {
    if (strand_.get_inner_executor().target_type() != typeid(Plain)) return;
    typed_.emplace(asio::strand<Revealed>(strand_));
    later_.emplace(later_of<Plain>(strand_));
  }

  // As post(), without the copies that an object costs. `strand` may count as work of its context.
  static void post_once(const Strand& strand, absl::AnyInvocable<void()> work) {
    const std::type_index type = strand.get_inner_executor().target_type();
    if (type == typeid(Tracked)) return later_of<Tracked>(strand).execute(std::move(work));
    if (type == typeid(Plain)) return later_of<Plain>(strand).execute(std::move(work));
    asio::post(strand, std::move(work));
  }

  // Lets `thrown` leave the context's run() from a handler of its own.
  static void throw_later(const Strand& strand, std::exception_ptr thrown) {
    asio::post(strand, [own = std::move(thrown)] { std::rethrow_exception(own); });
  }

  [[nodiscard]] const Strand& strand() const { return strand_; }
  // Null unless the strand has the plain executor of an io_context.
  [[nodiscard]] asio::io_context* context() const {
    return typed_.has_value() ? &typed_->get_inner_executor().context() : nullptr;
  }

  // Runs `work` on the strand, never inside this call.
  template <class Work>
  void post(Work work) const {
    later_.has_value() ? later_->execute(std::move(work)) : asio::post(strand_, std::move(work));
  }
  // The same. Inside a handler of with_handler() it saves the way through the context, and a
  // system call: `work` follows that handler at once, even before work that was posted earlier.
  template <class Work>
  void post_soon(Work work) const {
    Visit* const visit = Visit::current;
    const bool follows = visit != nullptr && visit->next == nullptr && typed_ == visit->strand;
    follows ? void(visit->next = std::move(work)) : post(std::move(work));
  }
  // Runs `work` as a handler of with_handler(): inside this call if the strand is free, and this
  // thread runs the context. Asio would merge the exceptions of such calls into one, so each leaves
  // the context's run() by a later handler. `work` may destroy this object. Requires: there is a
  // context().
  template <class Work>
  void dispatch(Work work) const {
    asio::strand<Plain>(*typed_).execute([visited = *typed_, own = std::move(work)]() mutable {
      try {
        Visit visit(visited);
        std::move(own)();
        if (visit.next != nullptr) std::exchange(visit.next, nullptr)();
      } catch (...) {
        throw_later(visited, std::current_exception());
      }
    });
  }
  // Inside a handler of with_handler(): runs now what post_soon() has left for its end.
  void catch_up() const {
    Visit* const visit = Visit::current;
    if (visit != nullptr && visit->next != nullptr && typed_ == visit->strand)
      std::exchange(visit->next, nullptr)();
  }
  // Keeps the context running while the result lives.
  [[nodiscard]] Hold hold() const {
    if (typed_.has_value()) return asio::executor_work_guard<Plain>(typed_->get_inner_executor());
    return asio::prefer(strand_, asio::execution::outstanding_work.tracked);
  }
  // Calls `begin` with a handler that runs `handler` on the strand. Requires: `begin` starts an
  // operation of an object whose executor is this strand, or the strand's inner executor.
  template <class Handler, class Begin>
  void with_handler(Handler handler, Begin begin) const {
    if (!typed_.has_value()) return begin(asio::bind_executor(strand_, std::move(handler)));
    begin(Entering<Handler>{*typed_, std::move(handler)});
  }

 private:
  // A strand converts to one of another type, with the same queue, if its executor does.
  struct Revealed : Plain {
    Revealed(const asio::any_io_executor& hidden)
        : Plain(*hidden.target<Plain>()) {}  // NOLINT: converts.
  };

  template <class Hidden>
  struct RevealedAsLater : Later {
    explicit(false) RevealedAsLater(const asio::any_io_executor& hidden)
        : Later(asio::require(hidden.target<Hidden>()->context().get_executor(),
                              asio::execution::blocking.never,
                              asio::execution::allocator(synod::BlockAllocator<void>()))) {}
  };

  // Requires: the strand's executor is a Hidden.
  template <class Hidden>
  [[nodiscard]] static asio::strand<Later> later_of(const Strand& strand) {
    return asio::strand<RevealedAsLater<Hidden>>(strand);
  }

  // The time of one handler on the strand. Only one piece of work follows its end, so that others
  // get their turns. What is left at its end, also after an exception, is posted.
  struct Visit {
    explicit Visit(const asio::strand<Plain>& visited) : strand(visited) {}
    ~Visit() {
      current = outer;
      if (next != nullptr) asio::post(strand, std::move(next));
    }
    Visit(const Visit&) = delete;
    Visit& operator=(const Visit&) = delete;

    static inline constinit thread_local Visit* current = nullptr;
    const asio::strand<Plain>& strand;
    Visit* const outer = std::exchange(current, this);
    absl::AnyInvocable<void()> next;
  };

  // Asio keeps the memory of only two operations for each thread, and a node has more.
  template <class Handler>
  struct Entering {
    using executor_type = Plain;
    using allocator_type = BlockAllocator<void>;

    [[nodiscard]] Plain get_executor() const noexcept { return strand.get_inner_executor(); }
    [[nodiscard]] allocator_type get_allocator() const noexcept { return {}; }
    void operator()(auto... results) {
      strand.execute([visited = strand, own = std::move(handler), results...]() mutable {
        Visit visit(visited);
        std::move(own)(results...);
        if (visit.next != nullptr) std::exchange(visit.next, nullptr)();
      });
    }

    asio::strand<Plain> strand;
    Handler handler;
  };

  Strand strand_;
  std::optional<asio::strand<Plain>> typed_;
  std::optional<asio::strand<Later>> later_;
};

}  // namespace synod
