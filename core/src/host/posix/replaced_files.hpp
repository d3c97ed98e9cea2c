// Frees the files that a rename replaces, without holding up the disk thread.
#pragma once

#include "host/posix/side_thread.hpp"

namespace synod::posix {

class Descriptor;

// Freeing gigabytes takes a file system seconds, and whoever drops the last reference waits for it.
// So open a file before the rename, and hand it to free() afterwards.
class ReplacedFiles {
 public:
  // Frees a small file at once, and a large one in steps on another thread. A file that has another
  // name, or is open elsewhere, stays whole.
  void free(Descriptor file);

 private:
  SideThread thread_;
};

}  // namespace synod::posix
