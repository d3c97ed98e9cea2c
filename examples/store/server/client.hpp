// What a node knows about one connected client. Nothing of it is replicated.
#pragma once

#include <array>
#include <chrono>
#include <set>
#include <string>

#include "store/server/byte_queue.hpp"
#include "store/server/transaction.hpp"

namespace store {

// Each includes those before it.
enum class Rights : std::uint8_t { kNone, kRead, kWrite, kAdmin };

// The client's socket.
class Link {
 public:
  virtual ~Link() = default;
  // Sends the client's output, and reads on or closes, as the conversation wants.
  virtual void update() = 0;
  // The same, but after the caller has returned.
  virtual void update_soon() = 0;
  // Replaces the time until Conversation::on_alarm(). 0: never.
  virtual void set_alarm(std::int64_t milliseconds) = 0;
};

struct Client {
  enum class Phase : std::uint8_t {
    kOpen,
    kEnding,   // The link closes when the output is sent.
    kDropped,  // The link closes at once.
  };

  explicit Client(Link& its_link) : link(its_link) {}
  [[nodiscard]] Reply reply() { return {output.back(), protocol}; }
  [[nodiscard]] bool is_subscribed() const { return subscription_bytes > 0; }
  [[nodiscard]] bool only_listens() const {
    return is_subscribed() && protocol == Protocol::kResp2;
  }
  [[nodiscard]] std::size_t held() const {
    return input.held() + output.held() + transaction.held() + subscription_bytes + job_bytes +
           link_bytes;
  }

  Link& link;
  std::uint64_t id = 0;
  std::string address, name, library, library_version;
  std::string local_address;  // Where it has reached this node.
  std::chrono::steady_clock::time_point connected, last_input;
  Text last_command = "NULL";

  std::string certified_user;  // Empty without a certificate.
  std::string user;
  Rights rights = Rights::kNone;

  Phase phase = Phase::kOpen;
  Protocol protocol = Protocol::kResp2;
  bool allows_stale = false;
  std::size_t database = 0;
  Transaction transaction;
  std::uint64_t ticket = 0;                            // Not 0: its place among the Waiters.
  std::array<std::set<std::string>, 3> subscriptions;  // For each kind of Topic.

  ByteQueue input, output;
  std::size_t subscription_bytes = 0;
  std::size_t job_bytes = 0;
  std::size_t link_bytes = 0;
  std::size_t counted_bytes = 0;  // Its part of Clients::held().
};

}  // namespace store
