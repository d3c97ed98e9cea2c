#include "host/posix/errand.hpp"

#include <unistd.h>

#include <future>
#include <mutex>
#include <utility>

#include "base/per_process.hpp"

namespace synod::posix {
namespace {

// All errands between two waits share one promise. Its future becomes ready when the last of them
// drops the promise.
struct RecentErrands {
  std::mutex mutex;
  std::shared_ptr<std::promise<void>> promise;
};

}  // namespace

Errand begin_errand() {
  auto& recent = per_process<RecentErrands>(::getpid());
  const std::lock_guard lock(recent.mutex);
  if (recent.promise == nullptr) recent.promise = std::make_shared<std::promise<void>>();
  return recent.promise;
}

bool await_errands(std::chrono::milliseconds patience) {
  auto& recent = per_process<RecentErrands>(::getpid());
  std::unique_lock lock(recent.mutex);
  if (recent.promise == nullptr) return true;
  const std::future<void> ended = std::exchange(recent.promise, nullptr)->get_future();
  lock.unlock();
  return ended.wait_for(patience) == std::future_status::ready;
}

}  // namespace synod::posix
