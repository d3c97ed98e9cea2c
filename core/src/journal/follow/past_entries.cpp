#include "journal/follow/past_entries.hpp"

#include <algorithm>
#include <utility>

namespace synod::follow {

PastEntries::PastEntries(std::shared_ptr<KeptFiles> kept, std::size_t readers_max,
                         std::function<void()> on_progress, Selection selection)
    : kept_(std::move(kept)),
      selection_(selection),
      readers_max_(std::max<std::size_t>(readers_max, 1)),
      on_progress_(std::move(on_progress)) {
  kept_->listen(selection_, on_progress_);
}

// A reader that is further behind belongs to another consumer, which would have to begin anew.
PastEntries::Places::iterator PastEntries::find(RoundNum after) {
  auto best = places_.end();
  for (auto place = places_.begin(); place != places_.end(); ++place) {
    const EntryWindow& window = place->reader->window();
    const bool fits =
        window.after() <= after && (after <= window.through() || after == place->wanted);
    if (fits && (best == places_.end() || best->wanted <= place->wanted)) best = place;
  }
  return best;
}

absl::StatusOr<const EntryWindow*> PastEntries::look(RoundNum after) {
  const auto place = find(after);
  if (place != places_.end()) {
    places_.splice(places_.end(), places_, place);
    place->wanted = after;
    place->reader->drop_through(after);
    if (place->reader->window().through() > after) return &place->reader->window();
  }
  if (is_busy()) return nullptr;
  if (absl::Status failure = go_on(place, after); !failure.ok()) return failure;
  return nullptr;
}

// A node that asks its peers in turn leaves out rounds at each. A copy of the nearest reader saves
// the way from the start.
std::shared_ptr<JournalReader> PastEntries::make_reader(ReplayStart start, RoundNum after) const {
  const JournalReader* nearest = nullptr;
  RoundNum reached = start.round;
  for (const Place& place : places_) {
    const JournalReader& reader = *place.reader;
    const RoundNum through = reader.window().through();
    const bool is_on_the_way = reached < through && through <= after;
    if (!is_on_the_way || reader.segment() < start.segment || !reader.failure().ok()) continue;
    nearest = &reader;
    reached = through;
  }
  return nearest != nullptr ? std::make_shared<JournalReader>(*nearest)
                            : std::make_shared<JournalReader>(*kept_, start, selection_);
}

absl::Status PastEntries::go_on(Places::iterator place, RoundNum after) {
  const std::optional<ReplayStart> start = kept_->catalog().start_for(after);
  if (place != places_.end() && start.has_value() &&
      (start->round > place->reader->window().through() ||
       start->segment > place->reader->segment())) {
    places_.erase(std::exchange(place, places_.end()));
  }
  if (place == places_.end()) {
    if (!start.has_value()) return absl::DataLossError("it has removed them, or never had them");
    place = places_.insert(places_.end(), {make_reader(*start, after), after});
    if (places_.size() > readers_max_) places_.pop_front();
  }
  if (absl::Status failure = place->reader->failure(); !failure.ok()) {
    places_.erase(place);
    return failure;
  }
  is_reading_ = place->reader->may_read();
  if (!is_reading_) return absl::OkStatus();
  place->reader->read([this] {
    is_reading_ = false;
    on_progress_();
  });
  return absl::OkStatus();
}

}  // namespace synod::follow
