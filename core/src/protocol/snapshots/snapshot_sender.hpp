// Sends a saved snapshot to other nodes, and keeps the entries that they need after it (ADR 33).
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "base/fifo.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/shared/allowance.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/brake.hpp"
#include "protocol/snapshots/snapshot_saver.hpp"
#include "protocol/snapshots/snapshot_stream.hpp"

namespace synod::protocol {

// Sends one snapshot at a time, and has at most one read under way for each receiver. With a rate
// limit, these reads wait for their turn.
//
// A state on disk gives each member a stream of its own instead (ADR 57). A member that asks anew
// may only have restarted. It gets a saved snapshot, which takes more space at both ends, after a
// few streams in a row, or after one that has failed here.
class SnapshotSender {
 public:
  SnapshotSender(Shared& shared, const Electorates& electorates, const Learner& learner,
                 SnapshotSaver& saver, StateMachine& state)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        saver_(saver),
        state_(state) {}

  // Both return true if this node should take a new snapshot.
  [[nodiscard]] bool on(NodeId from, const SnapshotRequest& request);
  [[nodiscard]] bool on(const SnapshotRead& read);
  void on(NodeId from, const Retain& retain);
  // Serves the receivers that wait, and drops those that are silent or too far behind.
  void settle();
  [[nodiscard]] bool has_work() const {
    return has_receivers() || !waiting_reads_.empty() || kept_.has_value() || offered_.has_value();
  }

  // A receiver waits for begin_streams(), which requires that the state can be frozen at `head`.
  [[nodiscard]] bool wants_streams() const;
  void begin_streams(const SnapshotHead& head);

  [[nodiscard]] bool has_receivers() const { return !receivers_.empty(); }
  // The lowest round whose entry a receiver needs.
  [[nodiscard]] RoundNum needed_from() const;
  // The snapshot that the storage must hold.
  [[nodiscard]] std::optional<RoundNum> held() const;
  // The bytes a second that the leader should append at most; 0: no limit.
  [[nodiscard]] std::uint64_t rate_max() const;
  // When the rate limit allows the next read that waits.
  [[nodiscard]] Timestamp deadline() const;
  void show(SnapshotStatus& status) const;

 private:
  struct Receiver {
    RoundNum needs_from;
    std::uint64_t began_at_bytes = 0;  // Of Learner::applied_bytes().
    Timestamp heard_at = {};
    std::optional<SnapshotRequest> waiting = {};  // For a snapshot that is not saved yet.
    std::uint64_t rate_max = 0;
    bool was_reported = false;
    std::optional<SnapshotStream> stream = {};
    std::optional<SnapshotRequest> unanswered = {};  // Of the stream.
  };
  struct Reading {
    SnapshotName name;
    std::optional<Timestamp> since = {};  // Empty while it waits for the rate limit.
  };
  struct RecentStreams {
    Timestamp heard_at = {};
    std::uint32_t count = 0;
  };
  // The entries above a snapshot that is slow to save, for receivers that may ask again.
  struct Kept {
    RoundNum from;
    Timestamp until;
  };

  Receiver& enter(NodeId node, RoundNum snapshot);
  void keep_for_return(NodeId node);
  [[nodiscard]] bool suits(RoundNum snapshot, NodeId asker, const SnapshotRequest& request) const;
  [[nodiscard]] bool is_fetching(const Receiver& receiver) const;
  [[nodiscard]] bool is_heard(const Receiver& receiver) const;
  [[nodiscard]] bool is_busy_for(NodeId asker) const;
  [[nodiscard]] bool may_take_for(NodeId asker, const SnapshotRequest& request) const;
  bool serve(NodeId node, SnapshotRequest request);
  [[nodiscard]] std::uint64_t answer_bytes_max(const SnapshotRequest& request) const;
  void start_reads();
  // snapshot_sender_streams.cpp. The first one returns false if a saved snapshot must answer.
  [[nodiscard]] bool takes_for_stream(NodeId node, const SnapshotRequest& request);
  [[nodiscard]] bool may_stream_to(NodeId node, const SnapshotRequest& request) const;
  [[nodiscard]] std::uint32_t recent_streams(NodeId node) const;
  [[nodiscard]] bool continues(const SnapshotStream& stream, NodeId node,
                               const SnapshotRequest& request) const;
  void settle_streams();
  void end_streams(NodeId node);
  [[nodiscard]] bool goes_on(SnapshotStream& stream);
  void answer_from_stream(NodeId node, Receiver& receiver);

  void slow_for(NodeId node, Receiver& receiver);
  void drop_hopeless();
  [[nodiscard]] std::uint64_t backlog() const;

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  SnapshotSaver& saver_;
  StateMachine& state_;
  std::map<NodeId, RecentStreams> streams_;
  std::optional<SnapshotName> offered_;
  std::map<NodeId, Receiver> receivers_;
  std::optional<Kept> kept_;
  std::map<NodeId, Reading> readings_;
  Fifo<SnapshotRead> waiting_reads_;
  Allowance sent_bytes_{shared_.options.limits.snapshot_rate_max};
  std::map<NodeId, Brake> brakes_;

  SYNOD_RECORDED(offered_, receivers_, kept_, readings_, waiting_reads_, sent_bytes_, brakes_,
                 streams_);
};

}  // namespace synod::protocol
