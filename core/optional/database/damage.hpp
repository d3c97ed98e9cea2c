// File: damage.hpp
//
// The first damage that anyone has found in a database.
#pragma once

#include <atomic>
#include <mutex>
#include <string>
#include <utility>

#include "database/file.hpp"

namespace synod::database {

// Any thread may use it. A file, the mark, keeps lasting damage across restarts. Otherwise the node
// would go on with the database until it meets the damage again, and shorten its journal meanwhile.
class Damage {
 public:
  // An unreadable sector may be readable again after a restart.
  enum class Kind : bool { kMayPass, kLasts };

  // Without a path, there is no mark.
  explicit Damage(std::string mark = {}) : mark_(std::move(mark)) {}

  // Takes over what an earlier process has found.
  void read_mark() {
    if (!exists(mark_)) return;
    std::string cause(kCauseBytesMax, ' ');
    cause.resize(File(mark_, O_RDONLY).read(0, std::as_writable_bytes(std::span(cause))));
    note(cause.substr(0, cause.find('\n')) + ", as " + mark_ + " says", Kind::kMayPass);
  }

  void note(const std::string& cause, Kind kind) {
    const std::lock_guard lock(mutex_);
    if (is_found_ || is_retired_) return;
    status_ = absl::DataLossError(cause);
    is_found_ = true;
    if (kind == Kind::kLasts && !mark_.empty()) write_mark(cause + "\n");
  }

  // Another database takes the place of this one, so nothing that is found later concerns the node.
  void retire() {
    const std::lock_guard lock(mutex_);
    is_retired_ = true;
  }

  [[nodiscard]] absl::Status status() const { return is_found_ ? status_ : absl::OkStatus(); }

 private:
  static constexpr std::size_t kCauseBytesMax = 1000;

  void write_mark(const std::string& text) const {
    try {
      const File file(mark_, O_WRONLY | O_CREAT | O_TRUNC);
      file.write(0, std::as_bytes(std::span(text)));
      file.sync();
      sync_path(parent_of(mark_));
    } catch (const Failure&) {
      return;  // This process knows, and the next one will meet the damage again.
    }
  }

  const std::string mark_;
  std::mutex mutex_;
  std::atomic<bool> is_found_ = false;
  absl::Status status_;  // It never changes once `is_found_` is set.
  bool is_retired_ = false;
};

// Notices that a file which the process has open is no longer the one with its name.
class OpenedFile {
 public:
  explicit OpenedFile(std::string path) : path_(std::move(path)) {
    if (::stat(path_.c_str(), &known_) != 0) fail_on_file("look for", path_);
  }

  // Any thread.
  void check(Damage& damage) const {
    struct stat now = {};
    if (::stat(path_.c_str(), &now) != 0) {
      if (errno == ENOENT || errno == ENOTDIR)
        damage.note(path_ + " is gone", Damage::Kind::kLasts);
    } else if (now.st_ino != known_.st_ino || now.st_dev != known_.st_dev) {
      damage.note("another file has replaced " + path_, Damage::Kind::kLasts);
    }
  }

 private:
  std::string path_;
  struct stat known_ = {};
};

}  // namespace synod::database
