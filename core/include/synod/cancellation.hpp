// File: cancellation.hpp
//
// Tells an operation that its caller has cancelled it, through Asio's cancellation slot. For the
// authors of decorations: see Node::async_call(). Applications read docs/how-to/append.md.
//
// The calls of a node or a client react to these types of cancellation:
//
// - Every type ends async_read(), Client::async_ask(), async_wait_stopped(), and an append that the
//   node has not tried yet. The fate is kDidNotHappen.
// - Only `terminal` ends any other append, also one with `until_certain`. The fate is kUnknown.
//   async_append_all() treats each entry that has not ended like a single append.
// - Only `terminal` ends async_take_lease(). The fate is kUnknown, and the node stops waiting for
//   the lease, or releases it.
// - No type ends async_status() or AdminPort::async_ask().
// - Only `terminal` ends any other call. The fate is kUnknown, and the node finishes the work in
//   the background.
#pragma once

#include <atomic>
#include <memory>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>

#include <synod/append.hpp>

namespace synod {

// The status of a cancelled call. Its code is kCancelled. Its AppendError has the kind kDeadline,
// as if the time had run out at this moment.
[[nodiscard]] absl::Status cancelled_status(Fate fate, const EntryId& id = {});

// Belongs to one call. A request is never taken back.
class Cancellation {
 public:
  // On any thread. Whether the call should end now, if it would have to report `fate`. Only a
  // terminal request accepts a fate other than kDidNotHappen.
  [[nodiscard]] bool ends_with(Fate fate) const {
    return (requests_ & (fate == Fate::kDidNotHappen ? kAny : kTerminal)) != 0;
  }
  // On the strand of the node or client, which calls `listener` after each later request, between
  // two turns. The call may have ended by then, and the node may be gone.
  void listen(absl::AnyInvocable<void()> listener) { listeners_.push_back(std::move(listener)); }

  // On any thread. The caller must then have notify() called on the strand.
  void request(bool is_terminal) { requests_ |= is_terminal ? kAny | kTerminal : kAny; }
  // Calls the listeners.
  void notify();

 private:
  static constexpr unsigned kAny = 1;
  static constexpr unsigned kTerminal = 2;

  std::atomic<unsigned> requests_ = 0;
  std::vector<absl::AnyInvocable<void()>> listeners_;
};

// Null for a call that cannot be cancelled.
using CancellationPtr = std::shared_ptr<Cancellation>;

// Whether the call can be cancelled, and should end now with `fate`.
[[nodiscard]] inline bool is_cancelled(const Cancellation* cancellation, Fate fate) {
  return cancellation != nullptr && cancellation->ends_with(fate);
}

}  // namespace synod
