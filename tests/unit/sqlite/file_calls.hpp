// Temporary folders, and a watch on the calls that the libraries for databases make for files.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace synod::testing {

class DatabaseFolder {
 public:
  DatabaseFolder();
  DatabaseFolder(const DatabaseFolder&) = delete;
  DatabaseFolder& operator=(const DatabaseFolder&) = delete;
  ~DatabaseFolder();

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  // What a kill would leave now.
  [[nodiscard]] std::unique_ptr<DatabaseFolder> copy() const;
  // Sorted.
  [[nodiscard]] std::vector<std::string> names(const std::string& below = "") const;

 private:
  std::filesystem::path path_;
};

// While it lives, `watch` runs before each rename, unlink and fsync of this thread. It gets a text
// like "fsync state.db-wal", and returns 0, or the errno with which the call fails. The linker
// redirects these calls, so those of SQLite and RocksDB themselves are not seen.
class FileCallWatch {
 public:
  explicit FileCallWatch(std::function<int(const std::string&)> watch);
  FileCallWatch(const FileCallWatch&) = delete;
  FileCallWatch& operator=(const FileCallWatch&) = delete;
  ~FileCallWatch();
};

// The calls of fsync so far, of all threads.
[[nodiscard]] int fsync_count();

[[nodiscard]] std::string content_of(const std::filesystem::path& path);

}  // namespace synod::testing
