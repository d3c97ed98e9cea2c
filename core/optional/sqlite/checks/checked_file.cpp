#include "sqlite/checks/checked_file.hpp"

#include <algorithm>
#include <atomic>
#include <cstring>
#include <optional>
#include <string>
#include <utility>

#include "sqlite/checks/vfs.hpp"

namespace synod::detail {
namespace {

constexpr std::int64_t kSecondSaltOffset = 20;  // In the header of a log.

std::atomic<std::uint64_t> full_writes;

int count_if_full(int code) {
  if (code == SQLITE_FULL) ++full_writes;
  return code;
}

int refuse_page(const CheckedFile& file, const std::string& cause) {
  database::Damage* const damage = file.database->damage;
  if (damage != nullptr) damage->note(cause, database::Damage::Kind::kLasts);
  return SQLITE_IOERR_DATA;
}

std::uint32_t frame_at(std::int64_t offset, std::int64_t page_bytes) {
  return std::uint32_t((offset - kLogHeaderBytes) / (page_bytes + kFrameHeaderBytes) + 1);
}

int check_page_of_log(CheckedFile& file, std::span<const std::byte> page, std::uint32_t frame) {
  if (!is_intact(page)) {
    return refuse_page(file, std::string(file.name) + ": a page does not match its checksum");
  }
  const PageVersions* const versions = file.database->versions.get();
  if (versions == nullptr) return SQLITE_OK;
  if (const std::optional<PageVersion> written = versions->version_in_frame(frame)) {
    if (written == version_of(page)) return SQLITE_OK;
  } else {
    // Another process has written the frame. Its birth still shows if it is left from another log.
    std::array<std::byte, 4> salt = {};
    if (const int code = read_plain(file, salt, kSecondSaltOffset); code != SQLITE_OK) return code;
    if (birth_of(page) == PageBirth{big_endian(salt), frame}) return SQLITE_OK;
  }
  return refuse_page(file, outdated_frame(file.name, frame));
}

int check_page_of_database(CheckedFile& file, std::span<const std::byte> page,
                           std::uint32_t number) {
  if (number > file.committed_pages) {
    file.has_read_unwritten = true;
    return SQLITE_OK;
  }
  if (number_of_intact(page) != number) return refuse_page(file, damaged_page(file.name, number));
  if (file.versions == nullptr || file.versions->is_current(page)) return SQLITE_OK;
  return refuse_page(file, outdated_page(file.name, number));
}

int read_page(CheckedFile& file, std::span<std::byte> page, std::int64_t offset) {
  const int code = read_plain(file, page, offset);
  if (code != SQLITE_OK && code != SQLITE_IOERR_SHORT_READ) return code;
  const std::int64_t size = std::ssize(page);
  const int verdict = file.is_log()
                          ? check_page_of_log(file, page, frame_at(offset, size))
                          : check_page_of_database(file, page, std::uint32_t(offset / size + 1));
  return verdict == SQLITE_OK ? code : verdict;
}

bool is_page_of_frame(const CheckedFile& file, std::int64_t size, std::int64_t offset) {
  return size == file.checked_bytes() &&
         (offset - kLogHeaderBytes) % (size + kFrameHeaderBytes) == kFrameHeaderBytes;
}

int write_plain(CheckedFile& file, std::span<const std::byte> bytes, std::int64_t offset) {
  sqlite3_file* const real = file.real();
  if (file.is_log()) return count_if_full(file.gathered->write(real, bytes, offset));
  return count_if_full(real->pMethods->xWrite(real, bytes.data(), int(bytes.size()), offset));
}

int write_page(CheckedFile& file, std::span<const std::byte> page, std::int64_t offset,
               std::uint32_t number, PageBirth birth) {
  file.buffer->assign(page.begin(), page.end());
  write_trailer(*file.buffer, number, birth);
  return write_plain(file, *file.buffer, offset);
}

// SQLite writes the header only when the database's file has all commits.
int start_log(CheckedFile& file, std::span<const std::byte> header, PageVersions& versions) {
  versions.end_log();
  int code = write_plain(file, header, 0);
  if (code == SQLITE_OK) code = flush_log(file);
  if (code == SQLITE_OK) code = file.real()->pMethods->xSync(file.real(), SQLITE_SYNC_NORMAL);
  if (code == SQLITE_OK) versions.begin_log(salts_in_log_header(header));
  return code;
}

// The log has the pages as the database will, so any program's checkpoint leaves them intact.
int write_to_log(CheckedFile& file, std::span<const std::byte> bytes, std::int64_t offset) {
  const std::int64_t size = std::ssize(bytes);
  PageVersions* const versions = file.database->versions.get();
  if (offset == 0 && versions != nullptr) return start_log(file, bytes, *versions);
  if (size == kFrameHeaderBytes) {
    file.frame_offset = offset;
    std::ranges::copy(bytes, file.frame.begin());
  }
  if (!is_page_of_frame(file, size, offset)) return write_plain(file, bytes, offset);
  const std::int64_t at = offset - kFrameHeaderBytes;
  // A transaction overwrites a page that it has written before. From then on, the headers of its
  // frames have no salt until it commits.
  int code =
      std::exchange(file.frame_offset, -1) == at ? SQLITE_OK : read_plain(file, file.frame, at);
  const std::span salt = std::span(file.frame).subspan(12, 4);
  if (code == SQLITE_OK && big_endian(salt) == 0) code = read_plain(file, salt, kSecondSaltOffset);
  if (code != SQLITE_OK) return code;
  const std::uint32_t frame = frame_at(offset, size);
  code = write_page(file, bytes, offset, big_endian(std::span(file.frame).first(4)),
                    {big_endian(salt), frame});
  if (code != SQLITE_OK || versions == nullptr) return code;
  const bool ends_commit = big_endian(std::span(file.frame).subspan(4, 4)) != 0;
  versions->on_frame(frame, version_of(*file.buffer), ends_commit);
  return SQLITE_OK;
}

}  // namespace

int flush_log(CheckedFile& file) {
  return file.is_log() ? count_if_full(file.gathered->flush(file.real())) : SQLITE_OK;
}

int read_plain(CheckedFile& file, std::span<std::byte> bytes, std::int64_t offset) {
  if (file.is_log() && file.gathered->has_any_of(offset, std::ssize(bytes))) {
    if (const int flushed = flush_log(file); flushed != SQLITE_OK) return flushed;
  }
  const int code =
      file.real()->pMethods->xRead(file.real(), bytes.data(), int(bytes.size()), offset);
  if (code == SQLITE_OK || file.database == nullptr) return code;
  return note_unreadable(code, file.name, file.database->damage);
}

int read_checked(CheckedFile& file, std::span<std::byte> bytes, std::int64_t offset) {
  const std::int64_t page_bytes = file.checked_bytes();
  const std::int64_t size = std::ssize(bytes);
  if (page_bytes == 0) return read_plain(file, bytes, offset);
  if (file.is_log()) {
    // A read of a whole frame is that of a recovery, which has SQLite's own checksum.
    return is_page_of_frame(file, size, offset) ? read_page(file, bytes, offset)
                                                : read_plain(file, bytes, offset);
  }
  const std::int64_t within = offset % page_bytes;
  if (within == 0 && size == page_bytes) return read_page(file, bytes, offset);
  // SQLite glances at the header without a lock, while a checkpoint may write it.
  if (offset < page_bytes || within + size > page_bytes) return read_plain(file, bytes, offset);
  // Newer releases read a part of an overflow page.
  file.buffer->resize(page_bytes);
  const int code = read_page(file, *file.buffer, offset - within);
  std::memcpy(bytes.data(), file.buffer->data() + within, bytes.size());
  return code;
}

int write_checked(CheckedFile& file, std::span<const std::byte> bytes, std::int64_t offset) {
  if (file.is_new && offset == 0 && bytes.size() > kSqliteHeaderBytes) {
    file.is_new = false;
    if (reserves_trailers(bytes)) file.page_bytes = page_bytes_in(bytes);
  }
  const std::int64_t page_bytes = file.checked_bytes();
  if (page_bytes == 0) return write_plain(file, bytes, offset);
  if (file.is_log()) return write_to_log(file, bytes, offset);
  if (std::ssize(bytes) != page_bytes || offset % page_bytes != 0) return SQLITE_IOERR_WRITE;
  const auto number = std::uint32_t(offset / page_bytes + 1);
  if (file.versions != nullptr) file.versions->before_copy(bytes);
  const int code = write_page(file, bytes, offset, number, birth_of(bytes));
  if (code == SQLITE_OK && file.versions != nullptr) file.versions->on_copy(*file.buffer);
  return code;
}

int code_of_failure(const CheckedFile& file, const database::Failure& failure) {
  if (absl::IsResourceExhausted(failure.status())) return count_if_full(SQLITE_FULL);
  if (!absl::IsDataLoss(failure.status())) return SQLITE_IOERR_WRITE;
  database::Damage* const damage = file.database->damage;
  if (damage != nullptr) damage->note(failure.what(), database::Damage::Kind::kMayPass);
  return SQLITE_IOERR_DATA;
}

std::uint64_t writes_without_space() { return full_writes; }

}  // namespace synod::detail
