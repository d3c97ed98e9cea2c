// The part of ClientRequests that opens, renews and ends the sessions.
#include <algorithm>
#include <utility>
#include <variant>

#include <synod/status.hpp>

#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

const absl::Status kLeftBehind =
    absl::UnavailableError("no node of the cluster ended the session: it ends after its time-out");

}  // namespace

void ClientRequests::open_session(Timestamp now, std::size_t place) {
  const std::optional<std::uint64_t> nonce = sessions_.begin_opening(place);
  if (!nonce.has_value()) return;
  using What = decltype(Request::what);
  const OpenRequest open{*nonce, options_.session_timeout};
  make_ready(begin(now, options_.ordered ? What(OpenOrderedRequest{open}) : What(open), {},
                   [this, place, now](const absl::StatusOr<Payload>& result) {
                     opened(place, now, result);
                     if (!closed_) return;
                     const bool is_unknown =
                         !result.ok() && append_error(result.status())->fate == Fate::kUnknown;
                     if (is_unknown && sessions_.id(place).is_nil()) leaves_a_session_ = true;
                     end_sessions();
                   }));
}

void ClientRequests::opened(std::size_t place, Timestamp began,
                            const absl::StatusOr<Payload>& result) {
  sessions_.end_opening(place);
  SessionId session;
  // No append waits for a further session.
  if (!result.ok() && place == 0) return no_session(*append_error(result.status()));
  if (!result.ok() || !decode(*result, session)) return;
  // The cluster orders the entries of one session only.
  if (options_.ordered && session != sessions_.id(place) && sessions_.has_unreleased())
    give_up_appends(0, AppendErrorKind::kSessionEnded);
  sessions_.opened(place, session, began);
  if (place > 0) return;
  session_trouble_.clear();
  for (auto& [number, operation] : operations_) {
    if (operation.stage == Stage::kNeedsSession) make_ready(operation);
  }
}

// Fails the waiting appends. After a mere time-out, they wait for the next attempt instead.
void ClientRequests::no_session(AppendError error) {
  if (error.kind == AppendErrorKind::kDeadline) return;
  error.fate = Fate::kDidNotHappen;  // The entries were not sent.
  error.detail = std::string(kNoSession) + text_of(error);
  std::vector<std::uint64_t> hopeless;
  for (const auto& [number, operation] : operations_) {
    if (operation.stage == Stage::kNeedsSession) hopeless.push_back(number);
  }
  for (const std::uint64_t number : hopeless) end(number, to_status(error));
}

// The append had no effect, so the client sends it as a new entry of the next session.
void ClientRequests::begin_anew(Operation& operation) {
  SessionEntry& entry = std::get<AppendMessage>(operation.request.what).entry;
  sessions_.release(entry);
  entry = {};
  if (operation.stage == Stage::kSent) --sent_;
  operation.stage = Stage::kNeedsSession;
}

// The last thing that a closed client does, once no session is being opened.
void ClientRequests::end_sessions() {
  if (!operations_.empty()) return;
  for (const SessionId& session : sessions_.take_all()) {
    Operation& end =
        begin(close_by_, EndRequest{session}, {}, [this](const absl::StatusOr<Payload>& ended) {
          if (!ended.ok()) leaves_a_session_ = true;
          end_sessions();
        });
    end.deadline = close_by_;
    make_ready(end);
  }
  if (!operations_.empty()) return;
  const bool is_left = std::exchange(leaves_a_session_, false);
  for (Closed& done : std::exchange(closers_, {})) done(is_left ? kLeftBehind : absl::OkStatus());
}

}  // namespace synod::client_detail
