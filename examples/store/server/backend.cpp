#include "store/server/backend.hpp"

#include <synod/status.hpp>

namespace store {

std::string failure_text(const absl::Status& status, const Job* job) {
  const std::optional<synod::AppendError> error = synod::append_error(status);
  if (!error.has_value()) return "ERR " + std::string(status.message());
  const std::string reason = synod::reason_of(*error);
  using enum synod::AppendErrorKind;
  if (error->kind == kSessionEnded)
    return "NOSESSION the session has ended: only an earlier attempt can have taken effect";
  if (error->kind == kReleased)
    return "ERR the session has used a higher number: only an earlier attempt can have taken "
           "effect";
  if (error->fate == synod::Fate::kDidNotHappen || (job != nullptr && job->route != Route::kLog)) {
    return "TRYAGAIN the command had no effect: " + reason;
  }
  // A pipeline may have stopped early, so the fate of its entry is not that of each command.
  if (error->fate == synod::Fate::kHappened && job != nullptr && job->once.has_value()) {
    return "APPLIED a command with this number ran, but its reply is lost: " + reason;
  }
  return "UNKNOWN the command may have taken effect, or may still do so: " + reason;
}

}  // namespace store
