// File: applied_run.hpp
//
// The events Applied of many rounds, as one object. Not for applications: they get each event.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/state_machine.hpp>

namespace synod::protocol {

// Consecutive rounds that were applied with no other event between them. If there are several,
// their entries are of the state, have consecutive numbers of one origin, and all took effect.
struct AppliedRun {
  // The members of Applied that differ from round to round.
  struct Detail {
    RoundNum round;
    std::optional<Payload> outcome = {};
    std::optional<std::uint64_t> digest = {};

    [[nodiscard]] bool is_empty() const { return !outcome && !digest; }
  };

  PlacedRun held;  // It has the rounds [first, end), and may have others.
  RoundNum first;
  RoundNum end;
  std::optional<SkipReason> skipped = {};
  std::uint64_t concurrency = 0;
  std::vector<Detail> details = {};  // By ascending round. None is empty.
  std::size_t events_before = 0;     // So many of Output::events come before it.

  // These require a round of the run. The first returns null if the round has no detail.
  [[nodiscard]] const Detail* detail_of(RoundNum round) const;
  [[nodiscard]] Applied event_of(RoundNum round) const;
};

// Calls `on_event` for each of `events`, and `on_run` for each of `runs`, in their common order.
template <class Events, class OnEvent, class OnRun>
void visit_in_order(Events& events, const std::vector<AppliedRun>& runs, OnEvent on_event,
                    OnRun on_run) {
  std::size_t next = 0;
  for (const AppliedRun& run : runs) {
    while (next < run.events_before) on_event(events[next++]);
    on_run(run);
  }
  while (next < events.size()) on_event(events[next++]);
}

// Puts an Applied for each round of `runs` into its place among `events`. `spare` is empty before
// and afterwards, and only lends its buffer.
void spell_out(const std::vector<AppliedRun>& runs, std::vector<Event>& events,
               std::vector<Event>& spare);

}  // namespace synod::protocol
