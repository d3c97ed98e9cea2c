// The links between the servers: which are cut, and which messages are on their way.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include <synod/message.hpp>

#include "trace.hpp"

namespace console {

class Links {
 public:
  using Pair = std::pair<synod::NodeId, synod::NodeId>;

  explicit Links(Trace& trace) : trace_(trace) {}

  // In both directions.
  void cut(synod::NodeId a, synod::NodeId b) { cuts_.insert(std::minmax(a, b)); }
  void heal() { cuts_.clear(); }
  [[nodiscard]] const std::set<Pair>& cuts() const { return cuts_; }
  void plug_in(synod::NodeId server) { plugged_in_.insert(server); }
  void unplug(synod::NodeId server) { plugged_in_.erase(server); }

  // Removes the receivers that are down or cut off. TCP would keep their copies for later.
  void depart(synod::NodeId from, synod::Outgoing& outgoing);
  void arrive(synod::NodeId from, synod::NodeId to, const synod::Message& message);
  // Gives up the messages that are still on their way, and returns whether there were any.
  bool write_off();

  [[nodiscard]] std::uint64_t departures() const { return departures_; }
  [[nodiscard]] bool is_idle() const { return under_way_ == 0; }

 private:
  [[nodiscard]] bool launch(Flight flight);

  Trace& trace_;
  std::set<Pair> cuts_;
  std::set<synod::NodeId> plugged_in_;
  std::map<Pair, std::vector<Flight>> flights_;  // By sender and receiver, since write_off().
  std::uint64_t numbers_ = 0;
  std::uint64_t departures_ = 0;
  std::uint64_t under_way_ = 0;
};

}  // namespace console
