// Which member should lead, and which members are slow, as pure functions of a survey (ADR 90).
//
// The *commit time* of a member is how long it would wait, as the leader, for a quorum's votes.
// The rule compares the leader's time at best with another member's time at worst. So on one survey
// every move for speed lowers the commit time, and the lead cannot go round in a circle.
#pragma once

#include <cstdint>
#include <optional>

#include "survey.hpp"

namespace synod::lead_choice {

// As in EnsureLeadership::Options.
struct Thresholds {
  Duration slow_write;
  Duration margin;
};

enum class Cause : std::uint8_t {
  kDisk,
  kLinks,  // Their length, their losses, or the processor that serves them.
};

struct Move {
  NodeId successor;
  Cause cause = Cause::kLinks;
  Duration present;        // The leader's commit time.
  Duration expected;       // The successor's.
  bool is_urgent = false;  // Otherwise the leader should see first whether the finding lasts.
};

struct Slowness {
  Cause cause = Cause::kLinks;
  Duration delay = Duration::zero();
};

// The best of the members that would commit much faster than the leader.
[[nodiscard]] std::optional<Move> faster_member(const Survey& survey, const Thresholds& thresholds);

// Whether `member`, if it got the lead, would be well short of having to hand it on.
[[nodiscard]] bool would_keep_the_lead(const Survey& survey, const Profile& member,
                                       const Thresholds& thresholds);

// How much longer than its distance explains `node` would wait for a quorum; zero if unknown.
[[nodiscard]] Duration delay_of_quorum(const Survey& survey, NodeId node);

// Empty unless the disk of `member`, or each of its links, is far slower than another member's.
// Distance is no slowness.
[[nodiscard]] std::optional<Slowness> slowness_of(const Survey& survey, const Profile& member);

}  // namespace synod::lead_choice
