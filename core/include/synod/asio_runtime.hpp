// File: asio_runtime.hpp
//
// The production Runtime: a node's clock, timer and work queue on Asio.
#pragma once

#include <memory>

#include <asio/any_io_executor.hpp>
#include <asio/strand.hpp>

#include <synod/runtime.hpp>

namespace synod {

class QuickStrand;  // Private to the library.

// All work of one node runs on one strand. Nodes may share an io_context and its threads, but each
// has a strand of its own.
using Strand = asio::strand<asio::any_io_executor>;

// Runs on one strand, with one timer. Destroy it on that strand, or while nothing runs on it: the
// destructor never blocks, and drops posted work that has not run yet.
class AsioRuntime final : public Runtime {
 public:
  // `executor` belongs to a context that outlives the runtime.
  explicit AsioRuntime(const asio::any_io_executor& executor);
  explicit AsioRuntime(Strand strand);
  ~AsioRuntime() override;
  AsioRuntime(const AsioRuntime&) = delete;
  AsioRuntime& operator=(const AsioRuntime&) = delete;

  [[nodiscard]] const Strand& strand() const;

  // Reads the clock of now() from any thread: CLOCK_BOOTTIME, which also counts suspended time.
  [[nodiscard]] static Timestamp boot_time();
  [[nodiscard]] Timestamp now() override;
  [[nodiscard]] LogDate date() override;
  void post(absl::AnyInvocable<void()> work) override;
  // Costs a system call only if the deadline is earlier than all that were set since the node last
  // woke. The runtime looks at a later one when it wakes. After such a wake-up in vain the timer
  // rests, so any deadline may be up to 4 ms late.
  void wake_at(Timestamp deadline) override;
  void on_wake(absl::AnyInvocable<void()> waker) override;
  // Cancels the timer, which would otherwise keep the executor at work.
  void rest();

  // Not for applications: what other threads need to run work here. It may outlive the runtime.
  [[nodiscard]] std::shared_ptr<const QuickStrand> quick_strand() const;

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
};

}  // namespace synod
