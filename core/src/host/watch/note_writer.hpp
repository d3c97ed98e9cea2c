// Writes a small file without blocking its caller.
#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include <absl/status/status.h>

namespace synod::watch {

// Replaces the file's content. Returns errno, or 0. Safe in a signal handler.
int write_note(const char* path, std::string_view content);

// The stall that is to be noted may be that of the disk. So a thread of its own, which ends when it
// has nothing to do, brings the file to the latest wanted content. Any thread may call this class.
class NoteWriter : public std::enable_shared_from_this<NoteWriter> {
 public:
  explicit NoteWriter(std::string path) : path_(std::move(path)) {}

  [[nodiscard]] const std::string& path() const { return path_; }
  // An empty `content` removes the file. A failure goes to the log of the process.
  void put(std::string content);
  // Waits a few seconds at most for the last put(), and returns its result.
  [[nodiscard]] absl::Status settle();

 private:
  void work();
  void set_result(const std::string& failure);

  const std::string path_;
  std::mutex mutex_;  // Guards the rest.
  std::condition_variable has_ended_;
  std::optional<std::string> wanted_;
  bool is_working_ = false;
  absl::Status result_;
};

}  // namespace synod::watch
