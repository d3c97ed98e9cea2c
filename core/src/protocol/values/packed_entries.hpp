// Makes packed runs (see EntryRun).
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include <synod/entry.hpp>

#include "base/prefetch.hpp"

namespace synod {

// For one who writes `bytes` at `at`, and then goes on. A node retains its runs for long, so the
// memory that it gets for a new one has left the processor's caches.
inline void prefetch_ahead(const void* at, std::size_t bytes) {
  constexpr std::size_t kBytesAhead = 4096;
  const std::uintptr_t first = std::bit_cast<std::uintptr_t>(at) + kBytesAhead;
  for (std::size_t offset = 0; offset < bytes; offset += kCacheLineBytes)
    prefetch_line_to_write(first + offset);
}

// The entries of a packed run, and the bytes that their payloads lie in. It holds these bytes once
// for all entries, and never destroys an entry. So it takes the same time to free any run, whose
// memory has left the processor's caches by then.
class PackedEntries {
 public:
  // Has room for `count` entries, whose encoding is a part of `bytes`.
  PackedEntries(Payload bytes, std::size_t count);
  ~PackedEntries();
  PackedEntries(const PackedEntries&) = delete;
  PackedEntries& operator=(const PackedEntries&) = delete;

  // Adds an entry that is like `head` but for its number and its payload. Requires: there is room,
  // and `payload` is the end of that entry's encoding.
  void add(const Entry& head, std::uint64_t number, std::span<const std::byte> payload) {
    prefetch_ahead(room_.data() + size_, sizeof(Entry));
    auto* const added = ::new (&room_[size_++])
        Entry{head.id,  head.kind,           head.has_envelope,
              head.tag, head.released_below, Payload::adopt(payload, bytes_.owner())};
    added->id.number = number;
  }
  [[nodiscard]] static EntryRun run_of(const std::shared_ptr<const PackedEntries>& entries);

 private:
  Payload bytes_;
  std::span<Entry> room_;
  std::size_t size_ = 0;
};

// The same entries in a packed run, unless packing would copy more than it saves.
[[nodiscard]] EntryRun packed(EntryRun run);

}  // namespace synod
