// Tells what a leader says now from what the network repeats or delivers late (H15).
#pragma once

#include <cstdint>
#include <optional>

#include <synod/message.hpp>

#include "protocol/leader/leadership.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A message is *recent* if it left the leader after all others of its kind that have arrived. Only
// such a message may extend or end the trust in that leader. A mandate lasts for one process at
// most, so the times in its beats come from one clock.
//
// Each call notes the message. A message of a node that neither leads nor has led last is recent.
class Recency {
 public:
  Recency(const Shared& shared, const Leadership& leadership)
      : shared_(shared), leadership_(leadership) {}

  [[nodiscard]] bool admit(const Speaker& sender, const Beat& beat);
  [[nodiscard]] bool admit(NodeId sender, const Echo& echo);
  [[nodiscard]] bool admit(const Propose& propose);

 private:
  // The latest messages of one mandate.
  struct Latest {
    CoordNum coord;
    Timestamp known_since;
    std::optional<std::uint64_t> beat = {};  // When it left, by the leader's clock.
    std::optional<Timestamp> echo = {};      // When the echoed beat left this node.
    RoundNum proposed_end = {};
  };

  // False if a later mandate is known.
  [[nodiscard]] bool follow(const CoordNum& coord);

  const Shared& shared_;
  const Leadership& leadership_;
  Latest latest_;

  SYNOD_RECORDED(latest_);
};

}  // namespace synod::protocol
