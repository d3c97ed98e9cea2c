// What each acceptor can do next.
#pragma once

#include <string>
#include <vector>

#include "node.hpp"
#include "state.hpp"
#include "steps.hpp"

namespace synod::paxos_search {

class Acceptors {
 public:
  struct Move {
    Id history;  // The one after the move.
    const Steps<Node>::Step* step;
  };
  // How far the cluster has come, in rounds.
  struct Progress {
    std::size_t chosen;  // So many rounds are chosen, without a hole.
    std::size_t known;   // The electorates of so many rounds exist.
  };
  struct SentPage {
    std::size_t life;
    Promise page;
  };

  explicit Acceptors(const Instance& instance);

  Id start(std::size_t acceptor) { return histories_.id_of({.node = steps_.start(acceptor)}); }
  // All steps that change the acceptor's history, or end in a complaint.
  const std::vector<Move>& moves(const State& state, std::size_t acceptor, Progress progress);

  // A ballot that has proposed its last round has no use for promises, unless it serves reads.
  // States that differ only in such promises have the same future, so the search drops them.
  [[nodiscard]] bool needs_promises(const Entries& proposed) const {
    return instance_.has_reads || end_of(proposed) < instance_.rounds.size();
  }
  Id without_promises(Id history, std::size_t ballot);

  [[nodiscard]] const History& history(Id id) const { return histories_[id]; }
  [[nodiscard]] std::vector<SentPage> pages(Id set) const;
  [[nodiscard]] const Steps<Node>& steps() const { return steps_; }

 private:
  struct Offer {
    Id input;
    std::size_t ballot;  // The one that gets the answer.
  };

  const std::vector<Offer>& offers(const State& state, std::size_t acceptor, Progress progress);
  [[nodiscard]] std::vector<Node::Input> requests(std::size_t ballot, const Entries& proposed,
                                                  std::size_t acceptor, Progress progress) const;
  [[nodiscard]] std::vector<Node::Input> accidents(std::size_t acceptor, Progress progress) const;
  Id after(History history, const Steps<Node>::Step& step, std::size_t ballot, const State& state);

  const Instance& instance_;
  Steps<Node> steps_;
  Catalog<History> histories_;
  Catalog<SentPage> pages_;
  Catalog<std::set<Id>> page_sets_;
  Memo<std::vector<Offer>> offers_;
  Memo<std::vector<Move>> moves_;
};

}  // namespace synod::paxos_search
