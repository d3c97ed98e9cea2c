#include <synod/decorations/autofill.hpp>

#include <algorithm>

#include <synod/retry.hpp>

namespace synod {

void Autofill::on_event(DecorationContext& /*context*/, const Event& event) {
  const auto* const gaps = std::get_if<Gaps>(&event);
  if (gaps == nullptr) return;
  gaps_ = gaps->gaps;
  if (is_batch_open()) return;
  batch_.clear();
  attempts_ = 0;
  retry_at_ = Timestamp();
}

bool Autofill::is_batch_open() const {
  return std::ranges::any_of(batch_, [this](const RoundRange& rounds) {
    return std::ranges::any_of(gaps_, [&rounds](const GapRange& gap) {
      return gap.first <= rounds.last && rounds.first <= gap.last;
    });
  });
}

Timestamp Autofill::deadline() const {
  Timestamp oldest = Timestamp::max();
  for (const GapRange& gap : gaps_) oldest = std::min(oldest, gap.since);
  return std::max(oldest.after(options_.delay), retry_at_);
}

// The pauses grow, because the last answer may still be crossing a slow link.
void Autofill::on_deadline(DecorationContext& context) {
  const Duration pause = std::max<Duration>(options_.retry_after, std::chrono::milliseconds(1));
  retry_at_ = context.now().after(pause * (1 << std::min(attempts_++, 5u)));
  choose_batch(context.now());
  // Entries are of no use to a node without a state, or to one that is about to replace it.
  const ReplicaView view = context.replica();
  const SnapshotWork work = view.snapshots.work;
  if (view.standing == Standing::kNoState || work == SnapshotWork::kFetching ||
      work == SnapshotWork::kLoading) {
    return;
  }
  const std::vector<PeerStatus> peers = context.peers();
  for (const RoundRange& rounds : batch_) close(context, peers, rounds);
  ++turn_;
}

void Autofill::choose_batch(Timestamp now) {
  batch_.clear();
  std::uint64_t left = options_.batch_rounds;
  for (const GapRange& gap : gaps_) {
    if (left == 0 || now < gap.since.after(options_.delay)) continue;
    const std::uint64_t count = std::min(left, gap.last.above(gap.first) + 1);
    batch_.push_back({gap.first, gap.first.plus(count - 1)});
    left -= count;
  }
}

// A follower asks even a peer that has not reported the round: reports are as old as the last beat.
// The leader's no-ops end with this attempt, so they do not pile up.
void Autofill::close(DecorationContext& context, const std::vector<PeerStatus>& peers,
                     RoundRange rounds) {
  const PeerStatus* const peer = choose_peer(peers, rounds.first);
  const bool is_settled_elsewhere = peer != nullptr && peer->applied >= rounds.first;
  if (is_settled_elsewhere || !context.leader().is_self()) {
    if (peer != nullptr) context.fetch({peer->id, rounds.first, rounds.last});
    return;
  }
  for (RoundNum round = rounds.first; round <= rounds.last; round = round.next()) {
    AppendRequest noop;
    noop.importance = Importance::kMaintainLeadership;
    noop.rounds = {round, round};
    noop.deadline = retry_at_;
    noop.retry = do_not_retry();
    context.append(std::move(noop));
  }
}

// In rotation: among the peers that have applied the round, or else among all that may have it.
const PeerStatus* Autofill::choose_peer(const std::vector<PeerStatus>& peers,
                                        RoundNum round) const {
  std::vector<const PeerStatus*> able;
  for (const PeerStatus& peer : peers) {
    if (peer.link == PeerLink::kUp && peer.retained_from <= round) able.push_back(&peer);
  }
  const auto lacks_it = [round](const PeerStatus* peer) { return peer->applied < round; };
  if (!std::ranges::all_of(able, lacks_it)) std::erase_if(able, lacks_it);
  return able.empty() ? nullptr : able[turn_ % able.size()];
}

}  // namespace synod
