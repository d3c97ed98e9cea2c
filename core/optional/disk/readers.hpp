// The reads of a state on disk: each gets a view of its own, on a reader's lane.
#pragma once

#include <cstddef>
#include <deque>

#include <synod/detail/disk_machine.hpp>

#include "disk/health.hpp"
#include "disk/work.hpp"

namespace synod::disk {

// On the node's thread. Reads begin in order, each once the database has committed its round.
class Readers {
 public:
  struct Read {
    RoundNum round;
    Timestamp deadline;
    absl::AnyInvocable<void(const DiskReading&)> function;
    absl::AnyInvocable<void(absl::Status)> done;
  };

  Readers(Work& work, const DiskStateType& type, Database& database, Health& health)
      : work_(work), type_(type), database_(database), health_(health) {}

  void set_limits(const DiskReadLimits& limits) { limits_ = limits; }
  [[nodiscard]] const DiskReadLimits& limits() const { return limits_; }
  void set_watched(WatchedNode* node) { watched_ = node; }
  void add(Read read);
  // Empty: the database has no commit that reads may see.
  void set_committed(std::optional<RoundNum> round);
  void expire(Timestamp now);
  // Ends the reads that have not begun.
  void fail_all(const absl::Status& why);
  // Destroys them without an answer.
  void clear() { waiting_.clear(); }

 private:
  void begin_due();
  // Both are OK, or one says why the function's result is of no use.
  struct Ending {
    absl::Status of_database = {};
    absl::Status other = {};
  };
  [[nodiscard]] Ending perform(Read& read) const;
  void end(Read& read, const Ending& ending, std::uint64_t era);
  void fail(std::deque<Read> reads, const absl::Status& why);

  Work& work_;
  const DiskStateType& type_;
  Database& database_;
  Health& health_;
  DiskReadLimits limits_;
  WatchedNode* watched_ = nullptr;
  std::deque<Read> waiting_;
  std::size_t running_ = 0;
  std::optional<RoundNum> committed_;
  Timestamp expire_at_ = Timestamp::max();  // No later than the earliest deadline.
};

}  // namespace synod::disk
