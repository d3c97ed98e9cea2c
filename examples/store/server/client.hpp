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
  // Its output waits until the state knows what it has done: see Reporter.
  [[nodiscard]] bool awaits_report() const { return awaited_report != 0 && phase == Phase::kOpen; }
  void select(std::size_t number) {
    database = number;
    has_database = true;
  }
  // Call this for each request that gets an error. Many libraries ignore a failed SELECT, and their
  // commands must not reach another application's keys.
  void on_failed(Words words) {
    if (words.size() > 4 && is(words[0], "synod") && is(words[1], "once")) words = words.subspan(4);
    if (is(words[0], "select") &&
        (words.size() != 2 || parse_integer(words[1]) != static_cast<std::int64_t>(database)))
      has_database = false;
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
  bool has_database = true;
  Transaction transaction;
  std::uint64_t ticket = 0;      // Not 0: its place among the Waiters.
  std::uint64_t job_ticket = 0;  // Of its job under way.
  std::uint64_t awaited_report = 0;
  bool is_report_late = false;                         // An earlier report has ended meanwhile.
  std::array<std::set<std::string>, 3> subscriptions;  // For each kind of Topic.

  ByteQueue input, output;
  std::size_t subscription_bytes = 0;
  std::size_t job_bytes = 0;
  std::size_t link_bytes = 0;
  std::size_t counted_bytes = 0;  // Its part of Clients::held().
};

}  // namespace store
