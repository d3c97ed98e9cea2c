// What a disk with a volatile cache holds.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <random>
#include <ranges>
#include <set>
#include <span>
#include <vector>

namespace power {

// How a power cut treats the writes since the last flush. The others land whole.
struct Losses {
  std::uint64_t seed = 0;
  unsigned lost_percent = 0;
  unsigned torn_percent = 0;  // Half of their sectors land.
};

// The bytes always show the newest writes, and a log can take back those since the last flush. A
// sector changes as a whole. Offsets and sizes are in bytes, and are multiples of a sector.
class Medium {
 public:
  Medium(std::span<char> bytes, std::size_t sector_bytes)
      : bytes_(bytes), sector_bytes_(sector_bytes) {}

  [[nodiscard]] std::size_t size() const { return bytes_.size(); }
  [[nodiscard]] std::size_t unflushed_writes() const { return log_.size(); }
  [[nodiscard]] bool has_sectors(std::size_t offset, std::size_t count) const {
    return (offset | count) % sector_bytes_ == 0 && offset + count <= size();
  }

  // Nothing if one of the sectors is unreadable.
  [[nodiscard]] std::optional<std::span<const char>> read(std::size_t offset,
                                                          std::size_t count) const {
    if (unreadable_.lower_bound(offset) != unreadable_.lower_bound(offset + count)) return {};
    return bytes_.subspan(offset, count);
  }

  // Without `may_land`, every power cut loses the write.
  void write(std::size_t offset, std::span<const char> bytes, bool may_land) {
    const std::span<char> place = bytes_.subspan(offset, bytes.size());
    const auto first = unreadable_.lower_bound(offset);
    const auto last = unreadable_.lower_bound(offset + bytes.size());
    log_.push_back({offset, {place.begin(), place.end()}, {first, last}, may_land});
    unreadable_.erase(first, last);
    std::ranges::copy(bytes, place.begin());
  }

  void flush() { log_.clear(); }

  // Until a write to the sector lands.
  void make_unreadable(std::size_t offset) { unreadable_.insert(offset); }

  // Each sector keeps the newest of its writes that land, whatever becomes of earlier ones.
  void lose_unflushed(const Losses& losses) {
    std::mt19937_64 draw(losses.seed);
    std::set<std::size_t> landed;
    for (const Write& each : log_ | std::views::reverse) {
      const std::uint64_t fate = draw() % 100;
      const bool is_lost = !each.may_land || fate < losses.lost_percent;
      const bool is_torn = fate < losses.lost_percent + losses.torn_percent;
      for (std::size_t at = 0; at < each.replaced.size(); at += sector_bytes_) {
        if (!is_lost && (!is_torn || draw() % 2 == 0)) landed.insert(each.offset + at);
        if (!landed.contains(each.offset + at)) take_back(each, at);
      }
    }
    log_.clear();
  }

 private:
  struct Write {
    std::size_t offset;
    std::vector<char> replaced;
    std::set<std::size_t> healed;
    bool may_land;
  };

  void take_back(const Write& each, std::size_t at) {
    std::copy_n(&each.replaced[at], sector_bytes_, &bytes_[each.offset + at]);
    if (each.healed.contains(each.offset + at)) unreadable_.insert(each.offset + at);
  }

  std::span<char> bytes_;
  std::size_t sector_bytes_;
  std::vector<Write> log_;
  std::set<std::size_t> unreadable_;
};

}  // namespace power
