#include "host/posix/holders.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <csignal>

namespace synod::posix {

// The kernel grants a write lease only for a file that nobody else has open. Whoever opens the file
// during the lease causes a signal, and the usual one, SIGIO, would end the process.
bool is_only_holder(int file, unsigned own_names) {
  struct stat status = {};
  if (::fstat(file, &status) != 0 || status.st_nlink > own_names) return false;
  if (::fcntl(file, F_SETSIG, SIGURG) != 0 || ::fcntl(file, F_SETLEASE, F_WRLCK) != 0) return false;
  (void)::fcntl(file, F_SETLEASE, F_UNLCK);
  return true;
}

}  // namespace synod::posix
