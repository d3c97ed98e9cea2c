// Cache lines, in a form from which a processor can fetch many at once.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include <synod/detail/cache/footprint.hpp>

namespace synod {

// A processor drops most of a long row of hints, so this list loads the lines that are sure to be
// readable. It spells these out, because fewer loads are under way at once if a loop must pick them
// from the bits of regions. The other lines get hints.
class LineList {
 public:
  // Each node of a group has two lists, also at rest, so they hold only what most turns need.
  static constexpr std::size_t kLoadsMax = 176;
  static constexpr std::size_t kWindowsMax = 4;
  static constexpr std::size_t kHintedRegionsMax = 20;

  LineList() = default;
  // A line counts as readable if it shares a page with `lasting`. Readable lines that find no room
  // get hints. If these find none either, the highest addresses are left out.
  LineList(const Footprint& reached, const Footprint& lasting);

  // Requires: the lasting objects still live.
  void fetch() const {
    // Where loads are only hints, a second pass fetches some of the lines that were dropped.
    for (int pass = 0; pass < (kLoadsLines ? 1 : 2); ++pass)
      visit_readable([](std::uintptr_t line) { load_line(line); });
    visit_others([](std::uintptr_t line) { prefetch_line(line); });
  }
  template <class Visit>
  void visit_readable(Visit visit) const {
    std::size_t place = 0;
    for (const std::uintptr_t window : std::span(windows_).first(window_count_)) {
      const std::uintptr_t first = window - window % kWindowBytes;
#pragma GCC unroll 4
      for (const std::size_t end = window % kWindowBytes; place < end; ++place)
        visit(first + std::uintptr_t{lines_[place]} * AddressRange::kLineBytes);
    }
  }
  template <class Visit>
  void visit_others(Visit visit) const {
    Footprint::visit_lines(std::span(hinted_).first(hinted_count_), visit);
  }

 private:
  // Sixteen bits can tell the lines of so much memory apart.
  static constexpr std::uintptr_t kWindowBytes = AddressRange::kLineBytes << 16;

  // Returns false if there is no room.
  bool add_readable(const Footprint::Region& region);

  std::uint8_t window_count_ = 0;
  std::uint8_t hinted_count_ = 0;
  // Each is the address of a window, plus the place in `lines_` at which its lines end.
  std::array<std::uintptr_t, kWindowsMax> windows_ = {};
  std::array<std::uint16_t, kLoadsMax> lines_ = {};
  std::array<Footprint::Region, kHintedRegionsMax> hinted_ = {};
};

}  // namespace synod
