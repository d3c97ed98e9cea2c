// Bounds what the busy links of a port take in before other handlers run.
#pragma once

#include <cstddef>
#include <memory>

#include <asio/post.hpp>

#include <synod/asio_runtime.hpp>

#include "host/shared/turn_shares.hpp"

namespace synod::client_detail {

// All links share it. With an allowance for each, a quiet client and the node's peers would wait
// for the rows of all busy clients.
class RowAllowance {
 public:
  static constexpr std::size_t kRequests = TurnShares::kOnDisk;

  void count_request() { ++taken_->requests; }
  // The first call begins the count, which ends once the handlers that wait now have run.
  [[nodiscard]] bool has_room(const Strand& strand) {
    if (!taken_->is_counting) {
      *taken_ = {.requests = 0, .is_counting = true};
      asio::post(strand, [taken = taken_] { taken->is_counting = false; });
    }
    return taken_->requests < kRequests;
  }

 private:
  struct Taken {
    std::size_t requests = 0;
    bool is_counting = false;
  };

  std::shared_ptr<Taken> taken_ = std::make_shared<Taken>();
};

}  // namespace synod::client_detail
