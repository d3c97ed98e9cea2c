#include "groups/memory/budget_share.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace synod::groups {
namespace {

// A node that holds less gives up everything at once.
constexpr std::uint64_t kHalvedBytesMin = 8u << 10;
constexpr std::uint64_t kBytesPerEntry = 128;
constexpr Duration kTrimLooksEvery = std::chrono::milliseconds(500);
constexpr std::uint32_t kTrimLooks = 20;

// How far a report is ahead of what the node holds.
std::uint64_t margin_of(std::uint64_t held) { return std::max<std::uint64_t>(held / 16, 1u << 10); }

}  // namespace

BudgetShare::BudgetShare(std::shared_ptr<MemoryBudget> budget, GroupId group, Post post)
    : budget_(std::move(budget)), group_(group), post_(std::move(post)) {}

void BudgetShare::on_start(DecorationContext& context) {
  context_ = &context;
  budget_->join(group_, *this);
  look(0);
}

void BudgetShare::on_event(DecorationContext& context, const Event& event) {
  if (const auto* const applied = std::get_if<Applied>(&event)) {
    // The last entry of a run stands for all of them.
    const RoundNum round = applied->placed.round;
    const std::uint64_t rounds = round.above(std::exchange(seen_, round));
    applied_ += rounds * (applied->placed.entry.payload.size() + kBytesPerEntry);
  } else if (std::holds_alternative<SnapshotTaken>(event)) {
    is_taking_snapshot_ = false;
  } else if (std::holds_alternative<ClusterChanged>(event) ||
             std::holds_alternative<MemoryChanged>(event)) {
    trim_at_ = context.now().after(kTrimLooksEvery);
    trim_looks_ = kTrimLooks;
  }
  look(0);
}

void BudgetShare::on_deadline(DecorationContext& context) {
  trim_at_ = --trim_looks_ > 0 ? context.now().after(kTrimLooksEvery) : Timestamp::max();
  if (context_ == nullptr || is_releasing_ || !context.replica().is_resting) return;
  trim_at_ = Timestamp::max();
  is_releasing_ = true;
  context.limit_memory(0);
  limit_.reset();
  post(&BudgetShare::end_trim);
}

void BudgetShare::end_trim() {
  is_releasing_ = false;
  look(0);
}

// A busy node may hold the same amount all the time, and must not pass for an idle one.
void BudgetShare::look(std::uint64_t coming) {
  if (context_ == nullptr || is_releasing_) return;
  const std::uint64_t held = context_->held_bytes() + coming;
  const std::uint64_t margin = margin_of(held);
  if (held > reported_ || held + 2 * margin < reported_ || applied_ > margin) {
    applied_ = 0;
    reported_ = held + margin;
    budget_->report(*this, reported_);
  }
  const std::uint64_t limit = budget_->limit();
  if (limit_.has_value() && limit >= *limit_ - *limit_ / 8 && limit <= *limit_ + *limit_ / 8)
    return;
  limit_ = limit;
  context_->limit_memory(limit);
}

// The node retains half of its limit. It drops the rest in a turn that it posts now, so the
// measurement comes after that. The next hook restores the usual limit.
void BudgetShare::release() {
  const std::uint64_t held = context_->held_bytes();
  is_releasing_ = true;
  context_->limit_memory(held < kHalvedBytesMin ? 0 : std::min(held, limit_.value_or(held)));
  limit_.reset();
  post(&BudgetShare::end_release);
}

void BudgetShare::end_release() {
  is_releasing_ = false;
  reported_ = context_->held_bytes();
  budget_->released(*this, reported_);
}

void BudgetShare::take_snapshot() {
  if (!std::exchange(is_taking_snapshot_, true)) context_->take_snapshot();
}

void BudgetShare::post(void (BudgetShare::*method)()) {
  post_(lifetime_.guard([this, method] {
    if (context_ != nullptr) (this->*method)();
  }));
}

void BudgetShare::leave() {
  if (std::exchange(context_, nullptr) != nullptr) budget_->leave(group_, *this);
}

}  // namespace synod::groups
