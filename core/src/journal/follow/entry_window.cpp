#include "journal/follow/entry_window.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>

namespace synod::follow {

void EntryWindow::add(const Entry& entry, bool is_skipped) {
  through_ = through_.next();
  if (is_skipped || entry.kind != EntryKind::kState) return;
  entries_.push_back({through_, entry.id, entry.shared_content()});
  bytes_ += cost(entries_.back());
}

void EntryWindow::add_round(PlacedEntry placed) {
  through_ = through_.next();
  rounds_.push_back(std::move(placed));
}

void EntryWindow::drop_first() {
  after_ = entries_.front().round;
  bytes_ -= cost(entries_.front());
  entries_.pop_front();
}

void EntryWindow::drop_through(RoundNum round) {
  while (!entries_.empty() && entries_.front().round <= round) drop_first();
  while (!rounds_.empty() && rounds_.front().round <= round) rounds_.pop_front();
  after_ = std::clamp(round, after_, through_);
}

void EntryWindow::shrink_to(std::uint64_t bytes_max) {
  while (bytes_ > bytes_max) drop_first();
}

FeedPage<Payload> EntryWindow::page(RoundNum after, std::uint64_t bytes_max) const {
  SYNOD_CHECK(after_ <= after, "a page has no gap");
  FeedPage<Payload> page{{}, std::max(after, through_)};
  std::uint64_t bytes = 0;
  auto next = std::ranges::upper_bound(entries_, after, {}, &Followed<Payload>::round);
  for (; next != entries_.end() && (bytes == 0 || bytes < bytes_max); ++next) {
    bytes += cost(*next);
    page.entries.push_back(*next);
  }
  if (next != entries_.end()) page.through = next->round.previous();
  return page;
}

}  // namespace synod::follow
