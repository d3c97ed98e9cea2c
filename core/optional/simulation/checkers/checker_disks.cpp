// Checks the promises and acceptances on the nodes' disks, and derives the chosen entries.
#include <algorithm>
#include <utility>

#include <synod/replica.hpp>
#include <synod/simulation/checker.hpp>

#include "protocol/values/lineage.hpp"
#include "protocol/values/text.hpp"

namespace synod::simulation {
namespace {

std::uint64_t need(std::uint64_t stated, std::uint64_t weight) {
  return stated != 0 ? stated : weight / 2 + 1;
}

}  // namespace

void Checker::on_genesis(const GenesisMap& map) {
  if (genesis_ && *genesis_ != map) violation("I13", "two genesis maps are complete");
  genesis_ = map;
  cluster_ = std::make_shared<const Cluster>(map.cluster());
}

void Checker::on_durable(NodeId node, Incarnation incarnation, const Record& record,
                         bool rewritten) {
  incarnation = protocol::lineage_of(incarnation);
  if (const auto* successor = std::get_if<SuccessorRecord>(&record)) {
    nodes_[node].successor = successor->incarnation;
  } else if (const auto* promised = std::get_if<PromiseRecord>(&record)) {
    promise(node, incarnation, promised->coord, rewritten);
  } else if (const auto* accepted = std::get_if<AcceptedRecord>(&record)) {
    for (const PlacedEntry& placed : entries_of(accepted->run)) {
      check_mandate(placed);
      promise(node, incarnation, placed.coord, rewritten);
      accept(node, incarnation, placed);
    }
  } else if (const auto* genesis = std::get_if<GenesisRecord>(&record)) {
    on_genesis(genesis->map);
  } else if (const auto* vote = std::get_if<GenesisVoteRecord>(&record)) {
    vote_on_genesis(node, incarnation, *vote, rewritten);
  } else if (const auto* mark = std::get_if<CommitMarkRecord>(&record)) {
    on_checkpoint(node, incarnation, mark->round);
  } else if (const auto* committed = std::get_if<CommittedRecord>(&record)) {
    const RoundNum round = committed->placed.round;
    if (nodes_[node].durable_to[incarnation].next() == round) {
      on_checkpoint(node, incarnation, round);
    }
  }
}

// Round 0, in which votes count by id, and all founders have to agree.
void Checker::vote_on_genesis(NodeId node, Incarnation incarnation, const GenesisVoteRecord& vote,
                              bool rewritten) {
  CoordNum& promised = genesis_promised_[{node, incarnation}];
  if ((vote.promised < promised && !rewritten) || vote.promised < vote.accepted_at) {
    violation("I5", "node " + to_string(node) + " durably promised " + to_string(promised) +
                        " for the genesis and then " + to_string(vote.promised));
  }
  promised = std::max(promised, vote.promised);
  if (!vote.accepted.has_value()) return;
  GenesisAccepted& accepted = genesis_accepted_[vote.accepted_at];
  if (accepted.by.empty()) accepted.map = *vote.accepted;
  if (accepted.map != *vote.accepted) {
    violation("I4", "the genesis has two maps at " + to_string(vote.accepted_at));
  }
  accepted.by.insert(node);
  if (accepted.by.size() == cluster_->members.size()) on_genesis(accepted.map);
}

void Checker::on_rolled_back(NodeId node) {
  for (const auto& [memory, coord] : nodes_[node].promised) nodes_[node].rolled_back.insert(memory);
  std::erase_if(genesis_promised_, [node](const auto& each) { return each.first.first == node; });
  nodes_[node].promised.clear();
  nodes_[node].durable_to.clear();
}

void Checker::on_checkpoint(NodeId node, Incarnation incarnation, RoundNum round) {
  RoundNum& durable_to = nodes_[node].durable_to[protocol::lineage_of(incarnation)];
  durable_to = std::max(durable_to, round);
}

void Checker::promise(NodeId node, Incarnation incarnation, const CoordNum& coord, bool rewritten) {
  CoordNum& promised = nodes_[node].promised[incarnation];
  if (coord < promised && !rewritten) {
    violation("I5", "node " + to_string(node) + " durably promised " + to_string(promised) +
                        " and then " + to_string(coord));
  }
  promised = std::max(promised, coord);
  Promisers& promisers = promisers_[coord];
  const std::pair promiser{node, incarnation};
  if (std::find(promisers.begin(), promisers.end(), promiser) == promisers.end()) {
    promisers.push_back(promiser);
  }
}

void Checker::on_loaded(NodeId node, Incarnation incarnation, const std::vector<Record>& records) {
  incarnation = protocol::lineage_of(incarnation);
  CoordNum found;
  for (const Record& record : records) {
    if (const auto* promised = std::get_if<PromiseRecord>(&record)) {
      found = std::max(found, promised->coord);
    } else if (const auto* accepted = std::get_if<AcceptedRecord>(&record)) {
      found = std::max(found, accepted->run.coord);
    }
  }
  if (found < nodes_[node].promised[incarnation]) {
    violation("I5", "node " + to_string(node) + " promised " +
                        to_string(nodes_[node].promised[incarnation]) + " and remembers " +
                        to_string(found));
  }
  // A synced record is durable even if the storage never reported it.
  for (const Record& record : records) on_durable(node, incarnation, record, true);
}

Incarnation Checker::incarnation_at(NodeId node, RoundNum round) const {
  for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) {
    if (change->node == node && change->from <= round) return change->incarnation;
  }
  return genesis_ ? genesis_->incarnation_of(node) : Incarnation::max();
}

Incarnation Checker::journal_at(NodeId node, RoundNum round) const {
  const Incarnation counting = incarnation_at(node, round);
  return counting == Incarnation::max() ? counting : protocol::lineage_of(counting);
}

bool Checker::needs_no_memory(NodeId node) const {
  return genesis_.has_value() && genesis_->needs_no_memory(node);
}

void Checker::accept(NodeId node, Incarnation incarnation, const PlacedEntry& placed) {
  if (needs_no_memory(node)) return;  // It only keeps the entry.
  const Incarnation counting = journal_at(node, placed.round);
  if (counting != incarnation && counting != Incarnation::max()) {
    // A replaced memory may keep running, and vote before it learns of its replacement.
    const bool was_replaced =
        (genesis_ && protocol::is_same_journal(genesis_->incarnation_of(node), incarnation)) ||
        std::any_of(changes_.begin(), changes_.end(), [&](const Change& change) {
          return change.node == node &&
                 protocol::is_same_journal(change.incarnation, incarnation) &&
                 change.from <= placed.round;
        });
    if (was_replaced) return;
    violation("I13", "node " + to_string(node) + " accepted " + text::round(placed.round) +
                         " in an incarnation that does not count");
    return;
  }
  Round& round = at(placed.round);
  const std::uint64_t print = fingerprint(placed.entry);
  auto it = std::find_if(round.accepted.begin(), round.accepted.end(),
                         [&](const Accepted& each) { return each.coord == placed.coord; });
  if (it == round.accepted.end()) {
    it = round.accepted.insert(it, Accepted{placed.coord, print, {}});
  }
  if (it->entry != print) {
    violation("I4", text::round(placed.round) + " has two entries at " + to_string(placed.coord) +
                        ", the second is " + describe(placed.entry));
    return;
  }
  if (std::find(it->by.begin(), it->by.end(), node) != it->by.end()) return;
  it->by.push_back(node);
  const Node& voter = nodes_[node];
  const bool is_unsure = protocol::is_relative(voter.successor, incarnation_at(node, placed.round));
  if (is_unsure && voter.rolled_back.contains(incarnation)) it->forgetful.push_back(node);
  if (!is_chosen(cluster_at(placed.round), *it)) return;
  if (round.chosen != print && listener_.chosen) listener_.chosen(placed, it->by);
  if (round.chosen == 0) {
    ++rounds_chosen_;
  } else if (round.chosen != print) {
    violation("I3", text::round(placed.round) + " is chosen twice, the second time at " +
                        to_string(placed.coord) + " as " + describe(placed.entry));
  }
  round.chosen = print;
}

bool Checker::can_copy_vote(NodeId node, Incarnation memory, RoundNum round,
                            const CoordNum& promised, const Memories& others) const {
  const auto counts = [&](NodeId id, Incarnation its) {
    return journal_at(id, round) == protocol::lineage_of(its);
  };
  if (!counts(node, memory) || round.value() >= rounds_.size()) return false;
  const auto has_it = [&](NodeId id) { return others.contains(id) && counts(id, others.at(id)); };
  return std::ranges::any_of(rounds_[round.value()].accepted, [&](const Accepted& each) {
    return each.coord >= promised && std::ranges::any_of(each.by, has_it);
  });
}

bool Checker::is_quorum(const Cluster& cluster, std::uint64_t stated, Has has) const {
  std::uint64_t whole = 0;
  std::uint64_t yes = 0;
  for (const Member& member : cluster.members) {
    if (!member.roles.accept) continue;
    whole += member.weight;
    if (has(member.id)) yes += member.weight;
  }
  return yes >= need(stated, whole);
}

bool Checker::can_settle(const Cluster& cluster, Has has) const {
  const bool is_led =
      std::any_of(cluster.members.begin(), cluster.members.end(),
                  [&](const Member& member) { return member.roles.propose && has(member.id); });
  return is_led && is_quorum(cluster, cluster.policy.phase1, has) &&
         is_quorum(cluster, cluster.policy.phase2, has);
}

bool Checker::is_chosen(const Cluster& cluster, const Accepted& accepted) const {
  return is_quorum(cluster, cluster.policy.phase2, [&](NodeId id) {
    return std::ranges::contains(accepted.by, id) && !std::ranges::contains(accepted.forgetful, id);
  });
}

// With the vote of a node that has forgotten others, a quorum may be enough or not (ADR 48). If a
// node counts it wrongly, two nodes apply different entries.
bool Checker::is_held_by_a_quorum(RoundNum round, std::uint64_t entry) {
  const Cluster& cluster = cluster_at(round);
  return at(round).chosen == entry ||
         std::ranges::any_of(at(round).accepted, [&](const Accepted& each) {
           const auto has = [&](NodeId id) { return std::ranges::contains(each.by, id); };
           return each.entry == entry && !each.forgetful.empty() &&
                  is_quorum(cluster, cluster.policy.phase2, has);
         });
}

// H2: a proposal needs promises from a quorum of its round's cluster, made by the memories that
// count in that round. The check runs when the first acceptance becomes durable.
void Checker::check_mandate(const PlacedEntry& placed) {
  if (!genesis_) return;
  const Round& round = at(placed.round);
  const bool first = std::none_of(round.accepted.begin(), round.accepted.end(),
                                  [&](const Accepted& each) { return each.coord == placed.coord; });
  if (!first) return;
  const Promisers& promisers = promisers_[placed.coord];
  const Cluster& cluster = cluster_at(placed.round);
  const bool promised = is_quorum(cluster, cluster.policy.phase1, [&](NodeId id) {
    return std::any_of(promisers.begin(), promisers.end(), [&](const auto& promiser) {
      return promiser.first == id && promiser.second == journal_at(id, placed.round);
    });
  });
  if (promised) return;
  violation("I13", text::round(placed.round) + " was proposed at " + to_string(placed.coord) +
                       ", which no quorum of its cluster had promised");
}

}  // namespace synod::simulation
