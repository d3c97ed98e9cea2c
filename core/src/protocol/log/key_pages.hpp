// The memory of the table of keys, in the form in which snapshots and databases keep it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/head_row.hpp>

namespace synod::protocol {

// A queue of records in numbered pages. Only the last page is open and ever changes. So copies
// share all the others, and a database writes each of those once.
class KeyPages {
 public:
  // A page is full with the record that brings it to this size.
  static constexpr std::size_t kPageBytes = 2048;

  // Tells what a database has of the pages.
  struct Extent {
    std::uint64_t first = 0;
    std::uint64_t open = 0;
    std::uint64_t open_bytes = 0;
  };

  explicit KeyPages(std::uint64_t first = 0) : first_(first) {}

  // The numbers of the oldest page, and of the open one, which may be empty.
  [[nodiscard]] std::uint64_t first() const { return first_; }
  [[nodiscard]] std::uint64_t open() const { return first_ + full_.size(); }
  [[nodiscard]] Extent extent() const { return {first(), open(), open_.size()}; }
  [[nodiscard]] std::uint64_t bytes() const { return full_bytes_ + open_.size(); }
  // Requires: `number` is from first() to open().
  [[nodiscard]] std::span<const std::byte> page(std::uint64_t number) const {
    return number < open() ? full_[number - first_].bytes() : std::span(open_);
  }

  // `write` appends one record to the ByteWriter that it gets.
  template <class Write>
  void add(Write write) {
    write(ByteWriter(open_));
    if (open_.size() < kPageBytes) return;
    full_.push_back(Payload::copy_of(open_));
    full_bytes_ += open_.size();
    open_.clear();
  }
  // Requires: the oldest page is full.
  void drop_first() {
    full_bytes_ -= full_.front().size();
    full_.pop_front();
    ++first_;
  }

  // Adds the rows that change since `stored`. The key of a page is `base` plus its number.
  void add_changes(std::uint64_t base, const Extent& stored, std::vector<HeadRow>& rows) const {
    const std::uint64_t stored_end = stored.open + (stored.open_bytes > 0 ? 1 : 0);
    for (std::uint64_t number = stored.first; number < std::min(first_, stored_end); ++number) {
      rows.push_back({base + number, {}});
    }
    for (std::uint64_t number = std::max(first_, stored.open); number < open(); ++number) {
      rows.push_back({base + number, full_[number - first_]});
    }
    if (open_.size() != (stored.open == open() ? stored.open_bytes : 0))
      rows.push_back({base + open(), Payload::copy_of(open_)});
  }
  // False unless it is the next page.
  [[nodiscard]] bool load(std::uint64_t number, const Payload& bytes) {
    if (number != open() || !open_.empty() || bytes.size() == 0) return false;
    add([&bytes](ByteWriter out) { out.raw(bytes.bytes()); });
    return true;
  }

 private:
  std::uint64_t first_;
  std::deque<Payload> full_;
  std::uint64_t full_bytes_ = 0;
  Bytes open_;
};

}  // namespace synod::protocol
