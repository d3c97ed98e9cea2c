// Predicts how long the next snapshot stops the node's thread.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

#include <synod/types.hpp>

namespace synod {

// A shorter pause is not worth a hand-over.
inline constexpr Duration kLongSnapshotPause = std::chrono::milliseconds(40);

// It assumes that the pause grows with the log as it has so far, and that entries add at most their
// own size to a state.
class SnapshotPause {
 public:
  // All three are in bytes.
  struct Sizes {
    std::uint64_t snapshot = 0;  // The last one.
    std::uint64_t written = 0;   // The entries that this process has written or replayed.
    std::uint64_t unsaved = 0;   // Those of them that no snapshot contains.
  };

  // Without `may_be_slow`, only a measured pause counts. A snapshot that was not measured is taken
  // to stem from `every_bytes` of entries; with 0, the entries after it are not counted.
  SnapshotPause(bool may_be_slow, std::uint64_t every_bytes)
      : may_be_slow_(may_be_slow), every_bytes_(every_bytes) {}

  void measured(Duration pause, std::uint64_t written) { last_ = Measured{pause, written, keys_}; }
  // The head of every snapshot has the keys of appends, also for a state in pieces or on disk.
  void set_keys(std::uint64_t keys) { keys_ = keys; }
  // The node has another node's state now.
  void forget() { last_.reset(); }

  [[nodiscard]] Duration expected(const Sizes& sizes) const {
    const std::uint64_t measured_keys = last_.has_value() ? std::min(last_->keys, keys_) : 0;
    return without_new_keys(sizes) + time_for(keys_ - measured_keys, kKeysRate);
  }

 private:
  [[nodiscard]] Duration without_new_keys(const Sizes& sizes) const {
    // A busy machine can stretch any turn, so a small snapshot does not count as a slow one.
    const Duration known = last_.has_value()
                               ? std::min(last_->pause, time_for(sizes.snapshot, kSlowestRate))
                               : time_for(may_be_slow_ ? sizes.snapshot : 0, kUsualRate);
    if (!may_be_slow_ || (!last_.has_value() && every_bytes_ == 0)) return known;
    const Duration growth_max = time_for(sizes.unsaved, kUsualRate);
    if (sizes.snapshot == 0) return growth_max;
    const std::uint64_t before = last_.has_value() ? last_->written : every_bytes_;
    const double share = static_cast<double>(sizes.unsaved) / static_cast<double>(before + 1);
    const std::chrono::duration<double, Duration::period> growth = known * share;
    return known + (growth < growth_max ? std::chrono::round<Duration>(growth) : growth_max);
  }

  // In bytes of a snapshot for each microsecond.
  static constexpr std::uint64_t kUsualRate = 100;
  static constexpr std::uint64_t kSlowestRate = 4;
  // In keys for each microsecond. They are only copied.
  static constexpr std::uint64_t kKeysRate = 8;

  struct Measured {
    Duration pause;
    std::uint64_t written = 0;
    std::uint64_t keys = 0;
  };

  [[nodiscard]] static Duration time_for(std::uint64_t amount, std::uint64_t rate) {
    return std::chrono::microseconds(amount / rate);
  }

  bool may_be_slow_;
  std::uint64_t every_bytes_;
  std::uint64_t keys_ = 0;
  std::optional<Measured> last_;
};

}  // namespace synod
