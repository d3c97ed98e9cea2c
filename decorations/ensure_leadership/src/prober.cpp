#include "prober.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <synod/fields.hpp>

namespace synod::lead_choice {
namespace {

constexpr Duration kProbeEvery = std::chrono::milliseconds(200);
constexpr Duration kProbeAfterEntryFor = std::chrono::seconds(30);
// A short outage must not turn a member's delay into its usual distance. After a long one, the
// member may have moved.
constexpr Duration kForgetDistanceAfter = std::chrono::minutes(1);
// The load and the pauses excuse the leader. A member sees only some of its pauses, so they are
// kept longer than the round trips that they must explain.
constexpr std::size_t kSecondsOfExcuses = 2 * kSecondsKept;
// A node counts as starved if it has had such a pause in so many of the last seconds.
constexpr Duration kPauseOfStarved = std::chrono::milliseconds(20);
constexpr int kStarvedSeconds = 5;
// These keep the rule's sums far from overflowing, whatever a note or a snapshot brings.
constexpr Duration kFigureMax = std::chrono::hours(1);
constexpr std::uint64_t kRunEntriesMax = 1U << 20U;
constexpr std::size_t kLinksMax = 1024;

bool is_plausible(const Probe& probe) {
  return probe.longest_pause <= kFigureMax && probe.links.size() <= kLinksMax &&
         std::ranges::all_of(probe.links, [](const MeasuredLink& each) {
           const auto& [usual, shortest, typical, overall] = each.link;
           return usual <= shortest && shortest <= typical && typical <= overall &&
                  overall <= kFigureMax;
         });
}

// Both ends measure a link. The worse figures count, because a starved node misses most of its own
// delays.
void add_links(Survey& survey, NodeId from, const Probe& probe) {
  const auto profile = std::ranges::find(survey.members, from, &Profile::id);
  if (profile == survey.members.end()) return;
  profile->longest_pause = probe.longest_pause;
  for (const auto& [to, link] : probe.links) {
    if (to == from || survey.find(to) == nullptr) continue;
    Link& both = survey.links.try_emplace(ends_of(from, to), link).first->second;
    both = {std::min(both.usual, link.usual), std::max(both.shortest, link.shortest),
            std::max(both.typical, link.typical), std::max(both.overall, link.overall)};
  }
}

}  // namespace

// The last entry of a run stands for all of them, so the cost does not grow with the entries.
void Prober::note_applied(const PlacedEntry& placed, Timestamp now) {
  const std::uint64_t entries =
      applied_ == RoundNum(0) ? 1 : std::min(placed.round.above(applied_), kRunEntriesMax);
  applied_ = placed.round;
  // The time of a turn is that of its beginning, so this timer is late by as long as apply() takes.
  if (std::exchange(may_check_pause_, false))
    pause_check_ = std::min(pause_check_, now.after(std::chrono::milliseconds(1)));
  note_work({entries, entries * placed.entry.payload.size()}, now);
}

void Prober::note_work(const Load& load, Timestamp now) {
  present_.load.entries += load.entries;
  present_.load.bytes += load.bytes;
  worked_at_ = now;
  if (due_ != Timestamp::max()) return;
  due_ = now.after(kProbeEvery);
  present_since_ = now;
}

bool Prober::wake(Timestamp now) {
  present_.longest_pause = std::max(present_.longest_pause, now.since(deadline()));
  if (pause_check_ <= now) pause_check_ = Timestamp::max();
  return due_ <= now;
}

void Prober::probe(DecorationContext& context, const std::vector<PeerStatus>& peers) {
  const Timestamp now = context.now();
  if (now.since(worked_at_) > kProbeAfterEntryFor) return stop();
  may_check_pause_ = true;
  if (now.since(present_since_) >= std::chrono::seconds(1)) end_second(now);

  std::vector<NodeId> reached;
  for (const PeerStatus& peer : peers) {
    if (peer.link == PeerLink::kUp) reached.push_back(peer.id);
  }
  for (auto each = peers_.begin(); each != peers_.end();) {
    const bool is_down = !std::ranges::contains(reached, each->first);
    if (is_down) each->second.gauge.begin_anew();
    const bool is_gone = is_down && now.since(each->second.probed_at) > kForgetDistanceAfter;
    each = is_gone ? peers_.erase(each) : std::next(each);
  }
  for (const NodeId node : reached) peers_[node].gauge.note_probe(due_);
  context.send(reached, to_payload(Note(own_probe())).bytes());
  due_ = now.after(context.prng().between(kProbeEvery / 2, kProbeEvery * 3 / 2));
}

void Prober::stop() {
  due_ = pause_check_ = Timestamp::max();
  for (auto& [node, peer] : peers_) peer.gauge.begin_anew();
  present_ = {};
  past_.clear();
}

// The seconds do not drift by the wait for the next probe, unless this node has stood still.
void Prober::end_second(Timestamp now) {
  present_since_ = std::max(present_since_.after(std::chrono::seconds(1)), now.after(-kProbeEvery));
  if (past_.size() == kSecondsOfExcuses) past_.erase(past_.begin());
  past_.push_back(std::exchange(present_, {}));
  for (auto& [node, peer] : peers_) peer.gauge.end_second();
}

void Prober::on_message(DecorationContext& context, NodeId from, std::span<const std::byte> bytes) {
  Note note;
  if (!from_bytes(bytes, note)) return;
  Probe* const probe = std::get_if<Probe>(&note);
  if (probe != nullptr)
    context.send(std::span(&from, 1), to_payload(Note(Reply{probe->due})).bytes());
  const auto peer = peers_.find(from);
  if (peer == peers_.end()) return;
  if (probe == nullptr) {
    const Timestamp due(static_cast<std::int64_t>(std::get<Reply>(note).due));
    peer->second.gauge.note_reply(due, context.now());
  } else if (is_plausible(*probe)) {
    peer->second.last_probe = std::move(*probe);
    peer->second.probed_at = context.now();
  }
}

Prober::Second Prober::worst_second() const {
  Second worst = present_;
  for (const Second& second : past_) {
    worst.load.entries = std::max(worst.load.entries, second.load.entries);
    worst.load.bytes = std::max(worst.load.bytes, second.load.bytes);
    worst.longest_pause = std::max(worst.longest_pause, second.longest_pause);
  }
  return worst;
}

// A load that is too heavy delays the leader, but does not shrink. A starved leader has both signs.
bool Prober::has_lost_capacity() const {
  if (past_.size() <= kSecondsKept) return false;
  const auto recent = past_.end() - kSecondsKept;
  const auto entries = [](const Second& second) { return second.load.entries; };
  const Second& peak = *std::ranges::max_element(past_.begin(), recent, {}, entries);
  const auto is_starved = [&peak](const Second& second) {
    const bool has_shrunk = 3 * second.load.entries < 2 * peak.load.entries &&
                            3 * second.load.bytes <= 2 * peak.load.bytes;
    return has_shrunk && second.longest_pause > 2 * peak.longest_pause + kPauseOfStarved;
  };
  return std::count_if(recent, past_.end(), is_starved) >= kStarvedSeconds;
}

Probe Prober::own_probe() const {
  Probe probe{static_cast<std::uint64_t>(due_.microseconds()), worst_second().longest_pause};
  for (const auto& [node, peer] : peers_) {
    if (const std::optional<Link> link = peer.gauge.link()) probe.links.push_back({node, *link});
  }
  return probe;
}

void Prober::complete(Survey& survey, NodeId self, Timestamp now) const {
  if (due_ == Timestamp::max()) return;
  survey.load = has_lost_capacity() ? Load() : worst_second().load;
  add_links(survey, self, own_probe());
  for (const auto& [node, peer] : peers_) {
    if (now.since(peer.probed_at) <= kStaleAfter) add_links(survey, node, peer.last_probe);
  }
}

}  // namespace synod::lead_choice
