// The clients of one node that wait in a command such as BLPOP. When a key has elements, the client
// that has waited longest for it sends its command again. Other clients may be faster, so it keeps
// its place until it has a reply.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "store/server/backend.hpp"

namespace store {

class Waiters {
 public:
  using Ticket = std::uint64_t;  // Never 0.

  explicit Waiters(Backend& backend) : backend_(backend) {}

  [[nodiscard]] std::size_t size() const { return waiters_.size(); }
  [[nodiscard]] Ticket add(Wait wait, std::function<void()> wake);
  void remove(Ticket ticket);

  // These look at the state soon, and wake the waiters whose turn it is.
  void check(Text key);
  void check(Ticket ticket);
  void check_all();

 private:
  struct Waiter {
    Wait wait;
    std::function<void()> wake;
  };
  void wake_first(const std::string& key, Type type);

  Backend& backend_;
  Ticket last_ticket_ = 0;
  std::map<Ticket, Waiter> waiters_;
  std::map<std::string, std::set<Ticket>, std::less<>> by_key_;
  std::set<std::string> unchecked_;
};

}  // namespace store
