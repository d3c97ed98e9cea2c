#include <synod/detail/applied_run.hpp>

#include <algorithm>
#include <utility>

namespace synod::protocol {

const AppliedRun::Detail* AppliedRun::detail_of(RoundNum round) const {
  // In a run of a session, each round has one.
  const std::uint64_t place = round.above(first);
  if (place < details.size() && details[place].round == round) return &details[place];
  const auto found = std::ranges::lower_bound(details, round, {}, &Detail::round);
  return found != details.end() && found->round == round ? &*found : nullptr;
}

Applied AppliedRun::event_of(RoundNum round) const {
  Applied event{.placed = held.placed(round), .skipped = skipped, .concurrency = concurrency};
  if (const Detail* const detail = details.empty() ? nullptr : detail_of(round)) {
    event.outcome = detail->outcome;
    event.digest = detail->digest;
  }
  return event;
}

void spell_out(const std::vector<AppliedRun>& runs, std::vector<Event>& events,
               std::vector<Event>& spare) {
  if (runs.empty()) return;
  events.swap(spare);
  visit_in_order(
      spare, runs, [&events](Event& event) { events.push_back(std::move(event)); },
      [&events](const AppliedRun& run) {
        for (RoundNum round = run.first; round < run.end; round = round.next()) {
          events.emplace_back(std::in_place_type<Applied>, run.event_of(round));
        }
      });
  spare.clear();
}

}  // namespace synod::protocol
