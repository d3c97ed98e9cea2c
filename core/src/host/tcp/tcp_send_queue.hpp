// The send queue for one peer: encoded frames, shared with the other receivers.
#pragma once

#include <synod/bytes.hpp>

#include "base/fifo.hpp"
#include "host/tcp/tcp_parts.hpp"
#include "wire/gathered_frame.hpp"

#include <sys/uio.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace synod::tcp_detail {

using Frame = std::shared_ptr<const wire::GatheredFrame>;

// What the queue must know of the message in a frame.
struct FrameLabel {
  bool is_urgent = false;
  std::optional<Cargo> cargo = std::nullopt;
  RoundNum round = {};  // As in Transit.
};

// Above either limit the queue drops its oldest frames, which matter least. It keeps the newest
// frame, and a partly written one, whose loss would break the stream.
//
// If the peer takes parts, large frames are cut, and small urgent frames pass a backlog at the end
// of the next part. All other frames keep their order.
class TcpSendQueue {
 public:
  TcpSendQueue(std::uint64_t bytes_max, std::uint32_t frames_max)
      : bytes_max_(bytes_max), frames_max_(frames_max) {}

  // Both return the number of dropped frames.
  std::size_t push(Frame frame, FrameLabel label = {});
  std::size_t trim(std::uint64_t bytes_max);

  struct Gathered {
    std::size_t parts = 0;
    std::size_t bytes = 0;
  };
  // Fills `parts` with the next bytes to write. It adds no part once it has `bytes_wanted`.
  [[nodiscard]] Gathered gather(std::span<iovec> parts, std::size_t bytes_wanted = SIZE_MAX) const;
  // Removes the written bytes. Returns the number of completed frames.
  std::size_t written(std::size_t bytes);
  // Whether the frame may be written at once: nothing waits, it lies in one piece, and it has no
  // parts and no transit.
  [[nodiscard]] bool lets_pass(const wire::GatheredFrame& frame) const {
    return empty() && frame.size() <= kBacklogBytes;
  }
  void count_passed(std::size_t bytes) { bytes_written_ += bytes; }
  // The next connection starts with a whole frame.
  void start_anew(bool in_parts = false);
  void clear();

  // What is large or waits behind a backlog, on its way to `node`: the first of each cargo.
  [[nodiscard]] std::vector<Transit> transits(NodeId node) const;
  [[nodiscard]] bool has_transits() const { return in_parts_ && cargoes_ > 0; }

  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] std::size_t size() const { return ordered_.items.size() + urgent_.items.size(); }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  [[nodiscard]] std::uint64_t bytes_written() const { return bytes_written_; }

 private:
  // Fewer bytes than this are not worth overtaking.
  static constexpr std::size_t kBacklogBytes = 16u << 10;
  static_assert(kBacklogBytes <= kPartBytes && kBacklogBytes <= kLoanBytesMin);

  struct Item {
    Frame frame;
    FrameLabel label;
    PartHead last_head;
  };
  struct Lane {
    Fifo<Item> items;
    std::size_t written = 0;  // Of the first item, with the heads of its parts.
  };
  class Gathering;

  [[nodiscard]] bool is_cut(const Item& item) const;
  [[nodiscard]] std::size_t wire_size(const Item& item) const;
  // What must follow the written bytes of the ordered lane before an urgent frame can.
  [[nodiscard]] std::size_t rest_of_part() const;
  // Takes up to `bytes` from the lane, and subtracts them. Returns the number of completed frames.
  std::size_t advance(Lane& lane, std::size_t& bytes);
  bool drop_oldest(Lane& lane);
  void erase(Lane& lane, std::size_t place);

  std::uint64_t bytes_max_;
  std::uint32_t frames_max_;
  bool in_parts_ = false;
  Lane ordered_;
  Lane urgent_;
  std::size_t cargoes_ = 0;  // Items whose label has one.
  std::uint64_t bytes_written_ = 0;
  std::uint64_t bytes_ = 0;  // Including what is written of the first frames.
};

}  // namespace synod::tcp_detail
