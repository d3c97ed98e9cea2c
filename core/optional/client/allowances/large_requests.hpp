// Lets a port read a few large requests at a time, so that incomplete ones need limited memory.
#pragma once

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "client/port_protocol.hpp"

namespace synod::client_detail {

// While a request waits for its turn, it closes the oldest connection that is late with its own.
class LargeRequests final : public std::enable_shared_from_this<LargeRequests> {
 public:
  LargeRequests(Strand strand, const ClientPortOptions& options)
      : strand_(std::move(strand)),
        at_once_(std::max<std::size_t>(options.large_requests_max, 1)),
        timeout_(options.large_request_timeout) {}

  // Returns whether the connection may read now. If not, it wakes the link when it may.
  [[nodiscard]] bool begin(Seat& seat) {
    if (!std::ranges::contains(senders_, &seat, &Sender::seat)) {
      senders_.push_back({&seat});
      admit();
    }
    return std::ranges::find(senders_, &seat, &Sender::seat)->read_since.has_value();
  }
  // Call it before the seat is destroyed.
  void end(Seat& seat) {
    if (std::erase_if(senders_, [&seat](const Sender& each) { return each.seat == &seat; }) > 0)
      admit();
  }
  void close() {
    senders_.clear();
    if (patience_.has_value()) patience_->cancel();
  }

 private:
  struct Sender {
    Seat* seat = nullptr;
    std::optional<Timer::time_point> read_since = std::nullopt;  // Empty until its turn.
  };

  void admit() {
    for (Sender& each : std::span(senders_).first(std::min(at_once_, senders_.size()))) {
      if (each.read_since.has_value()) continue;
      each.read_since = Timer::clock_type::now();
      each.seat->client_link().wake();
    }
    if (!patience_.has_value())
      patience_.emplace(strand_);  // A constructor must need no descriptor.
    if (senders_.size() <= at_once_) return (void)patience_->cancel();
    patience_->expires_at(*senders_.front().read_since + timeout_);
    patience_->async_wait([self = shared_from_this()](const asio::error_code& error) {
      // A handler that was already due also runs after the timer was set anew.
      const bool is_due = !error && self->patience_->expiry() <= Timer::clock_type::now();
      if (is_due && self->senders_.size() > self->at_once_) self->senders_.front().seat->leave();
    });
  }

  const Strand strand_;
  const std::size_t at_once_;
  const Duration timeout_;
  std::vector<Sender> senders_;  // The oldest first.
  std::optional<Timer> patience_;
};

}  // namespace synod::client_detail
