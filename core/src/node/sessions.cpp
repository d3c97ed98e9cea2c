#include "node/sessions.hpp"

#include <string>
#include <utility>

#include <synod/status.hpp>

namespace synod {

AppendError knows_no_cluster() {
  return {
      .kind = AppendErrorKind::kNoState,
      .fate = Fate::kDidNotHappen,
      .detail = "the node does not know its cluster yet. If the cluster is new, run `synod found`"};
}

void Sessions::open(SessionOptions options, Timestamp deadline,
                    absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) {
  if (options.timeout < kSessionTimeoutMin || options.timeout > kSessionTimeoutMax) {
    return done(absl::InvalidArgumentError(
        "SessionOptions::timeout must be between one second and one year"));
  }
  open_row(options, deadline, std::move(done));
}

// The row is named by the round that opened it, which only the table knows.
void Sessions::open_row(SessionOptions options, Timestamp deadline,
                        absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) {
  const OpenOrigin open{options.nonce, options.timeout};
  Entry change = entry_of(options.ordered ? OriginChange(OpenOrdered{open}) : OriginChange(open));
  if (!options.user.empty()) change.enclose(Caller::client(options.user));
  change_origins(
      std::move(change), deadline,
      [this, options, done = std::move(done)](absl::StatusOr<AppendReceipt> result) mutable {
        if (!result.ok()) return done(std::move(result).status());
        const std::optional<OriginId> row = runner_.origin_of(options.nonce, options.user);
        if (options.ordered && row.has_value() && row->key != key_of_row(options.nonce, true)) {
          return done(to_status({.kind = AppendErrorKind::kInvalid,
                                 .fate = Fate::kDidNotHappen,
                                 .detail = "a session that is not ordered has the same nonce"}));
        }
        if (row.has_value()) return done(SessionId{runner_.view().cluster_id, *row});
        done(to_status({.kind = AppendErrorKind::kOverloaded,
                        .fate = Fate::kDidNotHappen,
                        .detail = "the cluster has the maximum of sessions, half of "
                                  "Tuning::origins_max: close clients that are no longer needed, "
                                  "or try again in a minute"}));
      });
}

// A node that does not know its cluster yet may belong to the session's, so the client retries.
std::optional<AppendError> Sessions::not_ours(const SessionId& session) const {
  const ClusterId founded = runner_.cluster_id();
  if (founded == ClusterId()) return knows_no_cluster();
  const auto wrong_node = [](std::string why) {
    return AppendError{
        .kind = AppendErrorKind::kWrongNode, .fate = Fate::kDidNotHappen, .detail = std::move(why)};
  };
  if (session.cluster != founded) {
    return wrong_node("session " + to_string(session) +
                      " belongs to another cluster; this node's is " + to_string(founded));
  }
  if (session.is_nil() || runner_.is_process(session.origin)) {
    return wrong_node(to_string(session) + " is not a session id: open a session first");
  }
  return std::nullopt;
}

std::optional<AppendError> Sessions::refusal_of(const SessionEntry& first,
                                                std::size_t count) const {
  if (std::optional<AppendError> refusal = not_ours(first.session)) {
    refusal->fate = first.fate_if_refused();
    return refusal;
  }
  if (first.number != 0 && first.number + (count - 1) >= first.number) return std::nullopt;
  return AppendError{
      .kind = AppendErrorKind::kInvalid,
      .fate = first.number == 0 ? Fate::kDidNotHappen : first.fate_if_refused(),
      .detail = first.number == 0
                    ? "SessionEntry::number is missing: a session's entries count from 1"
                    : "SessionEntry::number is too large for so many entries"};
}

// A row never changes its user, so a node that has applied its opening can decide alone. Clients
// without a name are the node's owner, or were let in by --insecure, so they need not wait for
// that.
std::optional<AppendError> Sessions::refusal_of(const Caller& caller,
                                                const SessionId& session) const {
  if (caller.is_server() || runner_.replica() == nullptr || not_ours(session).has_value())
    return std::nullopt;
  if (!caller.user.empty() && runner_.applied() < session.origin.round) {
    return AppendError{.kind = AppendErrorKind::kNoState,
                       .fate = Fate::kDidNotHappen,
                       .detail = "the node has not yet applied the opening of the session"};
  }
  const std::string_view user = runner_.replica()->user_of(session.origin);
  if (user.empty() || user == caller.user) return std::nullopt;
  return AppendError{.kind = AppendErrorKind::kInvalid,
                     .fate = Fate::kDidNotHappen,
                     .detail = "session " + to_string(session) + " belongs to another user"};
}

std::optional<AppendError> Sessions::name(const SessionEntry& place, AppendRequest& request) const {
  if (std::optional<AppendError> refusal = refusal_of(place, 1)) return refusal;
  request.entry.id = {place.session.origin, place.number};
  request.entry.released_below = place.released_below;
  request.is_first = place.is_first;
  return std::nullopt;
}

void Sessions::end(SessionId session, absl::AnyInvocable<void(absl::Status)> done) {
  if (const auto refusal = not_ours(session); refusal.has_value()) {
    return done(to_status(*refusal));
  }
  change_origins(entry_of(EndOrigin{session.origin}), Timestamp::max(),
                 [done = std::move(done)](absl::StatusOr<AppendReceipt> result) mutable {
                   done(std::move(result).status());
                 });
}

void Sessions::change_origins(Entry change, Timestamp deadline, AppendDone done) {
  // Each change takes a round, even a repeat, so many would delay the end of an outage.
  constexpr std::size_t kChangesMax = 4096;
  if (changes_ >= kChangesMax) {
    return done(
        to_status({.kind = AppendErrorKind::kOverloaded,
                   .fate = Fate::kDidNotHappen,
                   .detail = "too many sessions wait to be opened or ended: try again later"}));
  }
  ++changes_;
  AppendRequest request;
  request.entry = std::move(change);
  request.deadline = deadline;
  request.done = [this, done = std::move(done)](absl::StatusOr<AppendReceipt> result) mutable {
    --changes_;
    done(std::move(result));
  };
  runner_.append(std::move(request));
}

}  // namespace synod
