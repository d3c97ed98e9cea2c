// Snapshots: making and serving them, and putting one in the place of what is gone.
#include <algorithm>
#include <utility>

#include <synod/check.hpp>
#include <synod/hash.hpp>
#include <synod/probe.hpp>

#include "base/mutants.hpp"
#include "protocol/replica_implementation.hpp"

namespace synod {

SnapshotPtr Replica::Implementation::make_snapshot() {
  if (!learner_.has_state() || !membership_.genesis().has_value()) return nullptr;
  SnapshotContent content;
  content.round = learner_.applied();
  content.digest = learner_.digest();
  content.membership = membership_.content(content.round);
  content.time_step = learner_.time_step();
  SnapshotPtr made =
      encode_snapshot(content, learner_.origins(), [this](Bytes& out) { return state_.save(out); });
  if (made == nullptr) return nullptr;
  snapshot_ = made;
  return made;
}

// A snapshot that a node is fetching stays, however many are taken meanwhile. A node that begins to
// fetch, or asks for a snapshot that is gone, gets the newest one above which the entries are still
// there.
const Replica::Implementation::Served* Replica::Implementation::served_for(
    NodeId asker, const SnapshotRequest& request) {
  const auto useful = [this](const SnapshotPtr& snapshot) {
    return snapshot != nullptr && snapshot->round.next() >= learner_.retained_from();
  };
  // A node that dropped its state may be further than the last snapshot taken here.
  const auto begins = [&](const SnapshotPtr& snapshot) {
    return useful(snapshot) && snapshot->round >= request.round;
  };
  const auto wanted = [&](const Served& served) {
    return request.offset == 0 ? begins(served.snapshot) : request.round == served.snapshot->round;
  };
  auto served = std::find_if(served_.rbegin(), served_.rend(), wanted);
  if (served == served_.rend()) {
    SYNOD_MARK("replica.serves-another-snapshot");
    const bool needs_one = !begins(snapshot_) && learner_.applied() >= request.round;
    const bool may_take = is_welcome(asker) || snapshots_for_strangers_.is_left(shared_.now);
    if (needs_one && may_take && make_snapshot() != nullptr) {
      snapshots_for_strangers_.spend(snapshot_->bytes.size(), shared_.now);
    }
    if (!begins(snapshot_)) return nullptr;
    const auto newest = [this](const Served& each) { return each.snapshot == snapshot_; };
    served = std::find_if(served_.rbegin(), served_.rend(), newest);
  }
  if (served == served_.rend()) {
    constexpr std::size_t kServedMax = 3;  // Each may be as large as the state.
    if (served_.size() == kServedMax) {
      SYNOD_MARK("replica.serves-too-many-snapshots");
      served_.erase(std::ranges::min_element(served_, {}, &Served::asked_at));
    }
    served_.push_back({snapshot_, fingerprint(snapshot_->bytes), shared_.now});
    served = served_.rbegin();
  }
  served->asked_at = shared_.now;
  return &*served;
}

void Replica::Implementation::forget_unasked_snapshots() {
  std::erase_if(served_, [this](const Served& served) {
    return shared_.now.since(served.asked_at) > shared_.options.retransmit_after * 32;
  });
}

void Replica::Implementation::on(From from, const SnapshotRequest& request) {
  SnapshotChunk chunk;
  if (const Served* const served = served_for(from.first, request); served != nullptr) {
    const SnapshotPtr& snapshot = served->snapshot;
    const std::uint64_t offset = request.round == snapshot->round ? request.offset : 0;
    const Bytes& bytes = snapshot->bytes;
    const std::size_t start =
        static_cast<std::size_t>(std::min<std::uint64_t>(offset, bytes.size()));
    const std::size_t bytes_max =
        SYNOD_BUGGIFY("replica.chunk-is-small") ? 512 : shared_.options.limits.snapshot_chunk_bytes;
    const std::size_t size = std::min(bytes_max, bytes.size() - start);
    chunk.round = snapshot->round;
    chunk.offset = start;
    chunk.size = bytes.size();
    chunk.checksum = served->checksum;
    chunk.bytes = Payload(snapshot, std::span(bytes).subspan(start, size));
  }
  if (!is_welcome(from.first)) answers_to_strangers_.spend(chunk.bytes.size(), shared_.now);
  shared_.outbox.send(from.first, std::move(chunk));
}

// One before it leaves this node where it is, or takes it back.
RoundNum Replica::Implementation::useful_snapshot_from() const {
  return learner_.has_state() ? learner_.applied().next() : learner_.applied();
}

void Replica::Implementation::on(From from, const SnapshotChunk& chunk) {
  if (chunk.size > 0 && knows(from.first)) strangers_.reassure();
  SnapshotPtr whole = fetcher_.on(from.first, chunk, useful_snapshot_from());
  if (whole != nullptr) take_foreign(std::move(whole));
}

std::optional<SnapshotContent> Replica::Implementation::open(const Snapshot& snapshot,
                                                             std::string& refusal) const {
  std::optional<SnapshotContent> content = decode_snapshot(snapshot);
  const std::string name = "the snapshot of round " + to_string(snapshot.round);
  if (!content.has_value()) {
    refusal = name + " is damaged, or of another version of Synod";
    return std::nullopt;
  }
  const ClusterId cluster = identity_of(shared_.options.cluster, content->membership.genesis);
  const ClusterId own = cluster_id_ != ClusterId() ? cluster_id_ : shared_.options.founded;
  if (own != ClusterId() && cluster != own) {
    refusal = name + " belongs to cluster " + to_string(cluster) + ", but this node to " + to_string(own);
    return std::nullopt;
  }
  return content;
}

// H18: it is installed once it is saved. What the node records above it would be of no use without it.
void Replica::Implementation::take_foreign(SnapshotPtr snapshot) {
  std::string refusal;
  std::optional<SnapshotContent> content = open(*snapshot, refusal);
  if (!content.has_value()) {
    shared_.outbox.event(Warning{refusal + ": this node does not install it"});
    return;
  }
  const bool is_older = to_install_.has_value() && snapshot->round <= to_install_->snapshot->round;
  if (snapshot->round < useful_snapshot_from() || is_older) return;
  to_install_ = Foreign{std::move(snapshot), *std::move(content)};
  shared_.outbox.event(SnapshotFetched{to_install_->snapshot});
  if (SYNOD_MUTANT("installs-before-saved")) on(SnapshotSaved{to_install_->snapshot});
}

void Replica::Implementation::on(const SnapshotSaved& saved) {
  if (!to_install_.has_value() || saved.snapshot->round < to_install_->snapshot->round) return;
  const bool is_saved = saved.snapshot == to_install_->snapshot;
  // The node's own one of that round holds the state that it dropped: the other one is saved after
  // it.
  if (!is_saved && saved.snapshot->round == to_install_->snapshot->round && !learner_.has_state())
    return;
  Foreign foreign = *std::exchange(to_install_, std::nullopt);
  const ClusterId cluster = identity_of(shared_.options.cluster, foreign.content.membership.genesis);
  const bool is_ours = cluster_id_ == ClusterId() || cluster == cluster_id_;
  // Another one may have taken its place in the storage: then this node has applied as much.
  if (foreign.snapshot->round < useful_snapshot_from() || !is_ours || !is_saved) {
    SYNOD_MARK("replica.snapshot-is-too-old");
    return;
  }
  snapshot_ = std::move(foreign.snapshot);
  install(std::move(foreign.content), false);
}

// H4: advances the applied state; promises and acceptances above the snapshot's round stay.
void Replica::Implementation::install(SnapshotContent content, bool from_storage) {
  const RoundNum round = content.round;
  if (acceptor_.accepted_end() > round.next()) SYNOD_MARK("replica.accepted-above-a-snapshot");
  resign({}, AppendErrorKind::kLost);
  election_.stop();
  founding_.adopt(content.membership.genesis);
  cluster_id_ = identity_of(shared_.options.cluster, content.membership.genesis);
  learner_.restart(round, content.digest, content.time_step, std::move(content.origins));
  membership_.restart(round, content.membership);
  peers_.all_admitted();
  acceptor_.installed(round);
  witness_.forget_applied(round);
  highest_seen_ = std::max(highest_seen_, round);
  if (!state_.load(content.state)) {
    return eject("this program cannot read the state in the snapshot of round " + to_string(round) +
                 ": start the release that wrote it, and delete nothing");
  }
  ejected_.clear();
  if (!extend_window(concurrency()) || from_storage) return;
  checkpoint_wanted_ = round;
  shared_.outbox.event(Installed{round});
}

// H19: everything that the node needs beside its snapshot, anew, before older records may go.
void Replica::Implementation::write_checkpoint() {
  if (!checkpoint_wanted_.has_value()) return;
  const RoundNum round = *std::exchange(checkpoint_wanted_, std::nullopt);
  last_checkpoint_ = round;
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
