// The appends of ordered streams that wait until the entry before them has taken effect (ADR 59).
#pragma once

#include <map>
#include <vector>

#include <absl/functional/function_ref.h>

#include "node/appends/append_waiters.hpp"

namespace synod {

// Invariant: the entry before each of them has not taken effect here. The take_*() functions add to
// `taken` by ascending number. A handle may refer to an append that has ended.
class EarlyAppends {
 public:
  explicit EarlyAppends(const AppendWaiters& waiters) : waiters_(waiters) {}

  [[nodiscard]] bool empty() const { return early_.empty(); }
  // If so, `id` would come too early as well.
  [[nodiscard]] bool has_one_before(const EntryId& id) const {
    return !empty() && finds_before(id);
  }
  void add(const EntryId& id, WaiterHandle waiter);
  // `id` has taken effect. Takes those that follow it without a gap.
  void take_after(const EntryId& id, std::vector<WaiterHandle>& taken);
  void take_if(absl::FunctionRef<bool(const EntryId&)> is_due, std::vector<WaiterHandle>& taken);

 private:
  [[nodiscard]] bool finds_before(const EntryId& id) const;

  const AppendWaiters& waiters_;
  std::multimap<EntryId, WaiterHandle> early_;
};

}  // namespace synod
