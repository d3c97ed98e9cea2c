// The rounds that a leader has proposed and not applied yet, with the votes for them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include <synod/append.hpp>
#include <synod/detail/check.hpp>
#include <synod/detail/recorded.hpp>
#include <synod/entry.hpp>

#include "base/fifo.hpp"
#include "protocol/shared/electorate.hpp"

namespace synod::protocol {

// Why a round has its entry.
struct Provenance {
  bool is_appended_here = false;
  bool is_bound = false;     // An earlier leader may have settled the round.
  NodeId tell_at_once = {};  // This node gets the commit without delay; 0: none.

  friend bool operator==(const Provenance&, const Provenance&) = default;
};

// When a flight was last reported on its way to an acceptor.
struct Move {
  NodeId to;
  Timestamp at;
};

// A run whose rounds all have the same votes.
struct Flight {
  PlacedRun run;
  ElectoratePtr electorate;
  Provenance provenance;
  Timestamp sent_at;   // For the first time.
  Timestamp asked_at;  // For the last time.
  Votes accepted = {};
  AcceptorSet refused = 0;   // They promised a higher number.
  AcceptorSet rejected = 0;  // Their voters said no.
  std::vector<Refusal> rejections = {};
  bool is_chosen = false;
  AcceptorSet repeated = 0;      // They were sent a copy.
  std::vector<Move> moves = {};  // At most one for each acceptor.
};

// Acceptors nearly always answer for a whole batch, so the leader counts once for each batch. An
// answer for a part of a flight splits it. Invariant: flights are ordered, disjoint and not empty.
class Flights {
 public:
  struct Stretch {
    Flight* from;
    Flight* to;
    [[nodiscard]] auto begin() const { return from; }
    [[nodiscard]] auto end() const { return to; }
  };

  [[nodiscard]] auto begin() { return flights_.begin(); }
  [[nodiscard]] auto end() { return flights_.end(); }
  [[nodiscard]] auto begin() const { return flights_.begin(); }
  [[nodiscard]] auto end() const { return flights_.end(); }
  [[nodiscard]] std::size_t rounds() const { return rounds_; }

  void add(Flight&& flight) {
    SYNOD_CHECK(flights_.empty() || flights_.back().run.end() <= flight.run.first,
                "a second entry for a round under one mandate");
    rounds_ += flight.run.entries.size();
    flights_.push_back(std::move(flight));
  }

  // The first flight that has `round` or a later one; null if there is none.
  [[nodiscard]] const Flight* from(RoundNum round) const {
    const Flight* const found = begin() + place_of(round);
    return found == end() ? nullptr : found;
  }

  [[nodiscard]] bool has_none_below(RoundNum end) const {
    return flights_.empty() || flights_.front().run.first >= end;
  }
  // The flights of exactly the rounds [first, end). Earlier references to flights become invalid.
  [[nodiscard]] Stretch split_out(RoundNum first, RoundNum end) {
    const std::ptrdiff_t lower = split_at(first);
    const std::ptrdiff_t upper = split_at(std::max(first, end));
    return {begin() + lower, begin() + upper};
  }

  void drop_below(RoundNum round) {
    for (std::ptrdiff_t left = split_at(round); left > 0; --left) {
      rounds_ -= flights_.front().run.entries.size();
      flights_.pop_front();
    }
  }

 private:
  [[nodiscard]] std::ptrdiff_t place_of(RoundNum round) const {
    const auto is_below = [round](const Flight& flight) { return flight.run.end() <= round; };
    // Most answers are for the oldest flight.
    if (flights_.empty() || !is_below(flights_.front())) return 0;
    return std::partition_point(begin(), end(), is_below) - begin();
  }

  // Returns the number of flights below `round`.
  std::ptrdiff_t split_at(RoundNum round) {
    const std::ptrdiff_t place = place_of(round);
    Flight* const found = begin() + place;
    if (found == end() || found->run.first >= round) return place;
    split(*found, round);
    return place + 1;
  }
  [[gnu::noinline]] void split(Flight& flight, RoundNum round) {
    Flight lower = flight;
    lower.run = flight.run.part(flight.run.first, round);
    flight.run = flight.run.part(round, flight.run.end());
    flights_.insert(static_cast<std::size_t>(&flight - begin()), std::move(lower));
  }

  Fifo<Flight> flights_;
  std::size_t rounds_ = 0;

  SYNOD_RECORDED(flights_, rounds_);
};

}  // namespace synod::protocol
