// File: checker.hpp
//
// Watches a cluster from outside and reports each broken invariant of docs/protocol/invariants.md.
// It trusts only what disks hold durably and what clients were told, never what a node believes.
// Its own tests call it directly, to show that every check can fail.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/append.hpp>
#include <synod/cluster.hpp>
#include <synod/entry.hpp>
#include <synod/message.hpp>
#include <synod/record.hpp>
#include <synod/state_machine.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

// What a client knows of an append that failed.
enum class ClientView : std::uint8_t {
  kUnknown,
  kDidNotHappen,  // According to the node that the client asked last.
  kNeverHappens,  // No copy of the entry will take effect either.
};

class Checker {
 public:
  // Receives each choice and each violation when it happens; may be null.
  struct Listener {
    std::function<void(const PlacedEntry&, const std::vector<NodeId>& by)> chosen;
    std::function<void(const std::string& text)> violation;
  };

  // `cluster` counts in every round for which no state says otherwise.
  explicit Checker(Cluster cluster)
      : cluster_(std::make_shared<const Cluster>(std::move(cluster))) {}

  void listen(Listener listener) { listener_ = std::move(listener); }

  // --- The disks --------------------------------------------------------------------------------
  // `record` of `node`'s memory `incarnation` is durable, in the order of its journal. `rewritten`:
  // it is one of a checkpoint and repeats what was durable before.
  void on_durable(NodeId node, Incarnation incarnation, const Record& record,
                  bool rewritten = false);
  // A start of `node` found `records` intact.
  void on_loaded(NodeId node, Incarnation incarnation, const std::vector<Record>& records);
  // The node's snapshot of `round` is durable, and so are the records that it needs beyond it.
  void on_checkpoint(NodeId node, Incarnation incarnation, RoundNum round);
  // The node's journal has lost its end, or was rolled back, and may not notice.
  void on_rolled_back(NodeId node);
  // Which memory of a member counts at first; kReadmit entries change it.
  void on_genesis(const GenesisMap& map);
  // Empty until a node has a complete map.
  [[nodiscard]] const std::optional<GenesisMap>& genesis() const { return genesis_; }

  // --- The state machines -----------------------------------------------------------------------
  void on_started(NodeId node);  // A new life, with its initial state.
  // `concurrency`: the state's, after the round before.
  void on_applied(NodeId node, RoundNum round, const Entry& entry,
                  std::optional<SkipReason> skipped, std::uint64_t concurrency = 1);
  // The node loaded a snapshot. on_installed() reports its round, possibly after further applies.
  void on_state_loaded(NodeId node);
  void on_installed(NodeId node, RoundNum round);
  void on_digest(NodeId node, RoundNum applied, std::uint64_t digest);
  // `node` says that `cluster` takes part from this round on.
  void on_cluster(NodeId node, RoundNum from, std::shared_ptr<const Cluster> cluster);
  // `node` says that only this memory of `changed` votes from this round on; 0: none.
  void on_memory(NodeId node, NodeId changed, RoundNum from, Incarnation memory);
  // `node` reports the cluster of the next round that it will apply.
  void on_next_cluster(NodeId node, RoundNum round, std::shared_ptr<const Cluster> cluster);
  // `node` says that it may be stopped for good.
  void on_removal_complete(NodeId node, RoundNum boundary);

  // --- What nodes tell each other ---------------------------------------------------------------
  // `message` leaves `node`. Whatever it votes for must be durable there, and a promise or an
  // answer to a read must conceal no acceptance that ever was.
  void on_vote(NodeId node, Incarnation incarnation, const Message& message);

  // --- The clients ------------------------------------------------------------------------------
  void on_append(const EntryId& id);
  void on_acknowledged(const EntryId& id, RoundNum round);
  void on_failed(const EntryId& id, ClientView view);
  // The bound that a read that begins now must see.
  [[nodiscard]] RoundNum read_begins() const { return acknowledged_to_; }
  [[nodiscard]] bool has_effects() const { return !effects_.empty(); }
  void on_read(NodeId node, RoundNum bound, RoundNum applied);

  // --- The members that are needed --------------------------------------------------------------
  // The cluster of the highest round of which any is known.
  [[nodiscard]] const Cluster& newest_cluster() const;
  // The cluster of the lowest round that no node has applied.
  [[nodiscard]] const Cluster& next_cluster() const { return cluster_at(settled_to().next()); }
  // Whether `node` is a member in any round that no node has applied and whose cluster is known.
  [[nodiscard]] bool is_needed(NodeId node) const;
  // The memory of `node` that counts in that round; max() if unknown, 0 for none.
  [[nodiscard]] Incarnation next_incarnation(NodeId node) const {
    return incarnation_at(node, settled_to().next());
  }
  // The last memory of `node` that was chosen.
  [[nodiscard]] Incarnation last_chosen(NodeId node) const {
    return incarnation_at(node, RoundNum::max());
  }
  // Whether these memories can carry on alone: form quorums of both phases in every round above
  // what one of them holds durably, as far as clusters are known.
  using Memories = std::map<NodeId, Incarnation>;
  [[nodiscard]] bool can_carry_on(const Memories& memories) const {
    return what_stops(memories).empty();
  }
  // Whether those of them that were chosen last form all quorums of `cluster`.
  [[nodiscard]] bool form_quorums(const Cluster& cluster, const Memories& memories) const;
  // Why these memories cannot carry on; empty if they can.
  [[nodiscard]] std::string what_stops(const Memories& memories) const;
  // Whether `memory` of `node` counts in `round`, and one of `others` has durably accepted an entry
  // there at `promised` or above.
  [[nodiscard]] bool can_copy_vote(NodeId node, Incarnation memory, RoundNum round,
                                   const CoordNum& promised, const Memories& others) const;
  // Whether the founding named `node` without a memory, as a member that does not accept (ADR 42).
  [[nodiscard]] bool needs_no_memory(NodeId node) const;

  // Records a violation that a node (Violation) or another check found.
  void violation(const std::string& invariant, const std::string& text);

  // The final check: no entry that was reported as not applied has taken effect.
  void finish();

  [[nodiscard]] bool ok() const { return violations_.empty(); }
  [[nodiscard]] const std::vector<std::string>& violations() const { return violations_; }
  // The highest round that any node ever applied.
  [[nodiscard]] RoundNum settled_to() const;
  // The round from which the last change of members or memories binds; 0: there was none.
  [[nodiscard]] RoundNum last_change() const;
  // The round in which `id` took effect; 0: none.
  [[nodiscard]] RoundNum effect_of(const EntryId& id) const;
  [[nodiscard]] std::uint64_t rounds_chosen() const { return rounds_chosen_; }

 private:
  // What was accepted durably in one round at one number.
  struct Accepted {
    CoordNum coord;
    std::uint64_t entry = 0;  // Its fingerprint.
    std::vector<NodeId> by;
    std::vector<NodeId> forgetful = {};  // Those of them that were unsure, and had lost votes.
  };
  struct Round {
    std::vector<Accepted> accepted;
    std::uint64_t chosen = 0;
    std::uint64_t applied = 0;
    EntryId id;
    std::optional<SkipReason> skipped;
    std::optional<std::uint64_t> digest;
  };
  struct Node {
    RoundNum applied;
    bool knows_applied = true;  // Otherwise: above what it was before the state was loaded.
    // The node's next round, and the cluster that it reported for that round.
    std::pair<RoundNum, std::shared_ptr<const Cluster>> next_cluster;
    Incarnation successor;  // That of the last SuccessorRecord.
    // By journal (lineage_of()): the greatest number durably promised, and what is durably applied.
    std::map<Incarnation, CoordNum> promised;
    std::map<Incarnation, RoundNum> durable_to;
    std::set<Incarnation> rolled_back;  // These have forgotten votes.
    // The round up to which `memory` holds all entries; 0 if unknown.
    [[nodiscard]] RoundNum held_by(Incarnation memory) const {
      const auto it = durable_to.find(memory);
      return it == durable_to.end() ? RoundNum(0) : it->second;
    }
  };
  struct Client {
    bool did_not_happen = false;
    bool appended_again = false;
    bool never_happens = false;
  };

  // From a round on, another memory of a node counts.
  struct Change {
    NodeId node;
    RoundNum from;
    Incarnation incarnation;
    friend bool operator==(const Change&, const Change&) = default;
  };

  Round& at(RoundNum round);
  [[nodiscard]] bool holds(NodeId node, Incarnation incarnation, RoundNum round,
                           const CoordNum& coord);
  // The highest number below `below` at which that memory durably accepted in `round`.
  [[nodiscard]] std::optional<CoordNum> last_vote(NodeId node, Incarnation incarnation,
                                                  RoundNum round, std::optional<CoordNum> below);
  void check_report(NodeId node, Incarnation incarnation, const protocol::Promise& page);
  void check_report(NodeId node, Incarnation incarnation, const protocol::ReadAnswer& answer);
  void promise(NodeId node, Incarnation incarnation, const CoordNum& coord, bool rewritten);
  void vote_on_genesis(NodeId node, Incarnation incarnation, const GenesisVoteRecord& vote,
                       bool rewritten);
  void accept(NodeId node, Incarnation incarnation, const PlacedEntry& placed);
  void check_mandate(const PlacedEntry& placed);
  [[nodiscard]] const Cluster& cluster_at(RoundNum round) const;
  void disagree(NodeId node, RoundNum round);
  using Has = absl::FunctionRef<bool(NodeId)>;
  // Whether the acceptors for which `has` is true form a quorum.
  [[nodiscard]] bool is_quorum(const Cluster& cluster, std::uint64_t stated, Has has) const;
  // Whether both quorums and a proposer are among those that `has` names.
  [[nodiscard]] bool can_settle(const Cluster& cluster, Has has) const;
  // max() if not known yet.
  [[nodiscard]] Incarnation incarnation_at(NodeId node, RoundNum round) const;
  // The same for all incarnations of one journal.
  [[nodiscard]] Incarnation journal_at(NodeId node, RoundNum round) const;
  [[nodiscard]] bool is_held_by_a_quorum(RoundNum round, std::uint64_t entry);
  [[nodiscard]] bool is_chosen(const Cluster& cluster, const Accepted& accepted) const;

  // The nodes that durably promised or accepted at one number.
  using Promisers = std::vector<std::pair<NodeId, Incarnation>>;

  Listener listener_;
  std::shared_ptr<const Cluster> cluster_;
  std::map<CoordNum, Promisers> promisers_;
  std::map<RoundNum, std::shared_ptr<const Cluster>> clusters_;  // By the first round of each.
  RoundNum window_end_;  // The highest round whose cluster is settled.
  std::optional<GenesisMap> genesis_;
  // What the founders promised and accepted about the map.
  struct GenesisAccepted {
    GenesisMap map;
    std::set<NodeId> by;
  };
  std::map<std::pair<NodeId, Incarnation>, CoordNum> genesis_promised_;
  std::map<CoordNum, GenesisAccepted> genesis_accepted_;
  std::vector<Change> changes_;                        // By the rounds from which they bind.
  std::set<std::pair<NodeId, Incarnation>> admitted_;  // By an entry of the log.
  std::vector<Round> rounds_;
  std::map<NodeId, Node> nodes_;
  std::map<EntryId, Client> clients_;
  std::map<EntryId, RoundNum> effects_;
  RoundNum acknowledged_to_;
  std::uint64_t rounds_chosen_ = 0;
  std::vector<std::string> violations_;
};

// Entries with the same fields give the same number.
[[nodiscard]] std::uint64_t fingerprint(const Entry& entry);

using synod::operator<<;
SYNOD_PRINTS_NAMES(ClientView);

}  // namespace synod::simulation
