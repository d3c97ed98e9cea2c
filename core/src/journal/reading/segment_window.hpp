// Reads a segment piece by piece, and tells its batches from everything else.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/file_system.hpp>
#include <synod/record.hpp>

#include "journal/format.hpp"

namespace synod::journal_format {

// What lies at the start of a window.
struct Sighting {
  enum class Kind : std::uint8_t {
    kIncomplete,  // Only a window of `size` bytes can tell.
    kZeros,       // Or stale sectors.
    kJunk,
    kBadBatch,  // Its header is sound, and in the place that it names.
    kBatch,
  };
  Kind kind = Kind::kIncomplete;
  std::uint64_t size = 0;
  std::string_view flaw = {};
  BatchHeader header = {};
  std::span<const std::byte> body = {};  // If it is sound. Valid until the window moves again.
};

// Some bytes of a segment, from a multiple of kAlignment on.
struct SegmentWindow {
  std::uint64_t segment = 0;
  std::uint64_t offset = 0;
  std::span<const std::byte> bytes;
  bool ends_file = false;
  // Set it to search a padded segment: batches then begin only with a sector, or behind the
  // segment's header. A reader that knows where its batches lie does not need it.
  std::uint16_t sector_bytes = 0;
  Bytes gathered = {};  // The body of the last padded batch, without its stamps.

  [[nodiscard]] bool is_exhausted() const { return ends_file && bytes.empty(); }
  // Moves past what it returns, unless that is incomplete. Requires: !is_exhausted().
  Sighting next();
  void skip(std::uint64_t size) {
    offset += size;
    bytes = bytes.subspan(size);
  }
};

// The window's bytes are valid during the call.
using WindowDone = absl::AnyInvocable<void(absl::StatusOr<SegmentWindow>)>;
// Reads 256 KiB, or `size_min` bytes if that is more, from a FileSystem or a CarefulReader.
template <class Files>
void read_window(Files& files, std::uint64_t segment, std::uint64_t offset, std::uint64_t size_min,
                 WindowDone done) {
  constexpr std::uint64_t kWindowBytes = 256u << 10;
  const std::uint64_t size = std::max(aligned(size_min), kWindowBytes);
  files.read_part(
      segment_name(segment), offset, size,
      [segment, offset, size, done = std::move(done)](const absl::StatusOr<Bytes>& read) mutable {
        if (!read.ok()) return done(read.status());
        done(SegmentWindow{segment, offset, *read, read->size() < size});
      });
}

// Appends the records of a batch. False if this version cannot read one.
[[nodiscard]] bool decode_body(std::span<const std::byte> body, std::vector<Record>& records);

}  // namespace synod::journal_format
