#include "host/watch/watched_threads.hpp"

#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <map>
#include <mutex>
#include <string>

namespace synod::watch {
namespace {

constexpr std::size_t kSignalStackBytes = 256u << 10;  // The program's own handler may use it too.

struct ThreadList {
  struct Row {
    Whereabouts* whereabouts;
    pid_t id;
    std::uint64_t looks = 0;
    std::chrono::system_clock::time_point since = {};
  };

  std::mutex mutex;
  std::map<const Whereabouts*, Row> rows;
};

// Never destroyed: threads may end after the static objects.
ThreadList& thread_list() {
  static auto* const list = new ThreadList();
  return *list;
}

// Lives as long as its thread.
class Enlistment {
 public:
  Enlistment() {
    provide_stack();
    const std::lock_guard lock(thread_list().mutex);
    thread_list().rows.emplace(&t_whereabouts, ThreadList::Row{&t_whereabouts, ::gettid()});
  }
  ~Enlistment() {
    withdraw_stack();
    const std::lock_guard lock(thread_list().mutex);
    thread_list().rows.erase(&t_whereabouts);
  }
  Enlistment(const Enlistment&) = delete;
  Enlistment& operator=(const Enlistment&) = delete;

 private:
  void provide_stack() {
    stack_t stack = {};
    if (::sigaltstack(nullptr, &stack) != 0 || (stack.ss_flags & SS_DISABLE) == 0) return;
    stack_ = ::mmap(nullptr, kSignalStackBytes, PROT_READ | PROT_WRITE,
                    MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
    if (stack_ == MAP_FAILED) return;
    stack.ss_sp = stack_;
    stack.ss_size = kSignalStackBytes;
    stack.ss_flags = 0;
    ::sigaltstack(&stack, nullptr);
  }
  void withdraw_stack() const {
    stack_t stack = {};
    if (stack_ == MAP_FAILED || ::sigaltstack(nullptr, &stack) != 0) return;
    stack.ss_flags = SS_DISABLE;
    // That fails if a handler on this stack has called exit().
    const bool is_in_use = stack.ss_sp == stack_ && ::sigaltstack(&stack, nullptr) != 0;
    if (!is_in_use) ::munmap(stack_, kSignalStackBytes);
  }

  void* stack_ = MAP_FAILED;
};

// "running", or the number of the system call that the thread is in. Empty if that is unknown.
std::string system_call_of(const Whereabouts* thread) {
  std::unique_lock lock(thread_list().mutex);
  const auto row = thread_list().rows.find(thread);
  if (row == thread_list().rows.end()) return {};
  const std::string path = "/proc/self/task/" + std::to_string(row->second.id) + "/syscall";
  lock.unlock();
  std::string call;
  std::ifstream(path) >> call;
  return call;
}

}  // namespace

void enlist_this_thread() {
  thread_local const Enlistment enlistment;
  t_whereabouts.is_known = true;
}

void look_at_threads(absl::FunctionRef<void(const Stay&)> each) {
  const std::lock_guard lock(thread_list().mutex);
  for (auto& [thread, row] : thread_list().rows) {
    WatchedNode* const node = row.whereabouts->node.load(std::memory_order_relaxed);
    const std::uint64_t place = row.whereabouts->place.fetch_or(Whereabouts::kSeen);
    if (node != nullptr && (place & Whereabouts::kSeen) != 0) {
      each({thread, node, place, ++row.looks, row.since});
    } else {
      row.looks = 0;
      row.since = std::chrono::system_clock::now();
    }
  }
}

// Futures, mutexes and condition variables wait in a futex. Sleeps and I/O do not.
StallCause cause_of(const Whereabouts* thread, bool has_called) {
  const std::string call = system_call_of(thread);
  if (call.empty()) return StallCause::kUnknown;
  if (call == "running" || call == "-1") return StallCause::kComputes;
  return has_called && call == std::to_string(SYS_futex) ? StallCause::kOwnCall
                                                         : StallCause::kBlocked;
}

}  // namespace synod::watch
