// A library for LD_PRELOAD. It counts the calls that change files. Call number $SYNOD_KILL_AT kills
// the process, and call number $SYNOD_FAIL_AT fails. Both say so on standard error.
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>

namespace {

bool is_named_by(const char* variable, long number) {
  const char* const text = std::getenv(variable);
  if (text == nullptr || std::strtol(text, nullptr, 10) != number) return false;
  std::fputs("interrupted\n", stderr);
  return true;
}

std::atomic<long> calls;

template <class... Arguments>
int counted(long call, Arguments... arguments) {
  const long number = ++calls;
  if (is_named_by("SYNOD_KILL_AT", number)) std::raise(SIGKILL);
  if (!is_named_by("SYNOD_FAIL_AT", number)) return static_cast<int>(::syscall(call, arguments...));
  errno = EIO;
  return -1;
}

}  // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name)
extern "C" {
int mkdir(const char* path, mode_t mode) { return counted(SYS_mkdirat, AT_FDCWD, path, mode); }
int fallocate(int file, int mode, off_t at, off_t size) {
  return counted(SYS_fallocate, file, mode, at, size);
}
ssize_t pwrite(int file, const void* bytes, size_t size, off_t at) {
  return counted(SYS_pwrite64, file, bytes, size, at);
}
int ftruncate(int file, off_t size) noexcept { return counted(SYS_ftruncate, file, size); }
int fdatasync(int file) { return counted(SYS_fdatasync, file); }
int fsync(int file) { return counted(SYS_fsync, file); }
int renameat(int folder, const char* from, int new_folder, const char* to) noexcept {
  return counted(SYS_renameat2, folder, from, new_folder, to, 0);
}
int unlinkat(int folder, const char* name, int flags) noexcept {
  return counted(SYS_unlinkat, folder, name, flags);
}
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
