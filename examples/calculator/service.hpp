// File: service.hpp
//
// How a node with the calculator on it answers what clients ask, and what it logs.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include <asio/awaitable.hpp>
#include <synod/client_port.hpp>
#include <synod/node.hpp>

#include "answers.hpp"
#include "calculator.hpp"
#include "lines.hpp"

namespace calculator {

struct ServiceOptions {
  synod::ClientPortOptions clients = {};
  std::vector<std::string> decorations = {};  // The names of those that the node has.
  synod::NodeId id = {};
};

// Everything is called on the one thread that runs the node.
class Service {
 public:
  // Requires: the node has not started, and reports no event after the service is destroyed.
  Service(synod::Node<Calculator>& node, const ServiceOptions& options);

  // Calls `done` with the node's status, and the number of operations that this process applied.
  void look(std::function<void(const synod::NodeStatus&, std::uint64_t)> done);

  // Answers a line of a client's; the answer has no end of line.
  [[nodiscard]] asio::awaitable<std::string> answer(std::string line);
  // The port for each synod::Client.
  [[nodiscard]] synod::ClientPort& clients() { return clients_; }

 private:
  [[nodiscard]] asio::awaitable<std::string> answer(const Calculation& calculation);
  [[nodiscard]] asio::awaitable<std::string> answer(const Value& value);
  [[nodiscard]] asio::awaitable<std::string> answer(const Session& session);
  [[nodiscard]] asio::awaitable<std::string> answer(const End& end);
  [[nodiscard]] asio::awaitable<std::string> answer(const Status& status);
  void on(const synod::Event& event);
  void report(const synod::StandingChanged& change);
  void report_participation(const synod::Event& event);
  // Logs the record of `event` in the calculator's own words.
  void log(const synod::Event& event, std::string text) const;

  synod::NodeId id_;
  synod::Node<Calculator>& node_;
  synod::ClientPort clients_;
  std::chrono::steady_clock::time_point hide_lags_until_;
  std::uint64_t applied_operations_ = 0;
  bool hides_lag_ = false;
  bool is_outsider_ = false;  // It gets no beats, so it seems to lose its leader all the time.
  bool has_leases_ = false;
};

}  // namespace calculator
