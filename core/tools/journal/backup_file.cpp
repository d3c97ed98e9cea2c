#include "tools/journal/backup_file.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <system_error>
#include <utility>

#include <synod/checksum.hpp>
#include <synod/detail/snapshot_loader.hpp>

#include "host/posix/posix_operations.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "tools/journal/survivors.hpp"

namespace {

using namespace synod;
using namespace synod::journal_format;

absl::Status bad_backup(const std::string& what) {
  return absl::DataLossError(what +
                             ": copy it again from where it was made, or use another backup");
}

absl::Status unreadable_backup(int code) {
  const std::string cause = code != 0 ? " (" + std::generic_category().message(code) + ")" : "";
  if (posix::reports_damage(code)) return bad_backup("has a sector that is unreadable" + cause);
  return absl::UnavailableError("cannot be read: check its permissions, and the disk" + cause);
}

absl::Status backup_of_another_release() {
  return absl::FailedPreconditionError("has another format: use the release that wrote it");
}

// Sets errno if it fails; to 0 if the file has become shorter.
bool read_exactly(std::ifstream& file, Bytes& bytes, std::uint64_t size) {
  bytes.resize(size);
  errno = 0;
  return !file.read(reinterpret_cast<char*>(bytes.data()), static_cast<std::streamsize>(size))
              .fail();
}

absl::StatusOr<SnapshotHeader> read_backup_header(std::ifstream& file, std::uint64_t file_bytes) {
  Bytes bytes;
  if (!read_exactly(file, bytes, std::min<std::uint64_t>(file_bytes, kHeaderBytes))) {
    return unreadable_backup(errno);
  }
  SnapshotHeader header;
  const HeaderKind kind = get(bytes, header);
  if (kind == HeaderKind::kOtherVersion) return backup_of_another_release();
  if (kind == HeaderKind::kBad) return bad_backup("is no backup, or its header is damaged");
  if (file_bytes - kHeaderBytes == header.body_bytes) return header;
  return bad_backup("has " + std::to_string(file_bytes) + " bytes instead of " +
                    std::to_string(kHeaderBytes + header.body_bytes));
}

// Hands over the body a part at a time. Only the result tells whether the parts were sound.
absl::Status read_backup_body(std::ifstream& file, const SnapshotHeader& header, TakeBytes take) {
  constexpr std::uint64_t kReadBytes = 2u << 20;
  std::uint32_t checksum = 0;
  Bytes part;
  for (std::uint64_t left = header.body_bytes; left > 0; left -= part.size()) {
    if (!read_exactly(file, part, std::min(left, kReadBytes))) return unreadable_backup(errno);
    checksum = crc32c(part, checksum);
    if (absl::Status status = take(part); !status.ok()) return status;
  }
  if (checksum == header.body_checksum) return absl::OkStatus();
  return bad_backup("is damaged, its checksum is wrong");
}

// The state lies between `first` and the seal.
StreamedState state_in_backup(const std::string& path, const SnapshotHeader& header,
                              std::uint64_t first) {
  const std::uint64_t end = header.body_bytes - protocol::kSealBytes;
  const auto read = [=](TakeBytes take) {
    std::ifstream file(path, std::ios::binary);
    if (!file.seekg(kHeaderBytes)) return tools::about(path, unreadable_backup(errno));
    std::uint64_t at = 0;
    absl::Status taken;
    const absl::Status status =
        read_backup_body(file, header, [&](std::span<const std::byte> part) {
          const std::uint64_t begin = std::exchange(at, at + part.size());
          const std::uint64_t from = std::max(begin, first);
          const std::uint64_t to = std::min(at, end);
          if (from < to) taken = take(part.subspan(from - begin, to - from));
          return taken;
        });
    return taken.ok() ? tools::about(path, status) : taken;
  };
  return {end - first, read};
}

}  // namespace

absl::StatusOr<BackupFile> read_backup(const std::string& path, BackupUse use) {
  std::error_code error;
  const std::uint64_t file_bytes = std::filesystem::file_size(path, error);
  std::ifstream file(path, std::ios::binary);
  if (error || !file) return unreadable_backup(error ? error.value() : errno);
  const absl::StatusOr<SnapshotHeader> header = read_backup_header(file, file_bytes);
  if (!header.ok()) return header.status();

  Snapshot snapshot{header->round, {}};
  if (use == BackupUse::kLoad) snapshot.bytes.reserve(header->body_bytes);
  SnapshotSections sections(header->body_bytes);
  std::optional<Bytes> first_section;
  std::uint64_t state_begin = 0;
  const absl::Status status = read_backup_body(file, *header, [&](std::span<const std::byte> part) {
    std::span<const std::byte> state = part;
    if (!first_section.has_value()) first_section = sections.next(state);
    const auto of_head = part.first(part.size() - state.size());
    state_begin += of_head.size();
    if (use != BackupUse::kCheck)
      ByteWriter(snapshot.bytes).raw(use == BackupUse::kLoad ? part : of_head);
    return absl::OkStatus();
  });
  if (!status.ok()) return status;
  const auto head =
      protocol::decode_head(header->round, std::move(first_section).value_or(Bytes()));
  if (!head.has_value()) return backup_of_another_release();
  if (use == BackupUse::kHead) snapshot.bytes = protocol::sealed(std::move(snapshot.bytes));
  return BackupFile{
      header->owner,
      identity_of(header->owner.cluster, head->membership.genesis),
      header->round,
      use != BackupUse::kCheck ? std::make_shared<Snapshot>(std::move(snapshot)) : nullptr,
      completeness_in_field(header->memory.value()),
      state_in_backup(path, *header, state_begin)};
}

std::string describe(const BackupFile& backup) {
  return "backup of node " + to_string(backup.owner.node) + " in cluster " +
         to_string(backup.identity) + ", up to round " + std::to_string(backup.round.value());
}

void report_completeness(const std::string& path, Completeness completeness,
                         tools::Output& output) {
  output.print_line("  " + explain_completeness(completeness));
  output.add("backups", {{"path", path}, {"completeness", completeness_word(completeness)}});
}
