#include "journal/reuse/sectors.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/fill.hpp"
#include "journal/reuse/sector_buffer.hpp"

namespace synod::journal_format {
namespace {

// No header begins with this byte.
constexpr std::uint64_t kStampTag = '+';
constexpr int kStampSegmentShift = 24;

SectorPlace place_of_body(const BatchHeader& header) {
  return {header.segment, header.offset + kHeaderBytes, header.sector_bytes};
}

std::uint64_t stamp_of(std::uint64_t segment, std::uint64_t sector) {
  return kStampTag | (sector & 0xffff) << 8 | segment << kStampSegmentShift;
}

// If it knew that a sector is short, g++ would use a string instruction that is slower than this
// call.
[[gnu::noinline]] void copy_bytes(std::span<const std::byte> bytes, std::byte* to) {
  std::copy_n(bytes.data(), bytes.size(), to);
}

}  // namespace

std::uint64_t SectorPlace::stamp() const { return stamp_of(segment, offset / sector_bytes); }

std::uint64_t bytes_to_body_end(const BatchHeader& header) {
  const std::uint64_t bytes = kHeaderBytes + header.body_bytes;
  if (header.sector_bytes == 0) return bytes;
  const std::uint64_t in_first = header.sector_bytes - header.offset % header.sector_bytes;
  const std::uint64_t in_each = header.sector_bytes - kStampBytes;
  const std::uint64_t stamps = (bytes - std::min(bytes, in_first) + in_each - 1) / in_each;
  return bytes + stamps * kStampBytes;
}

std::uint64_t stored_bytes(const BatchHeader& header) {
  const std::uint64_t unit = header.sector_bytes == 0 ? kAlignment : header.sector_bytes;
  const std::uint64_t end = header.offset + bytes_to_body_end(header);
  return (end + unit - 1) / unit * unit - header.offset;
}

void spread_body(const BatchHeader& header, const wire::GatheredBytes& body,
                 std::span<std::byte> out) {
  // This also makes the padding. The device has read these bytes last, perhaps through the cache
  // of a distant core. One long clearing takes them back much faster than short copies would.
  std::ranges::fill(out, std::byte{0});
  const SectorPlace place = place_of_body(header);
  // Each sector but the first has the same room, so the loop needs no division.
  std::size_t room = body.size();
  std::uint64_t sector = 0;  // The next one.
  if (place.sector_bytes > 0) {
    room = place.begins_sector() ? 0 : place.rest_of_sector();
    sector = (place.offset + room) / place.sector_bytes;
  }
  std::span<const std::byte> piece;
  for (std::size_t done = 0; done < body.size();) {
    if (piece.empty()) piece = body.piece_at(done);
    if (room == 0) {
      Fill(out.data()).u64(stamp_of(place.segment, sector++));
      out = out.subspan(kStampBytes);
      room = place.sector_bytes - kStampBytes;
    }
    const std::size_t size = std::min(piece.size(), room);
    copy_bytes(piece.first(size), out.data());
    piece = piece.subspan(size);
    out = out.subspan(size);
    room -= size;
    done += size;
  }
}

bool gather_body(const BatchHeader& header, std::span<const std::byte> stored, Bytes& body) {
  body.clear();
  body.reserve(header.body_bytes);
  ByteReader in(stored);
  for (SectorPlace place = place_of_body(header); in.left() > 0;) {
    if (place.begins_sector()) {
      if (in.u64() != place.stamp()) return false;
      place.offset += kStampBytes;
    }
    const auto piece = in.raw(std::min<std::uint64_t>(in.left(), place.rest_of_sector()));
    body.append_range(piece);
    place.offset += piece.size();
  }
  return true;
}

bool is_stale(const SectorPlace& place, std::span<const std::byte> sector) {
  if (!place.begins_sector() || sector.size() < kStampBytes) return false;
  SectorPlace written = place;
  if (BatchHeader header; get(sector, header)) {
    if (header.offset != place.offset || header.sector_bytes != place.sector_bytes) return false;
    written.segment = header.segment;
  } else {
    const std::uint64_t stamp = ByteReader(sector).u64();
    written.segment = stamp >> kStampSegmentShift;
    if (stamp != written.stamp()) return false;
  }
  return written.segment < place.segment;
}

void erase_sectors(FileSystem& files, const std::string& name, std::uint64_t offset,
                   std::size_t size, FileSystem::Done done) {
  auto buffer = std::make_unique<SectorBuffer>();
  const std::span<std::byte> zeros = buffer->resize(0, size);
  files.write_sectors(name, offset, zeros,
                      [buffer = std::move(buffer), done = std::move(done)](
                          const absl::Status& status) mutable { done(status); });
}

}  // namespace synod::journal_format
