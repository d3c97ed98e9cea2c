// Lets the writes of many clients share one sync. Clients that get their replies together soon
// write again, but the first of them would start a sync alone. So a write waits until as many have
// come as were lately under way, but no longer than `patience`. A single client waits at most once.
//
// Half of them go ahead if they are worth a sync of their own. The node then works on one half
// while the disks write the other.
#pragma once

#include <vector>

#include <absl/functional/any_invocable.h>
#include <asio/steady_timer.hpp>
#include <synod/types.hpp>

namespace store {

class GroupCommit {
 public:
  GroupCommit(const asio::any_io_executor& executor, synod::Duration patience)
      : timer_(executor), patience_(patience) {}

  // Calls `begin` now or soon. Call on_ended() when that write of `bytes` has ended.
  void add(absl::AnyInvocable<void()> begin, std::size_t bytes) {
    waiting_.push_back(std::move(begin));
    waiting_bytes_ += bytes;
    expected_ = std::max(expected_, ++under_way_);
    const std::size_t enough = waiting_bytes_ >= kWorthASyncBytes ? (expected_ + 1) / 2 : expected_;
    if (waiting_.size() >= enough || patience_ == synod::Duration::zero()) return release();
    if (waiting_.size() > 1) return;
    timer_.expires_after(patience_);
    timer_.async_wait([this](const asio::error_code& cancelled) {
      if (cancelled) return;
      expected_ = under_way_;
      release();
    });
  }
  void on_ended() { --under_way_; }

 private:
  static constexpr std::size_t kWorthASyncBytes = 64u << 10;

  void release() {
    timer_.cancel();
    waiting_bytes_ = 0;
    for (auto& begin : std::exchange(waiting_, {})) begin();
  }

  asio::steady_timer timer_;
  synod::Duration patience_;
  std::vector<absl::AnyInvocable<void()>> waiting_;
  std::size_t waiting_bytes_ = 0;
  std::size_t under_way_ = 0;  // With those that wait.
  std::size_t expected_ = 0;
};

}  // namespace store
