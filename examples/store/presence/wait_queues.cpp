#include "store/presence/wait_queues.hpp"

namespace store {
namespace {

std::uint64_t bytes_of(const Taken& taken) {
  std::uint64_t bytes = 0;
  for (const auto& [element, score] : taken.elements) bytes += 40 + element.size();
  return bytes;
}

}  // namespace

const Waiter* WaitQueues::find(Ticket ticket) const {
  const auto found = waiters_.find(ticket);
  return found == waiters_.end() ? nullptr : &found->second;
}

void WaitQueues::add(Ticket ticket, Waiter waiter) {
  waiter.place = ++last_place_;
  for (const std::string& key : waiter.keys)
    queues_.at(waiter.database)[key][{waiter.type, waiter.place}] = ticket;
  waiters_.emplace(ticket, std::move(waiter));
}

void WaitQueues::serve(Ticket ticket, std::string reply, Taken taken) {
  Waiter& waiter = waiters_.at(ticket);
  leave_queues(waiter);
  held_ += reply.size() + bytes_of(taken);
  waiter = {.database = waiter.database,
            .phase = Waiter::Phase::kServed,
            .place = ++last_place_,
            .reply = std::move(reply),
            .taken = std::move(taken)};
}

std::string WaitQueues::claim(Ticket ticket) {
  Waiter& waiter = waiters_.at(ticket);
  waiter.phase = Waiter::Phase::kClaimed;
  held_ -= waiter.reply.size();
  return std::exchange(waiter.reply, {});
}

Waiter WaitQueues::remove(Ticket ticket) {
  Waiter waiter = std::move(waiters_.at(ticket));
  waiters_.erase(ticket);
  leave_queues(waiter);
  held_ -= waiter.reply.size() + bytes_of(waiter.taken);
  return waiter;
}

void WaitQueues::on_cleared(std::size_t database) {
  for (auto& [ticket, waiter] : waiters_) {
    if (waiter.database == database) held_ -= bytes_of(std::exchange(waiter.taken, {}));
  }
}

void WaitQueues::on_swapped(std::size_t first, std::size_t second) {
  for (auto& [ticket, waiter] : waiters_) {
    if (waiter.phase == Waiter::Phase::kQueued) continue;
    if (waiter.database == first || waiter.database == second)
      waiter.database = static_cast<std::uint8_t>(first + second - waiter.database);
  }
}

void WaitQueues::leave_queues(const Waiter& waiter) {
  ByKey& queues = queues_.at(waiter.database);
  for (const std::string& key : waiter.keys) {
    Queue& queue = queues[key];
    queue.erase({waiter.type, waiter.place});
    if (queue.empty()) queues.erase(key);
  }
}

}  // namespace store
