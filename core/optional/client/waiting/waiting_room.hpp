// A port's account of the queries that wait for a state.
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>

#include <synod/detail/client_service.hpp>

namespace synod::client_detail {

// Bounds the size of the WaitRequests of all connections, whatever nodes they are for.
class WaitingRoom {
 public:
  explicit WaitingRoom(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // The observer for a WaitRequest; null if there is no room. It holds `bytes` until it is
  // destroyed, on any thread. Its client has gone once `connection` has.
  [[nodiscard]] QueryObserverPtr admit(std::weak_ptr<const void> connection, std::size_t bytes);

 private:
  class Seat;

  std::size_t bytes_max_;
  std::shared_ptr<std::atomic<std::size_t>> bytes_ = std::make_shared<std::atomic<std::size_t>>(0);
};

}  // namespace synod::client_detail
