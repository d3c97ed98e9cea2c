#include <algorithm>
#include <array>
#include <optional>

#include <absl/strings/str_cat.h>

#include <synod/detail/snapshot_loader.hpp>
#include <synod/detail/state_store.hpp>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/functions/rounding.hpp"
#include "sqlite/pages.hpp"
#include "sqlite/tools/copies.hpp"
#include "sqlite/tools/verbs.hpp"
#include "tools/journal/backup_file.hpp"

namespace synod::sqlite_tool {
namespace {

// Call it before a connection opens the file: closing a descriptor drops the locks of SQLite.
bool is_sqlite_file(const std::string& path) {
  std::array<std::byte, detail::kSqliteHeaderBytes> header = {};
  return database::File(path, O_RDONLY).read(0, header) == header.size() &&
         detail::page_bytes_in(header) != 0;
}

// A snapshot has its head, the text that says "on disk", the database's pieces, and the fields.
journal_format::Completeness unpack_backup(const std::string& path, const std::string& target) {
  const absl::StatusOr<BackupFile> backup = read_backup(path, BackupUse::kCheck);
  if (!backup.ok()) {
    database::refuse_call(path + " is no SQLite file, and as a backup it " +
                          std::string(backup.status().message()));
  }
  const database::File file(path, O_RDONLY);
  SnapshotSections sections(std::filesystem::file_size(path) - journal_format::kHeaderBytes);
  detail::SqlitePageReceiver receiver(target, /*syncs=*/false);
  Bytes part(1 << 20);
  std::uint64_t count = 0;
  for (std::size_t at = journal_format::kHeaderBytes, size = 0; (size = file.read(at, part)) > 0;
       at += size) {
    std::span<const std::byte> bytes = std::span(part).first(size);
    while (const std::optional<Bytes> section = sections.next(bytes)) {
      if (++count > 2 && !sections.is_at_end()) receiver.add(*section);
    }
  }
  if (!receiver.is_complete()) database::refuse_call(path + " is not of a state in SQLite");
  return backup->completeness;
}

// The exported file must hold the results of plain SQLite's functions. Returns a warning if that
// fails, as it does for a collation of the program: the data matter more.
std::string recompute_for_plain_sqlite(PlainConnection& copy) {
  copy.run("PRAGMA ignore_check_constraints = ON; BEGIN");
  try {
    detail::recompute_inexact_values(copy.handle(),
                                     [&copy](const std::string& sql) { return copy.rows(sql); });
  } catch (const database::Failure& failure) {
    if (sqlite3_get_autocommit(copy.handle()) != 0) throw;
    copy.run("ROLLBACK");
    return absl::StrCat("cannot rebuild what uses exp(), sin() or their like (", failure.what(),
                        "). Create these indexes and generated columns again with your program, "
                        "or plain SQLite may miss rows");
  }
  copy.run("COMMIT");
  return {};
}

}  // namespace

Exported export_plain(const std::string& source, const std::string& target) {
  for (const char* suffix : {"", "-wal", "-journal"}) {
    if (database::exists(target + suffix)) {
      database::refuse_call(target + suffix + " exists: name a new file");
    }
  }
  if (database::exists(source + "-damaged")) {
    database::refuse_call(source + " is damaged, as " + source +
                          "-damaged says: use another node's");
  }
  const ScratchFile unpacked(target + "-unpacked");
  const ScratchFile plain(target + "-unfinished");
  const bool is_backup = !is_sqlite_file(source);
  Exported exported{is_backup ? unpack_backup(source, unpacked.path())
                              : journal_format::Completeness::kUnknown};
  PlainConnection(is_backup ? unpacked.path() : source, PlainConnection::Use::kReadChecked)
      .copy_to(plain.path(), /*is_for_node=*/false);
  {
    PlainConnection copy(plain.path(), PlainConnection::Use::kWrite);
    const bool is_of_node =
        !copy.first("SELECT 1 FROM sqlite_schema WHERE name = 'synod_head'").empty();
    const auto has_row = [&](std::int64_t key) {
      return !copy.first("SELECT 1 FROM synod_head WHERE key = " + std::to_string(key)).empty();
    };
    if (!is_of_node || !has_row(kFieldsRow) || has_row(kDistrustRow)) {
      database::refuse_call(source + " holds no state that a node trusts: use another node's");
    }
    copy.run("PRAGMA secure_delete = ON");
    if (has_row(detail::kRoundingRow)) exported.warning = recompute_for_plain_sqlite(copy);
    copy.run("DROP TABLE synod_head");
  }
  write_trailers(plain.path(), /*has_checksums=*/false);
  database::rename_file(plain.path(), target);
  database::sync_path(database::parent_of(database::resolved(target)));
  return exported;
}

}  // namespace synod::sqlite_tool
