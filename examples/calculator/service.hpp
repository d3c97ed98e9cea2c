// File: service.hpp
//
// A node with the calculator on it, and how it answers what clients ask.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <synod/admin_port.hpp>
#include <synod/client_port.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/node.hpp>

#include "answers.hpp"
#include "calculator.hpp"
#include "lines.hpp"

namespace calculator {

struct ServiceOptions {
  synod::NodeOptions node;
  synod::CommunicatorFactory communicator;
  synod::StorageFactory storage;
  std::string admin;    // The path of the admin port; empty: none.
  std::string monitor;  // Its address; empty: none.
  synod::ClientPortOptions clients;
  synod::DecorationList decorations;
};

// Runs on one thread, which runs `io`; everything is called there.
class Service {
 public:
  // `log` is given lines for a person, without their ends, for as long as the io_context runs.
  Service(asio::io_context& io, ServiceOptions options, std::function<void(std::string)> log);

  [[nodiscard]] asio::awaitable<absl::Status> start();
  [[nodiscard]] asio::awaitable<absl::Status> shut_down();
  // Ok after a shutting down, else why the node stopped by itself.
  [[nodiscard]] asio::awaitable<absl::Status> wait_stopped();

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
  void decorate(synod::DecorationList decorations);
  void observe();
  void on(const synod::Event& event);
  void report(const synod::StandingChanged& change);
  void report_participation();

  std::function<void(std::string)> log_;
  synod::Node<Calculator> node_;
  synod::ClientPort clients_;
  synod::AdminPort admin_;
  std::string admin_path_;
  std::string monitor_address_;
  std::chrono::steady_clock::time_point hide_lags_until_;
  std::uint64_t applied_operations_ = 0;
  bool hides_lag_ = false;
  bool is_outsider_ = false;  // It gets no beats, so it seems to lose its leader all the time.
  bool has_leases_ = false;
};

}  // namespace calculator
