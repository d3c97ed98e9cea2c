#include "simulation/ledger/write_ledger.hpp"

#include <algorithm>
#include <utility>

#include "journal/format.hpp"

namespace synod::simulation {
namespace {

std::uint64_t field_at(std::span<const std::byte> header, std::size_t offset, std::size_t width) {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < width; ++i) {
    value |= std::to_integer<std::uint64_t>(header[offset + i]) << (8 * i);
  }
  return value;
}

Extent extent_of(std::uint64_t offset, std::span<const std::byte> bytes) {
  return {offset, Bytes(bytes.begin(), bytes.end())};
}

// A write may go on with zeros that belong to no batch. Each sector of a padded batch begins with a
// header or a stamp, and neither of them begins with a zero.
std::size_t size_of_batch(std::uint64_t offset, std::span<const std::byte> bytes) {
  const std::uint64_t sector = field_at(bytes, 6, 2);
  if (sector == 0) {
    return journal_format::aligned(journal_format::kHeaderBytes + field_at(bytes, 48, 4));
  }
  std::size_t size = sector - offset % sector;
  while (size < bytes.size() && bytes[size] != std::byte{0}) size += sector;
  return size;
}

WrittenBatch batch_written_as(std::uint64_t offset, std::span<const std::byte> bytes) {
  return {.extent = extent_of(offset, bytes.first(size_of_batch(offset, bytes))),
          .kind = static_cast<WrittenBatch::Kind>(field_at(bytes, 4, 2)),
          .number = field_at(bytes, 8, 8),
          .incarnation = Incarnation(field_at(bytes, 32, 8)),
          .snapshot = RoundNum(field_at(bytes, 40, 8)),
          .body_checksum = static_cast<std::uint32_t>(field_at(bytes, 52, 4)),
          .records = nullptr};
}

WrittenMark mark_written_as(std::uint64_t offset, std::span<const std::byte> bytes) {
  constexpr std::size_t kSummaryAt = 192;
  const std::size_t size = std::min(bytes.size(), kSummaryAt + field_at(bytes, 168, 4));
  return {.extent = extent_of(offset, bytes.first(size)),
          .number = field_at(bytes, 40, 8),
          .is_closed = field_at(bytes, 164, 1) != 0};
}

}  // namespace

bool Extent::is_in(const Bytes& content, std::size_t count) const {
  const auto size = static_cast<std::ptrdiff_t>(std::min(count, bytes.size()));
  const auto first = static_cast<std::ptrdiff_t>(offset);
  return first + size <= std::ssize(content) &&
         std::equal(bytes.begin(), bytes.begin() + size, content.begin() + first);
}

void WriteLedger::note_write(const std::string& name, std::uint64_t offset,
                             std::span<const std::byte> bytes, SharedRecords records) {
  if (bytes.empty()) return;
  if (name.starts_with("segment-")) {
    note_segment_write(files_[name], offset, bytes, std::move(records));
  } else if (name.starts_with(journal_format::kMarkName) && bytes.front() != std::byte{0}) {
    files_[name].marks.push_back(mark_written_as(offset, bytes));
  }
}

void WriteLedger::note_segment_write(WrittenFile& segment, std::uint64_t offset,
                                     std::span<const std::byte> bytes, SharedRecords records) {
  std::vector<WrittenBatch>& batches = segment.batches;
  while (!batches.empty() && batches.back().extent.offset >= offset) batches.pop_back();
  if (bytes.front() == std::byte{0}) return;  // The journal erases what was there.
  if (offset == 0) {
    offset = journal_format::kSegmentHeaderBytes;
    segment.head = extent_of(0, bytes.first(offset));
    bytes = bytes.subspan(offset);
  }
  WrittenBatch batch = batch_written_as(offset, bytes);
  batch.records = records != nullptr ? std::move(records) : records_repeated_by(batch);
  batches.push_back(std::move(batch));
}

SharedRecords WriteLedger::records_repeated_by(const WrittenBatch& again) const {
  for (const auto& [name, written] : files_) {
    for (const WrittenBatch& batch : written.batches) {
      if (batch.number == again.number && batch.body_checksum == again.body_checksum)
        return batch.records;
    }
  }
  return std::make_shared<const std::vector<Record>>();
}

void WriteLedger::note_sync(const std::string& name, std::uint64_t offset) {
  const auto found = files_.find(name);
  if (found == files_.end()) return;
  WrittenFile& written = found->second;
  if (!written.batches.empty() && written.batches.back().extent.offset >= offset) {
    written.batches.back().is_synced = true;
  }
  if (written.marks.empty()) return;
  const auto is_replaced = [offset](const WrittenMark& mark) {
    return mark.extent.offset == offset;
  };
  const auto last = std::prev(written.marks.end());
  written.marks.erase(std::remove_if(written.marks.begin(), last, is_replaced), last);
}

void WriteLedger::note_snapshot(const std::string& name, Bytes content) {
  files_[name].head = {0, std::move(content)};
}

void WriteLedger::note_stray(const std::string& name, Extent stray) {
  files_[name].strays.push_back(std::move(stray));
}

void WriteLedger::note_rename(const std::string& from, const std::string& to) {
  auto moved = files_.extract(from);
  files_.erase(to);
  if (!moved.empty()) files_[to] = std::move(moved.mapped());
}

void WriteLedger::keep_only(const std::vector<std::string>& names) {
  std::erase_if(files_,
                [&](const auto& each) { return !std::ranges::contains(names, each.first); });
}

const WrittenFile& WriteLedger::file(const std::string& name) const {
  static const WrittenFile kUnknown;
  const auto found = files_.find(name);
  return found == files_.end() ? kUnknown : found->second;
}

}  // namespace synod::simulation
