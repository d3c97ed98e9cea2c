// A thread for work that may block for long, and that nobody waits for.
#pragma once

#include <memory>
#include <thread>

#include <absl/functional/any_invocable.h>

namespace synod::posix {

// Runs jobs in order. Its thread begins with the first job.
class SideThread {
 public:
  // Runs on the side thread, and only while this object exists. It must not block.
  using Report = absl::AnyInvocable<void()>;
  // May outlive this object, so it must own all that it uses.
  using Job = absl::AnyInvocable<Report()>;

  SideThread();
  // Does not wait for a job that runs, and drops the others.
  ~SideThread();
  SideThread(const SideThread&) = delete;
  SideThread& operator=(const SideThread&) = delete;

  // False if the system has no thread to spare.
  [[nodiscard]] bool add(Job job);

 private:
  struct Shared;
  static void run(const std::shared_ptr<Shared>& shared);

  std::shared_ptr<Shared> shared_;
  std::thread thread_;
};

}  // namespace synod::posix
