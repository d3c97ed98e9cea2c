#include "sqlite/tools/copies.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include <absl/strings/str_replace.h>

#include <synod/bytes.hpp>

#include "sqlite/checks/log_check.hpp"
#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"

namespace synod::sqlite_tool {
namespace {

// Whether the file is in WAL mode, but has no log, because no program has it open. A reader would
// create the log and its index, and only a writer can remove them.
bool is_idle_without_log(const std::string& path) {
  constexpr std::size_t kReadVersionOffset = 19;
  std::array<std::byte, detail::kSqliteHeaderBytes> header = {};
  return std::filesystem::is_regular_file(path) && ::access(path.c_str(), R_OK) == 0 &&
         database::File(path, O_RDONLY).read(0, header) == header.size() &&
         header[kReadVersionOffset] == std::byte{2} && !database::exists(path + "-wal") &&
         !database::exists(path + "-journal");
}

}  // namespace

PlainConnection::PlainConnection(std::string path, Use use) : path_(std::move(path)) {
  if (!database::exists(path_)) database::refuse_call(path_ + " does not exist");
  // This comes first, because a running node may replace both files meanwhile.
  std::unique_ptr<detail::VersionFile> versions =
      use == Use::kReadChecked ? detail::VersionFile::find(database::resolved(path_)) : nullptr;
  // An absolute path, because SQLite gives other names a meaning.
  std::string name = database::resolved(path_);
  int flags = use == Use::kWrite ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READONLY;
  if (use == Use::kReadForeign && is_idle_without_log(name)) {
    unlocked_at_ = std::filesystem::last_write_time(name);
    name = "file:" + absl::StrReplaceAll(name, {{"%", "%25"}, {"?", "%3f"}, {"#", "%23"}}) +
           "?immutable=1";
    flags |= SQLITE_OPEN_URI;
  }
  sqlite3* opened = nullptr;
  const int code = sqlite3_open_v2(name.c_str(), &opened, flags,
                                   use == Use::kReadChecked ? detail::checking_vfs() : nullptr);
  handle_.reset(opened);
  check(code);
  if (use == Use::kReadChecked) detail::report_damage_to(opened, &damage_);
  sqlite3_busy_timeout(opened, 5000);
  if (versions != nullptr && detail::checked_page_bytes(opened) != 0)
    compare_with(std::move(versions));
}

void PlainConnection::compare_with(std::unique_ptr<detail::VersionFile> found) {
  const std::string path = database::resolved(path_);
  const auto last_commit = [&] {
    const bool has_head = !first("SELECT 1 FROM sqlite_schema WHERE name = 'synod_head'").empty();
    const std::string row = has_head ? first("SELECT value FROM synod_head WHERE key = 0") : "";
    return detail::OpenedCommit{detail::read_log_state(handle_.get(), path),
                                detail::round_in_head_row(std::as_bytes(std::span(row)))};
  };
  const auto versions = std::make_shared<detail::PageVersions>();
  versions->adopt(std::move(found), path, last_commit,
                  std::bind_front(detail::read_intact_page, handle_.get()), damage_);
  detail::check_versions_with(handle_.get(), versions);
  // The pages that SQLite has read so far were not compared with their versions.
  check(sqlite3_db_release_memory(handle_.get()));
}

void PlainConnection::require_unchanged() const {
  if (!unlocked_at_) return;
  const std::string path = database::resolved(path_);
  if (!database::exists(path + "-wal") && std::filesystem::last_write_time(path) == *unlocked_at_) {
    return;
  }
  database::refuse_call("a program has opened " + path_ + " while it was read: repeat the command");
}

void PlainConnection::check(int code) const {
  database::require(damage_.status());
  require_unchanged();
  if (code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE) return;
  std::string text = path_ + ": " + sqlite3_errmsg(handle_.get());
  if (sqlite3_db_readonly(handle_.get(), "main") != 0 &&
      (code == SQLITE_READONLY || code == SQLITE_CANTOPEN)) {
    text +=
        ". If you may read the file, copy it with its -journal or -wal to a place where you can "
        "write, and open that copy once with sqlite3";
  }
  database::refuse_call(text);
}

void PlainConnection::load(const std::string& file) {
  if (file.empty()) return;
  if (!database::exists(file)) database::refuse_call(file + " does not exist");
  check(sqlite3_db_config(handle_.get(), SQLITE_DBCONFIG_ENABLE_LOAD_EXTENSION, 1, nullptr));
  char* text = nullptr;
  const int code =
      sqlite3_load_extension(handle_.get(), database::resolved(file).c_str(), nullptr, &text);
  const std::unique_ptr<char, void (*)(void*)> error(text, sqlite3_free);
  if (code == SQLITE_OK) return;
  database::refuse_call("cannot load the extension " + file + ": " +
                        (text != nullptr ? text : sqlite3_errstr(code)));
}

void PlainConnection::run(const std::string& sql) {
  check(sqlite3_exec(handle_.get(), sql.c_str(), nullptr, nullptr, nullptr));
}

std::string PlainConnection::first(const std::string& sql) {
  const std::vector<std::vector<std::string>> all = rows(sql);
  return all.empty() ? "" : all.front().front();
}

std::vector<std::vector<std::string>> PlainConnection::rows(const std::string& sql) {
  sqlite3_stmt* prepared = nullptr;
  check(sqlite3_prepare_v2(handle_.get(), sql.c_str(), -1, &prepared, nullptr));
  const std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)> statement(prepared, sqlite3_finalize);
  std::vector<std::vector<std::string>> all;
  int code = SQLITE_OK;
  while ((code = sqlite3_step(prepared)) == SQLITE_ROW) {
    std::vector<std::string>& row = all.emplace_back(sqlite3_column_count(prepared));
    for (int column = 0; column < std::ssize(row); ++column) {
      // A file may keep its texts in UTF-16.
      const void* const value = sqlite3_column_type(prepared, column) == SQLITE_BLOB
                                    ? sqlite3_column_blob(prepared, column)
                                    : sqlite3_column_text(prepared, column);
      const auto* const bytes = static_cast<const char*>(value);
      if (bytes != nullptr) row[column].assign(bytes, sqlite3_column_bytes(prepared, column));
    }
  }
  check(code);
  return all;
}

std::string PlainConnection::complaint_about(const std::string& sql) {
  sqlite3_stmt* prepared = nullptr;
  const int code = sqlite3_prepare_v2(handle_.get(), sql.c_str(), -1, &prepared, nullptr);
  if (code == SQLITE_ERROR) return sqlite3_errmsg(handle_.get());
  check(code);
  sqlite3_finalize(prepared);
  return {};
}

// VACUUM in place may change hidden row ids, but VACUUM INTO keeps them.
bool PlainConnection::copy_to(const std::string& target, bool is_for_node) {
  run("SELECT 1 FROM sqlite_schema LIMIT 1");
  int reserved = is_for_node ? detail::kPageTrailerBytes : -1;
  check(sqlite3_file_control(handle_.get(), "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved));
  // To prepare it is enough for the copy. To run it would write to this file.
  sqlite3_stmt* pragma = nullptr;
  check(sqlite3_prepare_v2(handle_.get(),
                           is_for_node ? "PRAGMA auto_vacuum = 2" : "PRAGMA auto_vacuum = 0", -1,
                           &pragma, nullptr));
  sqlite3_finalize(pragma);
  database::create_file(target);  // SQLite would let all read it.
  const std::string vacuum =
      "VACUUM INTO '" + absl::StrReplaceAll(database::resolved(target), {{"'", "''"}}) + "'";
  const int code = sqlite3_exec(handle_.get(), vacuum.c_str(), nullptr, nullptr, nullptr);
  if (code == SQLITE_FULL) database::refuse_call("no space is left for " + target);
  if (sqlite3_extended_errcode(handle_.get()) == SQLITE_IOERR_WRITE) {
    database::refuse_call("cannot write " + target + ": check its disk, and the limits for files");
  }
  const std::string_view error = sqlite3_errmsg(handle_.get());
  const bool lacks_code = error.starts_with("no such collation") ||
                          error.starts_with("no such function") ||
                          error.starts_with("unknown function");
  lacks_code ? copy_pages_to(target) : check(code);
  require_unchanged();
  return !lacks_code;
}

void PlainConnection::copy_pages_to(const std::string& target) {
  ::unlink(target.c_str());
  database::File(target, O_RDWR | O_CREAT).sync();
  const PlainConnection copy(target, Use::kWrite);
  sqlite3_backup* const backup =
      sqlite3_backup_init(copy.handle_.get(), "main", handle_.get(), "main");
  if (backup == nullptr) copy.check(SQLITE_ERROR);
  const int code = sqlite3_backup_step(backup, -1);
  sqlite3_backup_finish(backup);
  database::require(damage_.status());
  if (code == SQLITE_DONE) return;
  database::refuse_call("cannot copy " + path_ + " to " + target + ": " + sqlite3_errstr(code));
}

bool write_trailers(const std::string& path, bool has_checksums) {
  const database::File file(path, O_RDWR);
  std::array<std::byte, detail::kSqliteHeaderBytes> header = {};
  const bool has_room =
      file.read(0, header) == header.size() && detail::has_room_for_trailers(header);
  const std::size_t page_bytes = has_room ? detail::page_bytes_in(header) : 0;
  Bytes part(page_bytes == 0 ? 0 : 1 << 20);
  std::uint32_t number = 0;
  for (std::size_t at = 0, size = 0; (size = file.read(at, part)) > 0; at += size) {
    for (std::size_t first = 0; first + page_bytes <= size; first += page_bytes) {
      const std::span page = std::span(part).subspan(first, page_bytes);
      std::ranges::fill(page.last(detail::kPageTrailerBytes), std::byte{0});
      if (has_checksums) detail::write_trailer(page, ++number, detail::PageBirth());
    }
    file.write(at, std::span(part).first(size));
  }
  file.sync();
  return page_bytes != 0;
}

ScratchFile::ScratchFile(std::string path) : path_(std::move(path)) {
  if (database::exists(path_)) {
    database::refuse_call(path_ + " is in the way: remove it, unless another command is using it");
  }
}

ScratchFile::~ScratchFile() {
  for (const char* suffix : {"", "-journal", "-wal", "-shm"}) ::unlink((path_ + suffix).c_str());
}

}  // namespace synod::sqlite_tool
