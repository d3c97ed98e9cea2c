// Frames that do not fit into a datagram. The sender sends a first burst of parts, and the receiver
// asks for each further one. So a large frame does not overflow the receiver's socket, and a lost
// part does not cost the whole frame. Neither class does I/O or reads a clock.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "host/multicast_datagram.hpp"

namespace synod::multicast_detail {

inline constexpr std::size_t kBurstPartsMax = 64;
// Linux gives a socket about 200 KB, unless the administrator allows more.
inline constexpr std::size_t kBurstBytesMax = 128u << 10;

// The sender's side. It keeps the latest frames, up to `bytes_max`, for requests.
class Splitter {
 public:
  Splitter(std::size_t part_bytes, std::uint64_t bytes_max, std::uint64_t first_frame)
      : part_bytes_(part_bytes), bytes_max_(bytes_max), next_frame_(first_frame) {}

  // The first burst.
  [[nodiscard]] std::vector<Part> split(const Payload& frame, Timestamp now);
  // A burst of the wanted parts; none if the frame is no longer kept.
  [[nodiscard]] std::vector<Part> answer(const Want& want, Timestamp now);
  // Drops the frames for which no receiver has lately asked.
  void forget_old(Timestamp now);

 private:
  static constexpr Duration kKeptFor = std::chrono::seconds(2);

  struct Kept {
    std::uint64_t number = 0;
    Payload frame;
    Timestamp used_at;
  };

  [[nodiscard]] std::vector<Part> burst(const Kept& kept,
                                        const std::vector<std::uint32_t>& indexes) const;

  std::size_t part_bytes_;
  std::uint64_t bytes_max_;
  std::uint64_t next_frame_;
  std::deque<Kept> kept_;    // Oldest first.
  std::uint64_t bytes_ = 0;  // Of those.
};

// The receiver's side. It holds at most `bytes_max` in unfinished frames. Beyond that it drops the
// frame that has made no progress for longest.
class Joiner {
 public:
  // A lost part is asked for again after this time, and the frame is given up after so many
  // attempts.
  static constexpr Duration kPatience = std::chrono::milliseconds(20);
  static constexpr int kAttemptsMax = 25;

  struct Request {
    NodeId to;
    Want want;
  };

  Joiner(std::uint64_t frame_bytes_max, std::uint64_t bytes_max)
      : frame_bytes_max_(frame_bytes_max), bytes_max_(bytes_max) {}

  // Returns the frame if this part completes it. With `may_ask`, the joiner asks for missing parts.
  [[nodiscard]] std::optional<Payload> add(NodeId from, const Part& part, bool may_ask,
                                           Timestamp now);
  // The requests that are due.
  [[nodiscard]] std::vector<Request> take_requests(Timestamp now);
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  // How many frames were longer than frame_bytes_max.
  [[nodiscard]] std::uint64_t refused() const { return refused_; }

 private:
  static constexpr std::size_t kFramesMax = 256;
  static constexpr std::uint64_t kPartOverhead = 128;  // About what it costs to keep one.

  using Key = std::pair<NodeId, std::uint64_t>;
  struct Unfinished {
    std::uint32_t count = 0;
    bool may_ask = false;
    std::map<std::uint32_t, Payload> parts = {};
    std::uint64_t bytes = 0;
    std::uint32_t first_missing = 0;
    Timestamp grew_at = {};
    Timestamp ask_at = {};
    int attempts = 0;  // Since it last grew.
  };
  using Frames = std::map<Key, Unfinished>;

  [[nodiscard]] static Want missing_of(std::uint64_t frame, const Unfinished& unfinished);
  [[nodiscard]] static Payload joined(const Unfinished& unfinished);
  Frames::iterator end(Frames::iterator frame);
  void make_room();

  std::uint64_t frame_bytes_max_;
  std::uint64_t bytes_max_;
  Frames frames_;
  std::deque<Key> ended_;  // The latest ones: a late part must not begin such a frame again.
  std::uint64_t bytes_ = 0;
  std::uint64_t refused_ = 0;
};

}  // namespace synod::multicast_detail
