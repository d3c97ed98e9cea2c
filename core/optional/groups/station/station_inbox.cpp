#include "groups/station/station_inbox.hpp"

#include <exception>

#include "base/thread_blocks.hpp"
#include "base/thread_buffers.hpp"

namespace synod::groups {

// It posts under the lock, so that no thread can join calls that are not posted yet.
void StationInbox::put(Work work) {
  std::shared_ptr<Calls> calls;  // If the post is dropped, this frees them outside the lock.
  const std::lock_guard lock(mutex_);
  calls = waiting_.lock();
  if (calls == nullptr) {
    calls = std::allocate_shared<Calls>(BlockAllocator<Calls>());
    calls->all = take_buffer<Work>();
    calls->all.reserve(last_count_);
    waiting_ = calls;
    calls->inbox = shared_from_this();
    post_([calls] { calls->inbox->run(calls->all); });
  }
  calls->all.push_back(std::move(work));
}

void StationInbox::run(std::vector<Work>& calls) {
  {
    const std::lock_guard lock(mutex_);
    waiting_.reset();
    last_count_ = calls.size();
  }
  for (Work& call : calls) run_one(call);
  give_buffer(calls);
  after_calls_();
}

// An exception leaves by a post of its own. Otherwise the later calls, which are of other groups,
// would never run.
void StationInbox::run_one(Work& work) const {
  try {
    std::exchange(work, nullptr)();
  } catch (...) {
    post_([thrown = std::current_exception()] { std::rethrow_exception(thrown); });
  }
}

}  // namespace synod::groups
