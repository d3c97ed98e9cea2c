// A library for LD_PRELOAD. No read gets the sector at $SYNOD_BAD_OFFSET of the file
// $SYNOD_BAD_FILE.
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>

namespace {

constexpr off_t kSectorBytes = 512;

bool is_bad_file(int file) {
  struct stat own = {};
  struct stat bad = {};
  const char* const path = std::getenv("SYNOD_BAD_FILE");
  return path != nullptr && fstat(file, &own) == 0 && stat(path, &bad) == 0 &&
         own.st_dev == bad.st_dev && own.st_ino == bad.st_ino;
}

// As Linux does, it gives the bytes before the sector, and fails at the sector.
ssize_t readable_bytes(int file, size_t size, off_t at) {
  const char* const offset = std::getenv("SYNOD_BAD_OFFSET");
  const auto all = static_cast<ssize_t>(size);
  if (offset == nullptr || !is_bad_file(file)) return all;
  const off_t bad = std::strtol(offset, nullptr, 10) / kSectorBytes * kSectorBytes;
  if (at >= bad + kSectorBytes || at + all <= bad) return all;
  if (at < bad) return bad - at;
  errno = EIO;
  return -1;
}

}  // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name)
extern "C" {
ssize_t pread(int file, void* bytes, size_t size, off_t at) {
  const ssize_t readable = readable_bytes(file, size, at);
  return readable < 0 ? readable : ::syscall(SYS_pread64, file, bytes, readable, at);
}
ssize_t read(int file, void* bytes, size_t size) {
  const ssize_t readable = readable_bytes(file, size, ::lseek(file, 0, SEEK_CUR));
  return readable < 0 ? readable : ::syscall(SYS_read, file, bytes, readable);
}
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
