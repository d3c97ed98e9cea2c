#include "store/server/waiters.hpp"

namespace store {

Waiters::Ticket Waiters::add(Wait wait, std::function<void()> wake) {
  ++last_ticket_;
  for (const std::string& key : wait.keys) by_key_[key].insert(last_ticket_);
  waiters_[last_ticket_] = {std::move(wait), std::move(wake)};
  return last_ticket_;
}

void Waiters::remove(Ticket ticket) {
  const auto removed = waiters_.extract(ticket);
  for (const std::string& key : removed.mapped().wait.keys) {
    std::set<Ticket>& queue = by_key_[key];
    queue.erase(ticket);
    if (queue.empty()) by_key_.erase(key);
    check(key);
  }
}

void Waiters::check(Text key) {
  if (!by_key_.contains(key)) return;
  const bool is_asked = !unchecked_.empty();
  unchecked_.emplace(key);
  if (is_asked) return;
  backend_.inspect([this](const Store& store) {
    for (const std::string& each : std::exchange(unchecked_, {})) {
      if (const std::optional<Type> type = store.type_of(each)) wake_first(each, *type);
    }
  });
}

void Waiters::check(Ticket ticket) {
  for (const std::string& key : waiters_.at(ticket).wait.keys) check(key);
}

void Waiters::check_all() {
  unchecked_.clear();  // The last inspect() may have found no state.
  for (const auto& [key, queue] : by_key_) check(key);
}

void Waiters::wake_first(const std::string& key, Type type) {
  const auto queue = by_key_.find(key);
  if (queue == by_key_.end()) return;
  for (const Ticket ticket : queue->second) {
    if (const Waiter& waiter = waiters_.at(ticket); waiter.wait.type == type) return waiter.wake();
  }
}

}  // namespace store
