// A library for LD_PRELOAD: a sync hangs as long as the file $SYNOD_HANG_WHILE exists. It refuses
// io_uring, whose writes it could not hold up.
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>

static void hang() {
  const char* const sign = std::getenv("SYNOD_HANG_WHILE");
  while (sign != nullptr && ::access(sign, F_OK) == 0) ::usleep(10'000);
}

extern "C" int fdatasync(int file) {
  hang();
  return static_cast<int>(::syscall(SYS_fdatasync, file));
}

extern "C" ssize_t pwritev2(int file, const iovec* pieces, int count, off_t at, int flags) {
  hang();
  return ::syscall(SYS_pwritev2, file, pieces, count, at, 0L, flags);
}

extern "C" int io_uring_queue_init(unsigned /*entries*/, void* /*ring*/, unsigned /*flags*/) {
  return -ENOSYS;
}
