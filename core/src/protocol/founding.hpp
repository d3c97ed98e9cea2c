// How a cluster begins (H21): an empty journal never votes by itself.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <synod/message.hpp>

#include "base/mutants.hpp"
#include "protocol/cluster_search.hpp"
#include "protocol/founders_vote.hpp"
#include "protocol/shared.hpp"

namespace synod::protocol {

// Of a node that knows of no cluster. The founders vote on the genesis map, which names the memory
// of each (FoundersVote), once enough of them were reached; or the node finds the cluster that
// there is (ClusterSearch). Where another memory of it is in that map it has lost that one, and the
// log admits its new one, like that of a node that was never a founder.
class Founding {
 public:
  explicit Founding(Shared& shared);

  // The map, once it is complete.
  [[nodiscard]] const GenesisMap* complete_map() const { return map_ ? &*map_ : nullptr; }
  void restore(const GenesisRecord& record) { map_ = record.map; }
  void restore(const GenesisVoteRecord& record) {
    if (!SYNOD_MUTANT("founder-forgets-its-vote")) vote_.restore(record);
  }
  // This memory takes the place of a damaged one: it never founds a cluster, it finds one.
  // Otherwise founders that are all damaged would begin anew, without what they acknowledged.
  void replaces_a_memory() { is_replacement_ = true; }
  // The journal was read back: whether the options still fit what it voted for; empty if so.
  [[nodiscard]] std::string contradiction() const;

  // Begins, or goes on.
  void start();
  // A member of some cluster calls this node, and takes it for another member.
  void called_by(const Speaker& speaker);
  // Requires, of all of these: the map is not complete.
  void on(const Speaker& speaker, const GenesisNote& note);
  void on(const Speaker& speaker, const GenesisPrepare& prepare);
  void on(const Speaker& speaker, const GenesisPromise& promise);
  void on(const Speaker& speaker, const GenesisPropose& propose);
  void on(const Speaker& speaker, const GenesisAcceptance& acceptance);
  void on(const Speaker& speaker, const GenesisConflict& conflict);
  void written(std::uint64_t sequence);
  void tick();
  [[nodiscard]] Timestamp deadline() const;
  // A map that came by a snapshot.
  void adopt(const GenesisMap& map);
  // What a checkpoint needs.
  void write_anew();
  // For a person: the nodes that it waits for, or that were started with other options.
  [[nodiscard]] std::string detail() const;
  // What a founder said that breaks the protocol; empty as long as none did.
  [[nodiscard]] const std::string& violation() const { return violation_; }

 private:
  struct Founder {
    Member member;
    Incarnation incarnation;       // The last one that was heard; 0: none.
    bool differs = false;          // It does not vote on the same terms.
    Timestamp objects_until = {};  // It has lately said that it founds no cluster.
  };

  [[nodiscard]] Founder* find(NodeId id);
  [[nodiscard]] bool votes_on_the_map(NodeId id) const;
  // Whether `map` names the memories of enough founders for this node's options.
  [[nodiscard]] bool names_enough(const GenesisMap& map) const;
  [[nodiscard]] bool may_found() const;
  [[nodiscard]] bool may_vote() const;
  [[nodiscard]] bool may_bid() const;
  // The founder that speaks, where this node may vote with it; its memory is noted.
  [[nodiscard]] Founder* voter(const Speaker& speaker);
  [[nodiscard]] bool takes_bid(const Speaker& speaker, const CoordNum& coord,
                               const GenesisMap& map);
  void hear_of_a_cluster(const Speaker& speaker, const GenesisNote& note);
  void complete(GenesisMap map);
  void consider();
  void tell(std::vector<NodeId> to, bool answer_wanted);
  [[nodiscard]] GenesisMap gathered() const;
  [[nodiscard]] GenesisMap terms() const;
  [[nodiscard]] std::vector<NodeId> others() const;

  Shared& shared_;
  std::vector<Founder> founders_;  // By ascending id.
  std::vector<NodeId> callers_;    // In no list of this node's.
  std::optional<GenesisMap> map_;  // Complete.
  FoundersVote vote_;
  ClusterSearch search_;
  bool is_replacement_ = false;
  bool ready_ = false;  // To bid: enough founders were heard of.
  Timestamp listens_until_;
  Timestamp ask_at_;
  std::uint32_t attempts_ = 0;
  std::string violation_;
};

}  // namespace synod::protocol
