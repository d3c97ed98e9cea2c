// Times a node's writes, and tells when one of them hangs or the space runs out.
#pragma once

#include <algorithm>
#include <array>
#include <optional>

#include <synod/event.hpp>
#include <synod/node_status.hpp>
#include <synod/storage.hpp>
#include <synod/types.hpp>

namespace synod {

// Warns once when a write is late, and once more when a later one is in time again. So a disk that
// is always slow does not fill the log.
class DiskWatch {
 public:
  // One write of each kind may be under way.
  enum Kind { kRecords, kSnapshot };

  void began(Timestamp now, Kind kind = kRecords) { began_[kind] = now; }
  // Does nothing unless a write is under way.
  void ended(Timestamp now, Kind kind = kRecords);
  // The writes under way count as so much younger.
  void excuse(Duration pause) {
    for (Timestamp& began : began_) {
      if (began != Timestamp::max()) began = began.after(pause);
    }
  }

  // When look() will warn, unless the write ends first.
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] std::optional<Warning> look(Timestamp now);
  // Looks about once a second whether there is space for the next records and the next snapshot.
  [[nodiscard]] std::optional<Warning> look_at_space(Storage& storage, std::uint64_t snapshot_size,
                                                     Timestamp now);
  // If true, look() has nothing to tell, no write under way has taken as long as `patience`, and
  // look_at_space() has nothing to do unless the storage says that it is nearly full.
  [[nodiscard]] bool is_quiet(Timestamp now, Duration patience, std::uint64_t snapshot_size) const {
    const Duration current = now.since(std::min(oldest(), now));
    const bool is_prompt =
        !has_warned_ && last_ < kLateWrite && current < kLateWrite && current < patience;
    return is_prompt && now < look_at_space_at_ && !is_tight(snapshot_size);
  }
  [[nodiscard]] Duration current_write_of_records(Timestamp now) const {
    return now.since(std::min(began_[kRecords], now));
  }
  [[nodiscard]] DiskStatus status(Timestamp now) const;
  [[nodiscard]] const std::optional<std::uint64_t>& space_left() const { return space_left_; }

 private:
  static constexpr std::chrono::seconds kLateWrite{2};
  static constexpr std::uint64_t kSpaceMin = 8u << 20;

  // The snapshot that is being saved takes space too, and the state may have grown.
  [[nodiscard]] bool is_tight(std::uint64_t snapshot_size) const {
    return space_left_.has_value() && *space_left_ < kSpaceMin + snapshot_size / 2;
  }
  [[nodiscard]] Timestamp oldest() const { return std::min(began_[kRecords], began_[kSnapshot]); }

  std::array<Timestamp, 2> began_ = {Timestamp::max(), Timestamp::max()};
  Duration last_ = Duration::zero();
  Duration longest_ = Duration::zero();
  bool has_warned_ = false;
  std::optional<std::uint64_t> space_left_;
  Timestamp look_at_space_at_;
  std::optional<Timestamp> lacked_space_at_;
};

}  // namespace synod
