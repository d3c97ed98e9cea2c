#include <synod/groups/detail/spare_threads.hpp>

#include <algorithm>
#include <chrono>
#include <utility>

#include <asio/post.hpp>

#include "host/posix/start_thread.hpp"

namespace synod::groups {
namespace {

constexpr std::chrono::milliseconds kProbeEvery(100);
constexpr std::chrono::seconds kSpareIdlesFor(1);
constexpr std::uint32_t kSparesAtOnceMax = 64;

}  // namespace

SpareThreads::~SpareThreads() {
  if (!supervisor_.joinable()) return;
  {
    const std::lock_guard lock(mutex_);
    ends_ = true;
  }
  ending_.notify_one();
  supervisor_.join();
  for (Spare& spare : spares_) spare.thread.join();
}

absl::Status SpareThreads::start() {
  post_probe();
  absl::StatusOr<std::thread> started = posix::start_thread([this] { supervise(); });
  if (!started.ok()) return started.status();
  supervisor_ = *std::move(started);
  return absl::OkStatus();
}

void SpareThreads::post_probe() {
  asio::post(io_, [probe = probe_] { *probe = Probe::kHasRun; });
}

void SpareThreads::supervise() {
  std::uint32_t step = 1;
  std::unique_lock lock(mutex_);
  while (!ending_.wait_for(lock, kProbeEvery, [this] { return ends_; })) {
    spares_.remove_if([](Spare& spare) {
      const bool has_ended = spare.has_ended;
      if (has_ended) spare.thread.join();
      return has_ended;
    });
    const bool has_progressed = has_progressed_.exchange(false);
    const Probe probe = *probe_;
    if (probe == Probe::kFirst || io_.stopped()) continue;
    if (probe == Probe::kHasRun) {
      step = 1;
      *probe_ = Probe::kWaits;
      post_probe();
    } else if (!has_progressed) {
      add(std::exchange(step, std::min(2 * step, kSparesAtOnceMax)));
    }
  }
}

// If the system has no thread to give, the next look tries again.
void SpareThreads::add(std::uint32_t count) {
  for (; count > 0; --count) {
    Spare& spare = spares_.emplace_back();
    absl::StatusOr<std::thread> started = posix::start_thread([this, &spare] { work(spare); });
    if (!started.ok()) return spares_.pop_back();
    spare.thread = *std::move(started);
  }
}

void SpareThreads::work(Spare& spare) {
  while (io_.run_one_for(kSpareIdlesFor) > 0)
    has_progressed_.store(true, std::memory_order_relaxed);
  spare.has_ended = true;
}

}  // namespace synod::groups
