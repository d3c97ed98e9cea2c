// Joins the replays of several nodes into one timeline.
#pragma once

#include <deque>
#include <map>
#include <tuple>

#include <synod/simulation/timeline.hpp>

#include "protocol/recording/recorder.hpp"

namespace synod::simulation {

// Pass it to protocol::replay() once for each node, and then call finish().
class RecordedCluster final : public protocol::ReplayObserver {
 public:
  // The timeline begins at `from`, which becomes its time 0.
  explicit RecordedCluster(Timestamp from) : from_(from) {}

  void on_begin(Timestamp now, const ReplicaView& view) override;
  void on_input(Timestamp now, const protocol::Input& input) override;
  void on_output(Timestamp now, const protocol::Output& output) override;

  // The moments in order. It advances a node's clock if a message would otherwise arrive before it
  // left.
  [[nodiscard]] std::vector<Moment> finish();

 private:
  using Key = std::tuple<NodeId, NodeId, std::uint64_t>;  // Sender, receiver, digest.
  struct Copies {                                         // Of one message, as places in moments_.
    std::vector<std::size_t> sent;
    std::vector<std::size_t> delivered;
  };
  struct Write {
    std::uint64_t sequence = 0;
    std::vector<Record> records;
    std::vector<Outgoing> messages;  // They leave after it.
  };

  void add(Timestamp now, Moment moment);
  void add_message(Timestamp now, Happening happening, NodeId peer, const Message& message);
  void send(Timestamp now, const std::vector<Outgoing>& messages);
  void align_clocks();
  void pair_up(const Copies& copies);

  Timestamp from_;
  NodeId node_;  // Whose replay runs.
  std::deque<Write> writes_;
  std::vector<Moment> moments_;
  std::map<Key, Copies> messages_;
  std::uint64_t numbered_ = 0;
};

}  // namespace synod::simulation
