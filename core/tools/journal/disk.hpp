// Lets a command use a directory. Completions run on the caller's thread.
#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include <absl/functional/any_invocable.h>

#include <synod/posix_file_system.hpp>

class Disk {
 public:
  explicit Disk(const std::string& directory)
      : files_(directory, [this](absl::AnyInvocable<void()> work) { post(std::move(work)); }) {}

  [[nodiscard]] synod::FileSystem& files() { return files_; }
  // Calls `begin` with a completion, and returns the result that the completion receives.
  template <class Result, class Begin>
  Result wait(Begin begin) {
    std::optional<Result> result;
    begin([&result](Result given) { result = std::move(given); });
    while (!result.has_value()) {
      std::unique_lock guard(mutex_);
      wake_.wait(guard, [this] { return !work_.empty(); });
      auto work = std::move(work_.front());
      work_.pop_front();
      guard.unlock();
      work();
    }
    return *std::move(result);
  }

  // The work runs during a wait().
  void post(absl::AnyInvocable<void()> work) {
    {
      const std::lock_guard guard(mutex_);
      work_.push_back(std::move(work));
    }
    wake_.notify_one();
  }

 private:
  std::mutex mutex_;
  std::condition_variable wake_;
  std::deque<absl::AnyInvocable<void()>> work_;
  synod::PosixFileSystem files_;  // Last, so that its thread ends first.
};
