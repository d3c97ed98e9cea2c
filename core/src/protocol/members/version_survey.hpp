// Asks the members which versions their programs support (ADR 45).
#pragma once

#include <map>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// VersionsHeard follows when all members have answered, or after two quorum_timeouts. Nodes that
// wait to become members count too.
class VersionSurvey {
 public:
  VersionSurvey(Shared& shared, const Electorates& electorates)
      : shared_(shared), electorates_(electorates) {}

  // Joins the survey that runs, if there is one.
  void begin();
  void on(NodeId from, const VersionQuery& query, StateHealth own);
  void on(NodeId from, const VersionAnswer& answer);
  // Call it once a turn while the survey runs.
  void settle(Version cluster, StateHealth own);
  [[nodiscard]] bool runs() const { return ask_at_ != Timestamp::max(); }
  [[nodiscard]] Timestamp deadline() const { return ask_at_; }

 private:
  [[nodiscard]] std::vector<NodeId> members() const;

  Shared& shared_;
  const Electorates& electorates_;
  std::uint64_t nonce_ = 0;
  std::map<NodeId, VersionAnswer> answers_;
  Timestamp ask_at_ = Timestamp::max();
  Timestamp give_up_at_;

  SYNOD_RECORDED(nonce_, answers_, ask_at_, give_up_at_);
};

}  // namespace synod::protocol
