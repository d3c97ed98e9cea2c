#include "requests/serve.hpp"

#include <string>
#include <utility>
#include <variant>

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
  return options;
}

ReadOptions options_of(const Request& request, const AskRequest& ask) {
  ReadOptions how(ask.stale ? kStale : kLinearizable);
  how.timeout = request.within;
  how.needs_version = version_in(request.number);
  return how;
}

}  // namespace

void serve(ClientService& service, const Request& request, ClientService::Done done,
           const QueryObserverPtr& observer) {
  if (const auto refusal = misdirected(request, service.name(), service.cluster())) {
    return done(to_status(*refusal));
  }
  if (request.errand != nullptr) {
    request.errand->run(service, request.within, observer, std::move(done));
  } else if (const OpenRequest* const open = request.opening()) {
    service.open_session(
        {.timeout = open->timeout,
         .nonce = open->nonce,
         .within = request.within,
         .ordered = std::holds_alternative<OpenOrderedRequest>(request.what)},
        [done = std::move(done)](const absl::StatusOr<SessionId>& opened) mutable {
          done(opened.ok() ? absl::StatusOr<Payload>(encode(*opened)) : opened.status());
        });
  } else if (const auto* const append = std::get_if<AppendMessage>(&request.what)) {
    service.append(append->payload, options_of(request, *append), std::move(done));
  } else if (const AskRequest* const ask = request.query()) {
    service.ask_observed(ask->query, options_of(request, *ask),
                         std::holds_alternative<AskWithRound>(request.what), observer,
                         std::move(done));
  } else if (const auto* const wait = std::get_if<WaitRequest>(&request.what)) {
    service.ask_observed(wait->query, options_of(request, AskRequest{true, {}}), false, observer,
                         std::move(done));
  } else if (const auto* const follow = std::get_if<FollowRequest>(&request.what)) {
    service.follow(follow->after, {follow->wait, follow->bytes_max, request.within},
                   std::move(done));
  } else {
    service.end_session(std::get<EndRequest>(request.what).session,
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
