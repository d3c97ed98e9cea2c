#include "groups/log_thinner.hpp"

#include <absl/strings/ascii.h>

namespace synod::groups {
namespace {

constexpr std::chrono::minutes kThinningPeriod(1);
constexpr std::uint64_t kAlikeLinesKept = 3;
constexpr std::size_t kShapeBytes = 64;
constexpr std::size_t kShapesMax = 64;

std::string shape_of(const LogRecord& record) {
  std::string shape(to_string(record.level));
  for (const char letter : record.text) {
    if (shape.size() == kShapeBytes) break;
    if (absl::ascii_isalpha(static_cast<unsigned char>(letter))) shape += letter;
  }
  return shape;
}

bool is_power_of_ten(std::uint64_t count) {
  while (count % 10 == 0) count /= 10;
  return count == 1;
}

}  // namespace

bool LogThinner::keeps(LogRecord& record) {
  std::string shape = shape_of(record);
  const std::lock_guard lock(mutex_);
  if (std::chrono::abs(record.time - since_) >= kThinningPeriod) {
    since_ = record.time;
    counts_.clear();
  }
  if (counts_.size() >= kShapesMax && !counts_.contains(shape)) shape = to_string(record.level);
  const std::uint64_t count = ++counts_[shape];
  if (count < kAlikeLinesKept) return true;
  if (count > kAlikeLinesKept && !is_power_of_ten(count)) return false;
  record.text += " (" + std::to_string(count) +
                 " such lines from all groups within a minute; the log leaves further ones out)";
  record.fields.push_back({"alike", count});
  return true;
}

}  // namespace synod::groups
