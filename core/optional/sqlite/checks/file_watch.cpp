#include "sqlite/checks/file_watch.hpp"

#include <algorithm>
#include <array>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"

namespace synod::detail {

SqliteFileWatch::SqliteFileWatch(SqlConnection& connection)
    : path_(connection.path()),
      damage_(connection.damage()),
      file_(unchecked_file(connection.handle())),
      checked_bytes_(checked_page_bytes(connection.handle())),
      log_(path_ + "-wal", O_RDONLY),
      identity_(path_),
      log_identity_(path_ + "-wal"),
      changed_at_(change_time()) {}

std::filesystem::file_time_type SqliteFileWatch::change_time() const {
  std::error_code error;
  return std::filesystem::last_write_time(path_, error);
}

// A copy of another database has intact pages, so only this finds that it was written over the
// file.
void SqliteFileWatch::check_change_time() const {
  identity_.check(damage_);
  const std::filesystem::file_time_type time = change_time();
  const auto unknown = std::filesystem::file_time_type::min();
  if (time == changed_at_ || time == unknown || changed_at_ == unknown) return;
  // It may only have been a checkpoint, or `touch`, and at every node.
  damage_.note("another program has written to " + path_, database::Damage::Kind::kMayPass);
}

int SqliteFileWatch::exclude_checks(absl::FunctionRef<int()> checkpoint) {
  const std::lock_guard lock(mutex_);
  check_change_time();
  const int code = checkpoint();
  changed_at_ = change_time();
  return code;
}

void SqliteFileWatch::check_files() {
  identity_.check(damage_);
  log_identity_.check(damage_);
  if (const std::unique_lock lock(mutex_, std::try_to_lock); lock) check_change_time();
}

std::uint64_t SqliteFileWatch::scrub(std::uint64_t bytes) {
  constexpr std::size_t kPlainReadBytes = 64 << 10;
  check_files();
  Bytes page(checked_bytes_ != 0 ? checked_bytes_ : kPlainReadBytes);
  std::uint64_t done = 0;
  for (; done < bytes && damage_.status().ok(); done += page.size()) {
    const std::lock_guard lock(mutex_);
    sqlite3_int64 size = 0;
    if (file_->pMethods->xFileSize(file_, &size) != SQLITE_OK || scrubbed_to_ >= size) {
      if (done == 0) scrubbed_to_ = 0;
      break;
    }
    const int code = file_->pMethods->xRead(file_, page.data(), int(page.size()), scrubbed_to_);
    note_unreadable(code, path_, &damage_);
    scrubbed_to_ += std::ssize(page);
    const auto number = std::uint32_t(scrubbed_to_ / std::ssize(page));
    if (checked_bytes_ == 0 || number_of_intact(page) == number) continue;
    if (is_lock_page(number, page.size()) || is_in_log(number)) continue;
    damage_.note(damaged_page(path_, number), database::Damage::Kind::kLasts);
  }
  return done;
}

// A checkpoint that was cut short leaves such pages unwritten or torn. The log starts again only
// when the file has all its pages.
bool SqliteFileWatch::is_in_log(std::uint32_t number) const {
  std::array<std::byte, kLogHeaderBytes> header = {};
  std::array<std::byte, kFrameHeaderBytes> frame = {};
  if (log_.read(0, header) < header.size()) return false;
  const auto salt = std::span(header).subspan(16, 8);
  for (std::uint64_t at = header.size(); log_.read(at, frame) == frame.size();
       at += frame.size() + checked_bytes_) {
    if (!std::ranges::equal(std::span(frame).subspan(8, 8), salt)) return false;
    if (big_endian(std::span(frame).first(4)) == number) return true;
  }
  return false;
}

}  // namespace synod::detail
