// Decides which snapshot the node takes, saves or loads next, and when a checkpoint is due.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_receiver.hpp"
#include "protocol/snapshots/snapshot_saver.hpp"
#include "protocol/snapshots/snapshot_sender.hpp"
#include "protocol/snapshots/store_feeder.hpp"

namespace synod::protocol {

// The storage saves one snapshot at a time: the node's own, a fetched one, or one that the user
// gave it. The node loads another node's snapshot only once it is saved, and goes on from a
// stream only once the database has synced it (H18).
class SnapshotKeeper {
 public:
  SnapshotKeeper(Shared& shared, StateMachine& state, const ClusterId& cluster,
                 const Electorates& electorates, const Learner& learner, const StoreFeeder& feeder)
      : shared_(shared),
        state_(state),
        electorates_(electorates),
        learner_(learner),
        feeder_(feeder),
        saver_(shared, cluster),
        stager_(shared, state, saver_),
        sender_(shared, electorates, learner, saver_, state),
        receiver_(shared, saver_, &stager_) {}

  [[nodiscard]] SnapshotSaver& saver() { return saver_; }
  [[nodiscard]] StreamStager& stager() { return stager_; }
  [[nodiscard]] SnapshotSender& sender() { return sender_; }
  [[nodiscard]] const SnapshotSender& sender() const { return sender_; }
  [[nodiscard]] SnapshotReceiver& receiver() { return receiver_; }

  // Asks for a snapshot of the node's own state. SnapshotTaken follows. Unless it
  // `needs_state`, a state on disk saves a stub.
  void want(bool needs_state = false) {
    is_wanted_ = true;
    needs_state_ = needs_state_ || needs_state;
  }
  // Requires: `snapshot` is a sound snapshot of this cluster.
  void give(SnapshotPtr snapshot);
  [[nodiscard]] bool is_wanted() const { return is_wanted_; }
  // Call it in every turn in which it has_work().
  void settle();
  [[nodiscard]] bool has_work() const;
  // Whether a snapshot is being saved, sent, fetched or loaded.
  [[nodiscard]] bool is_moving_one() const {
    const SnapshotStatus shown = status();
    return shown.work != SnapshotWork::kNone || !shown.receivers.empty();
  }
  [[nodiscard]] Timestamp deadline() const {
    return std::min({saver_.deadline(), sender_.deadline(), receiver_.deadline()});
  }
  void on(NodeId from, const SnapshotRequest& request);
  void on(const PartSaved& saved);
  void on(const SnapshotLent& lent) { is_lent_ = lent.is_lent; }
  void on(const SnapshotGate& gate) { is_gate_closed_ = gate.is_closed; }
  [[nodiscard]] SnapshotAtGate take_news_of_gate() {
    return std::exchange(at_gate_, SnapshotAtGate::kNone);
  }
  // The node goes on from this saved snapshot.
  void installed(const LoadedSnapshot& loaded);
  // The same from a stream, which only the database has.
  void switched();
  // The database is ahead of the journal, and the stub that joins them is under way. The state must
  // wait for it: after a crash, the journal could not give a feed the rounds that it has applied.
  [[nodiscard]] bool is_joining_journal() const;
  // The caller must drop the state, and call StreamStager::begin_switch().
  [[nodiscard]] bool may_switch() const;

  // Call it before each load(). False if entries have overtaken the snapshot: the loading ends.
  [[nodiscard]] bool goes_on_loading(RoundNum round);
  // Adds the next bytes to the state. After the last ones, the caller must install the result.
  [[nodiscard]] std::optional<LoadedSnapshot> load(const Payload& bytes);
  // A state on disk takes its time: call this in each turn while it loads. The result is as above.
  [[nodiscard]] std::optional<LoadedSnapshot> go_on_loading();
  [[nodiscard]] bool is_loading() const { return loader_.has_value() || stager_.is_switching(); }
  // The node has all bytes of another node's snapshot.
  [[nodiscard]] bool is_installing() const {
    return is_loading() || stager_.has_all() || (saver_.is_receiving() && !receiver_.is_fetching());
  }

  // No state of an earlier round is of use, because the node cannot apply this one. 0: any is.
  void set_failed_round(RoundNum round) { failed_round_ = round; }
  // The highest round of which the node has a snapshot, or is getting one; 0 if none.
  [[nodiscard]] RoundNum highest_round() const {
    return std::max(
        {saver_.highest_round(), stager_.round(), given_ != nullptr ? given_->round : RoundNum(0)});
  }

  void want_checkpoint(RoundNum round) { checkpoint_wanted_ = round; }
  // A receiver or a checkpoint needs the entries from this round on.
  [[nodiscard]] RoundNum needed_from() const {
    const RoundNum sent = sender_.needed_from();
    return checkpoint_wanted_.has_value() ? std::min(sent, checkpoint_wanted_->next()) : sent;
  }
  // The round of the snapshot for which the caller must now write a checkpoint.
  [[nodiscard]] std::optional<RoundNum> take_due_checkpoint();
  [[nodiscard]] SnapshotStatus status() const;

 private:
  void take_unless_gated();
  void take();
  void take_for_leap();
  [[nodiscard]] bool is_at_leap() const;
  [[nodiscard]] bool may_take() const;
  [[nodiscard]] SnapshotHead head_of_state() const;
  void settle_stager();
  [[nodiscard]] bool has_whole() const;
  [[nodiscard]] bool is_in_use() const { return is_lent_ || sender_.has_receivers(); }
  void replace_whole_by_stub();
  void take_stub(const SnapshotHead& head);
  [[nodiscard]] RoundNum useful_from() const;

  Shared& shared_;
  StateMachine& state_;
  const Electorates& electorates_;
  const Learner& learner_;
  const StoreFeeder& feeder_;
  SnapshotSaver saver_;
  StreamStager stager_;
  SnapshotSender sender_;
  SnapshotReceiver receiver_;

  bool is_wanted_ = false;
  bool needs_state_ = false;
  bool saved_since_request_ = false;
  SnapshotPtr given_;  // By the user; it waits for the saver.
  std::optional<SnapshotLoader> loader_;
  bool waits_for_store_ = false;  // The loader waits for the database, not for a read.
  std::optional<RoundNum> checkpoint_wanted_;
  RoundNum checkpoint_round_;  // Of the last one.
  bool checkpoint_lacks_snapshot_ = false;
  RoundNum failed_round_;
  // For a state on disk, of the last whole snapshot.
  Bytes whole_head_;
  Timestamp whole_used_at_;
  bool is_lent_ = false;
  bool is_gate_closed_ = false;
  SnapshotAtGate at_gate_ = SnapshotAtGate::kNone;

  SYNOD_RECORDED(saver_, sender_, receiver_, is_wanted_, saved_since_request_, given_, loader_,
                 checkpoint_wanted_, checkpoint_round_, checkpoint_lacks_snapshot_, needs_state_,
                 waits_for_store_, whole_head_, whole_used_at_, is_lent_, failed_round_, stager_,
                 is_gate_closed_, at_gate_);
};

}  // namespace synod::protocol
