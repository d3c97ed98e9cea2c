#include <synod/decorations/catch_up.hpp>

#include <algorithm>

#include <synod/probe.hpp>

namespace synod {
namespace {

constexpr std::uint64_t kBytesAroundPayload = 64;
// The node's own answer covers about this many ranges above the applied round.
constexpr std::uint64_t kOwnRanges = 2;
// Entries wait in memory until the rounds below them arrive, so the decoration looks only this many
// ranges ahead for each fetch in flight.
constexpr std::uint64_t kRangesAhead = 8;
constexpr int kLeftOutTimeouts = 60;

// While there are gaps, the rounds above them are left for later: under load they arrive anyway.
std::vector<RoundRange> missing_rounds(const std::vector<GapRange>& gaps, RoundNum applied) {
  std::vector<RoundRange> missing;
  for (const GapRange& gap : gaps) missing.push_back({gap.first, gap.last});
  if (missing.empty()) missing.push_back({applied.next(), RoundNum::max()});
  return missing;
}

}  // namespace

// on_deadline() does all the work, once per turn, however many events there were. A node that lags
// asks all the time, so answers keep waking the decoration.
void CatchUp::on_event(DecorationContext& context, const Event& event) {
  if (const auto* committed = std::get_if<Committed>(&event)) {
    for (const Entry& entry : committed->run.entries)
      note_size(entry.payload.size() + kBytesAroundPayload);
  } else if (const auto* gaps = std::get_if<Gaps>(&event)) {
    gaps_ = gaps->gaps;
  } else if (const auto* directive = std::get_if<Directive>(&event)) {
    busy_leader_ = directive->leader;
    busy_until_ = directive->at.after(options_.timeout);
  } else if (const auto* progress = std::get_if<PeerProgress>(&event)) {
    for (std::vector<Range>* ranges : {&ranges_, &late_}) {
      for (Range& range : *ranges) range.is_answered |= range.peer == progress->node;
    }
    due_ = context.now();
  }
}

void CatchUp::note_size(std::uint64_t bytes) {
  if (sample_entries_ > 1 && sample_bytes_ > options_.range_bytes) {
    sample_bytes_ = sample_bytes_ / sample_entries_ * (sample_entries_ / 2);
    sample_entries_ /= 2;
  }
  sample_bytes_ += bytes;
  ++sample_entries_;
}

std::uint64_t CatchUp::rounds_per_range() const {
  const std::uint64_t mean = sample_entries_ == 0 ? 1 : sample_bytes_ / sample_entries_;
  return std::max<std::uint64_t>(std::min(options_.range_rounds, options_.range_bytes / mean), 1);
}

// An answer begins with the first round of its range. Omitted rounds remain ordinary gaps.
void CatchUp::drop_finished(const std::vector<RoundRange>& missing,
                            const std::vector<PeerStatus>& peers, Timestamp now) {
  std::erase_if(ranges_, [&](const Range& range) {
    const RoundNum first = range.rounds.first;
    const auto peer = std::ranges::find(peers, range.peer, &PeerStatus::id);
    if (peer == peers.end() || peer->link == PeerLink::kDown) return true;
    const bool is_missing = std::ranges::any_of(
        missing, [first](const RoundRange& gap) { return gap.contains(first); });
    if (range.is_answered && (!is_missing || peer->retained_from > first)) return true;
    if (now < range.expires) return false;
    SYNOD_MARK("catch-up.peer-does-not-answer");
    late_.push_back(range);
    return true;
  });
}

// A late answer means a slow link, on which more answers would only delay the beats. But if the
// peer has echoed a later beat and sent no answer, a message was lost.
void CatchUp::forgive(const std::vector<PeerStatus>& peers, Timestamp now) {
  std::erase_if(late_, [&](const Range& range) {
    const auto peer = std::ranges::find(peers, range.peer, &PeerStatus::id);
    const Duration overdue = now.since(range.expires);
    const bool was_lost =
        !range.is_answered && peer != peers.end() && peer->reached_ago.value_or(overdue) < overdue;
    return was_lost || overdue >= kLeftOutTimeouts * options_.timeout;
  });
}

// Proposals would wait behind the answers of a leader that is at work.
bool CatchUp::may_ask(const PeerStatus& peer, Timestamp now) const {
  if (peer.id == busy_leader_ && now < busy_until_) return false;
  return peer.link == PeerLink::kUp && !std::ranges::contains(late_, peer.id, &Range::peer) &&
         !std::ranges::contains(ranges_, peer.id, &Range::peer);
}

std::optional<RoundRange> CatchUp::highest_unasked(const std::vector<RoundRange>& missing,
                                                   RoundRange within) const {
  const std::uint64_t size = SYNOD_BUGGIFY("catch-up.range-of-one") ? 1 : rounds_per_range();
  for (auto gap = missing.rbegin(); gap != missing.rend(); ++gap) {
    RoundRange rounds{std::max(gap->first, within.first), std::min(gap->last, within.last)};
    for (const Range& asked : ranges_) {
      if (asked.rounds.contains(rounds.last)) {
        rounds.last = asked.rounds.first.previous();
      } else if (asked.rounds.last < rounds.last) {
        rounds.first = std::max(rounds.first, asked.rounds.last.next());
      }
    }
    if (rounds.first > rounds.last) continue;
    if (rounds.last.above(rounds.first) >= size) {
      rounds.first = RoundNum(rounds.last.value() - size + 1);
    }
    return rounds;
  }
  return std::nullopt;
}

void CatchUp::on_deadline(DecorationContext& context) {
  const Timestamp now = context.now();
  const ReplicaView view = context.replica();
  due_ = Timestamp::max();
  // Entries are of no use to a node without a state, or to one that is about to replace it.
  if (view.standing == Standing::kNoState || view.snapshots.work == SnapshotWork::kFetching) {
    return ranges_.clear();
  }
  const std::vector<RoundRange> missing =
      missing_rounds(gaps_, std::max(view.applied, view.settled_to));
  std::vector<PeerStatus> peers = context.peers();
  forgive(peers, now);
  drop_finished(missing, peers, now);
  const RoundNum lowest = view.applied.plus(kOwnRanges * rounds_per_range()).next();
  const RoundNum highest =
      view.applied.plus(kRangesAhead * options_.in_flight_max * rounds_per_range());
  std::ranges::stable_sort(peers, {}, &PeerStatus::round_trip);
  for (const PeerStatus& peer : peers) {
    if (ranges_.size() >= options_.in_flight_max || !may_ask(peer, now)) continue;
    const std::optional<RoundRange> rounds =
        highest_unasked(missing, {std::max(lowest, peer.retained_from),
                                  std::min(highest, peer.applied.value_or(RoundNum()))});
    if (!rounds.has_value()) continue;
    ranges_.push_back({peer.id, *rounds, now.after(options_.timeout)});
    std::ranges::sort(ranges_, std::greater(), [](const Range& each) { return each.rounds.first; });
    context.fetch({peer.id, rounds->first, rounds->last});
  }
  for (const Range& range : ranges_) due_ = std::min(due_, range.expires);
}

}  // namespace synod
