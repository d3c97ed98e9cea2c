// The harness's connections, one for each server. They write what they see into the history.
#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <asio/io_context.hpp>

#include "chat/connection.hpp"
#include "chat/harness/history.hpp"

namespace chat {

// A connection sends one put at a time, which keeps their order. It repeats the put until its
// server answers, also across a crash of that server. No call blocks: the requests move while `io`
// runs.
class Clients {
 public:
  Clients(asio::io_context& io, History& history, synod::Duration timeout, bool is_traced)
      : io_(io), history_(history), timeout_(timeout), is_traced_(is_traced) {}

  // Reuses an existing connection to this address.
  void connect(ServerId id, const Address& address);
  // Abandons the puts that wait.
  void disconnect(ServerId id) { lanes_.erase(id); }
  // These two take the index of a record in the history, and complete that record.
  void put(std::size_t index);
  void get(std::size_t index, const Address& address, synod::Duration timeout);

  [[nodiscard]] std::size_t puts_waiting(ServerId id) const;
  [[nodiscard]] bool is_getting() const { return gets_ > 0; }
  // The error of the last failed request at this server.
  [[nodiscard]] const std::string& error(ServerId id) { return errors_[id]; }
  // Names the first put that a server answered with an error; empty if there is none.
  [[nodiscard]] const std::string& refusal() const { return refusal_; }
  // On the clock of the history.
  [[nodiscard]] std::chrono::nanoseconds now() const {
    return std::chrono::steady_clock::now() - began_;
  }

 private:
  struct Lane {
    std::uint64_t port = 0;
    std::shared_ptr<Connection> connection;
    std::deque<std::size_t> puts;  // The first one is under way.
  };

  [[nodiscard]] std::shared_ptr<Connection> open(ServerId id, const Address& address) const;
  void send(Lane& lane);
  void on_put(std::size_t index, const absl::StatusOr<std::uint64_t>& slot);

  asio::io_context& io_;
  History& history_;
  synod::Duration timeout_;
  bool is_traced_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  std::map<ServerId, Lane> lanes_;
  std::map<ServerId, std::string> errors_;
  std::string refusal_;
  std::size_t gets_ = 0;
};

}  // namespace chat
