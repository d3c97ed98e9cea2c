// Fetches the footprint of one node from memory before its turn.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include <synod/detail/cache/footprint.hpp>

#include "host/shared/line_list.hpp"

namespace synod {

// It does nothing if the node's thread has served few others since its last turn, because the node
// is then still in the cache. Use it only on the node's strand.
class Prefetcher {
 public:
  // Why the node gets a turn.
  enum class Cause : std::uint8_t { kCall, kMessage, kEndOfWrite };

  class Source {
   public:
    virtual void list_memory(Footprint& footprint, FootprintScope scope) const = 0;
    // Only objects that live for as long as this is the source. The prefetcher reads their pages.
    virtual void list_lasting_memory(Footprint& footprint) const = 0;
    // Whether its next messages are probably acceptances of entries that are chosen already.
    [[nodiscard]] virtual bool awaits_only_votes() const = 0;

   protected:
    ~Source() = default;
  };

  // Lives for a turn. It fetches at its beginning, and at its end notes what the next turn needs.
  class Turn {
   public:
    // `prefetcher` may be null.
    Turn(Prefetcher* prefetcher, Cause cause) {
      const bool has_work = prefetcher != nullptr && prefetcher->source_ != nullptr;
      if (has_work && prefetcher->fetch(cause) && cause != Cause::kEndOfWrite) noting_ = prefetcher;
    }
    ~Turn() {
      if (noting_ != nullptr) noting_->note_footprint();
    }
    Turn(const Turn&) = delete;
    Turn& operator=(const Turn&) = delete;

   private:
    Prefetcher* noting_ = nullptr;
  };

  // So many turns of other nodes push a node out of the cache of a core.
  static constexpr std::uint32_t kTurnsToCool = 32;
  // Objects move, and a node that takes the lead reaches others. So the prefetcher asks for them
  // again and again. Each pause, in cold turns, is four times the last, from the first of these
  // numbers up to the second.
  static constexpr std::uint16_t kTurnsToFirstListing = 4;
  static constexpr std::uint16_t kTurnsPerListing = 256;

  // Null ends its work. It forgets the memory of the last source.
  void set_source(const Source* source) {
    *this = {};
    source_ = source;
  }
  // Any thread may call this, to fetch the lists themselves.
  void prefetch_lists(Cause cause) const;

 private:
  // Returns whether the node has probably left the cache.
  [[nodiscard]] bool fetch(Cause cause);
  void note_footprint();
  void list_anew();

  const Source* source_ = nullptr;
  std::uint32_t last_turn_ = 0;  // By the count of its thread.
  std::uint16_t turns_to_listing_ = kTurnsToFirstListing;
  std::uint16_t turns_per_listing_ = kTurnsToFirstListing;
  bool awaits_only_votes_ = false;
  std::uint8_t recent_count_ = 0;
  std::array<Footprint::Region, 15> recent_ = {};
  LineList of_vote_;
  LineList beyond_vote_;  // What other turns reach besides.
};

}  // namespace synod
