#include "lead_rule.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace synod::lead_choice {
namespace {

// The leader's commit time, in percent of another member's, above which the lead moves.
constexpr int kPercentToLeave = 150;
// A member that gets the lead for its priority must stay below this lower figure.
constexpr int kPercentToReturn = 125;
constexpr int kTimesAsFast = 4;
constexpr Duration kSlowFrom = std::chrono::milliseconds(100);

// Any leader has more to do than its followers, and its messages queue behind its proposals. The
// load of one second excuses this much of a delay on the leader's links.
constexpr Duration kExcusedForEntry = std::chrono::microseconds(50);
constexpr std::uint64_t kBytesPerExcusedMicrosecond = 10;

const Link* link_between(const Survey& survey, NodeId one, NodeId other) {
  const auto found = survey.links.find(ends_of(one, other));
  return found == survey.links.end() ? nullptr : &found->second;
}

// The round trip, less the delays that would be the same under another leader: those of the load,
// and pauses that a rival has too, as from a slow apply(). Zero if it is not measured.
Duration trip_at_best(const Survey& survey, NodeId one, NodeId other, Duration common_pause) {
  const Link* const link = link_between(survey, one, other);
  if (link == nullptr) return Duration::zero();
  Duration waits = common_pause;
  Duration queue = Duration::zero();
  if (one == survey.leader || other == survey.leader || survey.margin_of_machines.has_value()) {
    waits += kExcusedForEntry * static_cast<std::int64_t>(survey.load.entries);
    queue = Duration(static_cast<std::int64_t>(survey.load.bytes / kBytesPerExcusedMicrosecond)) +
            2 * survey.inherited_delay;
  }
  return std::max(link->usual, std::max(link->shortest, link->typical - waits) - queue);
}

// When `proposer` has the votes of a phase-2 quorum. `trip_to(acceptor)` is what the vote of
// another member takes besides its write; empty leaves that member out.
template <class TripTo>
std::optional<Duration> quorum_time(const Survey& survey, NodeId proposer, TripTo trip_to) {
  std::vector<std::pair<Duration, std::uint64_t>> votes;
  std::uint64_t total = 0;
  for (const Member& member : survey.cluster->members) {
    if (!member.roles.accept) continue;
    total += member.weight;
    const Profile* const acceptor = survey.find(member.id);
    if (acceptor == nullptr || !acceptor->votes) continue;
    const std::optional<Duration> trip =
        member.id == proposer ? std::optional(Duration::zero()) : trip_to(*acceptor);
    if (trip.has_value()) votes.emplace_back(*trip + acceptor->write_time, member.weight);
  }
  std::ranges::sort(votes);
  std::uint64_t weight = 0;
  for (const auto& [time, more] : votes) {
    weight += more;
    if (weight >= survey.cluster->policy.sizes(total).phase2) return time;
  }
  return std::nullopt;
}

// By one of the figures of the links that are measured.
std::optional<Duration> measured_time(const Survey& survey, NodeId proposer,
                                      Duration Link::* figure) {
  return quorum_time(survey, proposer, [&](const Profile& acceptor) {
    const Link* const link = link_between(survey, proposer, acceptor.id);
    return link == nullptr ? std::nullopt : std::optional(link->*figure);
  });
}

// A quorum of followers commits without the leader's vote, so a disk that is a little slow costs
// nothing. One that is very slow lets the leader's unwritten records pile up.
Duration wait_for_own_disk(const Profile& holder, const Thresholds& thresholds) {
  const bool counts =
      thresholds.slow_write > Duration::zero() && holder.write_time >= thresholds.slow_write;
  return counts ? holder.write_time : Duration::zero();
}

// A disk may be about to hang for good, so this needs no measured link and no second look. Instead
// it assumes that each write has hung since its last report, as on a disk that all nodes share.
std::optional<Move> urgent_move(const Survey& survey, const Profile& holder, const Profile& rival,
                                const Thresholds& thresholds) {
  const Duration own = wait_for_own_disk(holder, thresholds);
  if (own == Duration::zero()) return std::nullopt;
  const std::optional<Duration> votes = quorum_time(survey, rival.id, [&](const Profile& acceptor) {
    const Link* const link = link_between(survey, rival.id, acceptor.id);
    return std::optional(acceptor.report_age + (link == nullptr ? Duration() : link->typical));
  });
  if (!votes.has_value()) return std::nullopt;
  const Duration at_worst = std::max(*votes, rival.write_time + rival.report_age);
  if (at_worst * kTimesAsFast > own) return std::nullopt;
  return Move{rival.id, Cause::kDisk, own, at_worst, /*is_urgent=*/true};
}

// Each stall counts against the rival, because among equally lossy links one is always lucky.
std::optional<Move> measured_move(const Survey& survey, const Profile& holder, const Profile& rival,
                                  const Thresholds& thresholds, int percent) {
  const std::optional<Duration> there = measured_time(survey, rival.id, &Link::overall);
  const std::optional<Duration> here = quorum_time(survey, holder.id, [&](const Profile& acceptor) {
    return std::optional(trip_at_best(survey, holder.id, acceptor.id, rival.longest_pause));
  });
  if (!there.has_value() || !here.has_value()) return std::nullopt;
  const Duration own = wait_for_own_disk(holder, thresholds);
  const Duration expected = std::max(*there, rival.write_time);
  // Whoever prefers a member has accepted its distance, but not its faults.
  const Duration accepted =
      holder.priority > rival.priority
          ? measured_time(survey, holder.id, &Link::usual).value_or(Duration::zero())
          : Duration::zero();
  const Duration gain = std::max(*here, own) - (expected + accepted) * percent / 100;
  if (gain <= thresholds.margin) return std::nullopt;
  if (own > *here) return Move{rival.id, Cause::kDisk, own, expected};
  const Duration present = measured_time(survey, holder.id, &Link::typical).value_or(*here);
  return Move{rival.id, Cause::kLinks, present, expected};
}

// The delay of the best link, if any is measured. One slow link does not show which end is at
// fault.
std::optional<Duration> delay_of_links(const Survey& survey, const Profile& member) {
  std::optional<Duration> best;
  for (const Profile& other : survey.members) {
    const Link* const link = link_between(survey, member.id, other.id);
    if (link == nullptr) continue;
    const Duration delay =
        trip_at_best(survey, member.id, other.id, other.longest_pause) - link->usual;
    best = std::min(delay, best.value_or(delay));
  }
  return best;
}

// The delay of the disk, or of the links.
Slowness delay_of(const Survey& survey, const Profile& member) {
  const std::optional<Duration> links = delay_of_links(survey, member);
  if (links > member.write_time) return {Cause::kLinks, *links};
  return {Cause::kDisk, member.write_time};
}

// A slow machine loses its leads, so the margin for a move decides. The disk of group 0 says little
// about that of the other groups, whose leaders watch it themselves.
std::optional<Slowness> slowness_of_machine(const Survey& survey, const Profile& machine) {
  const std::optional<Duration> own = delay_of_links(survey, machine);
  if (own < survey.margin_of_machines) return std::nullopt;
  const bool is_slow = std::ranges::any_of(survey.members, [&](const Profile& other) {
    const std::optional<Duration> delay = delay_of_links(survey, other);
    return delay.has_value() && *own >= *survey.margin_of_machines + kTimesAsFast * *delay;
  });
  return is_slow ? std::optional(Slowness{Cause::kLinks, *own}) : std::nullopt;
}

}  // namespace

std::optional<Move> faster_member(const Survey& survey, const Thresholds& thresholds) {
  const Profile* const leader = survey.find(survey.leader);
  if (leader == nullptr) return std::nullopt;
  const auto merit = [&survey](const Move& move) {
    return std::tuple(move.is_urgent, survey.find(move.successor)->priority, -move.expected);
  };
  std::optional<Move> best;
  for (const Profile& rival : survey.members) {
    if (&rival == leader || !rival.could_lead || rival.is_on_probation) continue;
    std::optional<Move> move = urgent_move(survey, *leader, rival, thresholds);
    if (!move.has_value())
      move = measured_move(survey, *leader, rival, thresholds, kPercentToLeave);
    if (move.has_value() && (!best.has_value() || merit(*move) > merit(*best))) best = move;
  }
  return best;
}

bool would_keep_the_lead(const Survey& survey, const Profile& member,
                         const Thresholds& thresholds) {
  const Profile* const leader = survey.find(survey.leader);
  if (leader == nullptr || !member.could_lead) return false;
  const Thresholds stricter{thresholds.slow_write / kTimesAsFast, thresholds.margin / 2};
  if (wait_for_own_disk(member, stricter) > leader->write_time) return false;
  return std::ranges::none_of(survey.members, [&](const Profile& rival) {
    return rival.id != member.id && rival.could_lead &&
           measured_move(survey, member, rival, stricter, kPercentToReturn).has_value();
  });
}

Duration delay_of_quorum(const Survey& survey, NodeId node) {
  const std::optional<Duration> typical = measured_time(survey, node, &Link::typical);
  const std::optional<Duration> usual = measured_time(survey, node, &Link::usual);
  return typical.has_value() && usual.has_value() ? *typical - *usual : Duration::zero();
}

std::optional<Slowness> slowness_of(const Survey& survey, const Profile& member) {
  if (survey.margin_of_machines.has_value()) return slowness_of_machine(survey, member);
  const Slowness own = delay_of(survey, member);
  if (own.delay < kSlowFrom) return std::nullopt;
  const bool is_slow = std::ranges::any_of(survey.members, [&](const Profile& other) {
    return other.votes && own.delay >= kSlowFrom + kTimesAsFast * delay_of(survey, other).delay;
  });
  return is_slow ? std::optional(own) : std::nullopt;
}

}  // namespace synod::lead_choice
