#include "sqlite/checks/vfs.hpp"

#include <cerrno>
#include <cstring>
#include <mutex>
#include <new>
#include <optional>
#include <set>
#include <utility>

#include <synod/bytes.hpp>

#include "database/file_access.hpp"
#include "sqlite/checks/checked_file.hpp"
#include "sqlite/checks/page_trailer.hpp"

namespace synod::detail {
namespace {

thread_local std::optional<std::int64_t> fixed_time;

CheckedFile& checked(sqlite3_file* file) { return *reinterpret_cast<CheckedFile*>(file); }

CheckedFile& main_file_of(sqlite3* handle) {
  sqlite3_file* file = nullptr;
  sqlite3_file_control(handle, "main", SQLITE_FCNTL_FILE_POINTER, static_cast<void*>(&file));
  return checked(file);
}

sqlite3_vfs* default_vfs() {
  static sqlite3_vfs* const kSystem = sqlite3_vfs_find(nullptr);
  return kSystem;
}

// The databases that are open. Never destroyed, because a static object may hold one.
struct OpenDatabases {
  std::mutex mutex;
  std::set<const CheckedFile*> files;
  std::uint64_t temporary_files = 0;
};
OpenDatabases& open_databases() {
  static auto* const kAll = new OpenDatabases();
  return *kAll;
}

// --- The methods of a file.

template <class Work>
int without_exceptions(const CheckedFile& file, Work work) {
  try {
    return work();
  } catch (const database::Failure& failure) {
    return code_of_failure(file, failure);
  } catch (const std::bad_alloc&) {
    return SQLITE_IOERR_NOMEM;
  }
}

template <auto kMethod, class... Arguments>
auto pass_to_file(sqlite3_file* file, Arguments... arguments) {
  sqlite3_file* const real = checked(file).real();
  return (real->pMethods->*kMethod)(real, arguments...);
}

template <auto kMethod, class... Arguments>
int flush_and_pass(sqlite3_file* file, Arguments... arguments) {
  const int code = flush_log(checked(file));
  return code == SQLITE_OK ? pass_to_file<kMethod>(file, arguments...) : code;
}

// Frames that are still gathered when the writer's lock ends were rolled back. They may lie beyond
// the space that the disk has, and then would keep the log from starting again.
int lock_log_index(sqlite3_file* base, int first, int count, int flags) {
  constexpr int kWriterLock = 0;
  const CheckedFile* const log = checked(base).log;
  if (log != nullptr && first == kWriterLock && (flags & SQLITE_SHM_UNLOCK) != 0) {
    log->gathered->discard();
  }
  return pass_to_file<&sqlite3_io_methods::xShmLock>(base, first, count, flags);
}

int close_checked(sqlite3_file* base) {
  CheckedFile& file = checked(base);
  if (file.is_log()) file.database->log = nullptr;  // SQLite closes the log first.
  if (file.database == &file) {
    const std::lock_guard lock(open_databases().mutex);
    open_databases().files.erase(&file);
  }
  const sqlite3_io_methods* const methods = file.real()->pMethods;
  const int code = methods == nullptr ? SQLITE_OK : methods->xClose(file.real());
  delete file.buffer;
  delete file.gathered;
  file.versions.reset();
  return code;
}

sqlite3_io_methods checking_methods() {
  using Methods = sqlite3_io_methods;
  Methods methods{};
  methods.iVersion = 2;  // Without xFetch, because mapped pages would not be checked.
  methods.xClose = close_checked;
  methods.xRead = [](sqlite3_file* file, void* bytes, int size, sqlite3_int64 offset) {
    const std::span span(static_cast<std::byte*>(bytes), std::size_t(size));
    checked(file).temporary_size.count_read();
    return without_exceptions(checked(file),
                              [&] { return read_checked(checked(file), span, offset); });
  };
  methods.xWrite = [](sqlite3_file* file, const void* bytes, int size, sqlite3_int64 offset) {
    const std::span span(static_cast<const std::byte*>(bytes), std::size_t(size));
    // With this code, SQLite ends the statement as it does beyond the budget of steps.
    if (!TemporaryFileLimit::admits(checked(file).temporary_size.count_write(span, offset))) {
      return SQLITE_INTERRUPT;
    }
    return without_exceptions(checked(file),
                              [&] { return write_checked(checked(file), span, offset); });
  };
  methods.xTruncate = flush_and_pass<&Methods::xTruncate, sqlite3_int64>;
  methods.xSync = flush_and_pass<&Methods::xSync, int>;
  methods.xFileSize = flush_and_pass<&Methods::xFileSize, sqlite3_int64*>;
  methods.xLock = pass_to_file<&Methods::xLock, int>;
  methods.xUnlock = pass_to_file<&Methods::xUnlock, int>;
  methods.xCheckReservedLock = pass_to_file<&Methods::xCheckReservedLock, int*>;
  methods.xFileControl = pass_to_file<&Methods::xFileControl, int, void*>;
  methods.xSectorSize = pass_to_file<&Methods::xSectorSize>;
  methods.xDeviceCharacteristics = pass_to_file<&Methods::xDeviceCharacteristics>;
  methods.xShmMap = pass_to_file<&Methods::xShmMap, int, int, int, void volatile**>;
  methods.xShmLock = lock_log_index;
  methods.xShmBarrier = pass_to_file<&Methods::xShmBarrier>;
  methods.xShmUnmap = pass_to_file<&Methods::xShmUnmap, int>;
  return methods;
}

// --- Opening.

// A service often has no temporary directory that it may write to. Nobody sees the file's name, so
// the directory of any of the process's databases will do.
int open_beside_a_database(CheckedFile& file, int flags, int* granted) {
  OpenDatabases& all = open_databases();
  const std::lock_guard lock(all.mutex);
  int code = SQLITE_IOERR_GETTEMPPATH;
  for (const CheckedFile* each : all.files) {
    const std::string name = std::string(each->name) + "-temporary-" + std::to_string(::getpid()) +
                             "-" + std::to_string(++all.temporary_files);
    file.buffer->assign(name.size() + 2, std::byte{0});
    std::memcpy(file.buffer->data(), name.data(), name.size());
    code = default_vfs()->xOpen(default_vfs(), reinterpret_cast<const char*>(file.buffer->data()),
                                file.real(), flags & ~SQLITE_OPEN_URI, granted);
    if (code == SQLITE_OK) break;
  }
  return code;
}

int examine_database(CheckedFile& file) {
  sqlite3_int64 size = 0;
  int code = file.real()->pMethods->xFileSize(file.real(), &size);
  file.is_new = size == 0;
  const auto read = [&](std::uint64_t offset, std::span<std::byte> bytes) {
    const int result = read_plain(file, bytes, std::int64_t(offset));
    if (result != SQLITE_OK && result != SQLITE_IOERR_SHORT_READ) code = result;
  };
  if (size > 0) file.page_bytes = checked_page_bytes(read);
  file.database = &file;
  const std::lock_guard lock(open_databases().mutex);
  open_databases().files.insert(&file);
  return code;
}

// If SQLite fails to open a file for writing, it tries for reading. That hides the first cause: a
// new file "does not exist", and an old one stays read-only after a moment without descriptors.
int open_named(CheckedFile& file, int flags, int* granted) {
  int given = 0;
  const auto open = [&] {
    const int code = default_vfs()->xOpen(default_vfs(), file.name, file.real(), flags, &given);
    if (granted != nullptr) *granted = given;
    return code;
  };
  const int code = open();
  if (code == SQLITE_OK && (flags & ~given & SQLITE_OPEN_READWRITE) != 0) {
    if (!database::may_write(file.name)) return code;
    file.real()->pMethods->xClose(file.real());
    file.real()->pMethods = nullptr;
    return open();
  }
  if (code == SQLITE_OK || errno != ENOENT || (flags & SQLITE_OPEN_CREATE) == 0) return code;
  return database::can_create(file.name) ? open() : code;
}

int open_checked(CheckedFile& file, int flags, int* granted) {
  file.buffer = new Bytes();
  if (file.name == nullptr) {
    file.temporary_size = TemporaryFileSize(flags);
    const int code = default_vfs()->xOpen(default_vfs(), nullptr, file.real(), flags, granted);
    return code == SQLITE_OK ? code : open_beside_a_database(file, flags, granted);
  }
  const int code = open_named(file, flags, granted);
  if (code != SQLITE_OK) return code;
  if ((flags & SQLITE_OPEN_WAL) != 0) {
    file.database = &checked(sqlite3_database_file_object(file.name));
    file.gathered = new GatheredFrames();
    file.database->log = &file;
  }
  return (flags & SQLITE_OPEN_MAIN_DB) != 0 ? examine_database(file) : code;
}

int open_in_vfs(sqlite3_vfs* /*system*/, const char* name, sqlite3_file* memory, int flags,
                int* granted) {
  static const sqlite3_io_methods kMethods = checking_methods();
  CheckedFile& file = *new (memory) CheckedFile{.name = name};
  file.real()->pMethods = nullptr;
  const int code = without_exceptions(file, [&] { return open_checked(file, flags, granted); });
  const int error = errno;
  if (code == SQLITE_OK) {
    file.base.pMethods = &kMethods;
  } else {
    close_checked(&file.base);
  }
  errno = error;
  return code;
}

template <auto kMethod, class... Arguments>
int pass_to_vfs(sqlite3_vfs* /*system*/, Arguments... arguments) {
  return (default_vfs()->*kMethod)(default_vfs(), arguments...);
}

sqlite3_vfs checking_file_system() {
  sqlite3_vfs system = *default_vfs();
  system.zName = "synod";
  system.szOsFile += sizeof(CheckedFile);
  system.xOpen = open_in_vfs;
  system.xDelete = pass_to_vfs<&sqlite3_vfs::xDelete, const char*, int>;
  system.xAccess = pass_to_vfs<&sqlite3_vfs::xAccess, const char*, int, int*>;
  system.xFullPathname = pass_to_vfs<&sqlite3_vfs::xFullPathname, const char*, int, char*>;
  system.xCurrentTimeInt64 = [](sqlite3_vfs*, sqlite3_int64* julian_milliseconds) {
    constexpr std::int64_t kUnixEpoch = 210'866'760'000'000;
    if (!fixed_time) return default_vfs()->xCurrentTimeInt64(default_vfs(), julian_milliseconds);
    *julian_milliseconds = kUnixEpoch + *fixed_time;
    return SQLITE_OK;
  };
  return system;
}

}  // namespace

const char* checking_vfs() {
  static sqlite3_vfs system = checking_file_system();
  [[maybe_unused]] static const int kRegistered = sqlite3_vfs_register(&system, 0);
  return system.zName;
}

void report_damage_to(sqlite3* handle, database::Damage* damage) {
  main_file_of(handle).damage = damage;
}

void check_versions_with(sqlite3* handle, std::shared_ptr<PageVersions> versions) {
  main_file_of(handle).versions = std::move(versions);
}

std::size_t checked_page_bytes(sqlite3* handle) { return main_file_of(handle).page_bytes; }

bool set_committed_pages(sqlite3* handle, std::uint32_t committed) {
  CheckedFile& file = main_file_of(handle);
  file.committed_pages = committed;
  return std::exchange(file.has_read_unwritten, false);
}

sqlite3_file* unchecked_file(sqlite3* handle) { return main_file_of(handle).real(); }

std::string damaged_page(const std::string& path, std::uint32_t number) {
  return path + ": page " + std::to_string(number) +
         " is malformed: it does not match its checksum" +
         (number == 1 ? ", as in a copy by SQLite's .backup" : "");
}

int note_unreadable(int code, const std::string& path, database::Damage* damage) {
  if (damage != nullptr && (code == SQLITE_IOERR_CORRUPTFS || code == SQLITE_IOERR_READ)) {
    damage->note(path + " has an unreadable sector", database::Damage::Kind::kMayPass);
  }
  return code;
}

FixedSqlTime::FixedSqlTime(std::int64_t unix_milliseconds) { fixed_time = unix_milliseconds; }

FixedSqlTime::~FixedSqlTime() { fixed_time.reset(); }

}  // namespace synod::detail
