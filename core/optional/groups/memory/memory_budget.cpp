#include "groups/memory/memory_budget.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace synod::groups {
namespace {

// Nodes whose disk or quorum is gone can free nothing, and must not all be asked at each report.
// A release that frees something leads to further ones.
constexpr int kReleasesPerReport = 4;
constexpr std::uint64_t kFreeBytesMax = std::uint64_t{1} << 60;

}  // namespace

MemoryBudget::MemoryBudget(std::uint64_t bytes) : status_{.budget_bytes = bytes} {
  publish_limit();
}

void MemoryBudget::join(GroupId group, Holder& holder) {
  const std::lock_guard lock(mutex_);
  holders_[group] = &holder;
}

void MemoryBudget::leave(GroupId group, Holder& holder) {
  const std::lock_guard lock(mutex_);
  set_bytes(holder, 0);
  expected_ -= std::exchange(holder.expected_, std::nullopt).value_or(0);
  if (holder.place_.has_value()) by_use_.erase(*std::exchange(holder.place_, std::nullopt));
  const auto found = holders_.find(group);
  if (found != holders_.end() && found->second == &holder) holders_.erase(found);
}

void MemoryBudget::report(Holder& holder, std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  set_bytes(holder, bytes);
  if (holder.place_.has_value()) {
    by_use_.splice(by_use_.end(), by_use_, *holder.place_);
  } else if (!holder.expected_.has_value()) {
    holder.place_ = by_use_.insert(by_use_.end(), &holder);
  }
  make_room();
}

void MemoryBudget::released(Holder& holder, std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  const bool has_freed = bytes <= holder.bytes_ - holder.bytes_ / 4 && bytes < holder.bytes_;
  expected_ -= std::exchange(holder.expected_, std::nullopt).value_or(0);
  set_bytes(holder, bytes);
  if (bytes > 0)
    holder.place_ = by_use_.insert(has_freed ? by_use_.begin() : by_use_.end(), &holder);
  if (has_freed) make_room();
}

void MemoryBudget::report_journal(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  const bool has_grown = bytes > std::exchange(status_.journal_bytes, bytes);
  publish_limit();
  if (has_grown) make_room();
}

void MemoryBudget::ask_for_snapshot(GroupId group) {
  const std::lock_guard lock(mutex_);
  const auto found = holders_.find(group);
  if (found == holders_.end()) return;
  ++status_.snapshots;
  found->second->ask_for_snapshot();
}

MemoryStatus MemoryBudget::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

void MemoryBudget::set_bytes(Holder& holder, std::uint64_t bytes) {
  status_.node_bytes -= std::exchange(holder.bytes_, bytes);
  status_.node_bytes += bytes;
  publish_limit();
}

// A node retains half of its limit, so a single one stops at two thirds of the budget.
void MemoryBudget::publish_limit() {
  const std::uint64_t free = status_.budget_bytes - std::min(status_.budget_bytes, used());
  limit_.store(4 * std::min(free, kFreeBytesMax), std::memory_order_relaxed);
}

// The last one has just been busy, and only its limit applies to it.
void MemoryBudget::make_room() {
  const std::uint64_t wanted = status_.budget_bytes - status_.budget_bytes / 4;
  for (int count = 0; count < kReleasesPerReport && by_use_.size() > 1; ++count) {
    if (used() - std::min(used(), expected_) <= wanted) return;
    Holder& holder = *by_use_.front();
    by_use_.pop_front();
    holder.place_.reset();
    holder.expected_ = holder.bytes_ / 2;
    expected_ += *holder.expected_;
    ++status_.releases;
    holder.ask_to_release();
  }
}

StorageHooks hooks_of(const std::shared_ptr<MemoryBudget>& budget) {
  return {.memory_bytes = budget->status().budget_bytes / 4,
          .on_memory = std::bind_front(&MemoryBudget::report_journal, budget),
          .take_snapshot = std::bind_front(&MemoryBudget::ask_for_snapshot, budget)};
}

}  // namespace synod::groups
