#include "journal/scrub/file_checks.hpp"

#include <algorithm>

#include <synod/checksum.hpp>

#include "journal/reuse/sectors.hpp"
#include "journal/scan.hpp"

namespace synod::journal_format {

std::string SegmentCheck::add(std::span<const std::byte> bytes, bool is_end) {
  std::string wrong;
  while (wrong.empty() && !is_done()) {
    const auto taken = bytes.first(std::min<std::uint64_t>(bytes.size(), part_end_ - offset_));
    bytes = bytes.subspan(taken.size());
    offset_ += taken.size();
    if (next_ == Part::kBody) {
      body_checksum_ = crc32c(taken, body_checksum_);
    } else {
      ByteWriter(kept_).raw(taken);
    }
    if (offset_ < part_end_ && !is_end) return {};
    wrong = offset_ < part_end_ ? "the file ends too early" : end_part();
  }
  return wrong.empty() ? wrong : describe(Problem{segment_name(sequence_), part_begin_, wrong});
}

void SegmentCheck::expect(Part part, std::uint64_t bytes) {
  next_ = part;
  part_begin_ = offset_;
  part_end_ = offset_ + bytes;
  kept_.clear();
}

std::string SegmentCheck::end_part() {
  if (next_ == Part::kSegmentHeader) return end_segment_header();
  if (next_ == Part::kBatchHeader) return end_batch_header();
  if (next_ == Part::kPadding) {
    return all_zero(kept_) ? reach({batch_.number, batch_.checksum}) : "the padding is not zero";
  }
  const SectorPlace place{sequence_, part_begin_, batch_.sector_bytes};
  if (next_ == Part::kStamp && ByteReader(kept_).u64() != place.stamp()) {
    return "a batch lacks a sector";
  }
  return go_on_in_body();
}

// A padded body comes in pieces, with a stamp between each two.
std::string SegmentCheck::go_on_in_body() {
  const SectorPlace place{sequence_, offset_, batch_.sector_bytes};
  const std::uint64_t left = body_end_ - offset_;
  if (left == 0) {
    part_begin_ = batch_.offset + kHeaderBytes;
    if (body_checksum_ != batch_.body_checksum) return "the checksum of a batch does not hold";
    expect(Part::kPadding, batch_.offset + stored_bytes(batch_) - offset_);
  } else if (batch_.sector_bytes == 0) {
    expect(Part::kBody, left);
  } else if (place.begins_sector()) {
    expect(Part::kStamp, kStampBytes);
  } else {
    expect(Part::kBody, std::min(left, place.rest_of_sector()));
  }
  return {};
}

std::string SegmentCheck::end_segment_header() {
  SegmentHeader header;
  if (get(kept_, header) != HeaderKind::kSound) return "the segment's header is bad";
  if (header.owner != owner_ || header.incarnation != memory_ || header.sequence != sequence_) {
    return "this is the header of another segment";
  }
  before_first_ = {header.first_batch - 1, header.chain};
  return reach(before_first_);
}

std::string SegmentCheck::end_batch_header() {
  if (!get(kept_, batch_)) return "the header of a batch is bad";
  const bool is_in_place =
      batch_.segment == sequence_ && batch_.offset == part_begin_ && batch_.incarnation == memory_;
  if (!is_in_place || ChainLink{batch_.number - 1, batch_.chain} != reached_) {
    return "this batch belongs elsewhere";
  }
  body_end_ = batch_.offset + bytes_to_body_end(batch_);
  body_checksum_ = 0;
  return go_on_in_body();
}

std::string SegmentCheck::reach(ChainLink link) {
  reached_ = link;
  if (link.batch >= last_.batch && link != last_) return "the segment does not end as it should";
  expect(link == last_ ? Part::kNothing : Part::kBatchHeader, kHeaderBytes);
  return {};
}

std::string SnapshotCheck::add(std::span<const std::byte> bytes, bool is_end) {
  const std::size_t of_header = std::min(bytes.size(), kHeaderBytes - header_.size());
  ByteWriter(header_).raw(bytes.first(of_header));
  found_.body_bytes += bytes.size() - of_header;
  found_.body_checksum = crc32c(bytes.subspan(of_header), found_.body_checksum);
  if (!is_end) return {};
  const absl::Status status = check_snapshot(header_, found_);
  is_done_ = status.ok();
  // Other errors advise the operator of a node that does not start.
  return status.ok() || absl::IsDataLoss(status)
             ? std::string(status.message())
             : snapshot_name(found_.round) + ": this is a snapshot of another journal";
}

std::string MarkCheck::add(std::span<const std::byte> bytes, bool /*is_end*/) {
  const std::string name(kMarkName);
  if (bytes.size() < kMarkFileBytes) return name + ": the file ends too early";
  std::uint64_t newest = 0;
  for (const std::size_t offset : {std::size_t{0}, kMarkSlotBytes}) {
    const std::span<const std::byte> slot = bytes.subspan(offset, kMarkSlotBytes);
    if (all_zero(slot)) continue;
    Mark mark;
    if (get(slot, mark) != HeaderKind::kSound || mark.owner != owner_ ||
        mark.incarnation != memory_) {
      return describe(Problem{name, offset, "the slot is bad"});
    }
    newest = std::max(newest, mark.number);
    // A crash may have cut off the summary of an older slot.
    const bool lacks_summary = mark.summary.empty() && !all_zero(slot.subspan(3 * kHeaderBytes));
    is_done_ = is_done_ || (mark.number >= batch_ && mark.ending.has_value() && !lacks_summary);
  }
  is_done_ = is_done_ || batch_ == 0;
  if (is_done_) return {};
  return name + (newest < batch_ ? ": its last write is lost" : ": its summary is bad");
}

}  // namespace synod::journal_format
