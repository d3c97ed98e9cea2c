#include <synod/detail/lifeline.hpp>

#include <algorithm>
#include <csignal>
#include <system_error>
#include <utility>

#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>

#include "host/watch/watchdog.hpp"

namespace synod {
namespace {

class WatchdogLifeline final : public Lifeline,
                               public std::enable_shared_from_this<WatchdogLifeline> {
 public:
  WatchdogLifeline(std::shared_ptr<watch::Watchdog> watchdog, std::chrono::seconds limit,
                   std::chrono::seconds limit_in_stall)
      : watchdog_(std::move(watchdog)),
        signals_(watchdog_->executor(), SIGINT, SIGTERM),
        timer_(watchdog_->executor()),
        limit_(limit),
        limit_in_stall_(std::min(limit, limit_in_stall)) {}

  void begin(const NodeCore& node, Hooks hooks) override {
    node_ = &node;
    hooks_ = std::move(hooks);
    watchdog_->run_and_wait([this] {
      signals_.async_wait(std::bind_front(&WatchdogLifeline::take_signal, shared_from_this()));
      look_after(watch::kLookEvery);
    });
  }

  void on_started(absl::FunctionRef<void()> then) override {
    watchdog_->run_and_wait([&] {
      phase_ = std::max(phase_, Phase::kServing);
      then();
    });
  }

  void on_stopping() override {
    watchdog_->run_and_wait([this] { begin_stopping(); });
  }

  void end() override {
    watchdog_->run_and_wait([this] {
      begin_stopping();
      phase_ = Phase::kEnded;
      timer_.cancel();
    });
  }

 private:
  enum class Phase : std::uint8_t { kStarting, kServing, kStopping, kEnded };

  void take_signal(const asio::error_code& cancelled, int /*signal*/) {
    if (cancelled || phase_ >= Phase::kStopping) return;
    begin_stopping();
    hooks_.on_signal();
  }

  void begin_stopping() {
    if (phase_ >= Phase::kStopping) return;
    phase_ = Phase::kStopping;
    signals_.cancel();
    signals_.clear();
    stopping_since_ = std::chrono::steady_clock::now();
    look_after(watch::kLookEvery);
  }

  void look_after(std::chrono::milliseconds wait) {
    timer_.expires_after(wait);
    timer_.async_wait([self = shared_from_this(), phase = phase_](const asio::error_code& error) {
      if (!error && self->phase_ == phase) self->look();
    });
  }

  void look() {
    if (phase_ == Phase::kStarting && node_->stall().has_value()) return hooks_.on_stalled_start();
    if (phase_ == Phase::kStopping) {
      const bool sees_a_stall = watchdog_->sees_a_stall();
      const std::chrono::seconds limit = sees_a_stall ? limit_in_stall_ : limit_;
      const auto taken = std::chrono::steady_clock::now() - stopping_since_;
      if (std::chrono::floor<std::chrono::seconds>(taken) >= limit)
        hooks_.on_late_shutdown(limit, sees_a_stall);
    }
    look_after(watch::kLookEvery);
  }

  std::shared_ptr<watch::Watchdog> watchdog_;  // First, because the next two need its context.
  asio::signal_set signals_;
  asio::steady_timer timer_;
  std::chrono::seconds limit_;
  std::chrono::seconds limit_in_stall_;
  std::chrono::steady_clock::time_point stopping_since_;
  const NodeCore* node_ = nullptr;
  Hooks hooks_;
  Phase phase_ = Phase::kStarting;
};

}  // namespace

absl::StatusOr<std::shared_ptr<Lifeline>> Lifeline::make(std::chrono::seconds limit,
                                                         std::chrono::seconds limit_in_stall) {
  absl::StatusOr<std::shared_ptr<watch::Watchdog>> watchdog = watch::Watchdog::shared_for_io();
  if (!watchdog.ok()) return watchdog.status();
  try {
    return std::make_shared<WatchdogLifeline>(*std::move(watchdog), limit, limit_in_stall);
  } catch (const std::system_error& thrown) {
    return absl::UnavailableError("cannot open the pipe for signals: " + thrown.code().message());
  }
}

}  // namespace synod
