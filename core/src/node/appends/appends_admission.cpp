// Appends from their request until the node accepts or refuses them.
#include <algorithm>
#include <map>
#include <utility>

#include <synod/probe.hpp>

#include "node/appends/appends.hpp"

namespace synod {
namespace {

// Whatever happens to an entry concerns all appends that wait for it, so their cost is quadratic.
constexpr std::size_t kCopiesMax = 16;

std::size_t copies_of(const EntryId& id, const AppendWaiters& waiters) {
  if (id.is_nil()) return 0;
  std::size_t copies = 0;
  for (WaiterSlot slot = waiters.find(id); slot != kNoWaiter; slot = waiters[slot].next) ++copies;
  return copies;
}

}  // namespace

// --- Calls that wait for hand_over() -------------------------------------------------------------

void Appends::queue(AppendRun&& run, std::size_t below, const Cancellation* cancellation) {
  const bool may_join = !queued_.empty() && queued_.back().below == below &&
                        queued_.back().cancellation == cancellation;
  if (may_join && queued_.back().try_to_join(run)) return SYNOD_MARK("runner.appends-join-a-run");
  queued_.emplace_back(std::move(run), below).cancellation = cancellation;
}

void Appends::resume(const EntryId& id, std::size_t place) { resumptions_.push_back({place, id}); }

void Appends::fail(const EntryId& id, std::size_t place, AppendError error) {
  failures_.push_back({place, id, std::move(error)});
}

// The node accepts this request even if the queue is full: the queued appends may depend on it.
void Appends::queue_awaited(std::optional<AppendRequest> request) {
  if (request.has_value())
    queued_.emplace_back(AppendRun(*std::move(request)), hooks_.size()).is_awaited = true;
}

void Appends::end_all(const AppendError& refusal) {
  fates_.end_all(refusal);
  split_up_queued();
  for (AppendWaiter& queued : std::exchange(queued_, {})) {
    AppendError error = refusal;
    error.id = queued.id();
    error.fate = fate_of_all(error.fate, queued.may_be_elsewhere());
    fates_.refuse(std::move(queued), error);
  }
}

void Appends::split_up_queued() {
  for (AppendWaiter& run : std::exchange(queued_, {})) {
    while (run.size() > 1) queued_.push_back(run.split_off(1));
    queued_.push_back(std::move(run));
  }
}

void Appends::end_cancelled_before_start() {
  split_up_queued();
  // Another append that waits here may have the same entry.
  std::map<EntryId, std::size_t> copies;
  for (const AppendWaiter& queued : queued_) ++copies[queued.id()];
  for (AppendWaiter& queued : std::exchange(queued_, {})) {
    if (is_cancelled(queued.cancellation, Fate::kDidNotHappen)) {
      queued.possible =
          queued.may_be_elsewhere() || (!queued.id().is_nil() && copies[queued.id()] > 1);
      if (fates_.end_if_cancelled(queued)) continue;
    }
    queued_.push_back(std::move(queued));
  }
  fates_.run_completions();
}

// --- The limits ----------------------------------------------------------------------------------

void Appends::hand_over(DiskLoad disk) {
  if (may_go_on()) go_on();
  if (queued_.empty()) return;
  std::swap(queued_, queued_at_hand_);
  for (AppendWaiter& queued : queued_at_hand_) {
    stats_.appends += queued.size();
    for (std::size_t alike = count_alike(queued, disk); alike < queued.size();
         alike = count_alike(queued, disk)) {
      SYNOD_MARK("runner.splits-a-queued-run");
      accept(queued.split_off(alike), disk);
    }
    accept(std::move(queued), disk);
  }
  queued_at_hand_.clear();
}

inline Appends::Overload Appends::lack_of_room(std::size_t count, std::uint64_t bytes) const {
  if (held_bytes() + count * kWaiterBytes + bytes >= shared_.memory.bytes_max) {
    return {
        "this node has used up its share of a budget of memory: wait for earlier appends, or raise "
        "the budget"};
  }
  const Limits& limits = shared_.options.replica.limits;
  if (waiters_.size() + count < limits.appends_max &&
      waiters_.payload_bytes() + bytes < limits.appends_bytes_max) {
    return {};
  }
  return {"wait for earlier appends, or raise Limits::appends_max and appends_bytes_max"};
}

inline Appends::Overload Appends::overload(const EntryId& id, DiskLoad disk) const {
  // A client waits for a node that is overloaded, but leaves one whose disk does not work.
  if (disk == DiskLoad::kBehindInTrouble)
    return {"the node's disk is full or hangs", AppendErrorKind::kStorage};
  if (disk != DiskLoad::kKeepsUp) return {"the disk does not keep up"};
  if (copies_of(id, waiters_) >= kCopiesMax)
    return {"too many repeats of this entry are waiting: wait for their answer"};
  return lack_of_room(0, 0);
}

// They are alike if none is refused, ends at once, waits, or has a copy. Otherwise the first one
// goes by itself.
std::size_t Appends::count_alike(const AppendWaiter& run, DiskLoad disk) const {
  const bool is_own = run.id().is_nil();
  if (run.size() == 1 || disk != DiskLoad::kKeepsUp || run.terms.deadline <= shared_.now ||
      is_cancelled(run.cancellation, Fate::kDidNotHappen) ||
      (is_own ? row_.id().is_nil() : early_.has_one_before(run.entries().back().id))) {
    return 1;
  }
  const std::uint64_t unused = waiters_.unused_from(is_own ? row_.next_id() : run.id());
  // A decoration may lower the node's share of memory when it sees what the node holds.
  const std::uint64_t bytes_max = shared_.memory.bytes_max / 8;
  const auto has_room_after = [&](std::size_t count, std::uint64_t bytes) {
    return bytes < bytes_max && count < unused && lack_of_room(count, bytes).detail == nullptr;
  };
  if (!has_room_after(0, 0)) return 1;
  const bool all_have_room = has_room_after(run.size() - 1, run.payload_bytes(run.size() - 1));
  std::size_t count = 0;
  std::uint64_t bytes = 0;
  for (const Entry& entry : run.entries()) {
    if ((!all_have_room && !has_room_after(count, bytes)) || is_too_large(entry)) break;
    if (!is_own && shared_.replica->fate_of(entry.id) != EntryFate::kOpen) break;
    ++count;
    bytes += entry.payload.size();
  }
  return std::max<std::size_t>(count, 1);
}

[[gnu::noinline]] void Appends::refuse(AppendRun&& run, const Overload& why) {
  const bool has_copy = copies_of(run.id(), waiters_) > 0 || run.may_be_elsewhere();
  fates_.refuse(
      std::move(run),
      {.kind = why.kind, .fate = fate_of_all(Fate::kDidNotHappen, has_copy), .detail = why.detail});
}

void Appends::accept(AppendWaiter&& waiter, DiskLoad disk) {
  if (const Overload why = overload(waiter.id(), disk);
      why.detail != nullptr && !waiter.is_awaited) {
    return refuse(std::move(waiter), why);
  }
  if (Entry& entry = waiter.entries_to_change()[0]; entry.id.is_nil()) {
    waiter.own = entry.kind == EntryKind::kState || entry.kind == EntryKind::kComponent;
    if (!waiter.own) entry.id = shared_.prng.entry_id();
  } else {
    waiter.possible = waiter.may_be_elsewhere();
  }
  if (waiter.terms.deadline == Timestamp::max()) {
    waiter.terms.deadline = shared_.now.after(shared_.options.replica.append_timeout);
  }
  attempt(std::move(waiter));
}

}  // namespace synod
