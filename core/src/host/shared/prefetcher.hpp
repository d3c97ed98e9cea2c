// Fetches the footprint of one node from memory before its turn.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include <synod/detail/cache/footprint.hpp>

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
  // Objects move, and a node that takes the lead reaches others. So after this many turns, the
  // prefetcher asks for them again.
  static constexpr std::uint32_t kTurnsPerListing = 64;

  // Null ends its work.
  void set_source(const Source* source) { source_ = source; }
  // Any thread may call this, to fetch the lists themselves.
  void prefetch_lists(Cause cause) const;

 private:
  template <std::size_t kRegionsMax>
  struct List {
    void fill(const Source& source, FootprintScope scope);
    void prefetch() const;

    std::size_t size = 0;
    std::array<Footprint::Region, kRegionsMax> regions = {};
  };

  // Returns whether the node has probably left the cache.
  [[nodiscard]] bool fetch(Cause cause);
  void note_footprint();

  const Source* source_ = nullptr;
  std::uint32_t last_turn_ = 0;  // By the count of its thread.
  std::uint16_t turns_to_listing_ = 0;
  bool awaits_only_votes_ = false;
  List<15> recent_;
  List<47> of_vote_;
  List<87> of_turn_;
};

}  // namespace synod
