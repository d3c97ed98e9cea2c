#include "journal/reading/segment_window.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <synod/checksum.hpp>
#include <synod/wire.hpp>

namespace synod::journal_format {
namespace {

// A search goes on inside a bad batch: its length may be that of an older write.
Sighting sight_batch(const SegmentWindow& window, const BatchHeader& header) {
  using enum Sighting::Kind;
  const std::uint64_t size = aligned(kHeaderBytes + header.body_bytes);
  if (size > window.bytes.size() && !window.ends_file) return {kIncomplete, size};
  const auto bad = [&header](std::string_view flaw) {
    return Sighting{kBadBatch, kAlignment, flaw, header};
  };
  const auto whole = window.bytes.first(std::min<std::uint64_t>(size, window.bytes.size()));
  const auto rest = whole.subspan(kHeaderBytes);
  if (header.body_bytes > rest.size()) return bad("a batch longer than its segment");
  const auto body = rest.first(header.body_bytes);
  if (crc32c(body) != header.body_checksum) return bad("a batch body whose checksum does not hold");
  if (!all_zero(rest.subspan(body.size()))) return bad("something in the padding of a batch");
  return {kBatch, whole.size(), {}, header, body};
}

// Everything up to the next place at which a batch may begin.
Sighting sight_junk(const SegmentWindow& window, std::string_view flaw) {
  using enum Sighting::Kind;
  const std::span<const std::byte> bytes = window.bytes;
  if (all_zero(bytes)) return {kZeros, bytes.size()};
  std::uint64_t size = kAlignment;
  while (size + kHeaderBytes <= bytes.size() && !may_be_batch(bytes.subspan(size))) {
    size += kAlignment;
  }
  if (window.ends_file && size + kHeaderBytes > bytes.size()) size = bytes.size();
  return {all_zero(bytes.first(size)) ? kZeros : kJunk, size, flaw};
}

Sighting sight(const SegmentWindow& window) {
  if (window.bytes.size() < kHeaderBytes && !window.ends_file) {
    return {Sighting::Kind::kIncomplete, kHeaderBytes};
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

void read_window(FileSystem& files, std::uint64_t segment, std::uint64_t offset,
                 std::uint64_t size_min, WindowDone done) {
  constexpr std::uint64_t kWindowBytes = 256u << 10;
  const std::uint64_t size = std::max(aligned(size_min), kWindowBytes);
  files.read_part(
      segment_name(segment), offset, size,
      [segment, offset, size, done = std::move(done)](const absl::StatusOr<Bytes>& read) mutable {
        if (!read.ok()) return done(read.status());
        done(SegmentWindow{segment, offset, *read, read->size() < size});
      });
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
