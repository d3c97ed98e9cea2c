// Counts what the nodes of one process send and receive.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include <synod/tracer.hpp>

namespace examples {

class Counters {
 public:
  struct OfType {
    std::uint64_t sent = 0;  // A message to several nodes counts once.
    std::uint64_t received = 0;
    std::uint64_t repeated = 0;  // Among those sent.
    std::uint64_t lost = 0;      // By injected faults. These do not count as received.
  };

  // Counts a prepare, promise, propose or acceptance as repeated if the node has sent one with the
  // same coordination number for this round or a later one; a fetch, if it asks for the same round.
  void count(const synod::Traffic& traffic);
  void count_loss(const synod::Message& message) { ++counts_of(message).lost; }
  // For a program's own messages.
  void count_repeat(const std::string& type) { ++types_[type].repeated; }

  // By synod::type_of().
  [[nodiscard]] const std::map<std::string, OfType>& types() const { return types_; }

 private:
  using Place = std::tuple<synod::CoordNum, synod::RoundNum, std::uint32_t>;  // And the page.

  [[nodiscard]] OfType& counts_of(const synod::Message& message);
  [[nodiscard]] bool is_repeat(const synod::Traffic& traffic);

  std::map<std::string, OfType> types_;
  std::map<std::pair<synod::NodeId, std::size_t>, Place> furthest_;  // By sender and kind.
};

}  // namespace examples
