#include <synod/duration.hpp>

#include <string>

#include <absl/time/time.h>

namespace synod {

std::optional<Duration> parse_duration(std::string_view text) {
  // Abseil also reads a sign, "inf" and a bare "0".
  if (text.empty() || text.front() < '0' || text.front() > '9' || text == "0") return std::nullopt;
  absl::Duration read;
  if (!absl::ParseDuration(std::string(text), &read)) return std::nullopt;
  const Duration duration(absl::ToInt64Microseconds(read));  // It truncates, and it saturates.
  if (absl::Microseconds(duration.count()) != read) return std::nullopt;
  return duration;
}

}  // namespace synod
