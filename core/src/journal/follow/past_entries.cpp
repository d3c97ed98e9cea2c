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
  if (!is_busy()) forget_outdated();
  const auto place = find(after);
  if (place != places_.end()) {
    places_.splice(places_.end(), places_, place);
    place->wanted = after;
    place->reader->drop_through(after);
    if (place->reader->window().through() > after) return &place->reader->window();
  }
  if (scout_ != nullptr && scout_->window().after() <= after &&
      after < scout_->window().through()) {
    scout_->drop_through(after);
    return &scout_->window();
  }
  if (is_busy()) return nullptr;
  if (absl::Status failure = go_on(place, after); !failure.ok()) return failure;
  return nullptr;
}

void PastEntries::forget_outdated() {
  const auto& segments = kept_->catalog().segments;
  if (!segments.empty()) stretches_.forget_before_segment(segments.begin()->first);
  if (voids_ == kept_->applied().voids) return;
  voids_ = kept_->applied().voids;
  places_.clear();
  scout_.reset();
  stretches_ = {};
}

absl::Status PastEntries::go_on(Places::iterator place, RoundNum after) {
  constexpr std::uint64_t kBytesOfReadersMax = 128u << 20;
  const bool has_ended = place != places_.end() && !place->reader->may_read();
  // The scout finds another way to the round, or the reason why there is none.
  if (has_ended && !place->reader->replay().lacks_verdict()) stretches_.forget(after);
  const Stretch* const known = stretches_.find(after);
  if (place != places_.end() && (has_ended || known == nullptr))
    places_.erase(std::exchange(place, places_.end()));
  if (place == places_.end()) {
    const std::optional<ReplayStart> start = kept_->catalog().start_for(after);
    if (known == nullptr || !start.has_value()) return scout_for(after, start);
    places_.push_back(
        {std::make_shared<JournalReader>(*kept_, known->from, stretches_, selection_), after});
  }
  std::uint64_t bytes = 0;
  for (const Place& each : places_) bytes += each.reader->replay().bytes();
  while (places_.size() > readers_max_ || (places_.size() > 1 && bytes > kBytesOfReadersMax)) {
    bytes -= places_.front().reader->replay().bytes();
    places_.pop_front();
  }
  is_reading_ = true;
  places_.back().reader->read([this] { end_read(); });
  return absl::OkStatus();
}

// A new scout begins at a head. So the old one first goes on to the next head, or else consumers
// that take turns would have it read the same part again and again.
absl::Status PastEntries::scout_for(RoundNum after, const std::optional<ReplayStart>& start) {
  const Catalog& catalog = kept_->catalog();
  const RoundNum reached = scout_ != nullptr ? scout_->window().through() : RoundNum(0);
  const bool is_on_the_way =
      scout_ != nullptr && reached <= after &&
      (!start.has_value() || (start->round <= reached && start->segment <= scout_->next().segment));
  if (!is_on_the_way) {
    if (!start.has_value()) return absl::DataLossError("it has removed them, or never had them");
    if (scout_ != nullptr && scout_->may_read() && reached < goal_round_ &&
        scout_->next().number <= goal_batch_) {
      read_with_scout();
      return absl::OkStatus();
    }
    scout_ = std::make_shared<JournalReader>(*kept_, *start, selection_);
  }
  if (!scout_->failure().ok()) return std::exchange(scout_, nullptr)->failure();
  const auto next_head = catalog.head_bytes.upper_bound(after);
  goal_round_ = next_head != catalog.head_bytes.end() ? next_head->first : RoundNum::max();
  goal_batch_ = catalog.last_batch;
  if (scout_->may_read()) read_with_scout();
  return absl::OkStatus();
}

void PastEntries::read_with_scout() {
  scout_->drop_through(RoundNum::max());
  is_reading_ = true;
  scout_->read([this, from = scout_->replay().bookmark(scout_->next())] {
    stretches_.add({from, scout_->replay().take_verdicts()});
    end_read();
  });
}

void PastEntries::end_read() {
  is_reading_ = false;
  on_progress_();
}

}  // namespace synod::follow
