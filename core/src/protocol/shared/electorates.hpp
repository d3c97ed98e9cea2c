// Which electorate each round has: from the genesis map, and the entries that change members or
// memories. All of it is replicated state.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/cluster.hpp>
#include <synod/detail/recorded.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/types.hpp>

#include "protocol/shared/electorate.hpp"

namespace synod::protocol {

// From round `from` on, `incarnation` is the memory of `node` that counts.
struct IncarnationChange {
  NodeId node;
  RoundNum from;
  Incarnation incarnation;

  friend bool operator==(const IncarnationChange&, const IncarnationChange&) = default;
  static auto fields(auto& m) { return std::tie(m.node, m.from, m.incarnation); }
};

// From round `from` on, `cluster` takes part.
struct ClusterChange {
  RoundNum from;
  Cluster cluster;

  friend bool operator==(const ClusterChange&, const ClusterChange&) = default;
  static auto fields(auto& m) { return std::tie(m.from, m.cluster); }
};

// The membership in a snapshot: everything that later rounds need.
struct MembershipContent {
  GenesisMap genesis;
  std::vector<IncarnationChange> changes;
  RoundNum known_to;
  std::vector<ClusterChange> clusters;  // The first from the round after the snapshot's.
  std::uint64_t wishes = 0;             // How often the state changed the cluster that it wants.

  // Whether this content is valid for a snapshot of `round`.
  [[nodiscard]] bool is_sound(RoundNum round) const;
  friend bool operator==(const MembershipContent&, const MembershipContent&) = default;
  static auto fields(auto& m) {
    return std::tie(m.genesis, m.changes, m.known_to, m.clusters, m.wishes);
  }
};

// Knows the electorates of the rounds from applied+1 to known_to(). Invariant: the answer for a
// round never changes once it was given.
class Electorates {
 public:
  // How far known_to() may be ahead of what is applied.
  static constexpr std::uint64_t kWindowMax = 1u << 20;
  // Where a window that grows begins.
  static constexpr std::uint64_t kFirstWindow = 4;

  // Requires: called once, before the first extend().
  void found(const GenesisMap& genesis);
  [[nodiscard]] const std::optional<GenesisMap>& genesis() const { return genesis_; }

  // The last round of the window after `applied`, if the state allows `concurrency` rounds. It
  // depends only on replicated state.
  [[nodiscard]] RoundNum window_end(RoundNum applied, std::uint64_t concurrency) const;
  // Settles the electorates of every round up to `known_to`, with the members that there are.
  // `wanted` is the cluster that the state wants now, null for the founders'. Requires: every node
  // calls it after each round, with the same arguments.
  void extend(RoundNum known_to, const std::shared_ptr<const Cluster>& wanted);
  // The cluster that the state wants; null if it is already in force, or invalid.
  [[nodiscard]] const Cluster* wanted() const;
  // Why the cluster that the state wants is invalid; empty if it is valid.
  [[nodiscard]] const std::string& refusal() const { return refusal_; }
  [[nodiscard]] std::uint64_t wishes() const { return wishes_; }
  // The nodes that have to be admitted together with the change to that cluster.
  [[nodiscard]] std::vector<NodeId> missing() const;
  // Whether this is the journal with which a recovered cluster has begun.
  [[nodiscard]] bool is_survivor(NodeId node, Incarnation incarnation) const;
  // Whether `round` lies before the first change of members in a recovered cluster, while other
  // acceptors are wanted. Its entry would then be on fewer disks than the operator expects.
  [[nodiscard]] bool awaits_members(RoundNum round) const;
  // Whether `node` is a member in the last rounds that are known.
  [[nodiscard]] bool has_member(NodeId node) const;
  // Whether `node` is a member, or the state wants it as one.
  [[nodiscard]] bool welcomes(NodeId node) const;
  // Whether GenesisMap::needs_no_memory() holds for this member, with the roles that it has now or
  // with the given ones.
  [[nodiscard]] bool needs_no_memory(NodeId node) const;
  [[nodiscard]] bool needs_no_memory(const Member& member) const;
  // Whether `node` was a member, and has not been admitted again since.
  [[nodiscard]] bool was_dismissed(NodeId node) const;
  // Whether the log has `node` as no member in `round`, nor in any later round that it knows.
  [[nodiscard]] bool is_outside_from(NodeId node, RoundNum round) const;
  // The last round that `node` may learn from this node. A former member may learn the rounds
  // before its removal. Any other node that is neither welcome nor one of `peers` may learn none.
  [[nodiscard]] RoundNum last_round_for(NodeId node, std::span<const NodeId> peers) const;
  // The voters that `change` would give.
  [[nodiscard]] Electorate electorate_after(const MembersChange& change) const;
  // Applies an entry that was chosen in `chosen_in`. On every node it takes effect in the first
  // round whose members are not fixed yet. Returns false if it has no effect.
  bool change(const MembersChange& change, RoundNum chosen_in);
  // Whether the node that proposed `change` must have had another state than this one.
  [[nodiscard]] bool contradicts(const MembersChange& change) const {
    return change.wish > wishes_ || (change.wish == wishes_ && wanted_ != change.cluster);
  }
  // The changes of clusters since the last call.
  [[nodiscard]] std::vector<ClusterChanged> take_news() { return std::exchange(news_, {}); }
  // The changes of memories since the last call, in the order in which they were chosen.
  [[nodiscard]] std::vector<IncarnationChange> take_memory_news() {
    return std::exchange(memory_news_, {});
  }
  // Null above known_to(), and for forgotten rounds. Any change invalidates the reference.
  [[nodiscard]] const ElectoratePtr& at(RoundNum round) const {
    if (round > known_to_) return kNone;
    for (auto epoch = epochs_.rbegin(); epoch != epochs_.rend(); ++epoch) {
      if (epoch->from <= round) return epoch->electorate;
    }
    return kNone;
  }
  // The first round above `round` that has another electorate, or is not known.
  [[nodiscard]] RoundNum end_of_epoch(RoundNum round) const {
    RoundNum end = known_to_.next();
    for (auto epoch = epochs_.rbegin(); epoch != epochs_.rend() && epoch->from > round; ++epoch) {
      end = std::min(end, epoch->from);
    }
    return end;
  }
  [[nodiscard]] RoundNum known_to() const { return known_to_; }
  // The electorate of the highest round that is known; null before the genesis.
  [[nodiscard]] const ElectoratePtr& newest() const {
    return epochs_.empty() ? kNone : epochs_.back().electorate;
  }
  // That of `round` if it is known, and otherwise newest().
  [[nodiscard]] const ElectoratePtr& at_or_newest(RoundNum round) const {
    const ElectoratePtr& known = at(round);
    return known != nullptr ? known : newest();
  }

  // Every acceptor of any known round from `round` on.
  [[nodiscard]] std::vector<NodeId> acceptors_from(RoundNum round) const;
  // Changes whenever the electorates that are known change.
  [[nodiscard]] std::uint64_t version() const { return version_; }
  // Every member of any known round.
  [[nodiscard]] std::vector<NodeId> members_known() const;
  // The same without those that have no round above the last applied one. A quiet cluster rests
  // right before a change, so it must not call or wait for all of members_known().
  [[nodiscard]] std::vector<NodeId> members_left() const;
  // The same, and the nodes that the state wants as members; by ascending id.
  [[nodiscard]] std::vector<NodeId> members_and_wanted() const;
  // The rounds above `round` at which the electorate changes, as far as is known.
  [[nodiscard]] std::vector<RoundNum> starts_above(RoundNum round) const;

  // The round in which the last change of members or memories takes effect; 1 if there was none.
  [[nodiscard]] RoundNum last_change() const;
  // The last incarnation chosen for `node`, in force or pending; 0: never admitted.
  [[nodiscard]] Incarnation last_chosen(NodeId node) const;
  // The incarnation of `node` that counts in `round`. Requires: the genesis map is known.
  [[nodiscard]] Incarnation incarnation_at(NodeId node, RoundNum round) const;
  // The first round in which `incarnation` of `node` counts. Empty unless it counts in round
  // `next`, or is the last one chosen.
  [[nodiscard]] std::optional<RoundNum> counts_from(NodeId node, Incarnation incarnation,
                                                    RoundNum next) const;
  // Like change(), for an entry that replaces a member's incarnation.
  bool readmit(const Readmit& readmit, RoundNum chosen_in);

  // Forgets the electorates of rounds below `applied`.
  void forget_below(RoundNum applied);
  // For a snapshot of `round`, the last that was applied.
  [[nodiscard]] MembershipContent content(RoundNum round) const;
  // Restarts from a snapshot of `round`. Requires: `content` is sound.
  void restart(RoundNum round, const MembershipContent& content);

 private:
  static inline const ElectoratePtr kNone;

  struct Epoch {
    RoundNum from;
    ElectoratePtr electorate;
  };

  // Null if the genesis map says which memory counts.
  [[nodiscard]] const IncarnationChange* change_in_force(NodeId node, RoundNum round) const;
  [[nodiscard]] static std::vector<NodeId> members_of(std::span<const Epoch> epochs);
  [[nodiscard]] bool changes_at(RoundNum round) const;
  [[nodiscard]] const std::shared_ptr<const Cluster>& newest_cluster() const;
  void set_wanted(const Cluster& cluster, bool takes_part);
  void set_memory(const IncarnationChange& change, RoundNum chosen_in);
  void add(RoundNum round, const std::shared_ptr<const Cluster>& cluster);

  std::optional<GenesisMap> genesis_;
  std::shared_ptr<const Cluster> genesis_cluster_;
  std::shared_ptr<const Cluster> first_cluster_;  // The same, except after a recovery.
  std::vector<IncarnationChange> changes_;        // In the order in which they were chosen.
  std::vector<Epoch> epochs_;                     // By ascending round.
  RoundNum known_to_;
  std::uint64_t version_ = 0;
  std::optional<Cluster> wanted_;  // By the state, and not yet in force.
  std::string refusal_;
  std::uint64_t wishes_ = 0;
  bool restarted_ = false;  // The snapshot has already counted the state's next wish.
  std::vector<ClusterChanged> news_;
  std::vector<IncarnationChange> memory_news_;
  bool is_first_epoch_applied_ = false;  // All its rounds are, and none of the next one.

  SYNOD_RECORDED(genesis_, genesis_cluster_, first_cluster_, changes_, epochs_, known_to_, version_,
                 wanted_, refusal_, wishes_, restarted_, news_, memory_news_,
                 is_first_epoch_applied_);
};

}  // namespace synod::protocol
