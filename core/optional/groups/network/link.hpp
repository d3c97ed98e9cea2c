// What the groups of this machine send to one other machine.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include <synod/groups/link_options.hpp>

#include "groups/network/bundle.hpp"
#include "groups/network/fair_queue.hpp"

namespace synod::groups {

// Only a window of bytes may be on its way, and a frame within it goes straight into a bundle. The
// others wait here, where the groups take turns, and not in the communicator, where they would not.
// An echo of a mark says that the bytes before the mark have arrived or are lost; the link repeats
// no frame.
//
// An echo waits for a bundle of short frames, or for the next mark: a note of its own would delay
// the answer that most frames get anyway. So a full window sends its mark twice.
//
// Invariant: if the window is full, two marks have left whose echo opens it. If a mark or the echo
// is lost, nudge() repeats the marks.
//
// Frames are not cut, so a large one delays the others, and its own group's beats. A link that
// works in only one direction carries one window, and then nothing.
class Link {
 public:
  // A bundle has frames of at most this cost, or a single longer one, which is not copied.
  static constexpr std::uint64_t kBundleBytes = 48u << 10;

  explicit Link(const LinkOptions& options)
      : window_bytes_(options.window_bytes), queue_(options.queue_bytes_max) {}

  // Both return the number of dropped frames. `lone` is a BundledFrame::bundle.
  std::size_t add(GroupId group, const Payload& lone);
  // Drops the frames beyond the window.
  std::size_t discard() { return queue_.clear(); }
  [[nodiscard]] std::uint64_t queued_bytes() const { return queue_.bytes(); }

  // A bundle has come from the other machine.
  void hear(const Bundle& bundle);
  void nudge() { insist_if_full(); }

  [[nodiscard]] bool has_bundles() const;
  [[nodiscard]] std::vector<Payload> take_bundles();

 private:
  [[nodiscard]] bool is_full() const { return sent_ - echoed_ >= window_bytes_; }
  [[nodiscard]] bool may_send() const { return !queue_.empty() && !is_full(); }
  [[nodiscard]] bool owes_mark() const {
    return marks_owed_ > 0 || sent_ - marked_ > window_bytes_ / 4;
  }
  [[nodiscard]] bool owes_bundle() const { return !open_.empty() || is_echo_due_ || owes_mark(); }
  void insist_if_full() { marks_owed_ = is_full() ? 2 : 0; }
  void pack(const Payload& lone);
  void finish_bundle();

  std::uint64_t window_bytes_;
  FairQueue queue_;
  std::vector<Payload> finished_;
  BundleWriter open_;
  std::uint64_t open_from_ = 0;  // sent_, when the open bundle began.
  std::uint64_t sent_ = 0;       // With the bundles that are still here.
  std::uint64_t marked_ = 0;     // At most sent_.
  std::uint64_t echoed_ = 0;     // Likewise.
  std::uint64_t heard_ = 0;      // The other machine's last mark.
  std::uint64_t owed_echo_ = 0;
  bool is_echo_due_ = false;  // It no longer waits for a bundle.
  int marks_owed_ = 0;        // For a full window.
};

}  // namespace synod::groups
