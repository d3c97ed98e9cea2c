#include "host/tcp/tcp_send_queue.hpp"

#include <synod/detail/check.hpp>

#include <algorithm>
#include <utility>

namespace synod::tcp_detail {

namespace {

constexpr std::size_t kWholePartBytes = kPartHeadBytes + kPartBytes;

}  // namespace

// Collects ranges of bytes until it is full.
class TcpSendQueue::Gathering {
 public:
  Gathering(const TcpSendQueue& queue, std::span<iovec> parts, std::size_t bytes_wanted)
      : queue_(queue), parts_(parts), bytes_wanted_(bytes_wanted) {}

  // Adds the lane's bytes after the first `skip`.
  void add(const Lane& lane, std::size_t skip) {
    for (const Item* item = lane.items.begin(); item != lane.items.end() && !is_full(); ++item) {
      add(*item, std::exchange(skip, 0), queue_.wire_size(*item));
    }
  }

  // Requires: `to` is the end of a part, or of the item.
  void add(const Item& item, std::size_t from, std::size_t to) {
    static const PartHead kWholeHead = encode_part_head(kPartBytes);
    if (!queue_.is_cut(item)) return add(*item.frame, from, item.frame->size());
    for (std::size_t part = from / kWholePartBytes; from < to && !is_full(); ++part) {
      const std::size_t start = part * kPartBytes;
      const std::size_t size = std::min(item.frame->size() - start, kPartBytes);
      const std::size_t skip = from % kWholePartBytes;
      add(size < kPartBytes ? item.last_head : kWholeHead, skip);
      add(*item.frame, start + skip - std::min(skip, kPartHeadBytes), start + size);
      from += kWholePartBytes - skip;
    }
  }

  [[nodiscard]] Gathered gathered() const { return gathered_; }

 private:
  [[nodiscard]] bool is_full() const {
    return gathered_.parts == parts_.size() || gathered_.bytes >= bytes_wanted_;
  }

  void add(const wire::GatheredFrame& frame, std::size_t from, std::size_t to) {
    while (from < to && !is_full()) {
      const std::span<const std::byte> piece = frame.piece_at(from);
      add(piece.first(std::min(piece.size(), to - from)), 0);
      from += piece.size();
    }
  }

  void add(std::span<const std::byte> bytes, std::size_t skip) {
    if (is_full() || skip >= bytes.size()) return;
    // iovec needs a non-const pointer, but the stream only reads.
    parts_[gathered_.parts++] = {const_cast<std::byte*>(bytes.data()) + skip, bytes.size() - skip};
    gathered_.bytes += bytes.size() - skip;
  }

  const TcpSendQueue& queue_;
  std::span<iovec> parts_;
  std::size_t bytes_wanted_;
  Gathered gathered_;
};

std::size_t TcpSendQueue::push(Frame frame, FrameLabel label) {
  const std::size_t size = frame->size();
  const bool passes =
      in_parts_ && label.is_urgent && size <= kBacklogBytes && bytes_ > kBacklogBytes;
  bytes_ += size;
  if (passes || bytes_ <= kBacklogBytes) label.cargo.reset();
  if (label.cargo.has_value()) ++cargoes_;
  const PartHead last_head = size > kPartBytes ? encode_part_head(size % kPartBytes) : PartHead();
  (passes ? urgent_ : ordered_).items.push_back({std::move(frame), label, last_head});
  return trim(bytes_max_);
}

std::size_t TcpSendQueue::trim(std::uint64_t bytes_max) {
  std::size_t dropped = 0;
  while ((bytes_ > bytes_max || size() > frames_max_) &&
         (drop_oldest(ordered_) || drop_oldest(urgent_))) {
    ++dropped;
  }
  return dropped;
}

bool TcpSendQueue::drop_oldest(Lane& lane) {
  const std::size_t kept = lane.written > 0 ? 1 : 0;
  if (lane.items.size() <= kept + 1) return false;
  erase(lane, kept);
  return true;
}

void TcpSendQueue::erase(Lane& lane, std::size_t place) {
  const Item& item = lane.items[place];
  bytes_ -= item.frame->size();
  if (item.label.cargo.has_value()) --cargoes_;
  place == 0 ? lane.items.pop_front() : lane.items.erase(place);
}

bool TcpSendQueue::is_cut(const Item& item) const {
  return in_parts_ && item.frame->size() > kPartBytes;
}

std::size_t TcpSendQueue::wire_size(const Item& item) const {
  const std::size_t size = item.frame->size();
  return is_cut(item) ? size + kPartHeadBytes * ((size + kPartBytes - 1) / kPartBytes) : size;
}

std::size_t TcpSendQueue::rest_of_part() const {
  if (ordered_.written == 0) return 0;
  const Item& item = ordered_.items.front();
  const std::size_t rest = wire_size(item) - ordered_.written;
  if (!is_cut(item)) return rest;
  return std::min(rest, (kWholePartBytes - ordered_.written % kWholePartBytes) % kWholePartBytes);
}

TcpSendQueue::Gathered TcpSendQueue::gather(std::span<iovec> parts,
                                            std::size_t bytes_wanted) const {
  Gathering gathering(*this, parts, bytes_wanted);
  const std::size_t part_end = ordered_.written + rest_of_part();
  if (part_end > ordered_.written)
    gathering.add(ordered_.items.front(), ordered_.written, part_end);
  gathering.add(urgent_, urgent_.written);
  gathering.add(ordered_, part_end);
  return gathering.gathered();
}

// In the order of gather().
std::size_t TcpSendQueue::written(std::size_t bytes) {
  bytes_written_ += bytes;
  std::size_t of_part = std::min(bytes, rest_of_part());
  bytes -= of_part;
  std::size_t completed = advance(ordered_, of_part);
  completed += advance(urgent_, bytes);
  completed += advance(ordered_, bytes);
  SYNOD_CHECK(bytes == 0, "no more is written than was gathered");
  return completed;
}

std::size_t TcpSendQueue::advance(Lane& lane, std::size_t& bytes) {
  std::size_t completed = 0;
  while (bytes > 0 && !lane.items.empty()) {
    const std::size_t rest = wire_size(lane.items.front()) - lane.written;
    if (bytes < rest) {
      lane.written += std::exchange(bytes, 0);
      break;
    }
    bytes -= rest;
    lane.written = 0;
    erase(lane, 0);
    ++completed;
  }
  return completed;
}

void TcpSendQueue::start_anew(bool in_parts) {
  in_parts_ = in_parts;
  ordered_.written = 0;
  urgent_.written = 0;
}

void TcpSendQueue::clear() {
  ordered_ = {};
  urgent_ = {};
  bytes_ = 0;
  cargoes_ = 0;
}

std::vector<Transit> TcpSendQueue::transits(NodeId node) const {
  std::vector<Transit> transits;
  for (const Item& item : ordered_.items) {
    const std::optional<Cargo>& cargo = item.label.cargo;
    if (!cargo.has_value() || std::ranges::contains(transits, *cargo, &Transit::cargo)) continue;
    transits.push_back({.node = node, .cargo = *cargo, .round = item.label.round});
  }
  return transits;
}

}  // namespace synod::tcp_detail
