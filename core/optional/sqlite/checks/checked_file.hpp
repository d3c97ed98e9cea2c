// A file that SQLite has opened, whose reads check the pages' trailers, and whose writes add them.
#pragma once

#include <sqlite3.h>

#include <array>
#include <cstdint>
#include <memory>
#include <span>

#include <synod/bytes.hpp>

#include "database/damage.hpp"
#include "sqlite/checks/gathered_frames.hpp"
#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/page_versions.hpp"
#include "sqlite/checks/temporary_file.hpp"

namespace synod::detail {

// The default file system's own struct follows this one in memory.
struct CheckedFile {
  sqlite3_file base = {};
  const char* name = nullptr;       // SQLite keeps it until the file is closed.
  CheckedFile* database = nullptr;  // Itself, or that of this log. Null for other files.
  Bytes* buffer = nullptr;          // For a page, or for the name of a temporary file.
  TemporaryFileSize temporary_size = TemporaryFileSize();

  // Of a database.
  std::size_t page_bytes = 0;  // Zero: no trailers.
  bool is_new = false;         // It is empty, so the first page that is written decides.
  database::Damage* damage = nullptr;
  std::shared_ptr<PageVersions> versions = nullptr;  // Null if lost writes are not looked for.
  std::uint32_t committed_pages = UINT32_MAX;
  bool has_read_unwritten = false;
  CheckedFile* log = nullptr;  // While it is open.

  // Of a log: the last header of a frame that was written.
  std::int64_t frame_offset = -1;
  std::array<std::byte, kFrameHeaderBytes> frame = {};
  GatheredFrames* gathered = nullptr;  // Null unless it is a log.

  [[nodiscard]] sqlite3_file* real() { return reinterpret_cast<sqlite3_file*>(this + 1); }
  [[nodiscard]] bool is_log() const { return gathered != nullptr; }
  [[nodiscard]] std::int64_t checked_bytes() const {
    return database == nullptr ? 0 : std::int64_t(database->page_bytes);
  }
};

// These return SQLite's codes, and can throw std::bad_alloc and database::Failure.
int read_plain(CheckedFile& file, std::span<std::byte> bytes, std::int64_t offset);
int read_checked(CheckedFile& file, std::span<std::byte> bytes, std::int64_t offset);
int write_checked(CheckedFile& file, std::span<const std::byte> bytes, std::int64_t offset);
// The code for such a failure, which is one of the file of versions.
int code_of_failure(const CheckedFile& file, const database::Failure& failure);
// Does nothing unless it is a log.
int flush_log(CheckedFile& file);

}  // namespace synod::detail
