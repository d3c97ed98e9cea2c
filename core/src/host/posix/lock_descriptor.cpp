#include "host/posix/lock_descriptor.hpp"

#include <pthread.h>
#include <sys/file.h>
#include <unistd.h>

#include <atomic>
#include <cstdint>
#include <mutex>
#include <set>
#include <utility>

namespace synod::posix {
namespace {

struct OpenLocks {
  std::mutex mutex;  // Held during a fork.
  std::set<int*> numbers;
  std::atomic<std::uint64_t> forks = 0;
};

OpenLocks& open_locks();

void before_fork() { open_locks().mutex.lock(); }

void after_fork_in_parent() {
  ++open_locks().forks;
  open_locks().mutex.unlock();
}

void after_fork_in_child() {
  for (int* const number : open_locks().numbers) {
    if (*number >= 0) ::close(std::exchange(*number, -1));
  }
  open_locks().mutex.unlock();
}

// It is never destroyed, because a node may outlive main().
OpenLocks& open_locks() {
  static OpenLocks* const locks = [] {
    (void)::pthread_atfork(before_fork, after_fork_in_parent, after_fork_in_child);
    return new OpenLocks;
  }();
  return *locks;
}

}  // namespace

// Opening may block for long, and no fork may wait for it. A child that was forked meanwhile may
// have a copy, so that descriptor is given up.
LockDescriptor::LockDescriptor(absl::FunctionRef<int()> open) {
  OpenLocks& locks = open_locks();
  for (bool has_forked = true; has_forked;) {
    number_.reset();
    const std::uint64_t forks = locks.forks;
    const int opened = open();
    if (opened < 0) return;
    number_.reset(new int(opened));
    const std::lock_guard guard(locks.mutex);
    locks.numbers.insert(number_.get());
    has_forked = locks.forks != forks;
  }
}

void LockDescriptor::Close::operator()(int* number) const {
  const std::unique_ptr<int> owned(number);
  if (*number >= 0) (void)::flock(*number, LOCK_UN);
  {
    const std::lock_guard guard(open_locks().mutex);
    open_locks().numbers.erase(number);
  }
  if (*number >= 0) ::close(*number);
}

}  // namespace synod::posix
