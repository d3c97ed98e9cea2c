// The row of this process in the table of origins.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/origin.hpp>

#include "node/appends/append_waiters.hpp"
#include "node/shared/runner_shared.hpp"

namespace synod {

// Opens the row, numbers entries, and begins anew if the row is lost. At most one request to open
// it is under way, and no nonce names two rows.
class OwnRow {
 public:
  struct Waited {
    std::vector<WaiterHandle> waiters;
    std::optional<AppendError> failure;  // Empty: the row is open.
  };

  OwnRow(const RunnerShared& shared, StateMachine& state) : shared_(shared), state_(state) {}
  OwnRow(const OwnRow&) = delete;
  OwnRow& operator=(const OwnRow&) = delete;

  // Draws the nonce of a row that is not open yet.
  void draw();
  [[nodiscard]] const OriginId& id() const { return origin_.row(); }  // Nil: not open.
  // The id of the next entry that gets a number.
  [[nodiscard]] EntryId next_id() const { return origin_.next_id(); }

  // Returns false if there is no row yet. An entry keeps its number, as long as its row is there.
  [[nodiscard]] bool number(AppendRun& run) {
    if (id().is_nil()) return false;
    if (run.id().origin == id()) return true;
    for (Entry& entry : run.entries_to_change()) origin_.name(entry);
    return true;
  }
  void release(const EntryId& first, std::size_t count = 1) { origin_.release_run(first, count); }

  // The append that opens the row for `first`, unless one is under way. The caller must make it.
  [[nodiscard]] std::optional<AppendRequest> open_for(const AppendTerms& first);
  void wait(WaiterHandle waiter) { waiting_.push_back(waiter); }
  // Whether take_waited() has any.
  [[nodiscard]] bool may_go_on() const {
    return !waiting_.empty() && (failure_.has_value() || !id().is_nil());
  }
  // Returns the waiters once the row is open, or opening it has failed.
  [[nodiscard]] Waited take_waited();

  // A change of the table may have added or removed the row.
  void doubt() { in_doubt_ = true; }
  [[nodiscard]] bool take_doubt() { return std::exchange(in_doubt_, false); }
  // Looks the row up in the table. Returns the row that was lost, if one was.
  [[nodiscard]] std::optional<OriginId> look_up();

 private:
  const RunnerShared& shared_;
  StateMachine& state_;
  Origin origin_;
  bool opens_ = false;
  std::optional<AppendError> failure_;  // Of the last request to open it.
  bool in_doubt_ = false;
  std::vector<WaiterHandle> waiting_;
};

}  // namespace synod
