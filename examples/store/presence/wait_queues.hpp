// The clients of all nodes that wait in a command such as BLPOP, in the order of their arrival.
#pragma once

#include <map>
#include <optional>

#include "store/batch.hpp"
#include "store/keys/databases.hpp"

namespace store {

// What a blocking command has popped: enough to put it back.
struct Taken {
  std::string key = {};
  Type type = Type::kList;
  bool is_front = true;
  Time expires = kNoExpiry;  // Of the key.
  std::vector<std::pair<std::string, double>> elements =
      {};                 // With their scores, in the order of the pops.
  bool is_moved = false;  // BLMOVE has pushed the element to `target`.
  std::string target = {};
  bool is_target_front = true;

  void serialize(auto& archive) {
    archive(key, type, is_front, expires, elements, is_moved, target, is_target_front);
  }
};

struct Waiter {
  enum class Phase : std::uint8_t {
    kQueued,
    kServed,   // Its command has run. No client has seen the reply.
    kClaimed,  // Its client may have the reply.
  };

  std::uint8_t database = 0;
  std::vector<std::string> keys = {};
  Type type = Type::kList;
  std::string request = {};
  Protocol protocol = Protocol::kResp2;
  Phase phase = Phase::kQueued;
  std::uint64_t place = 0;  // In the order of arrival; once it is served, in the order of service.
  std::string reply = {};
  Taken taken = {};

  void serialize(auto& archive) {
    archive(database, keys, type, request, protocol, phase, place, reply, taken);
  }
};

class WaitQueues {
 public:
  // Those who want the same type stand together.
  using Queue = std::map<std::pair<Type, std::uint64_t>, Ticket>;
  using ByKey = std::map<std::string, Queue, std::less<>>;

  [[nodiscard]] const std::map<Ticket, Waiter>& all() const { return waiters_; }
  [[nodiscard]] const ByKey& in(std::size_t database) const { return queues_.at(database); }
  // Null if there is none.
  [[nodiscard]] const Waiter* find(Ticket ticket) const;
  // Of the replies and elements that are set aside.
  [[nodiscard]] std::uint64_t held() const { return held_; }

  // Requires: no waiter has the ticket.
  void add(Ticket ticket, Waiter waiter);
  // These require a waiter with the ticket.
  void serve(Ticket ticket, std::string reply, Taken taken);
  [[nodiscard]] std::string claim(Ticket ticket);
  Waiter remove(Ticket ticket);

  // What is set aside shares the fate of its database's keys.
  void on_cleared(std::size_t database);
  void on_swapped(std::size_t first, std::size_t second);

  void serialize(auto& archive) {
    archive(waiters_, last_place_, held_);
    for (ByKey& each : queues_) archive(each);
  }

 private:
  void leave_queues(const Waiter& waiter);

  std::map<Ticket, Waiter> waiters_;
  std::array<ByKey, kDatabaseCount> queues_;
  std::uint64_t last_place_ = 0;
  std::uint64_t held_ = 0;
};

}  // namespace store
