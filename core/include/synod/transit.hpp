// File: transit.hpp
//
// A communicator's report that a large message is on its way. The node then neither repeats that
// message nor gives up waiting for its answer.
//
// With a communicator that keeps all messages in order, votes wait behind the transfer of a
// snapshot. If the cluster needs the vote of the node that catches up, each message must then cross
// the link within Tuning::quorum_timeout minus one round trip. On a link that is too slow for that,
// lower Limits::snapshot_chunk_bytes, and Limits::batch_bytes_max plus the largest entry. If the
// node forwards bursts of appends, also lower Delegation::Options::window_bytes_max.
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
