#include "tools/migrate/path_lock.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>

namespace synod::tools {

PathLock::PathLock(const std::filesystem::path& path)
    : descriptor_(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)),
      is_held_by_another_(descriptor_ >= 0 && ::flock(descriptor_, LOCK_EX | LOCK_NB) != 0 &&
                          errno == EWOULDBLOCK) {}

PathLock::~PathLock() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

}  // namespace synod::tools
