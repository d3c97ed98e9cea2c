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
  kProposal,
  kCommit,
  kPromise,
  kFetched,  // protocol::Entries.
  kNote,
};
constexpr Cargo last_of(Cargo /*any*/) { return Cargo::kNote; }

// Bytes have just moved on the link with `node`, and a message is among them or waits behind them.
struct Transit {
  NodeId node;
  bool is_incoming = false;
  Cargo cargo = Cargo::kProposal;
  // For outgoing proposals: the first round of the one that leaves next.
  RoundNum round = {};

  friend bool operator==(const Transit&, const Transit&) = default;
};

}  // namespace synod
