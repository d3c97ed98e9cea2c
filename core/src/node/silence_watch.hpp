// Finds the peers that leave this node's beats unanswered, and tells the communicator.
#pragma once

#include <span>
#include <vector>

#include <synod/communicator.hpp>

namespace synod {

// Each beat demands an echo, so a peer from which nothing comes after a beat is silent. The beats
// are also the watch's only clock: a node that rests sends none, and so suspects no peer.
class SilenceWatch {
 public:
  // A silence that is shorter than `patience` is not reported.
  SilenceWatch(Communicator& communicator, Duration patience)
      : communicator_(communicator), patience_(patience) {}

  // The communicator has just taken these messages.
  void sent(std::span<const Outgoing> turn, Timestamp now) {
    for (const Outgoing& outgoing : turn) {
      const auto* const beat = std::get_if<protocol::Beat>(&outgoing.message);
      // A beat without a time wants no echo.
      if (beat != nullptr && beat->sent_at != 0) on_beat(outgoing.to, now);
    }
  }
  void heard(NodeId node) {
    if (!unanswered_.empty()) forget(node);
  }

 private:
  // The first beat that a peer has got since its last message.
  struct Unanswered {
    NodeId node;
    Timestamp sent_at;
  };

  void on_beat(const std::vector<NodeId>& receivers, Timestamp now);
  void forget(NodeId node);

  Communicator& communicator_;
  Duration patience_;
  std::vector<Unanswered> unanswered_;
};

}  // namespace synod
