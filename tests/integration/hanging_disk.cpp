// A library for LD_PRELOAD: fdatasync() hangs as long as the file $SYNOD_HANG_WHILE exists.
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdlib>

extern "C" int fdatasync(int file) {
  const char* const sign = std::getenv("SYNOD_HANG_WHILE");
  while (sign != nullptr && ::access(sign, F_OK) == 0) ::usleep(10'000);
  return static_cast<int>(::syscall(SYS_fdatasync, file));
}
