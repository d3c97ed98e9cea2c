// Snapshots: making and serving them, and putting one in the place of what is gone.
#include <algorithm>
#include <utility>

#include <synod/check.hpp>
#include <synod/probe.hpp>

#include "base/mutants.hpp"
#include "protocol/replica_implementation.hpp"

namespace synod {

void Replica::Implementation::settle_snapshots() {
  if (shut_down_) return;
  receiver_.settle(useful_snapshot_from());
  // The checkpoint of an installed snapshot goes first: only it says that the journal needs that
  // one.
  const bool may_take = saver_.is_idle() && !loader_.has_value() && !checkpoint_wanted_.has_value();
  if (wants_snapshot_ && may_take) take_snapshot();
  if (given_ != nullptr && saver_.is_idle() && !loader_.has_value()) {
    const SnapshotPart whole = as_part(std::exchange(given_, nullptr));
    if (whole.round >= useful_snapshot_from()) {
      receiver_.end();
      saver_.receive({{whole.round, whole.bytes.size()}, checksum_of(whole.bytes.bytes())});
      saver_.add(whole.bytes);
    }
  }
  saver_.settle();
  sender_.settle();
  if (saver_.is_idle() && !loader_.has_value()) sender_.scrub();
}

void Replica::Implementation::take_snapshot() {
  wants_snapshot_ = false;
  if (!learner_.has_state() || !membership_.genesis().has_value()) {
    return shared_.outbox.event(SnapshotTaken{});
  }
  const RoundNum round = learner_.applied();
  // One that was saved before the request may have been damaged since.
  if (std::exchange(saved_since_request_, false) && saver_.saved().has_value() &&
      saver_.saved()->round == round) {
    SYNOD_MARK("replica.snapshot-is-saved-already");
    checkpoint_wanted_ = round;
    return shared_.outbox.event(SnapshotTaken{*saver_.saved()});
  }
  const SnapshotHead head{round, learner_.digest(), membership_.content(round),
                          learner_.time_step(), learner_.origins()};
  if (!saver_.take(head, state_)) return;
  // At once: the entries above it are few now, and may be many, or forgotten, when it is saved.
  // But attempts that fail must not fill the disk with checkpoints: a later snapshot serves the
  // first of them.
  if (!std::exchange(checkpoint_lacks_snapshot_, true)) checkpoint_wanted_ = round;
}

void Replica::Implementation::on(From from, const SnapshotRequest& request) {
  if (sender_.on(from.first, request)) wants_snapshot_ = true;
}

void Replica::Implementation::on(const SnapshotRead& read) {
  if (read.receiver == NodeId(0)) return load(read);
  if (!is_welcome(read.receiver)) answers_to_strangers_.spend(read.range.size, shared_.now);
  if (sender_.on(read)) wants_snapshot_ = true;
}

// One before it leaves this node where it is, or takes it back.
RoundNum Replica::Implementation::useful_snapshot_from() const {
  return learner_.has_state() ? learner_.applied().next() : learner_.applied();
}

void Replica::Implementation::on(From from, const SnapshotChunk& chunk) {
  if ((chunk.size > 0 || chunk.is_coming) && knows(from.first)) strangers_.reassure();
  if (!is_installing()) receiver_.on(from.first, chunk);
}

void Replica::Implementation::on(const InstallSnapshot& install) {
  if (install.snapshot == nullptr) return;
  const Snapshot& snapshot = *install.snapshot;
  const auto head = is_sealed(snapshot.bytes) ? head_of(snapshot) : std::nullopt;
  if (const std::string why = saver_.refusal(snapshot.round, head); !why.empty()) {
    return shared_.outbox.event(Warning{
        why + ": this node does not install it. Copy it again from a node of this cluster"});
  }
  // At once: an empty node could otherwise found another cluster while it saves the snapshot.
  founding_.adopt(head->membership.genesis);
  found();
  if (given_ == nullptr || given_->round < install.snapshot->round) given_ = install.snapshot;
}

// H18: a snapshot is installed once it is saved. The records above it are of no use without it.
void Replica::Implementation::on(const PartSaved& saved) {
  if (!saved.had_space) return saver_.part_found_no_space();
  if (receiver_.is_fetching() || is_installing()) receiver_.made_progress(learner_.applied());
  const bool was_taking = saver_.taking().has_value();
  const bool has_fetched = saver_.part_saved();
  const bool has_taken = was_taking && saver_.is_idle();
  // The checkpoint of an earlier attempt would keep the records since then.
  if (has_taken && checkpoint_round_ != saver_.saved()->round &&
      learner_.retained_from() <= saver_.saved()->round.next()) {
    checkpoint_wanted_ = saver_.saved()->round;
  }
  if (has_fetched || has_taken) {
    checkpoint_lacks_snapshot_ = false;
    saved_since_request_ = wants_snapshot_;
  }
  if (!has_fetched) return;
  if (receiver_.is_fetching()) receiver_.end();
  loader_.emplace(state_, *saver_.saved());
  shared_.outbox.read({loader_->next(shared_.options.limits.snapshot_part_bytes)});
}

void Replica::Implementation::load(const SnapshotRead& read) {
  if (read.range.round < useful_snapshot_from()) {
    SYNOD_MARK("replica.snapshot-is-too-old");
    // Entries overtook it. Only a checkpoint lets the storage remove the records before it.
    wants_snapshot_ = saved_since_request_ = true;
    return loader_.reset();
  }
  if (read.range.offset == 0) {
    resign({}, AppendErrorKind::kLost);
    election_.stop();
    learner_.drop_state();
    ejected_ = "the node is loading the snapshot of round " + to_string(read.range.round);
  }
  receiver_.made_progress(learner_.applied());
  loader_->add(read.bytes.bytes());
  if (loader_->is_done()) return install(std::exchange(loader_, std::nullopt)->loaded());
  SYNOD_MARK("replica.loads-in-parts");
  shared_.outbox.read({loader_->next(shared_.options.limits.snapshot_part_bytes)});
}

// H4: advances the applied state; promises and acceptances above the snapshot's round stay.
void Replica::Implementation::install(const LoadedSnapshot& loaded) {
  const RoundNum round = loaded.saved.round;
  std::optional<SnapshotHead> head = decode_head(round, loaded.head);
  // Without it the node would vote as one that has seen nothing.
  if (const std::string why = saver_.refusal(round, head); !why.empty()) {
    return violate("the journal cannot be used: " + why);
  }
  if (acceptor_.accepted_end() > round.next()) SYNOD_MARK("replica.accepted-above-a-snapshot");
  saver_.set_saved(SnapshotName{loaded.saved, loaded.checksum});
  founding_.adopt(head->membership.genesis);
  cluster_id_ = identity_of(shared_.options.cluster, head->membership.genesis);
  learner_.restart(round, head->digest, head->time_step, std::move(head->origins));
  membership_.restart(round, head->membership);
  peers_.all_admitted();
  acceptor_.installed(round);
  fetcher_.installed();
  witness_.forget_applied(round);
  highest_seen_ = std::max(highest_seen_, round);
  // Also without a state: otherwise the storage would keep the records that the snapshot replaces.
  if (!learner_.is_replaying()) checkpoint_wanted_ = round;
  if (!loaded.has_state) {
    return eject("this program cannot read the state in the snapshot of round " + to_string(round) +
                 in_brackets(state_.snapshot_failure()) +
                 ": delete nothing. If another release wrote it, start that release");
  }
  ejected_.clear();
  if (extend_window(concurrency()) && !learner_.is_replaying())
    shared_.outbox.event(Installed{round});
}

SnapshotStatus Replica::Implementation::snapshot_status() const {
  SnapshotStatus status;
  if (receiver_.is_fetching()) status.work = SnapshotWork::kFetching;
  saver_.show(status);
  sender_.show(status);
  status.rate_max = proposer_.rate_max();
  if (!loader_.has_value()) return status;
  status.work = SnapshotWork::kLoading;
  status.bytes_done = loader_->next(0).offset;
  status.bytes_total = loader_->loaded().saved.size;
  return status;
}

// H19: everything that the node needs beside its snapshot, anew, before older records may go.
void Replica::Implementation::write_checkpoint() {
  if (!checkpoint_wanted_.has_value()) return;
  const RoundNum round = *std::exchange(checkpoint_wanted_, std::nullopt);
  checkpoint_round_ = round;
  shared_.outbox.begin_checkpoint(round);
  shared_.outbox.record(IdentityRecord{shared_.options.incarnation});
  founding_.write_anew();
  if (admitted_from_.has_value()) shared_.outbox.record(AdmissionRecord{*admitted_from_});
  acceptor_.write_anew();
  const auto accepted = [this](RoundNum at) {
    const Acceptor::Accepted* held = acceptor_.accepted(at);
    const PlacedEntry* settled = learner_.settled(at);
    return held != nullptr && settled != nullptr &&
           (held->entry == settled->entry ||
            SYNOD_MUTANT("checkpoint-takes-acceptances-for-learned"));
  };
  learner_.write_anew(round, accepted);
}

}  // namespace synod
