// The contact with nodes that beats do not reach, or that do not know the cluster yet.
#pragma once

#include "protocol/members/participant.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

class Greeter {
 public:
  Greeter(Shared& shared, const Electorates& electorates, const Peers& peers,
          const Participant& participant)
      : shared_(shared), electorates_(electorates), peers_(peers), participant_(participant) {}

  // Call it in every turn. Calls the nodes that get no beats: those that the state wants, and those
  // in this node's own list.
  void greet();
  [[nodiscard]] Timestamp deadline() const {
    return electorates_.newest() != nullptr ? greet_at_ : Timestamp::max();
  }

  // Calls the other voters, but not `without`. Does nothing if it has just done so.
  void ask_for_signs_of_life(NodeId without = {});

  // Sends the genesis map to a node that has none. Requires: the cluster is founded.
  void tell_of_the_cluster(const Speaker& speaker);
  // When such a node last asked.
  [[nodiscard]] Timestamp asked_for_cluster_at() const { return asked_for_cluster_at_; }

 private:
  Shared& shared_;
  const Electorates& electorates_;
  const Peers& peers_;
  const Participant& participant_;
  Timestamp greet_at_;
  Timestamp ask_for_life_at_;  // When this node may ask the members to speak.
  Timestamp asked_for_cluster_at_;

  SYNOD_RECORDED(greet_at_, ask_for_life_at_, asked_for_cluster_at_);
};

}  // namespace synod::protocol
