#include <synod/decorations/catch_up.hpp>

#include <algorithm>

#include <synod/probe.hpp>

namespace synod {

// Everything is done in on_deadline, once per turn, however many events there were.
void CatchUp::wake(Timestamp at) { due_ = std::min(due_, at); }

void CatchUp::on_event(DecorationContext& context, const Event& event) {
  if (const auto* committed = std::get_if<Committed>(&event)) {
    on_committed(committed->placed.round);
  } else if (const auto* progress = std::get_if<PeerProgress>(&event)) {
    on_answer(progress->node);
    wake(context.now());
  } else if (const auto* gaps = std::get_if<Gaps>(&event)) {
    if (!gaps->gaps.empty()) wake(context.now());
  } else if (std::holds_alternative<Applied>(event)) {
    if (!ranges_.empty()) wake(context.now());
  } else if (std::holds_alternative<Installed>(event) ||
             std::holds_alternative<StandingChanged>(event) ||
             std::holds_alternative<Started>(event)) {
    wake(context.now());
  }
}

void CatchUp::on_answer(NodeId peer) {
  for (Range& range : ranges_) range.answered = range.answered || range.peer == peer;
}

void CatchUp::on_committed(RoundNum round) {
  for (Range& range : ranges_) {
    if (range.next <= round && round <= range.last) {
      range.next = round.next();
      return;
    }
  }
}

// A peer that sent a part of its range is asked again for the rest. A peer that sent nothing is
// left out for a while, so the range goes to another one. A late peer is left out for long: its
// link may be slow, and the node's own questions adapt to that.
void CatchUp::drop_finished(RoundNum applied, Timestamp now) {
  std::erase_if(shunned_until_, [now](const auto& shunned) { return shunned.second <= now; });
  for (Range& range : ranges_) {
    range.next = std::max(range.next, applied.next());
    if (range.next != range.first) continue;
    if (range.answered) {
      shunned_until_[range.peer] = now.after(options_.timeout);
    } else if (range.expires <= now) {
      SYNOD_MARK("catch-up.peer-does-not-answer");
      shunned_until_[range.peer] = now.after(60 * options_.timeout);
    }
  }
  std::erase_if(ranges_, [now](const Range& range) {
    return range.answered || range.next > range.last || range.expires <= now;
  });
}

// In rotation. If all peers have dropped the range, the node itself fetches a snapshot.
const PeerStatus* CatchUp::choose(const std::vector<PeerStatus>& peers, RoundNum first) {
  for (std::size_t i = 0; i < peers.size(); ++i) {
    const PeerStatus& peer = peers[turn_++ % peers.size()];
    const bool has_range = peer.retained_from <= first && peer.applied >= first;
    const bool answers = peer.link != PeerLink::kDown && !shunned_until_.contains(peer.id);
    const bool is_busy = std::ranges::count(ranges_, peer.id, &Range::peer) > 0;
    if (has_range && answers && !is_busy) return &peer;
  }
  return nullptr;
}

// Asks for ranges from the lowest round on that no peer was asked for yet.
void CatchUp::start_ranges(DecorationContext& context, const std::vector<PeerStatus>& peers,
                           RoundNum applied, RoundNum target) {
  const RoundNum horizon = applied.plus(options_.range_rounds * options_.in_flight_max);
  RoundNum first = applied.next();
  while (ranges_.size() < options_.in_flight_max) {
    RoundNum last = std::min(target, horizon);
    for (const Range& range : ranges_) {
      if (range.next <= first && first <= range.last) {
        first = range.last.next();
      } else if (range.next > first) {
        last = std::min(last, range.next.previous());
        break;
      }
    }
    last = std::min(last, first.plus(options_.range_rounds - 1));
    if (SYNOD_BUGGIFY("catch-up.range-of-one")) last = std::min(last, first);
    const PeerStatus* const peer = first <= last ? choose(peers, first) : nullptr;
    if (peer == nullptr) return;
    last = std::min(last, *peer->applied);
    ranges_.push_back({peer->id, first, first, last, context.now().after(options_.timeout)});
    std::ranges::sort(ranges_, {}, &Range::next);
    ++fetches_;
    context.fetch({peer->id, first, last});
  }
}

bool CatchUp::out_of_patience(RoundNum applied, RoundNum target, Timestamp now) {
  if (!engaged_ && (behind_since_ == Timestamp::max() || applied >= behind_target_)) {
    behind_since_ = now;
    behind_target_ = target;
  }
  engaged_ = engaged_ || now >= behind_since_.after(options_.patience);
  return engaged_;
}

void CatchUp::on_deadline(DecorationContext& context) {
  const Timestamp now = context.now();
  const ReplicaView view = context.replica();
  const std::vector<PeerStatus> peers = context.peers();
  RoundNum target;
  for (const PeerStatus& peer : peers) target = std::max(target, peer.applied.value_or(target));
  due_ = Timestamp::max();
  drop_finished(view.applied, now);
  // A node without a state cannot use entries.
  if (target <= view.applied || view.standing == Standing::kDisoriented) {
    engaged_ = false;
    behind_since_ = Timestamp::max();
    return;
  }
  if (!out_of_patience(view.applied, target, now)) {
    return wake(behind_since_.after(options_.patience));
  }
  start_ranges(context, peers, view.applied, target);
  wake(now.after(options_.timeout));
  for (const Range& range : ranges_) wake(range.expires);
}

}  // namespace synod
