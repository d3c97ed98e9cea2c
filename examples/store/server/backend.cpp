#include "store/server/backend.hpp"

#include <synod/status.hpp>

namespace store {

Text Job::next_part() const {
  return is_in_parts ? Text(batch.requests).substr(batch.uploaded, kPartBytes) : Text();
}

Store::Entry Job::entry() {
  if (is_claim) return Claim{batch.ticket};
  if (!next_part().empty()) return Part{batch.ticket, batch.uploaded, std::string(next_part())};
  std::string uploaded;  // Aside, so that it is not copied.
  if (is_in_parts) uploaded.swap(batch.requests);
  Batch sent = batch;
  if (is_in_parts) uploaded.swap(batch.requests);
  if (version >= 1) return BatchV1{std::move(sent)};
  sent.ticket = {};
  return sent;
}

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
  if (error->kind == kInvalid) return "ERR " + reason;  // The cluster's version is too low.
  const bool is_part = job != nullptr && !job->next_part().empty();
  // Under SYNOD ONCE, the fate of a part says nothing about an earlier attempt.
  if (is_part ? !job->once.has_value()
              : error->fate == synod::Fate::kDidNotHappen ||
                    (job != nullptr && job->route != Route::kLog)) {
    return "TRYAGAIN the command had no effect: " + reason;
  }
  // A pipeline may have stopped early, so the fate of its entry is not that of each command.
  if (error->fate == synod::Fate::kHappened && job != nullptr && job->once && !is_part) {
    return "APPLIED a command with this number ran, but its reply is lost: " + reason;
  }
  return "UNKNOWN the command may have taken effect, or may still do so: " + reason;
}

}  // namespace store
