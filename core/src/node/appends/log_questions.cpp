#include "node/appends/log_questions.hpp"

#include <algorithm>

namespace synod {

// The encoded sizes of an id, and of a question without ids.
constexpr std::size_t kIdBytes = 25;
constexpr std::size_t kQuestionBytes = 16;

LogQuestions::LogQuestions(std::size_t entry_bytes_max)
    : ids_max_(std::clamp<std::size_t>(
          (std::max(entry_bytes_max, kQuestionBytes) - kQuestionBytes) / kIdBytes, 1,
          kClosedAtOnceMax)) {}

std::optional<CloseEntries> LogQuestions::next() {
  if (waiting_.empty() || !asked_.empty()) {
    return std::nullopt;
  }
  const std::size_t count = std::min(waiting_.size(), ids_max_);
  const auto end = waiting_.begin() + static_cast<std::ptrdiff_t>(count);
  asked_.assign(waiting_.begin(), end);
  waiting_.erase(waiting_.begin(), end);
  return CloseEntries{asked_};
}

void LogQuestions::ended(std::optional<AppendError> error) {
  std::vector<EntryId> ids = std::exchange(asked_, {});
  if (error.has_value()) failure_ = Failure{std::move(ids), *std::move(error)};
}

}  // namespace synod
