// Finds the peers that leave this node's questions unanswered, and tells the communicator.
#pragma once

#include <span>
#include <vector>

#include <synod/communicator.hpp>

namespace synod {

// A beat demands an echo, and so does the note of a node that has no cluster yet. A node repeats
// these roll calls, so a peer from which nothing comes after one is silent. They are also the
// watch's only clock: a node that rests sends none, and so suspects no peer.
class SilenceWatch {
 public:
  // A silence that is shorter than `patience` is not reported.
  SilenceWatch(Communicator& communicator, Duration patience)
      : communicator_(communicator), patience_(patience) {}

  // The communicator has just taken these messages.
  void sent(std::span<const Outgoing> turn, Timestamp now) {
    for (const Outgoing& outgoing : turn) {
      if (is_roll_call(outgoing.message)) on_roll_call(outgoing.to, now);
    }
  }
  void heard(NodeId node) {
    if (!unanswered_.empty()) forget(node);
  }

 private:
  // The first roll call that a peer has got since its last message.
  struct Unanswered {
    NodeId node;
    Timestamp sent_at;
  };

  [[nodiscard]] static bool is_roll_call(const Message& message) {
    // A beat without a time wants no echo.
    if (const auto* const beat = std::get_if<protocol::Beat>(&message)) return beat->sent_at != 0;
    const auto* const note = std::get_if<protocol::GenesisNote>(&message);
    return note != nullptr && note->answer_wanted;
  }
  void on_roll_call(const std::vector<NodeId>& receivers, Timestamp now);
  void forget(NodeId node);

  Communicator& communicator_;
  Duration patience_;
  std::vector<Unanswered> unanswered_;
};

}  // namespace synod
