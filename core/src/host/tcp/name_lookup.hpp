// Asks the system for the addresses of a name.
#pragma once

#include <chrono>
#include <future>
#include <optional>
#include <vector>

#include <absl/status/statusor.h>
#include <asio/ip/tcp.hpp>

#include "host/tcp/tcp_address.hpp"

namespace synod::tcp_detail {

// At least one endpoint, or an error with the name and the system's reason.
using Endpoints = absl::StatusOr<std::vector<asio::ip::tcp::endpoint>>;

// Blocks for as long as the system's resolver does. Empty after an error.
[[nodiscard]] std::vector<asio::ip::tcp::endpoint> look_up(const HostAndPort& where,
                                                           asio::error_code& error);
// The error for a lookup that has not ended.
[[nodiscard]] absl::Status unanswered_lookup(const HostAndPort& where);

// One lookup. getaddrinfo() cannot be interrupted, so each has a thread of its own that nobody
// joins. That thread touches nothing but the answer, and may outlive the executor and its owner.
class NameLookup {
 public:
  explicit NameLookup(const HostAndPort& where);

  // Empty if there is no answer within `patience`. After an answer, do not call it again.
  [[nodiscard]] std::optional<Endpoints> take(Duration patience = Duration::zero());
  [[nodiscard]] std::chrono::steady_clock::duration age() const {
    return std::chrono::steady_clock::now() - began_;
  }

 private:
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  std::future<Endpoints> answer_;
};

}  // namespace synod::tcp_detail
