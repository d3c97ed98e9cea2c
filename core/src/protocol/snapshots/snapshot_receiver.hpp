// Fetches another node's snapshot, and stays with that node until this one has caught up (ADR 33).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>

#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_saver.hpp"
#include "protocol/snapshots/stream_stager.hpp"

namespace synod::protocol {

// Asks for more chunks only when the saver has taken the last ones, so it holds a few megabytes.
// The chunks of a stream go to the stager instead.
class SnapshotReceiver {
 public:
  // Without a stager, it refuses streams.
  SnapshotReceiver(Shared& shared, SnapshotSaver& saver, StreamStager* stager = nullptr)
      : shared_(shared), saver_(saver), stager_(stager) {}

  // Asks `sender` for a snapshot of `round` or a later one.
  void begin(NodeId sender, RoundNum round);
  // This node needs nothing more from the sender.
  void end();
  void on(NodeId from, const SnapshotChunk& chunk);
  // Call it for each message from any node. After a break of all links, the wait begins anew.
  void hear() {
    if (!transfer_.has_value()) return;
    if (shared_.now.since(heard_at_) > 2 * shared_.options.idle_interval)
      progress_at_ = shared_.now;
    heard_at_ = shared_.now;
  }
  // Feeds the saver, and asks for more. A snapshot before `useful_from` is useless.
  void settle(RoundNum useful_from);
  // This node has saved, loaded or learned something: the sender should go on keeping its entries.
  void made_progress(RoundNum applied);

  [[nodiscard]] bool is_fetching() const { return transfer_.has_value() && !transfer_->is_whole; }
  // The node that keeps entries for this one; 0: none.
  [[nodiscard]] NodeId sender() const {
    return transfer_.has_value() ? transfer_->sender : NodeId();
  }
  // Requires: there is a sender.
  [[nodiscard]] bool has_waited_in_vain() const;
  [[nodiscard]] Timestamp deadline() const;

 private:
  struct Transfer {
    NodeId sender;
    SnapshotName name;                            // Of size 0 before the first chunk.
    std::uint64_t received = 0;                   // Without a hole.
    std::deque<Payload> ready = {};               // For the saver.
    std::map<std::uint64_t, Payload> early = {};  // By offset.
    bool has_saver = false;                       // Or the stager.
    bool is_whole = false;

    [[nodiscard]] bool is_stream() const { return name.size == kStreamSize; }
  };
  struct Question {
    Timestamp asked_at;
    Timestamp again_at = {};
    std::uint32_t repeats = 0;
    std::uint64_t answer_end = 0;
    bool is_probe = false;  // The last repeat asked for no chunk (see Fetcher).
  };

  void ask(std::uint32_t chunks);
  void ask_anew();
  void give_up();
  void forget();
  void take(const SnapshotChunk& chunk);
  void feed_saver();
  void feed_stager();
  [[nodiscard]] bool was_refused() const;
  void release_saver();

  Shared& shared_;
  SnapshotSaver& saver_;
  StreamStager* stager_;
  std::optional<Transfer> transfer_;
  std::optional<Question> question_;
  std::uint32_t window_ = 1;          // Chunks in one answer.
  Duration wait_ = Duration::zero();  // For the next chunk, before the node asks again.
  int give_ups_ = 0;                  // In a row.
  Timestamp progress_at_;
  Timestamp heard_at_;
  Timestamp tell_at_;

  SYNOD_RECORDED(transfer_, question_, window_, wait_, give_ups_, progress_at_, heard_at_, tell_at_,
                 stager_);
};

}  // namespace synod::protocol
