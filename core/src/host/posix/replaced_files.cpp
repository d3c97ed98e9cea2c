#include "host/posix/replaced_files.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <tuple>
#include <utility>

#include "host/posix/holders.hpp"
#include "host/posix/posix_operations.hpp"

namespace synod::posix {

void ReplacedFiles::free(Descriptor file) {
  static constexpr off_t kStepBytes = 8 << 20;
  struct stat status = {};
  if (!file.is_open() || ::fstat(file.number(), &status) != 0) return;
  if (status.st_nlink > 0 || status.st_size <= kStepBytes) return;
  // Without a thread, the job is dropped here, and that frees the file too.
  std::ignore = thread_.add([file = std::move(file), size = status.st_size]() mutable {
    const bool may_cut = is_only_holder(file.number(), 0);
    while (may_cut && size > kStepBytes && ::ftruncate(file.number(), size - kStepBytes) == 0) {
      size -= kStepBytes;
    }
    return SideThread::Report([] {});
  });
}

}  // namespace synod::posix
