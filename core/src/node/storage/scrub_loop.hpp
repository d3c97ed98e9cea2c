// The loop of every scrub: in a journal or in a database, of one node or of many groups.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include <synod/node_status.hpp>
#include <synod/tuning.hpp>

namespace synod {

// Says when the next step is due, counts damage and repairs, and spaces out the attempts to repair.
// Its owner does the reading and the repairing, and has one step under way at a time.
class ScrubLoop {
 public:
  // What is damaged and repaired as a whole: the journal, or the file with this number.
  using Part = std::optional<std::uint64_t>;
  static constexpr Part kJournal = std::nullopt;

  // `tuning` must outlive the loop.
  explicit ScrubLoop(const Tuning& tuning) : tuning_(tuning) {}

  [[nodiscard]] bool is_on() const { return tuning_.scrub_bytes_per_second > 0; }
  [[nodiscard]] std::uint64_t step_bytes() const {
    return std::clamp(tuning_.scrub_bytes_per_second, kBytesMin, kBytesMax);
  }
  [[nodiscard]] const ScrubStatus& status() const { return status_; }

  // Timestamp::max() while a step is under way, and while none is wanted.
  [[nodiscard]] Timestamp step_at() const { return step_at_; }
  void set_step_at(Timestamp time) { step_at_ = time; }
  // The first pass follows after a pause, because a start has just read everything.
  void start(Timestamp now) { step_at_ = is_on() ? now.after(pause()) : Timestamp::max(); }
  void pause_from(Timestamp time) { step_at_ = time.after(pause()); }
  void retry(Timestamp now) { step_at_ = now.after(tuning_.storage_retry); }
  // The next step waits for as long as these bytes take at the scrub's rate. Requires: is_on().
  void end_step(Timestamp now, std::uint64_t bytes);
  // Returns the damaged parts in which this pass has found nothing. They count as repaired.
  std::vector<Part> end_pass();

  // Each returns whether that is news, and counts it only then.
  bool note_damage(Part part);
  bool note_repair(Part part);
  // Whether the owner may attempt a repair now. Each attempt doubles the wait for the next one, so
  // a disk that damages every new file cannot keep the owner busy. The wait is short again once a
  // pass ends with the part repaired.
  [[nodiscard]] bool begins_repair(Part part, Timestamp now);

 private:
  // A smaller read costs the disk as much as the first of these.
  static constexpr std::uint64_t kBytesMin = 4u << 10;
  static constexpr std::uint64_t kBytesMax = 256u << 10;

  struct Damage {
    enum class State : std::uint8_t { kFoundInThisPass, kFoundEarlier, kRepaired };
    State state = State::kRepaired;
    int doublings = 0;
    Timestamp may_repair_at = {};
  };

  [[nodiscard]] Duration pause() const { return 5 * tuning_.idle_interval; }

  const Tuning& tuning_;
  ScrubStatus status_;
  Timestamp step_at_ = Timestamp::max();
  std::map<Part, Damage> damage_;
};

}  // namespace synod
