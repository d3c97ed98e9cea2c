#include "journal/reuse/sectors.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace synod::journal_format {
namespace {

// No header begins with this byte.
constexpr std::uint64_t kStampTag = '+';
constexpr int kStampSegmentShift = 24;

SectorPlace place_of_body(const BatchHeader& header) {
  return {header.segment, header.offset + kHeaderBytes, header.sector_bytes};
}

void put_stamp(std::uint64_t stamp, std::span<std::byte> out) {
  for (std::size_t i = 0; i < kStampBytes; ++i) out[i] = static_cast<std::byte>(stamp >> 8 * i);
}

}  // namespace

std::uint64_t SectorPlace::stamp() const {
  const std::uint64_t index = offset / sector_bytes & 0xffff;
  return kStampTag | index << 8 | segment << kStampSegmentShift;
}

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

void spread_body(const BatchHeader& header, std::span<const std::byte> body,
                 std::span<std::byte> out) {
  for (SectorPlace place = place_of_body(header); !body.empty();) {
    if (place.begins_sector()) {
      put_stamp(place.stamp(), out);
      out = out.subspan(kStampBytes);
      place.offset += kStampBytes;
    }
    const std::size_t size = std::min<std::uint64_t>(body.size(), place.rest_of_sector());
    std::copy_n(body.data(), size, out.data());
    body = body.subspan(size);
    out = out.subspan(size);
    place.offset += size;
  }
  std::ranges::fill(out, std::byte{0});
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
    body.insert(body.end(), piece.begin(), piece.end());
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

std::span<std::byte> SectorBuffer::resize(std::size_t size, std::size_t zeros) {
  constexpr std::size_t kStep = FileSystem::kSectorAlignment;
  const std::size_t all = size + zeros;
  if (memory_.size() < all + kStep) {
    memory_ = Bytes(all + all / 4 + kStep);
    used_ = 0;
  }
  void* start = memory_.data();
  std::size_t room = memory_.size();
  auto* const first = static_cast<std::byte*>(std::align(kStep, all, start, room));
  if (zeros > 0 && used_ > size) std::fill(first + size, first + used_, std::byte{0});
  used_ = zeros > 0 ? size : std::max(used_, size);
  return {first, all};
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
