// File: roster.hpp
//
// The members of the cluster as replicated state. The decoration `membership` changes them. A
// server has them anyway; the state of a group or of an embedded node must hold them:
//
//   struct Shop { synod::Membership members; auto components() { return std::tie(members); } … };
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <tuple>
#include <vector>

#include <synod/component.hpp>

namespace synod {

// The leader makes this learner a voter once it has caught up, and removes `replaces` with it.
struct Promotion {
  NodeId node;      // The learner.
  NodeId replaces;  // 0: none.

  friend bool operator==(const Promotion&, const Promotion&) = default;
  // For the encoding.
  static auto fields(auto& m) { return std::tie(m.node, m.replaces); }
  SYNOD_PRINTED(node, replaces);
};

// A promotion that is in the roster, and has not taken effect. If `node` is removed meanwhile,
// `replaced` stays.
struct Swap {
  NodeId node;      // The new voter.
  Member replaced;  // As it was before the promotion.

  friend bool operator==(const Swap&, const Swap&) = default;
  // For the encoding.
  static auto fields(auto& m) { return std::tie(m.node, m.replaced); }
  SYNOD_PRINTED(node, replaced);
};

// The members that the state wants. NodeStatus::cluster has those that take part.
struct Roster {
  Cluster cluster;                         // With the learners.
  std::vector<Promotion> promotions = {};  // Those that wait for their learner.
  std::vector<Swap> swaps = {};            // Those that wait to take effect.

  friend bool operator==(const Roster&, const Roster&) = default;
  // For the encoding.
  static auto fields(auto& m) { return std::tie(m.cluster, m.promotions, m.swaps); }
  SYNOD_PRINTED(cluster, promotions, swaps);
};

// The component. Until its first change, the state's cluster() or the founders are the members.
class Membership final : public Component {
 public:
  static constexpr ComponentTag kTag = kMembershipTag;            // Of its entries.
  static constexpr std::string_view kName = "synod::Membership";  // For messages.

  // Not for applications. The entry. It takes effect only if its version is the next one, so each
  // roster was checked against the one that it replaces.
  //
  // Membership remembers the `author` of each of its last 64 changes, so a node knows whether its
  // own took effect, even after it has installed a snapshot.
  struct Versioned {
    std::uint64_t version = 0;  // It counts the changes.
    std::uint64_t author = 0;   // Random: tells a node whether its own entry took effect.
    Roster roster;              // The whole roster after the change.

    // For the encoding.
    static auto fields(auto& m) { return std::tie(m.version, m.author, m.roster); }
  };

  // Not for applications. The one that the node keeps for a state that has none (ADR 108).
  [[nodiscard]] static std::unique_ptr<Membership> implied();
  // Whether implied() has made it.
  [[nodiscard]] bool is_implied() const { return is_implied_; }

  // Null before the first change.
  [[nodiscard]] const Roster* roster() const { return roster_.get(); }
  // Counts the changes.
  [[nodiscard]] std::uint64_t version() const { return version_; }
  // The random number in the entry that made this version; empty unless it is one of the last 64.
  [[nodiscard]] std::optional<std::uint64_t> author_of(std::uint64_t version) const;

  [[nodiscard]] ComponentTag tag() const override { return kTag; }
  [[nodiscard]] bool apply(RoundNum round, const Payload& payload) override;
  [[nodiscard]] Payload save() const override;
  [[nodiscard]] bool load(const Payload& saved) override;
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override;
  [[nodiscard]] bool may_change_members() const override { return true; }

 private:
  std::uint64_t version_ = 0;
  std::shared_ptr<const Roster> roster_;
  std::vector<std::uint64_t> authors_;  // The last one is that of version_.
  bool is_implied_ = false;
};

}  // namespace synod
