// Turns the probes to one member, and their replies, into the figures of a Link.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "survey.hpp"

namespace synod::lead_choice {

// A gauge looks back over so many seconds.
inline constexpr std::size_t kSecondsKept = 7;
// A probe without a reply, and a member's figures, count for nothing after this time.
inline constexpr Duration kStaleAfter = std::chrono::seconds(3);

// The typical round trip is the mean of the last seconds, without the two worst. So it shows a link
// that loses a message in every other second, and ignores a single stall, however long.
class LinkGauge {
 public:
  // A probe leaves now that was due at `due`. Its time counts from then, so that a pause of this
  // node counts as much as one of the other.
  void note_probe(Timestamp due);
  // An earlier probe that has no reply yet counts as lost, and as having taken until now.
  void note_reply(Timestamp due, Timestamp now);
  void end_second();
  // Forgets all but the usual round trip.
  void begin_anew();

  // Empty until most of the seconds that it keeps have had a reply.
  [[nodiscard]] std::optional<Link> link() const;

 private:
  struct Second {
    Duration shortest = Duration::max();
    Duration sum = Duration::zero();
    std::int64_t replies = 0;
  };

  std::vector<Timestamp> open_;  // Ascending.
  Second present_;
  std::vector<Second> past_;  // Those with replies, the oldest first.
  Duration usual_ = Duration::max();
};

}  // namespace synod::lead_choice
