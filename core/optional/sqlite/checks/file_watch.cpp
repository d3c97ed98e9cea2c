#include "sqlite/checks/file_watch.hpp"

#include <algorithm>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"

namespace synod::detail {

SqliteFileWatch::SqliteFileWatch(SqlConnection& connection)
    : path_(connection.path()),
      damage_(connection.damage()),
      file_(unchecked_file(connection.handle())),
      checked_bytes_(checked_page_bytes(connection.handle())),
      versions_(connection.versions()),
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

std::uint64_t SqliteFileWatch::scrub(std::uint64_t bytes, SqliteScrubPlace& place) {
  constexpr std::size_t kPlainReadBytes = 64 << 10;
  check_files();
  Bytes page(checked_bytes_ != 0 ? checked_bytes_ : kPlainReadBytes);
  std::uint64_t done = 0;
  for (; done < bytes && damage_.status().ok(); done += page.size()) {
    try {
      if (!scrub_next(page, place)) break;
    } catch (const database::Failure& failure) {
      // After another error, such as a full disk, the next pass records the page's version.
      if (!absl::IsDataLoss(failure.status())) continue;
      damage_.note(failure.what(), database::Damage::Kind::kMayPass);
    }
  }
  if (done == 0) place = {};
  return done;
}

bool SqliteFileWatch::scrub_next(std::span<std::byte> page, SqliteScrubPlace& place) {
  if (!place.frames_left.has_value() && scrub_page(page, ++place.pages)) return true;
  const std::uint32_t frames = versions_ == nullptr ? 0 : versions_->committed_frames();
  const std::uint32_t frame = std::min(place.frames_left.value_or(frames), frames);
  place.frames_left = frame == 0 ? 0 : frame - 1;
  if (frame != 0) scrub_frame(page, frame);
  return frame != 0;
}

bool SqliteFileWatch::scrub_page(std::span<std::byte> page, std::uint32_t number) {
  const std::lock_guard lock(mutex_);
  const sqlite3_int64 offset = (number - 1) * std::ssize(page);
  sqlite3_int64 size = 0;
  if (file_->pMethods->xFileSize(file_, &size) != SQLITE_OK || offset >= size) return false;
  const int code = file_->pMethods->xRead(file_, page.data(), int(page.size()), offset);
  note_unreadable(code, path_, &damage_);
  if (versions_ != nullptr && !is_lock_page(number, page.size())) check_page(page, number);
  return true;
}

void SqliteFileWatch::check_page(std::span<const std::byte> page, std::uint32_t number) {
  const bool is_sound = number_of_intact(page) == number;
  if (is_sound && versions_->is_current(page)) return versions_->learn(version_of(page));
  // A checkpoint that was cut short leaves such pages old, unwritten or torn.
  if (versions_->awaits_copy(number)) return;
  // Another program's checkpoint may have come between, and that is no lasting damage.
  check_change_time();
  damage_.note(is_sound ? outdated_page(path_, number) : damaged_page(path_, number),
               database::Damage::Kind::kLasts);
}

void SqliteFileWatch::scrub_frame(std::span<std::byte> page, std::uint32_t frame) {
  const std::optional<PageVersion> written = versions_->version_in_frame(frame);
  if (!written.has_value() || frame > versions_->committed_frames()) return;
  if (log_.read(end_of_frame(frame, page.size()) - page.size(), page) < page.size()) return;
  if (is_intact(page) && version_of(page) == written) return;
  // The log may have started again during the read.
  if (versions_->version_in_frame(frame) != written) return;
  damage_.note(is_intact(page) ? outdated_frame(path_ + "-wal", frame)
                               : path_ + "-wal: a page does not match its checksum",
               database::Damage::Kind::kLasts);
}

}  // namespace synod::detail
