#include "simulation/check/check_progress.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

namespace synod::simulation {
namespace {

constexpr const char* kEraseLine = "\r\x1b[K";
constexpr std::uint64_t kSeedsPerLineMin = 10;
constexpr std::uint64_t kSeedsPerLineMax = 1000;

}  // namespace

CheckProgress::CheckProgress(std::FILE* out, bool is_terminal, std::string name,
                             std::uint64_t seeds)
    : out_(seeds > 1 ? out : nullptr),
      is_terminal_(is_terminal),
      name_(std::move(name)),
      seeds_(seeds) {}

void CheckProgress::show(std::uint64_t played, std::uint64_t seed) {
  const std::uint64_t per_line = std::clamp(seeds_ / 10, kSeedsPerLineMin, kSeedsPerLineMax);
  if (out_ == nullptr || (!is_terminal_ && played % per_line != 0)) return;
  const std::string count = std::to_string(played) + " of " + std::to_string(seeds_) +
                            " seeds passed, playing seed " + std::to_string(seed);
  // A terminal could not erase a line that wraps, so it gets no name.
  const std::string line = is_terminal_ ? kEraseLine + count : name_ + ": " + count + "\n";
  std::fputs(line.c_str(), out_);
  std::fflush(out_);
  has_open_line_ = is_terminal_;
}

void CheckProgress::end() {
  if (!std::exchange(has_open_line_, false)) return;
  std::fputs(kEraseLine, out_);
  std::fflush(out_);
}

// This layer has no POSIX. The only other device that output goes to is /dev/null.
bool is_standard_error_a_terminal() {
  std::error_code unknown;
  return std::filesystem::is_character_file("/dev/stderr", unknown);
}

}  // namespace synod::simulation
