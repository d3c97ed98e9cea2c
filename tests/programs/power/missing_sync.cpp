// A library for LD_PRELOAD that plants a fault. $SYNOD_OMIT names the syncs that do nothing:
//
//   io_uring, direct  those of the journal's batches that take this path
//   database          those of ledger.db and its log
//   directory         those of directories
#include <dlfcn.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>

#ifdef SYNOD_USES_URING
#include <liburing.h>
#endif

namespace {

bool omits(std::string_view what) {
  const char* const omitted = std::getenv("SYNOD_OMIT");
  return omitted != nullptr && what == omitted;
}

int sync_unless_omitted(long call, int file) {
  const auto path = std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(file));
  if (omits("directory") && std::filesystem::is_directory(path)) return 0;
  if (omits("database") && path.filename().string().starts_with("ledger.db")) return 0;
  return static_cast<int>(::syscall(call, file));
}

template <class Function>
Function* original(const char* name) {
  return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

}  // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name)
extern "C" {
int fsync(int file) { return sync_unless_omitted(SYS_fsync, file); }
int fdatasync(int file) { return sync_unless_omitted(SYS_fdatasync, file); }

ssize_t pwritev2(int file, const iovec* pieces, int count, off_t at, int flags) {
  if (omits("direct")) flags &= ~RWF_DSYNC;
  return original<ssize_t(int, const iovec*, int, off_t, int)>("pwritev2")(file, pieces, count, at,
                                                                           flags);
}

#ifdef SYNOD_USES_URING
// The journal's ring has one entry.
int io_uring_submit(io_uring* ring) {
  if (omits("io_uring")) ring->sq.sqes[0].rw_flags &= ~RWF_DSYNC;
  return original<int(io_uring*)>("io_uring_submit")(ring);
}
#endif
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
