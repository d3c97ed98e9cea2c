// The state of a whole cluster.
//
// A message that was sent stays for ever, and its receiver may read it at any time, again and
// again, or never. That gives every order, repetition and loss. A Prepare is not even stored,
// because it tells nothing: an acceptor may act as if it had one at any time.
#pragma once

#include <array>
#include <cstdint>
#include <unordered_map>

#include "fingerprint.hpp"
#include "setup.hpp"

namespace synod::paxos_search {

struct State {
  std::array<Id, kAcceptorsMax> acceptors = {};    // The History of each.
  std::array<Entries, kBallotsMax> proposed = {};  // What each ballot has proposed.

  friend bool operator==(const State&, const State&) = default;
};

// A set of votes in one round, with one bit for each pair of a ballot and an entry.
using VoteSet = std::uint32_t;
inline constexpr EntryNumber kEntriesEnd = 8;
constexpr VoteSet vote_for(std::size_t ballot, EntryNumber entry) {
  return VoteSet{1} << (ballot * kEntriesEnd + entry);
}
constexpr VoteSet votes_at(std::size_t ballot) { return VoteSet{0xff} << ballot * kEntriesEnd; }
using RoundVotes = std::array<VoteSet, kRoundsMax>;

// The state of one acceptor's node, and all that it has sent. It does not name the acceptor.
struct History {
  Id node = 0;
  std::size_t life = 0;
  std::array<Id, kBallotsMax> promises = {};        // For each ballot, a set of pages. 0 is empty.
  std::array<RoundVotes, kLivesMax> accepted = {};  // Every acceptance that each life has cast.
};
using Histories = std::array<const History*, kAcceptorsMax>;

// Everything on which a remembered result depends.
using Key = std::array<std::uint32_t, kAcceptorsMax + 2>;

constexpr std::uint32_t packed(const Entries& entries) { return entries[0] << 4U | entries[1]; }
constexpr std::uint32_t packed(const std::array<Entries, kBallotsMax>& proposed) {
  return packed(proposed[0]) << 16U | packed(proposed[1]) << 8U | packed(proposed[2]);
}

struct KeyHash {
  std::size_t operator()(const Key& key) const {
    std::uint64_t hash = 0;
    for (const std::uint32_t part : key) {
      hash = (hash ^ part) * 0x9e3779b97f4a7c15;
      hash ^= hash >> 29;
    }
    return hash;
  }
};

template <class Value>
using Memo = std::unordered_map<Key, Value, KeyHash>;

}  // namespace synod::paxos_search
