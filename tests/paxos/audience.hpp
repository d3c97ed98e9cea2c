// The real paxos::Listener, at a node that hears the proposals and acceptances of all ballots.
#pragma once

#include <array>
#include <string>
#include <variant>
#include <vector>

#include "counter.hpp"
#include "protocol/paxos/listener.hpp"
#include "steps.hpp"

namespace synod::paxos_search {

class Audience {
 public:
  struct OnPropose {
    PlacedRun run;
  };
  using OnAcceptance = Counter::OnAcceptance;
  struct Apply {
    RoundNum round;
  };
  using Input = std::variant<OnPropose, OnAcceptance, Apply>;

  // For each round, what the listener has last called chosen.
  struct Output {
    Entries chosen = {};
    std::array<Ballot, kRoundsMax> ballots = {};
  };

  Audience(const Instance& instance, std::size_t /*index*/)
      : listener_(kLimits, instance.electorates(), kNoAssurances) {}

  Output step(const Input& input) {
    std::vector<PlacedEntry> chosen;
    std::visit([&](const auto& each) { on(each, chosen); }, input);
    for (const PlacedEntry& each : chosen) {
      output_.chosen.at(place_of(each.round)) = number_of(each.entry);
      output_.ballots.at(place_of(each.round)) = each.coord;
    }
    return output_;
  }

  [[nodiscard]] std::string fingerprint() const { return fingerprint_of(listener_, output_); }

 private:
  static inline const Limits kLimits;
  static inline const protocol::Assurances kNoAssurances;

  void on(const OnPropose& propose, std::vector<PlacedEntry>& chosen) {
    listener_.on({propose.run.coord, propose.run.first, propose.run.entries, {}}, chosen);
  }
  void on(const OnAcceptance& vote, std::vector<PlacedEntry>& chosen) {
    listener_.on(vote.from, vote.incarnation, vote.acceptance, chosen);
  }
  void on(const Apply& apply, std::vector<PlacedEntry>& /*chosen*/) {
    listener_.forget_applied(apply.round);
  }

  paxos::Listener listener_;
  Output output_;
};

}  // namespace synod::paxos_search
