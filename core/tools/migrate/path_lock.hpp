// Locks a file or a directory as a node does, but creates nothing and needs no right to write.
#pragma once

#include <filesystem>

namespace synod::tools {

// The lock lasts as long as the object. A path that cannot be opened stays unlocked.
class PathLock {
 public:
  explicit PathLock(const std::filesystem::path& path);
  ~PathLock();
  PathLock(const PathLock&) = delete;
  PathLock& operator=(const PathLock&) = delete;

  [[nodiscard]] bool is_held_by_another() const { return is_held_by_another_; }

 private:
  int descriptor_;
  bool is_held_by_another_;
};

}  // namespace synod::tools
