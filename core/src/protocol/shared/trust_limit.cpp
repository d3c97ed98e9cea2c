#include "protocol/shared/trust_limit.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace synod::protocol {
namespace {

constexpr Duration kQuickBeat = std::chrono::milliseconds(50);
// With a quick beat, this leaves room for a pause of 200 ms that no earlier one has announced.
constexpr Duration kShortestTrust = kQuickBeat + std::chrono::milliseconds(250);
constexpr int kTimesTheDelay = 3;
// Pauses for snapshots, or for a neighbour's work, can be minutes apart.
constexpr Duration kDelayHalvesAfter = std::chrono::minutes(10);

}  // namespace

void TrustLimit::review(bool leads, RoundNum applied, Timestamp now) {
  if (!is_on_) return;
  note_delay(beat_due_, now);
  if (!leads || now.since(grew_at_) > timeout_) busy_since_ = now;
  if (std::exchange(applied_, applied) != applied) grew_at_ = now;
  const Duration trust = kShortestTrust + kTimesTheDelay * longest_delay(now);
  const bool knows_its_load = now.since(busy_since_) >= timeout_;
  limit_ = knows_its_load && trust < timeout_ ? trust : Duration::max();
}

Duration TrustLimit::plan_beat(Duration usual, Timestamp now) {
  const Duration pause = limit_ == Duration::max() ? usual : std::min(usual, kQuickBeat);
  beat_due_ = now.after(pause);
  return pause;
}

// No trust would have covered a delay as long as the time-out. That is an outage, and the echoes
// that have queued up during it say nothing about the next leader's silences.
void TrustLimit::note_delay(Timestamp from, Timestamp now) {
  if (from >= now || from < outage_ended_at_) return;
  const Duration delay = now.since(from);
  if (delay >= timeout_) {
    outage_ended_at_ = now;
  } else if (delay >= longest_delay(now)) {
    longest_ = delay;
    longest_at_ = now;
  }
}

Duration TrustLimit::longest_delay(Timestamp now) const {
  const auto halvings = std::min<std::int64_t>(now.since(longest_at_) / kDelayHalvesAfter, 40);
  return longest_ / (std::int64_t{1} << halvings);
}

}  // namespace synod::protocol
