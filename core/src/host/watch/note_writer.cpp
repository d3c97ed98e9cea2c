#include "host/watch/note_writer.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <system_error>
#include <utility>

#include <synod/log.hpp>

#include "host/posix/start_thread.hpp"

namespace synod::watch {

// Another thread may end the process at any moment, so the file must never be empty in between. A
// reader ignores what follows the note's line.
int write_note(const char* path, std::string_view content) {
  const int file = ::open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0) return errno;
  const int error = ::write(file, content.data(), content.size()) < 0 ? errno : 0;
  if (error == 0) (void)!::ftruncate(file, static_cast<off_t>(content.size()));
  ::close(file);
  return error;
}

void NoteWriter::put(std::string content) {
  const std::lock_guard lock(mutex_);
  wanted_ = std::move(content);
  if (is_working_) return;
  auto thread = posix::start_thread([self = shared_from_this()] { self->work(); });
  if (!thread.ok()) return set_result(std::string(thread.status().message()));
  is_working_ = true;
  thread->detach();
}

absl::Status NoteWriter::settle() {
  constexpr std::chrono::seconds kPatience(3);
  std::unique_lock lock(mutex_);
  if (has_ended_.wait_for(lock, kPatience, [this] { return !is_working_; })) return result_;
  return absl::UnavailableError("cannot write " + path_ + ": the disk does not answer");
}

void NoteWriter::work() {
  std::unique_lock lock(mutex_);
  while (const std::optional<std::string> content = std::exchange(wanted_, std::nullopt)) {
    lock.unlock();
    if (content->empty()) ::unlink(path_.c_str());
    const int error = content->empty() ? 0 : write_note(path_.c_str(), *content);
    lock.lock();
    set_result(error != 0 ? std::generic_category().message(error) : "");
  }
  is_working_ = false;
  has_ended_.notify_all();
}

void NoteWriter::set_result(const std::string& failure) {
  const std::string text = "cannot write " + path_ + ": " + failure;
  result_ = failure.empty() ? absl::OkStatus() : absl::UnavailableError(text);
  if (result_.ok()) return;
  write_log({.level = LogLevel::kWarning,
             .source = "synod",
             .text = text + ". So the next start may hang in the same entry"});
}

}  // namespace synod::watch
