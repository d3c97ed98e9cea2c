// Plays runs in a child process, which may abort, hang or be killed without harming other runs.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/shared/output.hpp"
#include "tools/simulate/play.hpp"

namespace synod::simulation::tool {

class Child {
 public:
  using Clock = std::chrono::steady_clock;

  // Starts a process that plays `seeds` seeds in sequence, from options.seed on. A process per seed
  // would add up to a tenth to a short run. `limit` is in real seconds per seed; 0 means none.
  Child(const RunOptions& options, std::uint64_t seeds, std::uint64_t limit, tools::Output& output);
  // Kills the process if it still runs.
  ~Child();
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  // Readable when there is something to take.
  [[nodiscard]] int descriptor() const { return descriptor_; }
  // Returns the reports of the runs that ended since the last call. A failed check, a signal or the
  // time limit counts as the run's violation, and ends the child.
  [[nodiscard]] std::vector<RunReport> take();
  // Whether the process has ended.
  [[nodiscard]] bool ended() const { return process_ < 0; }
  // If the child ended early: the first seed that it did not play, and how many remain.
  [[nodiscard]] const RunOptions& next() const { return next_; }
  [[nodiscard]] std::uint64_t left() const { return left_; }
  // Whether the last run exceeded the time limit.
  [[nodiscard]] bool timed_out() const { return timed_out_; }

 private:
  void take_whole(std::vector<RunReport>& reports);
  void count(std::vector<RunReport>& reports, RunReport report);
  void finish(std::vector<RunReport>& reports);

  tools::Output& output_;
  RunOptions next_;
  std::uint64_t left_;
  std::uint64_t limit_;
  Clock::time_point end_;
  pid_t process_ = -1;
  int descriptor_ = -1;
  std::string text_;
  bool timed_out_ = false;
};

// Plays one seed in a child and waits for it. Returns nullopt after a time-out.
[[nodiscard]] std::optional<RunReport> play_in_child(const RunOptions& options, std::uint64_t limit,
                                                     tools::Output& output);

// While it exists, a check that fails in this process calls `before_the_end`, and its report gets
// the replay command. One at a time.
class CheckFailureReporter {
 public:
  CheckFailureReporter(const RunOptions& options,
                       std::function<void(std::string_view)> before_the_end);
  ~CheckFailureReporter();
  CheckFailureReporter(const CheckFailureReporter&) = delete;
  CheckFailureReporter& operator=(const CheckFailureReporter&) = delete;
};

}  // namespace synod::simulation::tool
