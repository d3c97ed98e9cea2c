// File: footprint.hpp
//
// The memory that a turn of a node will probably reach. Not for applications.
//
// Among thousands of nodes, each turn finds its node outside the processor's caches, and would wait
// for one object after the other. With a list of their addresses, it can fetch all at once. So each
// part of a node has a function list_memory(), which names what it reads for an ordinary entry. The
// list is only a hint: a missing object costs a wait, and a needless one much less. But the pages
// of what list_lasting_memory() names are read, so those objects must live as long as the node
// works.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <span>

#include <synod/detail/cache/prefetch.hpp>

namespace synod {

// Which of its memory a part adds to a footprint.
enum class FootprintScope : std::uint8_t {
  kTurn,    // What stays in place, and is reached by a turn with an entry.
  kVote,    // Of that, what the end of a write reaches, or an acceptance that chooses nothing.
  kRecent,  // What comes and goes with the entries, as far as the next turn reaches it.
};

// Collects cache lines in the caller's array, and leaves out those that find no room there.
class Footprint {
 public:
  // Some of 16 neighbouring lines: the number of these 16, followed by a bit for each.
  using Region = std::uint64_t;

  explicit Footprint(std::span<Region> room) : room_(room) {}

  [[nodiscard]] std::span<const Region> regions() const { return room_.first(size_); }
  // The address of the region's page, for the smallest pages that a system may have.
  [[nodiscard]] static std::uintptr_t page_of(Region region) {
    return (region >> kRegionLines) * kRegionLines * kLineBytes / kPageBytes * kPageBytes;
  }
  [[nodiscard]] static std::size_t lines_in(Region region) {
    return std::popcount(region % (1U << kRegionLines));
  }
  // Calls `visit` with the address of each line.
  template <class Visit>
  static void visit_lines(std::span<const Region> regions, Visit visit) {
    for (const Region region : regions) {
      const std::uintptr_t first = (region >> kRegionLines) * kRegionLines * kLineBytes;
      for (Region lines = region % (1U << kRegionLines); lines != 0; lines &= lines - 1)
        visit(first + std::countr_zero(lines) * kLineBytes);
    }
  }

  void add_range(AddressRange range) {
    if (range.begin == range.end) return;
    const std::uintptr_t end = (range.end - 1) / kLineBytes + 1;
    for (std::uintptr_t line = range.begin / kLineBytes; line < end;) {
      const std::uintptr_t count = std::min(end - line, kRegionLines - line % kRegionLines);
      add_lines(line / kRegionLines, ((Region{1} << count) - 1) << (line % kRegionLines));
      line += count;
    }
  }
  // Takes out the lines of `other`. A region may be left without lines.
  void remove(const Footprint& other) {
    for (Region& own : room_.first(size_)) {
      for (const Region each : other.regions()) {
        if (each >> kRegionLines == own >> kRegionLines) own &= ~(each % (1U << kRegionLines));
      }
    }
  }
  template <class... Objects>
  void add(const Objects&... objects) {
    (add_range(AddressRange::from_to(objects, objects)), ...);
  }
  // Two members of one object, and those between them.
  template <class First, class Last>
  void add_from_to(const First& first, const Last& last) {
    add_range(AddressRange::from_to(first, last));
  }
  // The start of an object, where its references lie. A reference has no address of its own.
  template <class Object>
  void add_start(const Object& object, std::size_t words = 1) {
    add_range(AddressRange::of(&object, words * sizeof(void*)));
  }
  // Of each std::optional only the end, which tells whether it has a value.
  template <class... Optionals>
  void add_flags(const Optionals&... optionals) {
    (add_range(AddressRange::of(&optionals + 1, 0).and_before(sizeof(void*))), ...);
  }
  // An object of std::make_shared(), with its counts. It may be null.
  template <class Object>
  void add_shared(const Object* object) {
    add_range(AddressRange::of(object, sizeof(Object)).with_counts());
  }
  // The first items of each vector, or its room for one.
  template <class... Vectors>
  void add_buffers(const Vectors&... vectors) {
    const auto add_one = [this](const auto* items, std::size_t count) {
      add_range(AddressRange::of(items, std::max<std::size_t>(count, 1) * sizeof(*items))
                    .first(kBufferBytesMax));
    };
    (add_one(vectors.data(), vectors.size()), ...);
  }
  // The first nodes of a std::map or a std::set, as far as a search and a first look reach.
  template <class Tree>
  void add_nodes(const Tree& tree) {
    std::size_t left = kNodesMax;
    for (auto node = tree.begin(); node != tree.end() && left > 0; ++node, --left) add_node(*node);
  }
  template <class Value>
  void add_node(const Value& value) {
    add_range(AddressRange::from_to(value, value).first(kLineBytes).and_before(kLinksBytes));
  }

 private:
  static constexpr std::size_t kLineBytes = AddressRange::kLineBytes;
  static constexpr std::size_t kRegionLines = 16;
  static constexpr std::size_t kPageBytes = 4096;
  static constexpr std::size_t kLinksBytes = 2 * sizeof(void*);  // To the children of a node.
  static constexpr std::size_t kBufferBytesMax = 6 * kLineBytes;
  static constexpr std::size_t kNodesMax = 4;

  void add_lines(std::uint64_t number, Region lines) {
    for (std::size_t place = size_; place-- > 0;) {
      if (room_[place] >> kRegionLines != number) continue;
      room_[place] |= lines;
      return;
    }
    if (size_ < room_.size()) room_[size_++] = number << kRegionLines | lines;
  }

  std::span<Region> room_;
  std::size_t size_ = 0;
};

}  // namespace synod
