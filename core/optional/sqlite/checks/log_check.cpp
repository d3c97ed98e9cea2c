#include "sqlite/checks/log_check.hpp"

#include <array>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"

namespace synod::detail {
namespace {

// From the header of the log's index (sqlite.org/walformat.html).
PageBirth last_recovered_frame(SqlConnection& writer) {
  constexpr int kRegionBytes = 32 << 10;
  sqlite3_file* const file = unchecked_file(writer.handle());
  void volatile* index = nullptr;
  writer.check(file->pMethods->xShmMap(file, 0, kRegionBytes, /*bExtend=*/0, &index));
  if (index == nullptr) return {};
  const auto* const words = static_cast<const volatile std::uint32_t*>(index);
  const std::uint32_t salt = words[9];
  return {big_endian(std::as_bytes(std::span(&salt, 1))), words[4]};
}

bool is_sound_log_header(std::span<const std::byte> header) {
  const LogSum sum = log_sum_of(header.first(24));
  return big_endian(header.first(4)) == 0x377f0682 && big_endian(header.subspan(24, 4)) == sum[0] &&
         big_endian(header.subspan(28, 4)) == sum[1];
}

}  // namespace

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
  const auto [salt, recovered] = last_recovered_frame(writer);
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
