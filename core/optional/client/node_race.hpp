// Compares a client's node with the others, to find one that is clearly faster.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/node_probe.hpp"

namespace synod::client_detail {

// One other node after the other challenges the client's node, in *heats*: both get a question at
// the same time. The challenger wins a heat if the other takes more than twice as long. So a heat
// never waits for a slow answer, and ends while the client's own request to that node is open.
// Everything happens on the strand. It has no timer: the owner calls look() regularly.
class NodeRace {
 public:
  struct Node {
    std::string address;
    Destinations::Endpoint endpoint;
  };

  // `current` is the endpoint of the client's node. It uses `options` while it lives.
  NodeRace(const ClientOptions& options, Strand strand, ClusterId cluster,
           std::vector<std::string> addresses, const Destinations::Endpoint& current);
  ~NodeRace();
  NodeRace(const NodeRace&) = delete;
  NodeRace& operator=(const NodeRace&) = delete;

  // Returns the faster node, if one has won. Requires: !is_over().
  [[nodiscard]] std::optional<Node> look(Timestamp now);
  // The client is idle, so the race must keep no executor busy. That spoils an open heat.
  void rest(Timestamp now);
  [[nodiscard]] bool is_over() const { return is_over_; }

 private:
  struct Score {
    int wins = 0;
    int losses = 0;
    int spoilt = 0;
  };

  void call_challenger();
  void dismiss_challenger();
  // Ends the open heat, if it is decided.
  void judge(Timestamp now);

  const ClientOptions& options_;
  Strand strand_;
  ClusterId cluster_;
  std::vector<std::string> addresses_;
  Destinations nodes_{addresses_};
  Destinations::Endpoint current_;
  std::shared_ptr<NodeProbe> defender_;
  std::shared_ptr<NodeProbe> challenger_;  // Null between two of them.
  Node challenging_;
  Score score_;
  std::optional<Timestamp> asked_at_;  // Empty between heats.
  Timestamp next_heat_at_;
  bool is_over_ = false;
};

}  // namespace synod::client_detail
