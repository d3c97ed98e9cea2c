#include "requests/serve.hpp"

#include <optional>
#include <string>
#include <utility>
#include <variant>

#include <synod/origin.hpp>
#include <synod/status.hpp>

#include "requests/errand.hpp"

namespace synod::client_detail {
namespace {

AppendOptions options_of(const Request& request, const AppendMessage& append) {
  AppendOptions options;
  options.timeout = request.within;
  options.session = append.entry;
  options.until_certain = append.certain;
  options.certain_within = request.within;  // The client asks again, if it is still there.
  options.needs_version = version_in(request.number);
  options.caller = request.caller;
  options.key = append.key;
  return options;
}

ReadOptions options_of(const Request& request, const AskRequest& ask) {
  ReadOptions how(ask.stale ? kStale : kLinearizable);
  how.timeout = request.within;
  how.needs_version = version_in(request.number);
  return how;
}

bool is_key_of_shelf(std::uint32_t key) {
  return (key & ~kShelfFreeBits) == static_cast<std::uint32_t>(kShelfNonce);
}

SessionOptions options_of(const Request& request, const OpenRequest& open) {
  const bool is_ordered = std::holds_alternative<OpenOrderedRequest>(request.what);
  const bool looks_like_shelf = is_key_of_shelf(key_of_row(open.nonce, false)) ||
                                is_key_of_shelf(key_of_row(open.nonce, true));
  return {.timeout = open.timeout,
          .nonce = looks_like_shelf ? open.nonce ^ (1U << 16) : open.nonce,
          .within = request.within,
          .ordered = is_ordered,
          .user = request.caller->user};
}

// Whether the state may keep the entries of other users from the caller.
bool has_secrets_from(const ClientService& service, const Request& request) {
  return request.follow_right != FollowRight::kGranted && service.tells_users_apart();
}

// Why the request would reach what belongs to other users, if so.
std::optional<AppendError> trespass(const ClientService& service, const Request& request) {
  const auto refusal = [](std::string why) {
    return AppendError{.kind = AppendErrorKind::kUnacceptable,
                       .fate = Fate::kDidNotHappen,
                       .detail = std::move(why)};
  };
  const auto* const append = std::get_if<AppendMessage>(&request.what);
  const auto* const end = std::get_if<EndRequest>(&request.what);
  if ((append != nullptr && is_key_of_shelf(append->entry.session.origin.key)) ||
      (end != nullptr && is_key_of_shelf(end->session.origin.key))) {
    return refusal("this session holds the keys of HTTP, and is not for clients");
  }
  if (std::holds_alternative<FollowRequest>(request.what) &&
      (request.follow_right == FollowRight::kDenied || has_secrets_from(service, request))) {
    return refusal(
        "the log shows the entries of all users, so only those in --followers "
        "(ClientPortOptions::followers) may follow it");
  }
  return std::nullopt;
}

// The cause of a failed entry is the text of the state's exception, which may quote that entry.
// Replica::Implementation::explain() writes the words that mark it, and
// tests/programs/http/callers_test.py fails if they change only there.
ClientService::Done without_causes(ClientService::Done done) {
  return [done = std::move(done)](absl::StatusOr<Payload> result) mutable {
    std::optional<AppendError> error = result.ok() ? std::nullopt : append_error(result.status());
    if (!error.has_value() || !error->detail.contains("cannot apply round"))
      return done(std::move(result));
    error->detail = "the node cannot apply an entry: tell the operator";
    done(to_status(*error));
  };
}

}  // namespace

void serve(ClientService& service, const Request& request, ClientService::Done done,
           const QueryObserverPtr& observer) {
  if (const auto refusal = misdirected(request, service.name(), service.cluster())) {
    return done(to_status(*refusal));
  }
  if (const auto refusal = trespass(service, request)) return done(to_status(*refusal));
  if (has_secrets_from(service, request)) done = without_causes(std::move(done));
  if (request.errand != nullptr) {
    request.errand->run(service, request.caller, request.within, observer, std::move(done));
  } else if (const OpenRequest* const open = request.opening()) {
    service.open_session(
        options_of(request, *open),
        [done = std::move(done)](const absl::StatusOr<SessionId>& opened) mutable {
          done(opened.ok() ? absl::StatusOr<Payload>(encode(*opened)) : opened.status());
        });
  } else if (const auto* const append = std::get_if<AppendMessage>(&request.what)) {
    service.append(append->payload, options_of(request, *append), std::move(done));
  } else if (const AskRequest* const ask = request.query()) {
    service.ask_observed(ask->query, options_of(request, *ask),
                         std::holds_alternative<AskWithRound>(request.what), request.caller,
                         observer, std::move(done));
  } else if (const auto* const wait = std::get_if<WaitRequest>(&request.what)) {
    service.ask_observed(wait->query, options_of(request, AskRequest{true, {}}), false,
                         request.caller, observer, std::move(done));
  } else if (const auto* const follow = std::get_if<FollowRequest>(&request.what)) {
    service.follow(follow->after, {follow->wait, follow->bytes_max, request.within}, observer,
                   std::move(done));
  } else {
    service.end_session(std::get<EndRequest>(request.what).session, *request.caller,
                        [done = std::move(done)](const absl::Status& ended) mutable {
                          done(ended.ok() ? absl::StatusOr<Payload>(Payload()) : ended);
                        });
  }
}

Answer answer_of(std::uint64_t number, ClusterId cluster, absl::StatusOr<Payload> result) {
  Answer answer;
  answer.number = number;
  answer.cluster = cluster;
  if (result.ok()) {
    answer.value = *std::move(result);
  } else if (auto error = append_error(result.status())) {
    answer.error = *std::move(error);
  } else {
    answer.error = {.kind = AppendErrorKind::kInvalid,
                    .fate = Fate::kDidNotHappen,
                    .detail = std::string(result.status().message())};
  }
  return answer;
}

}  // namespace synod::client_detail
