// How a padded batch lies in the sectors of its segment (ADR 60).
//
// Each sector that the journal has written begins with a header or with a stamp, and both name the
// segment. So a reader can tell what a reused file held before, and no entry can pose as a header.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include <synod/bytes.hpp>

#include "journal/format.hpp"
#include "wire/gathered_bytes.hpp"

namespace synod::journal_format {

inline constexpr std::size_t kStampBytes = 8;

// A place in a segment whose batches are padded.
struct SectorPlace {
  std::uint64_t segment = 0;
  std::uint64_t offset = 0;
  std::uint16_t sector_bytes = 0;

  [[nodiscard]] bool begins_sector() const { return offset % sector_bytes == 0; }
  // Never 0.
  [[nodiscard]] std::uint64_t rest_of_sector() const {
    return sector_bytes - offset % sector_bytes;
  }
  // The first bytes of the sector that begins here, if it continues a batch.
  [[nodiscard]] std::uint64_t stamp() const;
};

// Both count from the start of the batch's header, with the stamps. A batch need not be padded.
[[nodiscard]] std::uint64_t bytes_to_body_end(const BatchHeader& header);
[[nodiscard]] std::uint64_t stored_bytes(const BatchHeader& header);

// Writes the body, with stamps if the batch is padded, and then zeros. `out` is all that follows
// the header.
void spread_body(const BatchHeader& header, const wire::GatheredBytes& body,
                 std::span<std::byte> out);
// The reverse: `stored` reaches from the header's end to the body's. False if a stamp is wrong.
[[nodiscard]] bool gather_body(const BatchHeader& header, std::span<const std::byte> stored,
                               Bytes& body);

// Whether `sector` was written to this place when its file was an earlier segment.
[[nodiscard]] bool is_stale(const SectorPlace& place, std::span<const std::byte> sector);

// Writes zeros over whole sectors, durably.
void erase_sectors(FileSystem& files, const std::string& name, std::uint64_t offset,
                   std::size_t size, FileSystem::Done done);

}  // namespace synod::journal_format
