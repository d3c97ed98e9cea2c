#include "compat/api/node/old_decorations.hpp"

#include <memory>
#include <optional>
#include <utility>

#include <synod/compat/stored.hpp>
#include <synod/status.hpp>

SYNOD_OLD_NAMES_BEGIN
namespace synod::compat {
namespace {

using Ending = absl::StatusOr<AppendReceipt>;

// Stands between the caller's `done` and the one that the decoration gets.
struct Relay {
  AppendDone caller;
  bool is_taken = true;
  bool has_ended = false;             // The node has ended the append.
  std::optional<AppendError> answer;  // Of the decoration that took it.

  void tell_caller(Ending ending) {
    if (caller) std::exchange(caller, nullptr)(std::move(ending));
  }
};

AppendError error_of(const Ending& ending) {
  if (ending.ok()) return {.kind = AppendErrorKind::kAlreadyApplied, .fate = Fate::kHappened};
  return append_error(ending.status())
      .value_or(AppendError{.kind = AppendErrorKind::kDecoration,
                            .detail = std::string(ending.status().message())});
}

AppendRequest copy_for_hook(const AppendRequest& request, const std::shared_ptr<Relay>& relay,
                            DecorationContext& context) {
  return {.entry = request.entry,
          .importance = request.importance,
          .rounds = request.rounds,
          .deadline = request.deadline,
          .on_behalf_of = request.on_behalf_of,
          .is_first = request.is_first,
          .until_certain = request.until_certain,
          .certain_within = request.certain_within,
          .retry = request.retry,
          .done = [relay, &context, id = request.entry.id](Ending ending) {
            if (!relay->is_taken) return relay->tell_caller(std::move(ending));
            if (relay->has_ended) return;
            // If the entry was applied here, the append ends with its outcome before this counts.
            relay->answer = error_of(ending);
            context.fail(id, *relay->answer);
          }};
}

// The node knows the fate of its own entry, but the decoration may have appended another for it.
AppendDone done_if_taken(std::shared_ptr<Relay> relay) {
  return [relay = std::move(relay)](Ending ending) {
    relay->has_ended = true;
    std::optional<AppendError> error = append_error(ending.status());
    if (!error.has_value() || error->fate == Fate::kHappened) {
      return relay->tell_caller(std::move(ending));
    }
    error->fate = Fate::kUnknown;
    relay->tell_caller(to_status(relay->answer.value_or(*error)));
  };
}

}  // namespace

AppendVerdict offer_to_old_hook(Decoration& decoration, DecorationContext& context,
                                AppendRequest& request) {
  // Release 0.1 had none of the entries that the node appends for itself.
  if (request.entry.kind > EntryKind::kComponent) return AppendVerdict::kProceed;
  const auto relay = std::make_shared<Relay>();
  AppendRequest lent = copy_for_hook(request, relay, context);
  const AppendVerdict verdict = decoration.offer_as_in_0_1(context, lent);
  if (!decoration.may_have_old_hook()) return AppendVerdict::kProceed;
  relay->caller = std::exchange(request.done, nullptr);
  if (verdict != AppendVerdict::kProceed) {
    request.retry = do_not_retry();  // The decoration's answer is final.
    request.done = done_if_taken(relay);
    return AppendVerdict::kTaken;
  }
  relay->is_taken = false;
  lent.entry.id = request.entry.id;
  lent.entry.released_below = request.entry.released_below;
  if (!lent.done) lent.done = std::move(relay->caller);
  request = std::move(lent);
  return AppendVerdict::kProceed;
}

void label_own_id(AppendRequest& request) {
  Entry& entry = request.entry;
  if (entry.id.is_nil() || (request.id_minted_here && !has_only_halves(entry.id))) return;
  const Label label{halves_of(std::exchange(entry.id, {})), RoundNum::max(), kRememberedRounds};
  if (entry.kind == EntryKind::kState) entry.payload = with_label(entry.payload.bytes(), label);
  if (request.id_minted_here || !request.done) return;
  request.done = [done = std::move(request.done)](Ending ending) mutable {
    std::optional<AppendError> error = append_error(ending.status());
    if (!error.has_value() || error->fate != Fate::kDidNotHappen) return done(std::move(ending));
    error->fate = Fate::kUnknown;  // Another append may have had the same id.
    done(to_status(*error));
  };
}

}  // namespace synod::compat
SYNOD_OLD_NAMES_END
