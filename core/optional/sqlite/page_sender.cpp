#include <algorithm>
#include <cstring>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"
#include "sqlite/pages.hpp"

namespace synod::detail {
namespace {

constexpr int kPieceBytes = 1 << 20;
constexpr const char* kSinkName = "synod-pages";

struct SinkFile {
  sqlite3_file base;
  SqlitePageSender* sender;
};

int write_to_sink(sqlite3_file* file, const void* bytes, int size, sqlite3_int64 offset) {
  try {
    reinterpret_cast<SinkFile*>(file)->sender->on_write(
        offset, {static_cast<const std::byte*>(bytes), std::size_t(size)});
    return SQLITE_OK;
  } catch (const std::bad_alloc&) {
    return SQLITE_IOERR_NOMEM;
  }
}

// The file always looks empty. A backup writes each page once, and reads none of them again.
sqlite3_io_methods sink_methods() {
  const auto succeed = [](sqlite3_file*, auto...) { return SQLITE_OK; };
  const auto give_zero = [](sqlite3_file*, auto* result) { return *result = 0, SQLITE_OK; };
  sqlite3_io_methods methods{};
  methods.iVersion = 1;
  methods.xClose = methods.xSectorSize = methods.xDeviceCharacteristics = succeed;
  methods.xSync = methods.xLock = methods.xUnlock = succeed;
  methods.xTruncate = succeed;
  methods.xFileSize = give_zero;
  methods.xCheckReservedLock = give_zero;
  methods.xFileControl = [](sqlite3_file*, int, void*) { return SQLITE_NOTFOUND; };
  methods.xWrite = write_to_sink;
  methods.xRead = [](sqlite3_file*, void* bytes, int size, sqlite3_int64) {
    std::memset(bytes, 0, size);
    return SQLITE_IOERR_SHORT_READ;
  };
  return methods;
}

sqlite3_vfs sink_file_system() {
  sqlite3_vfs system = *sqlite3_vfs_find(nullptr);
  system.zName = kSinkName;
  system.szOsFile = sizeof(SinkFile);
  system.xOpen = [](sqlite3_vfs*, const char*, sqlite3_file* file, int flags, int* granted) {
    static const sqlite3_io_methods kMethods = sink_methods();
    const bool is_database = (flags & SQLITE_OPEN_MAIN_DB) != 0;
    *reinterpret_cast<SinkFile*>(file) = {{is_database ? &kMethods : nullptr}, nullptr};
    if (granted != nullptr) *granted = flags;
    return is_database ? SQLITE_OK : SQLITE_CANTOPEN;
  };
  system.xDelete = [](sqlite3_vfs*, const char*, int) { return SQLITE_OK; };
  system.xAccess = [](sqlite3_vfs*, const char*, int, int* found) { return *found = 0, SQLITE_OK; };
  system.xFullPathname = [](sqlite3_vfs*, const char* name, int size, char* full) {
    sqlite3_snprintf(size, full, "%s", name);
    return SQLITE_OK;
  };
  return system;
}

int register_sink() {
  static sqlite3_vfs system = sink_file_system();
  static const int kCode = sqlite3_vfs_register(&system, 0);
  return kCode;
}

void overwrite_u32(Bytes& bytes, std::size_t at, std::size_t value) {
  for (std::size_t i = 0; i < 4; ++i) bytes[at + i] = static_cast<std::byte>(value >> (8 * i));
}

// Only a report on the pages counts. The others, of constraints and modules, all nodes may have.
void check_structure(SqlConnection& reader) {
  const auto look = [&](const SqlRow& row) {
    const auto report = row.as<std::string>();
    if (!report.starts_with("*** in database")) return false;
    const std::string line = report.substr(report.find('\n') + 1);
    reader.damage().note(reader.path() + " is malformed: " + line.substr(0, line.find('\n')),
                         database::Damage::Kind::kLasts);
    return false;
  };
  try {
    reader.scan_own("PRAGMA quick_check(1)", {}, look);
  } catch (const SqlError&) {  // NOLINT(bugprone-empty-catch)
    // Such as a function that fails in a constraint. What matters is in trouble().
  }
  database::require(reader.trouble());
}

}  // namespace

Bytes piece_of_file(std::uint64_t number, std::uint64_t offset, std::span<const std::byte> bytes,
                    bool is_last) {
  Bytes piece;
  ByteWriter writer(piece);
  writer.u8('S');
  writer.u64(number);
  writer.boolean(is_last);
  writer.u32(1);
  writer.u64(offset);
  writer.u32(std::uint32_t(bytes.size()));
  writer.raw(bytes);
  return piece;
}

SqlitePageSender::SqlitePageSender(SqlConnection& reader) : reader_(reader) {
  if (checked_page_bytes(reader_.handle()) == 0) check_structure(reader_);
  reader_.scan_own("PRAGMA page_size", {}, [&](const SqlRow& row) {
    pages_in_piece_ = kPieceBytes / row.as<int>();
    return true;
  });
  reader_.check(register_sink());
  sqlite3* target = nullptr;
  const int code = sqlite3_open_v2(
      kSinkName, &target, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_PRIVATECACHE,
      kSinkName);
  target_.reset(target);
  reader_.check(code);
  SinkFile* file = nullptr;
  reader_.check(
      sqlite3_file_control(target, "main", SQLITE_FCNTL_FILE_POINTER, static_cast<void*>(&file)));
  file->sender = this;
  // With a small cache, the pages leave soon after they have come.
  reader_.check(sqlite3_exec(target, "PRAGMA journal_mode = OFF; PRAGMA cache_size = -64", nullptr,
                             nullptr, nullptr));
  backup_.reset(sqlite3_backup_init(target, "main", reader_.handle(), "main"));
  if (backup_ == nullptr) reader_.check(sqlite3_errcode(target));
}

bool SqlitePageSender::next_piece(Bytes& out) {
  // Without the reader's transaction, the backup would go on with a newer commit.
  database::require(reader_.trouble());
  if (is_done_) return false;
  if (out.empty()) out.reserve(kPieceBytes + kPieceBytes / 8);
  ByteWriter writer(out);
  writer.u8('S');
  writer.u64(pieces_++);
  const std::size_t last_at = out.size();
  writer.boolean(false);
  writer.u32(0);
  runs_ = 0;
  out_ = &out;
  const int code = sqlite3_backup_step(backup_.get(), pages_in_piece_);
  out_ = nullptr;
  is_done_ = reader_.check(code) == SQLITE_DONE;
  out[last_at] = std::byte(is_done_);
  overwrite_u32(out, last_at + 1, runs_);
  return true;
}

void SqlitePageSender::on_write(std::uint64_t offset, std::span<const std::byte> bytes) {
  if (out_ == nullptr) return;  // An unfinished backup is rolling back.
  ByteWriter writer(*out_);
  if (runs_ == 0 || offset != run_end_) {
    ++runs_;
    writer.u64(offset);
    writer.u32(0);
    run_start_ = out_->size();
  }
  writer.raw(bytes);
  // A backup changes the header.
  if (offset == 0 && checked_page_bytes(reader_.handle()) != 0) {
    write_trailer(std::span(*out_).last(bytes.size()), 1, PageBirth());
  }
  run_end_ = offset + bytes.size();
  overwrite_u32(*out_, run_start_ - 4, out_->size() - run_start_);
}

}  // namespace synod::detail
