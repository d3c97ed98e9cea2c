#include "host/watch/lane_watch.hpp"

#include <sys/syscall.h>

#include <fstream>
#include <string>

namespace synod::watch {

void LaneWatch::look_at(WatchedNode& node, absl::FunctionRef<void(const Stay&)> each) {
  for (std::size_t lane = 0; lane < Whereabouts::kLanes; ++lane) {
    std::uint32_t thread = node.threads[lane];
    if ((thread & WatchedNode::kSeen) != 0) {
      each({thread & ~WatchedNode::kSeen, lane, node.whereabouts.load()->places[lane],
            ++looks_[lane], since_[lane]});
    } else if (thread != 0) {
      node.threads[lane].compare_exchange_strong(thread, thread | WatchedNode::kSeen);
      looks_[lane] = 0;
      since_[lane] = std::chrono::system_clock::now();
    }
  }
}

// Futures, mutexes and condition variables wait in a futex. Sleeps and I/O do not.
StallCause cause_of(std::uint32_t thread, bool has_called) {
  std::string call;  // "running", or the number of the system call that the thread is in.
  std::ifstream("/proc/self/task/" + std::to_string(thread) + "/syscall") >> call;
  if (call.empty()) return StallCause::kUnknown;
  if (call == "running" || call == "-1") return StallCause::kComputes;
  return has_called && call == std::to_string(SYS_futex) ? StallCause::kOwnCall
                                                         : StallCause::kBlocked;
}

}  // namespace synod::watch
