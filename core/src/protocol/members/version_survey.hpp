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

  // Joins the survey that runs, if that was asked for too.
  void begin();
  // A leader calls it at unasked_at(), while the cluster lacks its program's format. No event
  // follows.
  void begin_unasked();
  void on(NodeId from, const VersionQuery& query, StateHealth own);
  void on(NodeId from, const VersionAnswer& answer);
  // Call it once a turn while the survey runs. Returns true once, if an unasked survey has shown
  // that every member is ready for this program's format.
  bool settle(Version cluster, StateHealth own);
  [[nodiscard]] bool runs() const { return ask_at_ != Timestamp::max(); }
  [[nodiscard]] Timestamp deadline() const { return ask_at_; }
  [[nodiscard]] Timestamp unasked_at() const { return runs() ? Timestamp::max() : unasked_at_; }

 private:
  [[nodiscard]] std::vector<NodeId> members() const;
  void restart();

  Shared& shared_;
  const Electorates& electorates_;
  std::uint64_t nonce_ = 0;
  std::map<NodeId, VersionAnswer> answers_;
  Timestamp ask_at_ = Timestamp::max();
  Timestamp give_up_at_;
  bool was_asked_ = false;
  Timestamp unasked_at_;  // The next unasked survey begins no earlier.

  SYNOD_RECORDED(nonce_, answers_, ask_at_, give_up_at_, was_asked_, unasked_at_);
};

}  // namespace synod::protocol
