// A library for LD_PRELOAD, with which a test can take back all writes that were not synced: see
// ForgetfulDisk in forgetful_disk.py. $SYNOD_UNDO names a directory with these files:
//
//   INODE  what each change of that file has replaced since its last sync
//   trap   "COUNT TEXT": once the process syncs a path that contains TEXT, it completes COUNT syncs
//          of any files, and is killed in the next one
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <string>

namespace {

std::mutex changing;      // Keeps a change together with its record.
long syncs_to_live = -1;  // Negative until the trap has sprung.

[[noreturn]] void fail(const char* what) {
  std::perror(what);
  std::abort();
}

std::string undo_path(const std::string& name) { return std::getenv("SYNOD_UNDO") + ("/" + name); }

std::string link_to(int file) { return "/proc/self/fd/" + std::to_string(file); }

// It opens the file again only if it must, because closing that would end SQLite's locks.
void read_old_bytes(int file, char* bytes, std::int64_t length, std::int64_t offset) {
  const bool is_readable = (::fcntl(file, F_GETFL) & O_ACCMODE) != O_WRONLY;
  const int source = is_readable ? file : ::open(link_to(file).c_str(), O_RDONLY | O_CLOEXEC);
  if (::pread(source, bytes, length, offset) != length) fail("cannot read the old bytes");
  if (!is_readable) ::close(source);
}

// Most of a journal's segment is only reserved.
std::int64_t end_of_data(int file, std::int64_t from) {
  for (off_t start = 0; (start = ::lseek(file, from, SEEK_DATA)) >= 0;) {
    from = ::lseek(file, start, SEEK_HOLE);
  }
  return from;
}

// A record has the file's size, an offset and a length, and then the old bytes of that range.
void keep_old_bytes(int file, std::int64_t offset, std::int64_t length) {
  struct stat status = {};
  if (::fstat(file, &status) != 0 || !S_ISREG(status.st_mode)) return;
  length = std::clamp<std::int64_t>(status.st_size - offset, 0, length);
  const std::array<std::int64_t, 3> head = {status.st_size, offset, length};
  std::string record(reinterpret_cast<const char*>(head.data()), sizeof(head));
  record.resize(sizeof(head) + length);
  if (length > 0) read_old_bytes(file, &record[sizeof(head)], length, offset);
  // An empty file may have got the inode of a deleted one, whose records must go.
  const int flags = O_WRONLY | O_CREAT | O_CLOEXEC | (status.st_size == 0 ? O_TRUNC : O_APPEND);
  const int undo = ::open(undo_path(std::to_string(status.st_ino)).c_str(), flags, 0644);
  if (::write(undo, record.data(), record.size()) != std::ssize(record)) fail("cannot record");
  ::close(undo);
}

template <class... Arguments>
long change(std::int64_t offset, std::int64_t length, long call, int file, Arguments... arguments) {
  const std::lock_guard lock(changing);
  keep_old_bytes(file, offset, length);
  return ::syscall(call, file, arguments...);
}

void check_trap(int file) {
  const std::lock_guard lock(changing);
  long count = 0;
  std::string text;
  if (syncs_to_live < 0 && std::ifstream(undo_path("trap")) >> count >> text &&
      std::filesystem::read_symlink(link_to(file)).string().find(text) != std::string::npos) {
    syncs_to_live = count;
  }
  if (syncs_to_live >= 0 && syncs_to_live-- == 0) std::raise(SIGKILL);
}

// The real disk keeps its power, so it need not sync. The pause lets a kill come during the call.
int sync_file(int file) {
  check_trap(file);
  struct stat status = {};
  if (::fstat(file, &status) != 0) return -1;
  ::usleep(1000);
  const std::lock_guard lock(changing);
  ::unlink(undo_path(std::to_string(status.st_ino)).c_str());
  return 0;
}

}  // namespace

// Synod calls the short names, and SQLite those that end with 64.
extern "C" {
ssize_t pwrite(int file, const void* bytes, size_t size, off_t at) {
  return change(at, static_cast<std::int64_t>(size), SYS_pwrite64, file, bytes, size, at);
}
ssize_t pwrite64(int file, const void* bytes, size_t size, off64_t at) {
  return pwrite(file, bytes, size, at);
}
int ftruncate(int file, off_t size) noexcept {
  return static_cast<int>(change(size, end_of_data(file, size) - size, SYS_ftruncate, file, size));
}
int ftruncate64(int file, off64_t size) noexcept { return ftruncate(file, size); }
// It only extends the file, because freeing real blocks would take most of a test's time.
int fallocate(int file, int /*mode*/, off_t at, off_t size) {
  return ::lseek(file, 0, SEEK_END) < at + size ? ftruncate(file, at + size) : 0;
}
// The journal's direct writes, of one piece each. The cache lets this library read the old bytes.
ssize_t pwritev2(int file, const iovec* pieces, int /*count*/, off_t at, int flags) {
  ::fcntl(file, F_SETFL, 0);
  const ssize_t written = pwrite(file, pieces->iov_base, pieces->iov_len, at);
  return written < 0 || ((flags & RWF_DSYNC) != 0 && sync_file(file) != 0) ? -1 : written;
}
// It could not see the writes of a ring.
int io_uring_queue_init(unsigned /*entries*/, void* /*ring*/, unsigned /*flags*/) {
  return -ENOSYS;
}
int fdatasync(int file) { return sync_file(file); }
int fsync(int file) { return sync_file(file); }
}
