#include "sqlite/checks/log_check.hpp"

#include <array>
#include <optional>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"

namespace synod::detail {
namespace {

// From the header of the log's index (sqlite.org/walformat.html). Nothing if the index is not that
// of the log with these salts.
std::optional<std::uint32_t> frames_in_index(sqlite3* handle, std::uint64_t salts) {
  constexpr int kRegionBytes = 32 << 10;
  sqlite3_file* const file = unchecked_file(handle);
  void volatile* index = nullptr;
  const int code = file->pMethods->xShmMap(file, 0, kRegionBytes, /*bExtend=*/0, &index);
  if (code != SQLITE_OK || index == nullptr) return std::nullopt;
  const auto* const words = static_cast<const volatile std::uint32_t*>(index);
  const std::uint32_t frames = words[4];
  const std::uint32_t salt = words[9];
  if (big_endian(std::as_bytes(std::span(&salt, 1))) != std::uint32_t(salts)) return std::nullopt;
  return frames;
}

bool is_sound_log_header(std::span<const std::byte> header) {
  const LogSum sum = log_sum_of(header.first(24));
  return big_endian(header.first(4)) == 0x377f0682 && big_endian(header.subspan(24, 4)) == sum[0] &&
         big_endian(header.subspan(28, 4)) == sum[1];
}

}  // namespace

LogState read_log_state(sqlite3* handle, const std::string& path) {
  if (!database::exists(path + "-wal")) return {0, 0};
  std::array<std::byte, kLogHeaderBytes + 1> start = {};
  const std::size_t size = database::File(path + "-wal", O_RDONLY).read(0, start);
  const std::uint64_t salts = salts_in_log_header(start);
  // SQLite does not look at a log that has only a header.
  if (size < start.size()) return {salts, 0};
  return {salts, frames_in_index(handle, salts)};
}

Bytes read_intact_page(sqlite3* handle, std::uint32_t number) {
  sqlite3_file* const file = unchecked_file(handle);
  Bytes page(checked_page_bytes(handle));
  const int code =
      file->pMethods->xRead(file, page.data(), int(page.size()), (number - 1) * std::ssize(page));
  if (code != SQLITE_OK || number_of_intact(page) != number) page.clear();
  return page;
}

void check_recovered_log(SqlConnection& writer) {
  const std::string path = writer.path() + "-wal";
  if (!database::exists(path)) return;
  const database::File log(path, O_RDONLY);
  const std::size_t page_bytes = checked_page_bytes(writer.handle());
  const std::uint64_t frame_bytes = kFrameHeaderBytes + page_bytes;
  std::array<std::byte, kLogHeaderBytes> header = {};
  std::array<std::byte, kPageTrailerBytes> trailer = {};
  // SQLite syncs the header before it writes a frame.
  if (log.read(header.size() + frame_bytes - trailer.size(), trailer) < trailer.size()) return;
  if (log.read(0, header) < header.size() || !is_sound_log_header(header)) {
    return writer.damage().note(path + " has a damaged header", database::Damage::Kind::kLasts);
  }
  const LogState state = read_log_state(writer.handle(), writer.path());
  if (!state.frames.has_value()) return;
  const auto salt = std::uint32_t(state.salts);
  const std::uint32_t recovered = *state.frames;
  sqlite3_file* const file = unchecked_file(writer.handle());
  for (std::uint64_t frame = recovered + 1;
       log.read(header.size() + frame * frame_bytes - trailer.size(), trailer) == trailer.size();
       ++frame) {
    if (birth_of(trailer).salt != salt) continue;
    const auto at = sqlite3_int64(number_named_by(trailer) * page_bytes - trailer.size());
    if (file->pMethods->xRead(file, trailer.data(), int(trailer.size()), at) != SQLITE_OK) continue;
    if (birth_of(trailer).salt != salt || birth_of(trailer).frame <= recovered) continue;
    return writer.damage().note(path + " has lost commits that are partly in the database",
                                database::Damage::Kind::kLasts);
  }
}

}  // namespace synod::detail
