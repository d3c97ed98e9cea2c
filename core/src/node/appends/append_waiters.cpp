#include "node/appends/append_waiters.hpp"

#include <algorithm>
#include <bit>
#include <functional>
#include <iterator>
#include <limits>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/prefetch.hpp"

namespace synod {
namespace {

class ListedCallers final : public AppendCallers {
 public:
  explicit ListedCallers(AppendDone&& first) { dones_.push_back(std::move(first)); }

  void end(std::size_t place, RunResult&& result) override {
    if (result.count == 1) return tell(place, std::move(result.first));
    for (std::size_t later = 0; later < result.count; ++later) {
      AppendReceipt receipt{.id = {result.first->id.origin, result.first->id.number + later},
                            .round = result.round_at(later),
                            .coord = result.first->coord};
      if (const Payload* const outcome = result.outcome_at(later)) receipt.kept_outcome = *outcome;
      tell(place + later, std::move(receipt));
    }
  }
  [[nodiscard]] Dones* dones() override { return &dones_; }

 private:
  void tell(std::size_t place, absl::StatusOr<AppendReceipt>&& result) {
    if (AppendDone done = std::exchange(dones_[place], nullptr)) done(std::move(result));
  }

  Dones dones_;
};

AppendRun::Entries moved(std::span<Entry> entries) {
  return {std::make_move_iterator(entries.begin()), std::make_move_iterator(entries.end())};
}

// While the entries were under way, the counts of their payloads have left the processor's caches.
// Without this, each release would wait for its own count, one after the other.
void prefetch_owners(std::span<const Entry> entries) {
  for (const Entry& entry : entries)
    prefetch_line_to_write(std::bit_cast<std::uintptr_t>(entry.payload.owner()));
}

}  // namespace

AppendRun::AppendRun(AppendRequest&& request)
    : size_(1), callers_(std::make_shared<ListedCallers>(std::move(request.done))) {
  terms_of(terms) = terms_of(request);
  entries_.push_back(std::move(request.entry));
}

EntryRun AppendRun::share() {
  if (is_shared()) return shared_.slice(left_, size());
  // A run may be retained for long, and the limits do not count unused capacity.
  if (entries_.capacity() > 2 * size()) {
    entries_ = moved(entries_to_change());
    left_ = 0;
  }
  const auto owner = std::make_shared<const Entries>(std::exchange(entries_, {}));
  shared_ = {owner, std::span(*owner).subspan(std::exchange(left_, 0))};
  return shared_;
}

void AppendRun::copy_shared() {
  entries_.assign(shared_.begin() + std::exchange(left_, 0), shared_.end());
  shared_ = {};
}

bool AppendRun::is_continued_by(const AppendRun& next) const {
  const Entry& last = entries().back();
  if (last.kind != EntryKind::kState || next.entry().kind != EntryKind::kState) return false;
  const EntryId& before = last.id;
  const EntryId& after = next.id();
  const bool follows = after.origin == before.origin && after.number > before.number &&
                       after.number - before.number == 1;
  const bool is_next = last.id.origin.is_nil() ? last.id.is_nil() && next.id().is_nil() : follows;
  return is_next && terms_of(terms) == terms_of(next.terms);
}

bool AppendRun::try_to_join(AppendRun& next) {
  AppendCallers::Dones* const own = callers_->dones();
  AppendCallers::Dones* const others = next.callers_->dones();
  if (own == nullptr || others == nullptr || own == others || own->size() != place_ + size() ||
      !is_continued_by(next)) {
    return false;
  }
  std::ranges::move(std::span(*others).subspan(next.place_, next.size()), std::back_inserter(*own));
  unshare();
  std::ranges::move(next.entries_to_change(), std::back_inserter(entries_));
  size_ += next.size();
  next = {};
  return true;
}

AppendRun::Callers AppendRun::drop_front(std::size_t count) {
  SYNOD_CHECK(count > 0, "At least one append leaves a run.");
  SYNOD_CHECK(count <= size(), "A run has the appends that leave it.");
  if (count == size()) {
    prefetch_owners(entries());
    shared_ = {};
    entries_.clear();
    left_ = 0;
    return {std::move(callers_), place_};
  }
  if (!is_shared()) {
    for (Entry& each : entries_to_change().first(count)) each.payload = {};
  }
  left_ += count;
  size_ -= count;
  if (left_ > size_) unshare();  // The limits no longer count the payloads that have left.
  return {callers_, std::exchange(place_, place_ + count)};
}

AppendRun AppendRun::take_front(std::size_t count) {
  if (count == size()) return std::move(*this);
  Entries taken = moved(entries_to_change().first(count));
  auto [all, place] = drop_front(count);
  return {terms, std::move(taken), std::move(all), place};
}

AppendRequest AppendRun::take_request() {
  AppendRequest request{.entry = std::move(entries_to_change()[0]), .retry = {}, .done = {}};
  terms_of(request) = terms_of(terms);
  Callers callers = drop_front(1);
  if (AppendCallers::Dones* const dones = callers.all->dones()) {
    request.done = std::exchange((*dones)[callers.place], nullptr);
  } else {
    request.done = [own = std::move(callers)](absl::StatusOr<AppendReceipt> result) {
      own.all->end(own.place, {std::move(result)});
    };
  }
  return request;
}

namespace {

EntryId last_id_of(const AppendWaiter& waiter) { return waiter.entries().back().id; }

}  // namespace

AppendWaiter AppendWaiter::split_off(std::size_t count) {
  SYNOD_CHECK(count < size() && last_error == nullptr, "A split leaves two runs.");
  AppendWaiter front(take_front(count), below);
  static_cast<AppendProgress&>(front) = *this;
  return front;
}

WaiterSlot AppendWaiters::add(AppendWaiter&& waiter) {
  SYNOD_CHECK(waiter.state != AppendWaiter::State::kFree, "A waiter must wait for something.");
  if (unused_from(waiter.id()) < waiter.size()) {
    SYNOD_CHECK(waiter.size() == 1, "Only single appends share an id.");
    (void)isolate(waiter.id());
  }
  size_ += waiter.size();
  payload_bytes_ += waiter.payload_bytes(waiter.size());
  return link(std::move(waiter));
}

AppendRun::Callers AppendWaiters::drop_front(WaiterSlot slot, std::size_t count) {
  AppendWaiter& waiter = slots_[slot];
  SYNOD_CHECK(count > 0 && count <= waiter.size(), "A waiter has the appends that end.");
  if (count == waiter.size()) {
    unlink(slot);
    waiter.terms.retry.reset();
    waiter.last_error.reset();
  }
  size_ -= count;
  payload_bytes_ -= waiter.payload_bytes(count);
  return waiter.drop_front(count);
}

AppendWaiter AppendWaiters::remove(WaiterSlot slot) {
  const AppendWaiter::State state = slots_[slot].state;
  unlink(slot);
  AppendWaiter waiter = std::move(slots_[slot]);
  waiter.state = state;
  size_ -= waiter.size();
  payload_bytes_ -= waiter.payload_bytes(waiter.size());
  return waiter;
}

WaiterSlot AppendWaiters::find(const EntryId& id) const {
  const auto found = index_.lower_bound(id);
  if (found == index_.end() || found->first.origin != id.origin) return kNoWaiter;
  const auto& [last, slot] = *found;
  return last.number - id.number < slots_[slot].size() ? slot : kNoWaiter;
}

std::uint64_t AppendWaiters::unused_from(const EntryId& id) const {
  const auto found = index_.lower_bound(id);
  if (found == index_.end() || found->first.origin != id.origin) {
    return std::numeric_limits<std::uint64_t>::max();
  }
  const std::uint64_t first = found->first.number - (slots_[found->second].size() - 1);
  return first > id.number ? first - id.number : 0;
}

WaiterSlot AppendWaiters::begin_at(const EntryId& id) {
  const WaiterSlot slot = find(id);
  if (slot == kNoWaiter) return slot;
  const std::uint64_t before = id.number - slots_[slot].id().number;
  if (before > 0) split(slot, static_cast<std::size_t>(before));
  return slot;
}

WaiterSlot AppendWaiters::isolate(const EntryId& id) {
  const WaiterSlot slot = begin_at(id);
  return slot != kNoWaiter && slots_[slot].size() > 1 ? split(slot, 1) : slot;
}

WaiterSlot AppendWaiters::split(WaiterSlot slot, std::size_t count) {
  SYNOD_MARK("runner.splits-a-waiting-run");
  return link(slots_[slot].split_off(count));
}

void AppendWaiters::spread(WaiterSlot slot) {
  AppendWaiter run = remove(slot);
  std::vector<WaiterSlot> reused;
  for (; free_ != kNoWaiter && reused.size() < run.size(); free_ = slots_[free_].next)
    reused.push_back(free_);
  std::ranges::sort(reused, std::greater());
  for (const WaiterSlot each : reused) slots_[each].next = std::exchange(free_, each);
  while (run.size() > 1) add(run.split_off(1));
  add(std::move(run));
}

WaiterSlot AppendWaiters::link(AppendWaiter&& waiter) {
  if (free_ == kNoWaiter) {
    free_ = static_cast<WaiterSlot>(slots_.size());
    slots_.emplace_back();
  }
  const WaiterSlot slot = std::exchange(free_, slots_[free_].next);
  const EntryId last = last_id_of(waiter);
  auto head = index_.lower_bound(last);
  if (head == index_.end() || last < head->first) {
    if (!spare_.empty()) spare_.key() = last;
    head = spare_.empty() ? index_.emplace_hint(head, last, kNoWaiter)
                          : index_.insert(head, std::exchange(spare_, {}));
  }
  waiter.next = std::exchange(head->second, slot);
  waiter.generation = slots_[slot].generation;
  slots_[slot] = std::move(waiter);
  return slot;
}

void AppendWaiters::unlink(WaiterSlot slot) {
  AppendWaiter& waiter = slots_[slot];
  const auto head = index_.find(last_id_of(waiter));
  SYNOD_CHECK(head != index_.end(), "A waiter that is removed must be in the index.");
  WaiterSlot* link = &head->second;
  while (*link != slot) link = &slots_[*link].next;
  *link = waiter.next;
  if (head->second == kNoWaiter) spare_ = index_.extract(head);
  waiter.state = AppendWaiter::State::kFree;
  ++waiter.generation;
  waiter.next = std::exchange(free_, slot);
}

}  // namespace synod
