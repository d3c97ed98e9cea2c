// Asks the system what it lets this process do with a file. After a no, errno has the cause.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace synod::database {

[[nodiscard]] inline bool may_write(const char* path) {
  return ::faccessat(AT_FDCWD, path, W_OK, AT_EACCESS) == 0;
}

// For a file that does not exist. Closing a descriptor drops the process's locks on its file, but a
// new file has none.
[[nodiscard]] inline bool can_create(const char* path) {
  const int created = ::open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (created < 0 && errno == EEXIST) errno = ENOENT;  // A link that leads nowhere.
  if (created < 0) return false;
  ::close(created);
  return ::unlink(path) == 0;
}

}  // namespace synod::database
