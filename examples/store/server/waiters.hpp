// The clients of one node that wait in a command such as BLPOP, and when to wake them.
//
// The state serves a waiter that it has queued; that one wakes to claim its reply. Any other waiter
// wakes to send its command again: one that only reads, and all at version 0.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "store/server/backend.hpp"

namespace store {

class Waiters {
 public:
  using Number = std::uint64_t;  // Of a ticket of this process. A lower one has waited longer.

  Waiters(Backend& backend, ProcessId process) : backend_(backend), process_(process) {}

  [[nodiscard]] std::size_t size() const { return waiters_.size(); }
  // Null if there is none.
  [[nodiscard]] const Wait* find(Number number) const;
  // Adds the waiter, or replaces it.
  void put(Number number, Wait wait, std::function<void()> wake);
  void remove(Number number);

  void on_called(Number number);
  void on_changed(std::size_t database, Text key);
  // These look at the state soon, and wake the waiters whose turn it is.
  void check(Number number);
  void check_all();
  void on_loaded();
  // From version 1 on, they would never get an element while the state has queued others.
  void wake_unqueued_pops();

 private:
  struct Waiter {
    Wait wait;
    std::function<void()> wake;
  };
  void look_soon();
  [[nodiscard]] bool is_due(Number number, const Wait& wait, const Store& store) const;
  [[nodiscard]] Number first_in(const std::set<Number>& queue, Type type) const;

  Backend& backend_;
  ProcessId process_;
  std::map<Number, Waiter> waiters_;
  // Those that the state has not queued, by database and key.
  std::array<std::map<std::string, std::set<Number>, std::less<>>, kDatabaseCount> by_key_;
  std::set<Number> unchecked_;
  bool checks_all_ = false;
  bool is_looking_ = false;
};

}  // namespace store
