// Joins the acceptors, the leaders and the judge: what can follow a state, and what is wrong in it.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "acceptors.hpp"
#include "judge.hpp"
#include "leaders.hpp"
#include "learners.hpp"
#include "state.hpp"

namespace synod::paxos_search {

class World {
 public:
  // One step of an acceptor, or else one proposal of a ballot.
  struct Move {
    State next;
    std::size_t actor;
    const Steps<Node>::Step* step;
    const Leaders::Proposal* proposal;
  };

  explicit World(const Setup& setup);

  [[nodiscard]] State start();
  // Tells what is wrong in `state`. If nothing is, `moves` gets all that can happen next.
  [[nodiscard]] std::optional<std::string> examine(const State& state, std::vector<Move>& moves);
  // Acceptors are alike if they vote in the same rounds, lose no records and propose nothing. The
  // rules use their ids only to tell them apart, so states that differ by an exchange of such
  // acceptors have the same future. This returns the same state for all of them.
  [[nodiscard]] State canonical(State state) const;

  [[nodiscard]] std::string tell(const State& state, const Move& move) const;
  // What has happened in the states that were examined.
  [[nodiscard]] Sights sights() const;

 private:
  struct Scene {
    const State& state;
    const Histories& histories;
    const Judge& judge;
    std::size_t known_rounds;
  };

  [[nodiscard]] bool are_alike(std::size_t one, std::size_t other) const;
  std::optional<std::string> add_votes(const Scene& scene, std::vector<Move>& moves);
  std::optional<std::string> add_proposals(const Scene& scene, std::size_t ballot,
                                           std::vector<Move>& moves);
  std::optional<std::string> check_reads(const Scene& scene, std::size_t ballot,
                                         const Leaders::Options& options);
  std::optional<std::string> check_reports(const Scene& scene, std::size_t ballot);
  void note_sights(const Scene& scene);

  Instance instance_;
  Acceptors acceptors_;
  Leaders leaders_;
  Learners learners_;
  std::size_t count_;  // Of the acceptors.
  std::vector<std::pair<std::size_t, std::size_t>> alike_;
  Sights sights_;
};

}  // namespace synod::paxos_search
