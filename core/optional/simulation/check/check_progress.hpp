// Shows how far a check has come.
#pragma once

#include <cstdint>
#include <cstdio>
#include <string>

namespace synod::simulation {

// A terminal gets one line that changes with each seed, and is erased at the end. A log gets a line
// for each tenth of the seeds. It counts seeds and not time, because the simulation reads no clock.
class CheckProgress {
 public:
  // `name` tells the checks of one log apart. With a null `out`, or one seed, it shows nothing.
  CheckProgress(std::FILE* out, bool is_terminal, std::string name, std::uint64_t seeds);
  ~CheckProgress() { end(); }
  CheckProgress(const CheckProgress&) = delete;
  CheckProgress& operator=(const CheckProgress&) = delete;

  // `played` seeds have passed, and `seed` is next.
  void show(std::uint64_t played, std::uint64_t seed);
  // Leaves a terminal ready for other text.
  void end();

 private:
  std::FILE* out_;
  bool is_terminal_;
  std::string name_;
  std::uint64_t seeds_;
  bool has_open_line_ = false;
};

[[nodiscard]] bool is_standard_error_a_terminal();

}  // namespace synod::simulation
