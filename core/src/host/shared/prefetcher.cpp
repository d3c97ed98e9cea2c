#include "host/shared/prefetcher.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace synod {
namespace {

constinit thread_local std::uint32_t turns_of_thread = 0;

}  // namespace

void Prefetcher::prefetch_lists(Cause cause) const {
  AddressRange::from_to(source_, of_vote_).prefetch();
  if (cause != Cause::kEndOfWrite) prefetch_object(&beyond_vote_);
}

// A node that changes its thread compares two unrelated counts. It then mostly counts as cold,
// which is true.
bool Prefetcher::fetch(Cause cause) {
  const std::uint32_t turn = ++turns_of_thread;
  if (turn - std::exchange(last_turn_, turn) <= kTurnsToCool) return false;
  const bool is_vote =
      cause == Cause::kEndOfWrite || (cause == Cause::kMessage && awaits_only_votes_);
  Footprint::visit_lines(std::span(recent_).first(recent_count_),
                         [](std::uintptr_t line) { prefetch_line(line); });
  of_vote_.fetch();
  if (!is_vote) beyond_vote_.fetch();
  return true;
}

// The turn may have ended the node.
void Prefetcher::note_footprint() {
  if (source_ == nullptr) return;
  awaits_only_votes_ = source_->awaits_only_votes();
  Footprint recent(recent_);
  source_->list_memory(recent, FootprintScope::kRecent);
  recent_count_ = static_cast<std::uint8_t>(recent.regions().size());
  if (--turns_to_listing_ == 0) list_anew();
}

void Prefetcher::list_anew() {
  std::array<std::array<Footprint::Region, 96>, 3> rooms = {};
  Footprint lasting(rooms[0]);
  Footprint vote(rooms[1]);
  Footprint turn(rooms[2]);
  source_->list_lasting_memory(lasting);
  source_->list_memory(vote, FootprintScope::kVote);
  source_->list_memory(turn, FootprintScope::kTurn);
  turn.remove(vote);
  of_vote_ = {vote, lasting};
  beyond_vote_ = {turn, lasting};
  turns_per_listing_ = std::min<std::uint16_t>(4 * turns_per_listing_, kTurnsPerListing);
  turns_to_listing_ = turns_per_listing_;
}

}  // namespace synod
