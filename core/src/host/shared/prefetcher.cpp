#include "host/shared/prefetcher.hpp"

#include <span>
#include <utility>

namespace synod {
namespace {

constinit thread_local std::uint32_t turns_of_thread = 0;

}  // namespace

template <std::size_t kRegionsMax>
void Prefetcher::List<kRegionsMax>::fill(const Source& source, FootprintScope scope) {
  Footprint footprint(regions);
  source.list_memory(footprint, scope);
  size = footprint.regions().size();
}

template <std::size_t kRegionsMax>
void Prefetcher::List<kRegionsMax>::prefetch() const {
  Footprint::visit_lines(std::span(regions).first(size),
                         [](std::uintptr_t line) { prefetch_line(line); });
}

void Prefetcher::prefetch_lists(Cause cause) const {
  AddressRange::from_to(source_, recent_).prefetch();
  cause == Cause::kEndOfWrite ? prefetch_object(&of_vote_) : prefetch_object(&of_turn_);
}

// A node that changes its thread compares two unrelated counts. It then mostly counts as cold,
// which is true.
bool Prefetcher::fetch(Cause cause) {
  const std::uint32_t turn = ++turns_of_thread;
  if (turn - std::exchange(last_turn_, turn) <= kTurnsToCool) return false;
  const bool is_vote =
      cause == Cause::kEndOfWrite || (cause == Cause::kMessage && awaits_only_votes_);
  // A processor drops requests when it has too many, so a second pass fetches more.
  for (int pass = 0; pass < 2; ++pass) {
    recent_.prefetch();
    is_vote ? of_vote_.prefetch() : of_turn_.prefetch();
  }
  return true;
}

// The turn may have ended the node.
void Prefetcher::note_footprint() {
  if (source_ == nullptr) return;
  awaits_only_votes_ = source_->awaits_only_votes();
  recent_.fill(*source_, FootprintScope::kRecent);
  if (turns_to_listing_ == 0) {
    turns_to_listing_ = kTurnsPerListing;
    of_vote_.fill(*source_, FootprintScope::kVote);
    of_turn_.fill(*source_, FootprintScope::kTurn);
  }
  --turns_to_listing_;
}

}  // namespace synod
