#include "host/database_threads.hpp"

#include <utility>

#include <asio/post.hpp>
#include <asio/steady_timer.hpp>

#include <synod/detail/bound_handler.hpp>

#include "host/posix/blocked_signals.hpp"

namespace synod {

void DatabaseThreads::run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
                          absl::AnyInvocable<void()> done) {
  absl::AnyInvocable<void()> work = [job = std::move(job), finish = keep(std::move(done)),
                                     strand = kept_at_work(strand_)]() mutable {
    std::exchange(job, nullptr)();
    post_to(strand, std::move(finish));
  };
  if (delay == Duration::zero()) return asio::post(pool(lane), std::move(work));
  auto timer = std::make_unique<asio::steady_timer>(pool(lane), delay);
  asio::steady_timer& waiting = *timer;
  waiting.async_wait([timer = std::move(timer), work = std::move(work)](
                         const asio::error_code& /*none*/) mutable { work(); });
}

void DatabaseThreads::answer(absl::AnyInvocable<void()> done) {
  post_to(strand_, keep(std::move(done)));
}

void DatabaseThreads::halt() {
  for (std::optional<asio::thread_pool>& each : pools_) each.reset();
  pending_.reset();
}

absl::AnyInvocable<void()> DatabaseThreads::keep(absl::AnyInvocable<void()> done) {
  pending_->emplace(++last_number_, std::move(done));
  return [weak = std::weak_ptr(pending_), number = last_number_] {
    if (const auto pending = weak.lock()) pending->extract(number).mapped()();
  };
}

asio::thread_pool& DatabaseThreads::pool(Lane lane) {
  std::optional<asio::thread_pool>& pool = pools_.at(static_cast<std::size_t>(lane));
  if (pool.has_value()) return *pool;
  const posix::BlockedSignals blocked;
  return pool.emplace(lane == Lane::kRead ? readers_ : 1);
}

}  // namespace synod
