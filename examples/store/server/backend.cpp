#include "store/server/backend.hpp"

#include <synod/status.hpp>

namespace store {

std::string failure_text(const absl::Status& status) {
  const std::optional<synod::AppendError> error = synod::append_error(status);
  if (!error.has_value()) return "ERR " + std::string(status.message());
  const std::string reason = synod::reason_of(*error);
  using enum synod::AppendErrorKind;
  if (error->kind == kSessionEnded || error->kind == kReleased) {
    return "NOSESSION only an earlier attempt can have taken effect: " + reason;
  }
  switch (error->fate) {
    case synod::Fate::kDidNotHappen:
      return "TRYAGAIN the command had no effect: " + reason;
    case synod::Fate::kHappened:
      return "APPLIED the command ran, but its reply is lost: " + reason;
    case synod::Fate::kUnknown:
      break;
  }
  return "UNKNOWN the command may have taken effect, or may still do so: " + reason;
}

}  // namespace store
