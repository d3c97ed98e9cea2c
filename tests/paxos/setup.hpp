// The size and the features of one search, and the names of its nodes, ballots and entries.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string_view>
#include <vector>

#include <synod/entry.hpp>
#include <synod/message.hpp>

#include "protocol/paxos/ballot.hpp"
#include "protocol/shared/electorates.hpp"

namespace synod::paxos_search {

namespace paxos = protocol::paxos;
using paxos::Ballot;
using protocol::Acceptance;
using protocol::Promise;

inline constexpr std::size_t kAcceptorsMax = 4;
inline constexpr std::size_t kBallotsMax = 3;
inline constexpr std::size_t kRoundsMax = 2;
inline constexpr std::size_t kLivesMax = 3;

// Nodes have letters for names, and the acceptors are A, B, C and D. A *life* is the number of
// times that a node has lost records, and each life has its own incarnation of the same journal.
constexpr NodeId node_of(char name) { return NodeId(name); }
constexpr char name_of(std::size_t acceptor) { return static_cast<char>('A' + acceptor); }
constexpr Incarnation incarnation_of(char name, std::size_t life) {
  return Incarnation(node_of(name).value() << 32 | life);
}
constexpr std::size_t life_of(Incarnation incarnation) { return incarnation.value() & 0xff; }
constexpr Ballot ballot_of(std::uint64_t counter, char proposer, std::size_t life = 0) {
  return {counter, node_of(proposer), incarnation_of(proposer, life)};
}

// The search counts rounds from 0, as it does ballots and acceptors. The rules count them from 1.
constexpr RoundNum round_at(std::size_t place) { return RoundNum(place + 1); }
constexpr std::size_t place_of(RoundNum round) { return round.value() - 1; }

// An entry is a small number, and 0 is none. Each ballot has its own entry for each round, which it
// proposes if it is free to. Rules that only compare entries cannot do worse with equal ones.
using EntryNumber = std::uint8_t;
using Entries = std::array<EntryNumber, kRoundsMax>;
constexpr EntryNumber own_entry(std::size_t ballot, std::size_t round) {
  return static_cast<EntryNumber>(1 + round * kBallotsMax + ballot);
}
constexpr std::size_t owner_of(EntryNumber entry) { return (entry - 1U) % kBallotsMax; }
inline EntryNumber number_of(const Entry& entry) {
  return static_cast<EntryNumber>(entry.id.number);
}
// One past the last round that has an entry.
[[nodiscard]] std::size_t end_of(const Entries& entries);
// The rounds [first, end) of `entries`.
[[nodiscard]] PlacedRun run_of(const Ballot& ballot, const Entries& entries, std::size_t first,
                               std::size_t end);

// The electorate of one round.
struct Voters {
  std::string_view names = "ABC";
  std::size_t phase1 = 2;
  std::size_t phase2 = 2;
  std::size_t life_of_a = 0;  // The life of A whose votes are sure.

  [[nodiscard]] bool has(std::size_t acceptor) const {
    return names.find(name_of(acceptor)) != std::string_view::npos;
  }
  friend bool operator==(const Voters&, const Voters&) = default;
};

// A duty that the code around the rules neglects on purpose. The search must then find a fault.
enum class Breach : std::uint8_t {
  kNone,
  kPromisesBeforeRecord,
  kAcceptsBeforeRecord,
  kKeepsIncarnationAfterLoss,
  kSpeaksForSettledRounds,
  kSettlingForgetsLaterRounds,
  kProposesUncovered,
  kIgnoresBoundEntry,
};

// Something that must happen in a search, or else its success would mean little.
enum class Sight : std::uint8_t {
  kEveryRoundChosen,
  kEntryProposedAgain,
  kHoleBelowChoice,
  kChoicesOfTwoBallots,
  kRunSplits,
  kPartialPromise,
  kLatePromiseBinds,
  kLeadStartsHigher,
  kUnsureVoteInQuorum,
  kRoundFoundFree,
};
using Sights = std::set<Sight>;

struct Setup {
  std::string_view name = {};
  std::vector<Ballot> ballots = {};  // In ascending order.
  std::vector<Voters> rounds = {};
  std::size_t settled_max = 0;  // An acceptor may settle this many rounds, once they are chosen.
  std::size_t losses = 0;       // How often A may lose records.
  bool has_pages = false;       // A promise comes in two pages.
  bool has_reads = false;       // Phase1::finds_free() is checked.
  bool has_listener = false;    // paxos::Listener is checked.
  Breach breach = Breach::kNone;
  Sights sights = {};      // Besides the first two, which every search needs.
  std::size_t states = 0;  // The number that the search must find, so that no loss goes unnoticed.

  [[nodiscard]] std::size_t acceptors() const;
};

// The searches that run with the quick tests, those that take longer, and those that must fail.
[[nodiscard]] std::vector<Setup> small_setups();
[[nodiscard]] std::vector<Setup> large_setups();
[[nodiscard]] std::vector<Setup> broken_setups();

// A setup with the real electorates of its rounds.
class Instance : public Setup {
 public:
  explicit Instance(const Setup& setup);

  // Rounds with the same voters have the same object.
  [[nodiscard]] const protocol::ElectoratePtr& electorate(RoundNum round) const {
    return electorates_.at(round);
  }
  [[nodiscard]] const protocol::Electorates& electorates() const { return electorates_; }

 private:
  protocol::Electorates electorates_;
};

}  // namespace synod::paxos_search
