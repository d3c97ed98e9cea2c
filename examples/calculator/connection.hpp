// File: connection.hpp
//
// A client's connection to one node at a time, asked line by line, with deadlines.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/streambuf.hpp>
#include <synod/destinations.hpp>

#include "command_line.hpp"
#include "common/addresses.hpp"

namespace calculator {

using Deadline = std::chrono::steady_clock::time_point;

enum class Whom : std::uint8_t {
  kAnyNode,
  kMember,  // A node that knows that it belongs to the client's cluster.
};

// Blocks, for one thread.
class Connection {
 public:
  explicit Connection(const ClientCommand& command);

  // Sends `line` to one node after the other until one answers, with a line; nothing if none does
  // in time.
  [[nodiscard]] std::optional<std::string> ask(const std::string& line, Whom whom,
                                               Deadline deadline);
  // Whether the last line may have reached a node.
  [[nodiscard]] bool was_sent() const { return was_sent_; }
  // Whether a node may have got the last line, and has not answered it.
  [[nodiscard]] bool was_unanswered() const { return was_unanswered_; }
  [[nodiscard]] std::size_t nodes() const { return nodes_.size(); }
  // The next question goes to the next node first.
  void turn_to_next();

 private:
  [[nodiscard]] bool reaches_member(Deadline deadline);
  [[nodiscard]] std::optional<std::string> ask_node(const std::string& line, Deadline deadline);
  [[nodiscard]] bool connect(Deadline deadline);
  [[nodiscard]] bool run_until(const bool& done, Deadline deadline);
  void close();
  void give_up(const std::string& why);
  void trace(const std::string& verb, const std::string& line) const;

  asio::io_context io_;
  synod::Destinations nodes_;
  examples::ClusterChoice cluster_;
  bool is_verbose_;
  bool is_member_ = false;  // The node that is connected.
  bool was_sent_ = false;
  bool was_unanswered_ = false;
  std::string trouble_;  // Why the last node that was left gave no answer.
  asio::ip::tcp::socket socket_;
  std::string received_;
};

}  // namespace calculator
