#include "protocol/snapshots/snapshot_keeper.hpp"

#include <utility>

#include <synod/probe.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::protocol {

void SnapshotKeeper::settle() {
  if (!stager_.is_idle()) settle_stager();
  receiver_.settle(useful_from());
  // A stub would wait for a commit, and that for the space which the whole snapshot takes.
  const bool frees_first =
      shared_.is_on_disk && has_whole() && !is_in_use() && feeder_.progress().is_stuck;
  if (frees_first && saver_.taking() > saver_.saved()->round && !saver_.taking_whole())
    saver_.abandon();
  if (is_at_leap()) take_for_leap();
  if (is_wanted_ && !frees_first && may_take()) take_unless_gated();
  if (shared_.is_on_disk) replace_whole_by_stub();
  // As before a fetch, a wrong database must be marked first (plan_start()).
  const auto is_marking = [this] {
    return shared_.is_on_disk && !learner_.has_state() && feeder_.progress().is_busy;
  };
  if (given_ != nullptr && saver_.is_idle() && !is_installing() && !is_marking()) {
    const SnapshotPart whole = as_part(std::exchange(given_, nullptr));
    if (whole.round >= useful_from()) {
      receiver_.end();
      saver_.receive({{whole.round, whole.bytes.size()}, checksum_of(whole.bytes.bytes())});
      saver_.add(whole.bytes);
    }
  }
  saver_.settle();
  if (sender_.wants_streams() && learner_.keeps_state() && feeder_.is_between_batches()) {
    sender_.begin_streams(head_of_state());
  }
  sender_.settle();
}

bool SnapshotKeeper::has_work() const {
  const bool waits =
      is_wanted_ || is_at_leap() || given_ != nullptr || checkpoint_wanted_.has_value();
  return waits || loader_.has_value() || (shared_.is_on_disk && has_whole()) || saver_.has_work() ||
         sender_.has_work() || receiver_.is_fetching() || !stager_.is_idle();
}

void SnapshotKeeper::settle_stager() {
  if (stager_.has_all()) receiver_.made_progress(learner_.applied());
  if (stager_.is_switching()) return;
  stager_.round() < useful_from() ? stager_.abandon() : stager_.watch();
}

// A snapshot of the old state must not be saved after the switch, and bring its checkpoint.
bool SnapshotKeeper::may_switch() const {
  return stager_.is_staged() && stager_.round() >= useful_from() && saver_.is_idle() &&
         !checkpoint_wanted_.has_value() && !loader_.has_value() && !shared_.is_shut_down;
}

// The saved snapshot may be of the same round, and wrong.
void SnapshotKeeper::switched() {
  saver_.set_saved(std::nullopt);
  want();
}

// The checkpoint of an installed snapshot goes first: only it says that the journal needs that one.
bool SnapshotKeeper::may_take() const {
  if (!saver_.is_idle() || is_loading() || checkpoint_wanted_.has_value()) return false;
  if (!shared_.is_on_disk || !learner_.keeps_state() || !electorates_.genesis()) return true;
  return needs_state_ ? feeder_.is_between_batches() : feeder_.has_committed();
}

bool SnapshotKeeper::has_whole() const {
  return saver_.saved().has_value() && !saver_.saved()->is_stub;
}

// A whole snapshot has served its peer or its backup, and takes as much space as the database. Its
// own head makes the stub, because the writer may be waiting for that space.
void SnapshotKeeper::replace_whole_by_stub() {
  if (!has_whole() || is_in_use() || !learner_.keeps_state() || !saver_.is_idle()) {
    whole_used_at_ = shared_.now;
    return;
  }
  if (shared_.now.since(whole_used_at_) < shared_.options.idle_interval) return;
  const std::optional<SnapshotHead> head = decode_head(saver_.saved()->round, whole_head_);
  if (!head.has_value()) return want();
  SYNOD_MARK("keeper.replaces-a-whole-snapshot");
  take_stub(*head);
}

// The stub waits until the other journals have its entries and their marks. Otherwise: 1. All nodes
// take stubs at about the same round. 2. All die, while one is a few entries behind. 3. No journal
// has these any more, so that node needs a copy of the whole database. A journal that lacks these
// entries anyway has nothing to wait for.
void SnapshotKeeper::take_stub(const SnapshotHead& head) {
  SYNOD_MARK("keeper.takes-a-stub");
  if (has_whole() && saver_.saved()->round == head.round) saver_.set_saved(std::nullopt);
  const Duration wait = learner_.holds_marks() ? Duration::zero() : 3 * shared_.options.lazy_after;
  saver_.take_stub(head, state_, wait);
}

bool SnapshotKeeper::is_joining_journal() const {
  return learner_.holds_marks() && !saver_.taking_whole() && (is_wanted_ || saver_.taking());
}

void SnapshotKeeper::installed(const LoadedSnapshot& loaded) {
  saver_.set_saved(SnapshotName{loaded.saved, loaded.checksum});
  if (shared_.is_on_disk) whole_head_ = loaded.head;
  whole_used_at_ = shared_.now;
}

SnapshotHead SnapshotKeeper::head_of_state() const {
  const RoundNum round = learner_.applied();
  return {round,
          learner_.digest(),
          electorates_.content(round),
          learner_.time_step(),
          learner_.origins(),
          learner_.version(),
          learner_.voided(),
          learner_.attempts()};
}

// Without a state there is no pause. A state that waits for its stub serves nobody meanwhile.
void SnapshotKeeper::take_unless_gated() {
  if (!is_gate_closed_ || !learner_.keeps_state() || learner_.holds_marks()) return take();
  at_gate_ = SnapshotAtGate::kWaits;
}

void SnapshotKeeper::take() {
  is_wanted_ = false;
  at_gate_ = SnapshotAtGate::kPassed;
  const bool needs_state = std::exchange(needs_state_, false);
  if (!learner_.keeps_state() || !electorates_.genesis().has_value()) {
    return shared_.outbox.event(SnapshotTaken{});
  }
  const RoundNum round = learner_.applied();
  // A snapshot that was saved before the request may have been damaged since.
  const bool has_round = saver_.saved().has_value() && saver_.saved()->round == round;
  // But another one of its round would replace it, while a peer or a backup reads it.
  const bool is_read = shared_.is_on_disk && has_whole() && is_in_use();
  const bool will_do = std::exchange(saved_since_request_, false) && (has_whole() || !needs_state);
  if (has_round && (will_do || is_read)) {
    SYNOD_MARK("replica.snapshot-is-saved-already");
    checkpoint_wanted_ = round;
    return shared_.outbox.event(SnapshotTaken{*saver_.saved()});
  }
  const SnapshotHead head = head_of_state();
  if (shared_.is_on_disk && !needs_state) {
    take_stub(head);
  } else if (!saver_.take(head, state_)) {
    return;
  } else if (shared_.is_on_disk) {
    whole_head_ = encode_head(head);
  }
  // Write the checkpoint now: few entries lie above the snapshot, but once it is saved there may be
  // many, or the learner may have dropped them. Failed attempts must not fill the disk with
  // checkpoints, so a later snapshot completes the first one.
  if (!std::exchange(checkpoint_lacks_snapshot_, true)) checkpoint_wanted_ = round;
}

bool SnapshotKeeper::is_at_leap() const {
  return learner_.leap().has_value() && learner_.leap()->from == learner_.applied() &&
         learner_.has_state();
}

// Once this snapshot is saved, the node loads it as it would load another node's.
void SnapshotKeeper::take_for_leap() {
  if (!may_take() || saver_.has_trouble()) return;
  if (shared_.is_on_disk && !feeder_.is_between_batches()) return;
  SnapshotHead head = head_of_state();
  head.begin_cluster(*electorates_.genesis(), learner_.leap()->to);
  saver_.take(head, state_);
}

void SnapshotKeeper::on(NodeId from, const SnapshotRequest& request) {
  if (sender_.on(from, request)) want(true);
}

// An earlier snapshot leaves this node where it is, or takes it back. One below the floor could get
// no checkpoint, which another node's snapshot needs at once (H19).
RoundNum SnapshotKeeper::useful_from() const {
  return std::max({learner_.has_state() ? learner_.applied().next() : learner_.applied(),
                   shared_.floor, failed_round_});
}

// H18: a snapshot is installed once it is saved. The records above it are of no use without it.
void SnapshotKeeper::on(const PartSaved& saved) {
  if (!saved.had_space) return saver_.part_found_no_space();
  if (receiver_.is_fetching() || is_installing()) receiver_.made_progress(learner_.applied());
  const bool leaps = saver_.taking() > learner_.applied();
  const bool was_taking = saver_.taking().has_value() && !leaps;
  const bool has_fetched = saver_.part_saved() || (leaps && saver_.is_idle());
  whole_used_at_ = shared_.now;
  const bool has_taken = was_taking && saver_.is_idle();
  // The checkpoint of an earlier attempt would keep the records since then.
  if (has_taken && checkpoint_round_ != saver_.saved()->round &&
      learner_.retained_from() <= saver_.saved()->round.next()) {
    checkpoint_wanted_ = saver_.saved()->round;
  }
  if (has_fetched || has_taken) {
    checkpoint_lacks_snapshot_ = false;
    saved_since_request_ = is_wanted_;
  }
  if (!has_fetched) return;
  if (receiver_.is_fetching()) receiver_.end();
  loader_.emplace(state_, *saver_.saved());
  shared_.outbox.read({loader_->next(shared_.options.limits.snapshot_part_bytes)});
}

bool SnapshotKeeper::goes_on_loading(RoundNum round) {
  if (round >= useful_from()) return true;
  SYNOD_MARK("replica.snapshot-is-too-old");
  // Entries overtook the snapshot. Only a checkpoint lets the storage remove the records before it.
  is_wanted_ = saved_since_request_ = true;
  loader_.reset();
  return false;
}

std::optional<LoadedSnapshot> SnapshotKeeper::load(const Payload& bytes) {
  receiver_.made_progress(learner_.applied());
  loader_->add(bytes.bytes());
  waits_for_store_ = true;
  return go_on_loading();
}

std::optional<LoadedSnapshot> SnapshotKeeper::go_on_loading() {
  if (!waits_for_store_) return std::nullopt;
  if (shared_.is_on_disk) {
    state_.state_store()->flush(shared_.now);
    receiver_.made_progress(learner_.applied());
    const StoreProgress progress = feeder_.progress();
    if (loader_->is_done() ? progress.is_busy : !progress.has_room) return std::nullopt;
  }
  waits_for_store_ = false;
  if (loader_->is_done()) return std::exchange(loader_, std::nullopt)->loaded();
  SYNOD_MARK("replica.loads-in-parts");
  shared_.outbox.read({loader_->next(shared_.options.limits.snapshot_part_bytes)});
  return std::nullopt;
}

void SnapshotKeeper::give(SnapshotPtr snapshot) {
  if (given_ == nullptr || given_->round < snapshot->round) given_ = std::move(snapshot);
}

std::optional<RoundNum> SnapshotKeeper::take_due_checkpoint() {
  // It would lack the lost votes, and the next start would no longer find the hole.
  if (checkpoint_wanted_ < shared_.floor) checkpoint_wanted_.reset();
  if (checkpoint_wanted_.has_value()) checkpoint_round_ = *checkpoint_wanted_;
  return std::exchange(checkpoint_wanted_, std::nullopt);
}

SnapshotStatus SnapshotKeeper::status() const {
  SnapshotStatus status;
  if (receiver_.is_fetching()) status.work = SnapshotWork::kFetching;
  saver_.show(status);
  sender_.show(status);
  stager_.show(status);
  if (!loader_.has_value()) return status;
  status.work = SnapshotWork::kLoading;
  status.bytes_done = loader_->next(0).offset;
  status.bytes_total = loader_->loaded().saved.size;
  return status;
}

}  // namespace synod::protocol
