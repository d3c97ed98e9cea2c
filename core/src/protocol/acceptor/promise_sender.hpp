// Sends this node's promise to a candidate, a few pages at a time and no faster than the link.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include <synod/message.hpp>

#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

class PromiseSender {
 public:
  // A Prepare is answered by one group of so many pages, from the page that it asks for.
  static constexpr std::uint32_t kPagesAtOnce = 4;

  PromiseSender(Shared& shared, Peers& peers) : shared_(shared), peers_(peers) {}

  struct Request {
    CoordNum coord;
    std::uint32_t page = 0;
    bool is_repeated = false;  // The node had promised this number before.
  };
  // `pages` is the whole promise. Returns false if the pages must wait for the candidate's next
  // echo (Peers::is_drained).
  [[nodiscard]] bool send(const Request& request, std::vector<Promise> pages);

  // A large promise is on its way.
  void is_leaving();
  // How long the node does not campaign after it has sent so many large pages.
  [[nodiscard]] Duration pause_for(int crossings) const;
  void end_pause_by(Timestamp latest) {
    busy_until_ = std::min(busy_until_, latest);
    leaving_until_ = std::min(leaving_until_, latest);
  }

  // The candidate may still be fetching the promise: a higher number would make it begin anew.
  [[nodiscard]] bool is_busy() const { return shared_.now < free_at(); }
  [[nodiscard]] Timestamp deadline() const { return is_busy() ? free_at() : Timestamp::max(); }

 private:
  [[nodiscard]] Timestamp free_at() const { return std::max(busy_until_, leaving_until_); }
  void stay_busy(const Request& request, Duration pause);

  Shared& shared_;
  Peers& peers_;
  Timestamp series_until_;  // Until then, a campaign with a long promise continues a series.
  bool pauses_ = true;      // For the current campaign.
  Timestamp busy_until_;
  Timestamp leaving_until_;       // The same, by the reports of the communicator.
  std::uint32_t pages_sent_ = 0;  // Of the current promise; counted only if it is large.

  SYNOD_RECORDED(series_until_, pauses_, busy_until_, leaving_until_, pages_sent_);
};

}  // namespace synod::protocol
