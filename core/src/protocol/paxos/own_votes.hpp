// This node's votes for itself. They count once their records are durable (I6).
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>

#include <synod/message.hpp>

#include "base/fifo.hpp"
#include "protocol/paxos/acceptor.hpp"
#include "protocol/paxos/proposer.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/violations.hpp"

namespace synod::protocol {

class OwnVotes {
 public:
  using Vote = std::variant<Promise, Acceptance>;

  OwnVotes(Shared& shared, Acceptor& acceptor, Proposer& proposer, Violations& violations)
      : shared_(shared), acceptor_(acceptor), proposer_(proposer), violations_(violations) {}

  // The own acceptor votes on `batch` like any other; no-ops replace the entries that it refuses.
  // Returns its promise if that outranks the mandate: the leader must resign then.
  [[nodiscard]] std::optional<CoordNum> vote_on(Proposer::Batch& batch);
  // Keeps a vote until the records of this turn are durable.
  void hold(Vote&& vote) { held_.push_back({shared_.outbox.sequence(), std::move(vote)}); }
  // The oldest vote, if it counts when the records up to `sequence` are durable.
  [[nodiscard]] std::optional<Vote> take_durable(std::uint64_t sequence);

 private:
  struct Held {
    std::uint64_t sequence;
    Vote vote;
  };

  Shared& shared_;
  Acceptor& acceptor_;
  Proposer& proposer_;
  Violations& violations_;
  Fifo<Held> held_;

  SYNOD_RECORDED(held_);
};

}  // namespace synod::protocol
