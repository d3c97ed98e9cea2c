// File: transit.hpp
//
// A communicator's report that a large message is on its way. The node then neither repeats that
// message nor gives up waiting for its answer.
#pragma once

#include <cstdint>

#include <synod/types.hpp>

namespace synod {

// The kinds of messages that can be large, and that a node repeats or waits for.
enum class Cargo : std::uint8_t {
  kProposal,  // protocol::Propose.
  kCommit,    // A commit that carries its entries.
  kPromise,   // protocol::Promise.
  kFetched,   // protocol::Entries.
  kNote,      // A decoration's message.
};
constexpr Cargo last_of(Cargo /*any*/) { return Cargo::kNote; }  // For the codecs.

// Bytes have just moved on the link with `node`, and a message is among them or waits behind them.
struct Transit {
  NodeId node;                     // The other end.
  bool is_incoming = false;        // The message comes from `node`.
  Cargo cargo = Cargo::kProposal;  // Its kind.
  // For outgoing proposals: the first round of the one that leaves next.
  RoundNum round = {};

  friend bool operator==(const Transit&, const Transit&) = default;
  SYNOD_PRINTED(node, is_incoming, cargo, round);
};

SYNOD_PRINTS_NAMES(Cargo);

}  // namespace synod
