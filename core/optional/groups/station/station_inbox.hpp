// The calls of all groups on their way to the strand of the shared journal.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>

namespace synod::groups {

// One post serves all calls that wait, and runs them in their order. None runs later than if it had
// been posted by itself. Make it with std::make_shared.
class StationInbox : public std::enable_shared_from_this<StationInbox> {
 public:
  using Work = absl::AnyInvocable<void()>;
  // Runs its work on the station's strand, never inside the call.
  using Post = std::function<void(Work)>;

  // `after_calls` follows the calls of each post, on the same strand.
  explicit StationInbox(
      Post post, std::function<void()> after_calls = [] {})
      : post_(std::move(post)), after_calls_(std::move(after_calls)) {}

  // On any thread.
  void put(Work work);

 private:
  // All that a post needs. With one pointer to it, the post allocates nothing.
  struct Calls {
    std::shared_ptr<StationInbox> inbox;
    std::vector<Work> all;
  };

  void run(std::vector<Work>& calls);
  void run_one(Work& work) const;

  const Post post_;
  const std::function<void()> after_calls_;
  std::mutex mutex_;  // Guards the next two, and the calls until they run.
  // Their post owns the calls, which own the station. So a context that ends frees them all.
  std::weak_ptr<Calls> waiting_;
  std::size_t last_count_ = 0;
};

}  // namespace synod::groups
