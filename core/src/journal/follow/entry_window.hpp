// The entries that took effect in a range of rounds.
#pragma once

#include <cstdint>
#include <deque>

#include <synod/entry.hpp>
#include <synod/feed_page.hpp>

namespace synod::follow {

// What a reader takes from the log.
enum class Selection : std::uint8_t {
  kEffects,    // For a consumer of the feed.
  kAllRounds,  // For a node that lags.
};

// Invariant: it holds every such entry of the rounds above after(), up to through().
class EntryWindow {
 public:
  explicit EntryWindow(RoundNum after = {}) : after_(after), through_(after) {}

  [[nodiscard]] RoundNum after() const { return after_; }
  [[nodiscard]] RoundNum through() const { return through_; }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }  // Without rounds().
  [[nodiscard]] bool has_entry_after(RoundNum round) const {
    return !entries_.empty() && entries_.back().round > round;
  }

  // Adds the next round. The window keeps only entries for the state that were not skipped.
  void add(const Entry& entry, bool is_skipped);
  // For Selection::kAllRounds, instead of add().
  void add_round(PlacedEntry placed);
  [[nodiscard]] const std::deque<PlacedEntry>& rounds() const { return rounds_; }
  // after() rises to `round`, or to through() if that is lower.
  void drop_through(RoundNum round);
  void shrink_to(std::uint64_t bytes_max);
  // Ends with the entry that reaches `bytes_max`. Requires: after() <= `after`.
  [[nodiscard]] FeedPage<Payload> page(RoundNum after, std::uint64_t bytes_max) const;

  [[nodiscard]] static std::uint64_t cost(const Followed<Payload>& each) {
    return each.entry.size() + kEntryBytes;
  }

 private:
  // What an entry counts besides its payload. It is no sizeof, so that a change of a type's layout
  // does not change what a node does.
  static constexpr std::uint64_t kEntryBytes = 72;

  void drop_first();

  RoundNum after_;
  RoundNum through_;
  std::deque<Followed<Payload>> entries_;
  std::uint64_t bytes_ = 0;
  std::deque<PlacedEntry> rounds_;
};

}  // namespace synod::follow
