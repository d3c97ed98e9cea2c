#include "store/server/waiters.hpp"

namespace store {

const Wait* Waiters::find(Number number) const {
  const auto found = waiters_.find(number);
  return found == waiters_.end() ? nullptr : &found->second.wait;
}

void Waiters::put(Number number, Wait wait, std::function<void()> wake) {
  if (waiters_.contains(number)) remove(number);
  if (!wait.is_queued) {
    for (const std::string& key : wait.keys) by_key_[wait.database][key].insert(number);
  }
  waiters_[number] = {std::move(wait), std::move(wake)};
  check(number);  // A later entry may have changed a key already.
}

void Waiters::remove(Number number) {
  const Wait wait = std::move(waiters_.extract(number).mapped().wait);
  if (wait.is_queued) return;
  auto& queues = by_key_[wait.database];
  for (const std::string& key : wait.keys) {
    std::set<Number>& queue = queues[key];
    queue.erase(number);
    if (is_popped(wait.type)) check(first_in(queue, wait.type));  // Elements may be left.
    if (queue.empty()) queues.erase(key);
  }
}

void Waiters::on_called(Number number) {
  if (const auto found = waiters_.find(number); found != waiters_.end()) found->second.wake();
}

void Waiters::on_changed(std::size_t database, Text key) {
  const auto queue = by_key_[database].find(key);
  if (queue == by_key_[database].end()) return;
  for (const Number number : queue->second) check(number);
}

void Waiters::check(Number number) {
  if (number == 0) return;
  unchecked_.insert(number);
  look_soon();
}

void Waiters::check_all() {
  if (waiters_.empty() || checks_all_) return;
  checks_all_ = true;
  look_soon();
}

void Waiters::on_loaded() {
  is_looking_ = checks_all_ = false;  // The last inspect() may have found no state.
  check_all();
}

void Waiters::wake_unqueued_pops() {
  for (const auto& [number, waiter] : waiters_) {
    if (!waiter.wait.is_queued && is_popped(waiter.wait.type)) waiter.wake();
  }
}

void Waiters::look_soon() {
  if (std::exchange(is_looking_, true)) return;
  backend_.inspect([this](const Store& store) {
    is_looking_ = false;
    if (std::exchange(checks_all_, false)) {
      for (const auto& [number, waiter] : waiters_) unchecked_.insert(number);
    }
    for (const Number number : std::exchange(unchecked_, {})) {
      const Wait* wait = find(number);
      if (wait != nullptr && is_due(number, *wait, store)) on_called(number);
    }
  });
}

bool Waiters::is_due(Number number, const Wait& wait, const Store& store) const {
  if (wait.is_queued) {
    const store::Waiter* waiter = store.presence().waiters.find({process_, number});
    return waiter == nullptr || waiter->phase != store::Waiter::Phase::kQueued;
  }
  if (!is_popped(wait.type)) {
    return std::ranges::any_of(
        wait.watches, [&](const Watch& watch) { return store.has_changed(wait.database, watch); });
  }
  return std::ranges::any_of(wait.keys, [&](const std::string& key) {
    return first_in(by_key_[wait.database].find(key)->second, wait.type) == number &&
           store.type_of(wait.database, key) == wait.type;
  });
}

// 0 if there is none.
Waiters::Number Waiters::first_in(const std::set<Number>& queue, Type type) const {
  const auto first =
      std::ranges::find(queue, type, [this](Number each) { return find(each)->type; });
  return first == queue.end() ? 0 : *first;
}

}  // namespace store
