// The files of a journal: segments and their mark, or a snapshot. The target writes sound headers,
// and the input then changes them, with or without a right checksum.
#include <synod/wire.hpp>

#include "journal/reuse/sectors.hpp"
#include "journal/scan.hpp"
#include "support/allocation_bound.hpp"
#include "support/fuzz_input.hpp"

namespace {

using namespace synod;
using namespace synod::journal_format;
using namespace synod::testing;

constexpr Owner kOwner{ClusterId(1), NodeId(1)};
constexpr Incarnation kMemory(1);

// An exception to the factor 16: even a record of one byte becomes a whole Record. The batch's
// vector has room for up to twice its records, and the chain's for three times while it grows.
constexpr std::size_t kBytesPerRecord = 5 * sizeof(Record);

std::size_t count_records(std::span<const std::byte> body) {
  std::size_t count = 0;
  for (ByteReader in(body); in.left() > 0 && decode_record(in).has_value();) ++count;
  return count;
}

// Appends the batch that follows `batch`, and updates `batch`. Counts its records.
std::size_t add_batch(ByteReader& in, BatchHeader& batch, Bytes& file) {
  const std::uint8_t choice = in.u8();
  batch.checkpoint = static_cast<Checkpoint>(choice % 3);
  batch.checkpoint_round = RoundNum(choice / 64);
  batch.number += 1;
  batch.chain = batch.checksum;
  batch.offset = file.size();
  file.resize(file.size() + kHeaderBytes);
  ByteWriter out(file);
  if ((choice & 4) == 0) encode_record(IdentityRecord{kMemory}, out);
  out.raw(take_chunk(in));
  const auto body = std::span(file).subspan(batch.offset + kHeaderBytes);
  batch.body_bytes = static_cast<std::uint32_t>(body.size());
  batch.body_checksum = crc32c(body);
  const auto header = std::span(file).subspan(batch.offset, kHeaderBytes);
  put(batch, header);
  batch.checksum = forge(header, in);
  const std::size_t records = count_records(body);
  const Bytes plain(body.begin(), body.end());
  file.resize(batch.offset + stored_bytes(batch));
  if (batch.sector_bytes > 0) {
    spread_body(batch, wire::GatheredBytes(plain),
                std::span(file).subspan(batch.offset + kHeaderBytes));
  }
  return records;
}

void damage_file(Bytes& file, ByteReader& in) {
  forge(std::span(file).first(kHeaderBytes), in);
  damage(file, in);
  if (in.u8() >= 0xe0) file.resize(file.size() - std::min<std::size_t>(file.size(), in.u8()));
  file.shrink_to_fit();  // The sanitizer then sees a read past the end.
}

Bytes next_segment(ByteReader& in, BatchHeader& batch, std::size_t& records) {
  const std::uint8_t choice = in.u8();
  if (choice >= 0x80 && batch.number > 0) {  // A start writes the last batch again.
    batch.number -= 1;
    batch.checksum = batch.chain;
  }
  batch.segment += 1;
  Bytes file(kSegmentHeaderBytes);
  put(
      SegmentHeader{
          kOwner, kMemory, batch.segment, batch.number + 1, batch.checksum, {}, batch.sector_bytes},
      file);
  for (int count = choice % 3; count >= 0; --count) records += add_batch(in, batch, file);
  damage_file(file, in);
  return file;
}

void fuzz_scan(ByteReader& in, std::size_t segment_count, bool is_padded) {
  BatchHeader batch;
  batch.sector_bytes = is_padded ? 128 : 0;
  batch.incarnation = kMemory;
  Bytes segments[3];
  std::size_t records = 0;
  for (std::size_t i = 0; i < segment_count; ++i) segments[i] = next_segment(in, batch, records);
  Bytes mark;
  if (const std::size_t slots = in.u8() % 3; slots > 0) {
    mark.resize(kMarkFileBytes);
    for (std::size_t i = 0; i < slots; ++i) {
      Summary summary;
      if (slots == 2) summary.add(1, std::nullopt, {});
      put(Mark{kOwner,
               kMemory,
               batch.number,
               batch.segment,
               batch.checksum,
               {},
               Ending{.is_closed = i == 1},
               summary.encode()},
          std::span(mark).subspan(i * kMarkSlotBytes));
    }
    damage_file(mark, in);
  }
  std::size_t bytes = mark.size();
  for (const Bytes& segment : segments) bytes += segment.size();

  const AllocationBound bound(bytes, {.constant = 1024 + records * kBytesPerRecord});
  Scan scan(kOwner, {.allows_holes = true});
  scan.add_mark(mark);
  for (std::size_t i = 0; i < segment_count; ++i) scan.add_segment(i + 1, segments[i]);
  scan.finish();
  if (scan.damaged()) {
    std::vector<Record> rescued;
    scan = Scan(kOwner);
    SegmentWindow window{1, 0, segments[0], true};
    read_sound_batches(window, [&](const auto& /*header*/, const auto& batch) {
      rescued.append_range(batch);
      return true;
    });
    return;
  }
  if (scan.empty()) return;
  (void)scan.last_is_proven();
  scan.begin_after(scan.checkpoint_round());
  (void)scan.files();
  (void)scan.doubts();
}

void fuzz_snapshot_file(ByteReader& in) {
  const std::span<const std::byte> body = take_chunk(in);
  Bytes file(kHeaderBytes);
  put(SnapshotHeader{kOwner, RoundNum(1), body.size(), crc32c(body), kMemory}, file);
  ByteWriter(file).raw(body);
  damage_file(file, in);
  const AllocationBound bound(file.size());
  (void)owner_of(file);
  (void)read_snapshot(kOwner, kMemory, RoundNum(1), file);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  ByteReader in(std::as_bytes(std::span(input, size)));
  const std::uint8_t choice = in.u8();
  const std::size_t segment_count = choice % 4;
  segment_count > 0 ? fuzz_scan(in, segment_count, choice >= 0xc0) : fuzz_snapshot_file(in);
  return 0;
}
