#include "answers.hpp"

#include <synod/status.hpp>
#include <synod/status_line.hpp>

namespace calculator {

std::string to_line(const Result& result) {
  if (result.refusal != Refusal::kNone) return "refused " + std::string(to_string(result.refusal));
  return "ok " + to_text(result.value) + " round=" + synod::to_string(result.round);
}

std::string to_line(const Reading& reading) {
  return "ok " + to_text(reading.value) + " round=" + synod::to_string(reading.round);
}

std::string failed_operation(const absl::Status& status) {
  const std::optional<synod::AppendError> error = synod::append_error(status);
  const bool no_effect = !error.has_value() || error->fate == synod::Fate::kDidNotHappen;
  if (no_effect) return "failed " + synod::reason_line(status);
  const bool happened = error->fate == synod::Fate::kHappened;
  return happened ? "done: it took effect, but its result is no longer available"
                  : "unknown " + synod::reason_line(status);
}

// The clients of Synod 0.1 compare these words.
std::string to_line(const Operation& operation, const absl::StatusOr<Result>& result) {
  // An earlier request with this id may have taken effect.
  const bool has_id = !operation.own_id().is_nil();
  if (!result.ok()) {
    const std::string line = failed_operation(result.status());
    return has_id && line.starts_with("done:") ? "unknown happened: its result is not remembered"
                                               : line;
  }
  if (result->refusal == Refusal::kExpired) return has_id ? "unknown expired" : "failed expired";
  if (result->refusal != Refusal::kTooFarAhead) return to_line(*result);
  return "failed unacceptable: its last round lies further ahead than ids are remembered (" +
         std::to_string(kRememberedRounds) + " rounds)";
}

std::string failed_request(const absl::Status& status) {
  return "failed " + synod::reason_line(status);
}

std::string status_line(const synod::NodeStatus& status, const std::optional<Reading>& reading) {
  return synod::status_line(status) + " value=" + (reading ? to_text(reading->value) : "none") +
         " operations=" + (reading ? std::to_string(reading->operations) : "none");
}

}  // namespace calculator
