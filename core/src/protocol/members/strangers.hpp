// When a node may learn from a caller that it does not know (H29).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// An unknown caller is a stranger, or a member that the log added while this node was away. The
// node first asks the voters that it knows. It asks the caller only if it is *stranded*: for a
// quorum_timeout it has made no progress, and no quorum has confirmed that it is up to date.
class Strangers {
 public:
  Strangers(Shared& shared, const Electorates& electorates, const Learner& learner)
      : shared_(shared), electorates_(electorates), learner_(learner) {}

  void called_by(NodeId caller);
  // A known node says how far the log goes.
  void on(NodeId from, Incarnation incarnation, const ReadAnswer& answer);
  // The node does not need a stranger: it is getting a snapshot from a known node, for instance.
  void reassure();
  // Whether the node may learn from `caller`: it is stranded, or it was, and `caller` has been
  // supplying the log since.
  [[nodiscard]] bool trusts(NodeId caller) const;
  // `known`, and the latest callers if the node is stranded.
  [[nodiscard]] std::vector<NodeId> with_trusted(std::vector<NodeId> known) const;
  // `node`, known or not, supplied the entry of the first round that is not applied.
  void supplied_by(NodeId node);
  // The nonce of the questions that called_by() asks.
  [[nodiscard]] std::uint64_t nonce_for(NodeId caller) const;

 private:
  // The question whether `round`, the first that is not applied here, was settled without this
  // node.
  struct Doubt {
    RoundNum round;
    Timestamp asked_at;
    Duration waited = Duration::zero();
    AcceptorSet untouched = 0;  // These voters have accepted nothing from that round on.
  };

  [[nodiscard]] bool is_in_doubt() const;
  [[nodiscard]] bool is_stranded() const;
  [[nodiscard]] Duration patience() const;
  void ask_voters(const Electorate& electorate);

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  std::optional<Doubt> doubt_;
  Timestamp ask_at_;           // The node repeats no question before this.
  std::vector<NodeId> asked_;  // The callers that it has asked since it last asked the voters.
  NodeId supplier_;
  Timestamp supplied_at_;

  SYNOD_RECORDED(doubt_, ask_at_, asked_, supplier_, supplied_at_);
};

}  // namespace synod::protocol
