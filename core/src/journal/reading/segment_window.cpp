#include "journal/reading/segment_window.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <synod/checksum.hpp>
#include <synod/wire.hpp>

#include "journal/reuse/sectors.hpp"

namespace synod::journal_format {
namespace {

SectorPlace place_of(const SegmentWindow& window) {
  return {window.segment, window.offset, window.sector_bytes};
}

// The distance to the next place at which a batch may begin.
std::uint64_t search_step(const SegmentWindow& window) {
  if (window.sector_bytes == 0) return kAlignment;
  return std::min<std::uint64_t>(place_of(window).rest_of_sector(), window.bytes.size());
}

// A search goes on inside a bad batch: its length may be that of an older write.
Sighting sight_batch(SegmentWindow& window, const BatchHeader& header) {
  using enum Sighting::Kind;
  const std::uint64_t size = stored_bytes(header);
  if (size > window.bytes.size() && !window.ends_file) return {kIncomplete, size};
  const auto bad = [&](std::string_view flaw, std::span<const std::byte> body = {}) {
    return Sighting{kBadBatch, search_step(window), flaw, header, body};
  };
  const auto whole = window.bytes.first(std::min<std::uint64_t>(size, window.bytes.size()));
  const std::uint64_t body_end = bytes_to_body_end(header);
  if (body_end > whole.size()) return bad("a batch longer than its segment");
  auto body = whole.first(body_end).subspan(kHeaderBytes);
  if (body.size() > header.body_bytes) {
    if (!gather_body(header, body, window.gathered)) return bad("a batch that lacks a sector");
    body = window.gathered;
  }
  if (crc32c(body) != header.body_checksum) return bad("a batch body whose checksum does not hold");
  if (!all_zero(whole.subspan(body_end))) return bad("something in the padding of a batch", body);
  return {kBatch, whole.size(), {}, header, body};
}

Sighting sight_sector(const SegmentWindow& window, std::string_view flaw) {
  const auto sector = window.bytes.first(search_step(window));
  const bool is_blank = all_zero(sector) || is_stale(place_of(window), sector);
  return {is_blank ? Sighting::Kind::kZeros : Sighting::Kind::kJunk, sector.size(), flaw};
}

// Everything up to the next place at which a batch may begin.
Sighting sight_junk(const SegmentWindow& window, std::string_view flaw) {
  using enum Sighting::Kind;
  if (window.sector_bytes > 0) return sight_sector(window, flaw);
  const std::span<const std::byte> bytes = window.bytes;
  if (all_zero(bytes)) return {kZeros, bytes.size()};
  std::uint64_t size = kAlignment;
  while (size + kHeaderBytes <= bytes.size() && !may_be_batch(bytes.subspan(size))) {
    size += kAlignment;
  }
  if (window.ends_file && size + kHeaderBytes > bytes.size()) size = bytes.size();
  return {all_zero(bytes.first(size)) ? kZeros : kJunk, size, flaw};
}

Sighting sight(SegmentWindow& window) {
  const std::uint64_t needed =
      window.sector_bytes == 0 ? kHeaderBytes : place_of(window).rest_of_sector();
  if (window.bytes.size() < needed && !window.ends_file) {
    return {Sighting::Kind::kIncomplete, needed};
  }
  BatchHeader header;
  if (!get(window.bytes, header)) return sight_junk(window, "no sound batch header");
  // A payload may hold a copy of journal bytes, but that lies at another offset.
  if (header.segment != window.segment || header.offset != window.offset || header.number == 0) {
    return sight_junk(window, "a batch that belongs elsewhere");
  }
  return sight_batch(window, header);
}

}  // namespace

Sighting SegmentWindow::next() {
  const Sighting found = sight(*this);
  if (found.kind != Sighting::Kind::kIncomplete) skip(found.size);
  return found;
}

bool decode_body(std::span<const std::byte> body, std::vector<Record>& records) {
  ByteReader reader(body);
  while (reader.left() > 0) {
    std::optional<Record> record = decode_record(reader);
    if (!record.has_value()) return false;
    records.push_back(*std::move(record));
  }
  return true;
}

}  // namespace synod::journal_format
