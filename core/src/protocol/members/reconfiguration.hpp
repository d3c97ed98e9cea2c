// How the members that the state wants come to take part (ADR 29).
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "protocol/members/readmission.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// At the leader, it finds the moment at which the wanted members can work. At every node, it
// reports changes, and warns if a change does not come.
class Reconfiguration {
 public:
  Reconfiguration(Shared& shared, const ClusterId& cluster_id, Electorates& electorates,
                  Peers& peers, Readmission& readmission)
      : shared_(shared),
        cluster_id_(cluster_id),
        electorates_(electorates),
        peers_(peers),
        readmission_(readmission) {}

  // Call both in every turn. due() returns the entry that the leader must append now.
  [[nodiscard]] std::optional<MembersChange> due(bool leads);
  void report();
  // For such an entry, when it is applied.
  void apply(const MembersChange& change, RoundNum round);

  [[nodiscard]] Timestamp deadline() const { return ask_at_; }
  // The reason of the last warning; empty if no change is overdue.
  [[nodiscard]] const std::string& last_objection() const { return last_objection_; }
  // Whether the state wants other members, valid or not.
  [[nodiscard]] bool is_wanted() const {
    return electorates_.wanted() != nullptr || !electorates_.refusal().empty();
  }
  // A recovered cluster takes no writes until its members have joined, or were removed.
  [[nodiscard]] bool holds_writes(RoundNum next) const {
    return electorates_.awaits_members(next) && !shared_.options.writes_while_regrowing;
  }
  [[nodiscard]] std::string why_writes_wait() const;

 private:
  [[nodiscard]] std::string objection() const;
  [[nodiscard]] std::string silent_among(const std::vector<NodeId>& nodes) const;

  Shared& shared_;
  const ClusterId& cluster_id_;
  Electorates& electorates_;
  Peers& peers_;
  Readmission& readmission_;

  // When the wanted members were asked for a sign of life, and when to ask them next.
  Timestamp asked_at_ = Timestamp::max();
  Timestamp ask_at_ = Timestamp::max();
  std::uint32_t times_asked_ = 0;

  std::optional<std::uint64_t> wish_seen_;
  Timestamp warn_at_ = Timestamp::max();
  std::string last_objection_;

  SYNOD_RECORDED(asked_at_, ask_at_, times_asked_, wish_seen_, warn_at_, last_objection_);
};

}  // namespace synod::protocol
