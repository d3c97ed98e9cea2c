// Frames that do not fit into a datagram. The sender sends a first burst of parts, and the receiver
// asks for each further burst. So large frames go no faster than the link and the receiver, and a
// lost part does not cost the whole frame. Neither class does I/O or reads a clock.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "host/multicast/multicast_datagram.hpp"

namespace synod::multicast_detail {

inline constexpr std::size_t kBurstPartsMax = 32;
// Linux gives a socket about 200 KB, unless the administrator allows more.
inline constexpr std::size_t kBurstBytesMax = 128u << 10;

// The sender's side. It keeps the latest frames, up to `bytes_max`, for requests.
class Splitter {
 public:
  Splitter(std::size_t part_bytes, std::uint64_t bytes_max, std::uint64_t first_frame)
      : part_bytes_(part_bytes), bytes_max_(bytes_max), next_frame_(first_frame) {}

  // The first burst. It has only one part if the sender has just sent many.
  [[nodiscard]] std::vector<Part> split(const Payload& frame, Timestamp now);
  // A burst for a receiver in `group`, without the parts that are on their way there. Nothing if
  // the frame is no longer kept.
  [[nodiscard]] std::optional<std::vector<Part>> answer(const Want& want, const Group& group,
                                                        Timestamp now);
  // Drops old frames, unless receivers still ask for any.
  void forget_old(Timestamp now);

 private:
  static constexpr Duration kKeptFor = std::chrono::seconds(3);
  // After this many bytes in one period, the sender is busy.
  static constexpr std::uint64_t kBusyBytes = 64u << 10;
  static constexpr Duration kPeriod = std::chrono::milliseconds(50);
  static constexpr std::size_t kGroupsMax = 64;

  struct Kept {
    Payload frame;
    Timestamp sent_at;
    std::uint32_t first_burst = 0;
    std::map<Group, std::uint32_t> unsent_from = {};
  };

  [[nodiscard]] std::vector<Part> burst(std::uint64_t number, const Payload& frame,
                                        const std::vector<std::uint32_t>& indexes, Timestamp now);
  void drop_oldest();

  std::size_t part_bytes_;
  std::uint64_t bytes_max_;
  std::uint64_t next_frame_;
  std::map<std::uint64_t, Kept> kept_;
  std::uint64_t bytes_ = 0;  // The total size of kept_.
  Timestamp asked_at_;
  Timestamp period_ends_at_;
  std::uint64_t bytes_in_period_ = 0;
};

// The receiver's side. It passes on the frames of each sender in their order, and asks only for the
// first one that is unfinished. The order matters on a slow link:
//  1. A node sends a large proposal, and then a beat.
//  2. If the beat overtook the proposal, the node would take the proposal for lost, and repeat it.
//  3. The copies would fill the link, and none would finish.
class Joiner {
 public:
  // After this long without a part, the receiver asks for a single one, which is cheap if the rest
  // are only late. The wait grows, and after kAttemptsMax attempts the receiver drops the frame.
  static constexpr Duration kPatience = std::chrono::milliseconds(20);
  static constexpr int kAttemptsMax = 20;

  enum class Interest : std::uint8_t {
    kOwn,      // The datagram is for this node.
    kWatched,  // The caller wants the frame, but does not ask for it.
    kNone,     // The part only helps with a frame that is unfinished here.
  };
  struct Request {
    NodeId to;
    Want want;
  };

  // Beyond `bytes_max` it drops the frames of the sender that has made no progress for longest.
  Joiner(std::uint64_t frame_bytes_max, std::uint64_t bytes_max)
      : frame_bytes_max_(frame_bytes_max), bytes_max_(bytes_max) {}

  // Takes a Part or a Gone.
  void add(const Datagram& datagram, Interest interest, Timestamp now);
  [[nodiscard]] std::vector<Request> take_requests(Timestamp now);
  // Datagrams whose one part is a whole frame. One that came whole may still refer to the bytes
  // that add() got.
  [[nodiscard]] std::vector<Datagram> take_frames() { return std::exchange(ready_, {}); }
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  // Whether a frame was longer than frame_bytes_max, since the last call.
  [[nodiscard]] bool take_refusal() { return std::exchange(has_refused_, false); }

 private:
  static constexpr std::size_t kSendersMax = 256;
  static constexpr std::uint64_t kPartOverhead = 512;  // About what it costs to keep one.

  using Sender = std::pair<NodeId, Incarnation>;
  struct Frame {
    Datagram head;  // Without the bytes of its part.
    std::uint32_t count = 0;
    bool is_own = false;
    bool is_given_up = false;
    std::map<std::uint32_t, Payload> parts = {};
    std::uint64_t bytes = 0;
    std::uint32_t first_missing = 0;
  };
  // Exists only while the first of its frames is unfinished.
  struct Queue {
    std::map<std::uint64_t, Frame> frames;
    Timestamp grew_at;
    Timestamp ask_at;
    int attempts = 0;  // Since its first frame last grew.
  };
  using Queues = std::map<Sender, Queue>;

  [[nodiscard]] Frame* find(const Sender& sender, std::uint64_t number);
  [[nodiscard]] bool has_ended(const Sender& sender, std::uint64_t number) const;
  [[nodiscard]] bool store(const Part& part, Frame& frame);
  [[nodiscard]] static Want missing_of(std::uint64_t number, const Frame& frame, bool is_probe);
  void advance(Queues::iterator queue, Timestamp now);
  void end_first(Queues::iterator queue);
  void make_room();

  std::uint64_t frame_bytes_max_;
  std::uint64_t bytes_max_;
  Queues queues_;
  // Each sender's last finished multi-part frame. A late part must not reopen it.
  std::map<Sender, std::uint64_t> ended_;
  std::vector<Datagram> ready_;
  std::uint64_t bytes_ = 0;
  bool has_refused_ = false;
};

}  // namespace synod::multicast_detail
