#include "groups/backup/archive.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string_view>
#include <utility>

#include <synod/checksum.hpp>

namespace synod::groups {
namespace {

constexpr std::string_view kArchiveMagic = "SYNODGRP";
constexpr std::uint32_t kArchiveVersion = 1;
constexpr std::uint64_t kArchiveStartBytes = 12;
constexpr std::uint64_t kBlockHeadBytes = 28;

absl::Status bad_archive(const std::string& what, std::uint64_t offset) {
  return absl::DataLossError(what + " at byte " + std::to_string(offset) +
                             ": copy it again from where it was made, or use another one");
}

absl::Status unreadable_archive() {
  return absl::UnavailableError("cannot be read: check its permissions, and the disk");
}

bool read_next(std::ifstream& file, Bytes& bytes, std::uint64_t size) {
  bytes.resize(size);
  return !file.read(reinterpret_cast<char*>(bytes.data()), static_cast<std::streamsize>(size))
              .fail();
}

class ArchiveChecker {
 public:
  ArchiveChecker(const std::string& path, std::uint64_t size)
      : file_(path, std::ios::binary), size_(size) {}

  absl::StatusOr<std::vector<ArchiveBlock>> run() {
    if (!file_) return unreadable_archive();
    if (absl::Status status = take(kArchiveStartBytes); !status.ok()) return status;
    if (ByteReader(std::span(part_).last(4)).u32() != kArchiveVersion) {
      return absl::FailedPreconditionError("has another format: use the release that wrote it");
    }
    std::vector<ArchiveBlock> blocks;
    while (blocks.empty() || blocks.back().kind != BlockKind::kEnd) {
      if (absl::Status status = take_block(blocks.emplace_back()); !status.ok()) return status;
    }
    if (offset_ != size_) return bad_archive("goes on behind its end", offset_);
    return blocks;
  }

 private:
  absl::Status take(std::uint64_t count) {
    if (count > size_ - offset_) return bad_archive("is cut off", size_);
    if (!read_next(file_, part_, count)) return unreadable_archive();
    offset_ += count;
    return absl::OkStatus();
  }
  // Takes `count` bytes and their checksum. `last` gets the last part of these bytes.
  absl::Status take_checked(std::uint64_t count, Bytes& last) {
    const std::uint64_t from = offset_;
    for (std::uint64_t left = count; left > 0; left -= last.size()) {
      absl::Status status = take(std::min<std::uint64_t>(left, 1u << 20));
      if (!status.ok()) return status;
      checksum_ = crc32c(part_, checksum_);
      last.swap(part_);
    }
    if (absl::Status status = take(4); !status.ok()) return status;
    return ByteReader(part_).u32() == checksum_ ? absl::OkStatus()
                                                : bad_archive("is damaged in the block", from);
  }
  absl::Status take_block(ArchiveBlock& block) {
    Bytes bytes;
    if (absl::Status status = take_checked(kBlockHeadBytes, bytes); !status.ok()) return status;
    ByteReader head(bytes);
    block.kind = static_cast<BlockKind>(head.u32());
    block.group = GroupId(head.u64());
    block.round = RoundNum(head.u64());
    block.size = head.u64();
    block.offset = offset_;
    block.checksum_before = checksum_;
    absl::Status status = take_checked(block.size, bytes);
    block.checksum_after = checksum_;
    return status;
  }

  std::ifstream file_;
  std::uint64_t size_;
  std::uint64_t offset_ = 0;
  std::uint32_t checksum_ = 0;
  Bytes part_;
};

}  // namespace

ArchiveEncoder::ArchiveEncoder() {
  ByteWriter out(out_);
  out.raw(std::as_bytes(std::span(kArchiveMagic)));
  out.u32(kArchiveVersion);
}

void ArchiveEncoder::add(BlockHead head, std::span<const std::byte> body) {
  head.size = body.size();
  begin(head);
  extend(body);
  end();
}

void ArchiveEncoder::begin(const BlockHead& head) {
  Bytes bytes;
  ByteWriter out(bytes);
  out.u32(static_cast<std::uint32_t>(head.kind));
  out.u64(head.group.value());
  out.u64(head.round.value());
  out.u64(head.size);
  extend(bytes);
  end();
}

void ArchiveEncoder::extend(std::span<const std::byte> part) {
  if (part.empty()) return;
  checksum_ = crc32c(part, checksum_);
  ByteWriter(out_).raw(part);
}

void ArchiveEncoder::end() { ByteWriter(out_).u32(checksum_); }

Payload ArchiveEncoder::take() { return Payload::of(std::exchange(out_, {})); }

journal_format::Completeness completeness_in_label(std::span<const std::byte> beginning) {
  constexpr std::size_t kRoundAt = kArchiveStartBytes + sizeof(BlockKind) + sizeof(std::uint64_t);
  const bool has_label = beginning.size() >= kArchiveStartBytes + kBlockHeadBytes &&
                         std::ranges::equal(beginning.first(kArchiveMagic.size()),
                                            std::as_bytes(std::span(kArchiveMagic)));
  return journal_format::completeness_in_field(
      has_label ? ByteReader(beginning.subspan(kRoundAt)).u64() : 0);
}

journal_format::Completeness completeness_in_blocks(const std::vector<ArchiveBlock>& blocks) {
  const bool has_flaw = std::ranges::contains(blocks, BlockKind::kFlaw, &ArchiveBlock::kind);
  return has_flaw ? journal_format::Completeness::kKnownStale
                  : journal_format::completeness_in_field(blocks.front().round.value());
}

bool is_archive(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  Bytes start;
  return read_next(file, start, kArchiveMagic.size()) &&
         std::ranges::equal(start, std::as_bytes(std::span(kArchiveMagic)));
}

absl::StatusOr<std::vector<ArchiveBlock>> read_archive(const std::string& path) {
  std::error_code error;
  const std::uint64_t size = std::filesystem::file_size(path, error);
  if (error || !std::ifstream(path)) return unreadable_archive();
  if (!is_archive(path))
    return absl::DataLossError(
        "is no backup of groups, or it is damaged. A backup that was made with --group is that of "
        "a single cluster, for `synod restore`");
  return ArchiveChecker(path, size).run();
}

absl::StatusOr<Bytes> read_block(const std::string& path, const ArchiveBlock& block) {
  Bytes body;
  if (block.size == 0) return body;
  std::ifstream file(path, std::ios::binary);
  file.seekg(static_cast<std::streamoff>(block.offset));
  if (!read_next(file, body, block.size)) return unreadable_archive();
  if (crc32c(body, block.checksum_before) == block.checksum_after) return body;
  return bad_archive("has changed", block.offset);
}

absl::StatusOr<SnapshotPtr> read_snapshot_block(const std::string& path,
                                                const ArchiveBlock& block) {
  absl::StatusOr<Bytes> body = read_block(path, block);
  if (!body.ok()) return body.status();
  return std::make_shared<const Snapshot>(Snapshot{block.round, *std::move(body)});
}

}  // namespace synod::groups
