// Joins the pages in which long promises come.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/message.hpp>

#include "protocol/paxos/phase1.hpp"

namespace synod::protocol {

class Outbox;

// Passes each page on to phase 1 at once, and tells it when an acceptor's promise is whole.
class PromiseJoiner {
 public:
  enum class Added : std::uint8_t {
    kNothing,        // The page is not new, or is impossible.
    kPart,           // Other pages of this promise are still missing.
    kWhole,          // The page completes its promise.
    kContradiction,  // It reports another entry than an earlier page for one round and ballot.
  };
  // Requires: the page has the ballot of `phase1`.
  Added add(paxos::Phase1& phase1, NodeId from, Incarnation incarnation, const Promise& page);
  // The first missing page of that acceptor's promise; empty if the promise is whole.
  [[nodiscard]] std::optional<std::uint32_t> missing_page_of(NodeId id) const;
  // Sends `prepare` to these acceptors once the records so far are durable. It asks each of them
  // only for the pages that are missing.
  void ask(std::vector<NodeId> acceptors, const Prepare& prepare, Outbox& outbox) const;

 private:
  // The latest answer of one acceptor.
  struct Answer {
    NodeId from;
    std::uint32_t telling = 0;  // As Promise::telling.
    std::vector<bool> pages_seen = {};
    std::size_t pages_missing = 1;
  };

  std::vector<Answer> answers_;

  SYNOD_RECORDED(answers_);
};

}  // namespace synod::protocol
