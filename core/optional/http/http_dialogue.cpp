#include "http/http_dialogue.hpp"

#include <algorithm>
#include <utility>

#include <synod/fields.hpp>

namespace synod::http_detail {
namespace {

// What a port of many groups tells with an error (docs/formats/client.md).
struct GroupHint {
  NodeId from;
  NodeId leader;
  std::vector<client_detail::MemberPort> machines;
  static auto fields(auto& m) { return std::tie(m.from, m.leader, m.machines); }
};

void add_hint(const Payload& bytes, Problem& problem) {
  GroupHint hint;
  if (bytes.size() == 0 || !from_bytes(bytes.bytes(), hint)) return;
  if (hint.machines.empty()) problem.code = Code::kNotFound;
  for (const client_detail::MemberPort& each : hint.machines) problem.machines.push_back(each.id);
}

bool is_passing(Code code) {
  return code == Code::kTooManyRequests || code == Code::kUnavailable ||
         code == Code::kGatewayTimeout || code == Code::kInsufficientStorage;
}

}  // namespace

Envelope envelope_for(const HttpRequest& request, const HttpOptions& options) {
  const bool is_foreign = refusal_of_origin(request, options.origins).has_value();
  return {.keeps_alive = request.keeps_alive,
          .origin = is_foreign ? std::nullopt : request.origin,
          .may_be_repeat = !request.has_head || request.idempotency_key.has_value(),
          .omits_body = request.method == "HEAD",
          .knows_chunks = !request.is_old};
}

HttpDialogue::HttpDialogue(std::shared_ptr<const Site> site, client_detail::Seat& seat)
    : site_(std::move(site)),
      seat_(seat),
      link_(seat.client_link()),
      reader_(std::in_place, site_->body_bytes_max) {}

// --- Requests ------------------------------------------------------------------------------------

void HttpDialogue::on_bytes(std::span<const std::byte> bytes) {
  if (reader_.has_value()) {
    reader_->add({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
    if (phase_ == Phase::kReading) read();
  }
  if (!link_.has_input()) on_end_of_input();
}

// A client that has only closed its side looks like one that has gone. So its requests get their
// responses (RFC 9112, section 9.6), but none waits for news.
void HttpDialogue::on_end_of_input() {
  if (phase_ == Phase::kReading) {
    phase_ = Phase::kEnding;
    link_.finish_writing();
  } else if (only_waits()) {
    refuse_and_end(
        {Code::kBadRequest, "a request waits only while its client keeps its side open"});
  }
}

bool HttpDialogue::wants_bytes() {
  if (!reader_.has_value() || reader_->held_bytes() < client_detail::kReadBytes) return true;
  return phase_ == Phase::kReading && seat_.begin_large();
}

void HttpDialogue::read() {
  if (reader_->held_bytes() == 0) return;
  const RequestReader::Progress progress = reader_->read();
  if (progress == RequestReader::Progress::kComplete) return serve(reader_->take());
  if (progress == RequestReader::Progress::kRefused) {
    envelope_ = envelope_for(reader_->request(), site_->options);
    return refuse_and_end(reader_->refusal());
  }
  if (!timer_.has_value() && reader_->held_bytes() > 0) start_timer();
  if (progress == RequestReader::Progress::kInBody && reader_->request().expects_continue &&
      !std::exchange(has_continued_, true))
    link_.send(bytes_of("HTTP/1.1 100 Continue\r\n\r\n"));
}

void HttpDialogue::serve(const HttpRequest& request) {
  seat_.end_request();
  timer_.reset();
  has_continued_ = false;
  envelope_ = envelope_for(request, site_->options);
  if (const auto nameless = refusal_of_address(request)) return refuse_and_end(*nameless);
  if (const auto foreign = refusal_of_origin(request, site_->options.origins))
    return refuse(*foreign);
  if (request.method == "OPTIONS") return respond(envelope_.for_preflight());
  if (const auto refusal = refusal_of_caller(request)) return refuse(*refusal);
  std::variant<Route, Problem> route = route_of(request, seat_.serves_groups());
  if (const auto* const problem = std::get_if<Problem>(&route)) return refuse(*problem);
  const Duration timeout = std::get<Route>(route).timeout;
  deadline_ = std::chrono::steady_clock::now() + timeout;
  submit(call_for(std::get<Route>(std::move(route)), Payload::copy_of(request.body)), timeout);
}

// A proxy may send the requests of several users over one connection, so each has its password.
std::optional<Problem> HttpDialogue::refusal_of_caller(const HttpRequest& request) {
  const TlsSession* const tls = link_.stream().tls();
  if (tls == nullptr) return refusal_of_host(request, site_->options.hosts);
  const std::optional<client_detail::Login> login = login_of(request);
  if (const std::string& certified = tls->peer().user; !certified.empty()) {
    if (!login.has_value() || login->user == certified) return std::nullopt;
    return Problem{Code::kForbidden,
                   "the certificate and the password name different users: send only one of them"};
  }
  if (login.has_value() && seat_.log_in(*login)) return std::nullopt;
  envelope_.keeps_alive = false;  // The next guess needs a new handshake.
  return Problem{Code::kUnauthorized, "the user name or the password is wrong"};
}

std::shared_ptr<Call> HttpDialogue::call_for(Route route, Payload body) const {
  return std::make_shared<Call>(
      site_, Call::Order{std::move(route), envelope_, std::move(body), seat_.answer_bytes_max(),
                         link_.stream().get_executor()});
}

void HttpDialogue::submit(std::shared_ptr<Call> call, Duration within) {
  const Route& route = call->route();
  client_detail::Request request;
  // The group's own state decodes the JSON, so any kind will do.
  if (route.group != 0)
    request.name = seat_.cluster_name() + '/' + std::to_string(route.group) + ":*";
  request.within = std::max(within, Duration(1));  // Zero is the node's default.
  if (route.action == Action::kAppend) {
    request.what.emplace<client_detail::AppendMessage>().entry.is_first = true;
  } else if (route.action == Action::kFeed) {
    request.what = client_detail::FollowRequest();
  } else if (call->waits) {
    request.what = client_detail::WaitRequest();
  } else {
    request.what = client_detail::AskRequest();
  }
  const std::size_t bytes = std::max<std::size_t>(call->body_bytes(), 1);
  request.errand = call_ = std::move(call);
  phase_ = Phase::kCalling;
  seat_.submit(std::move(request), bytes);
}

// A query that the state is not ready for waits and asks in turn, as that of a native client does.
// So it holds nothing of the port's limits while it waits. A wait reads only the node's own state,
// so it is short, and never has the last word: the query after it fails if the node is cut off.
bool HttpDialogue::pursue(const std::shared_ptr<Call>& query) {
  constexpr Duration kStepMax = std::chrono::seconds(5);
  constexpr Duration kLastReadMax = std::chrono::seconds(1);
  const Duration left = time_left();
  if (!query->waits && (left <= Duration::zero() || !link_.has_input())) return false;
  query->waits = !query->waits;
  submit(query, std::min(query->waits ? left : std::max(left, kLastReadMax), kStepMax));
  return true;
}

Duration HttpDialogue::time_left() const {
  return std::chrono::ceil<Duration>(deadline_ - std::chrono::steady_clock::now());
}

// --- Responses -----------------------------------------------------------------------------------

void HttpDialogue::on_answer(absl::StatusOr<Payload> result,
                             const client_detail::ClientRouter::Postscript* postscript) {
  const std::shared_ptr<Call> call = std::move(call_);
  if (call == nullptr) return;
  if (result.ok()) {
    Call::Report report = call->take_report();
    if (report.problem.has_value()) return refuse(*report.problem);
    if (report.response.empty()) return submit(call, time_left());
    return answer(call->route(), std::move(report));
  }
  Problem problem = problem_of(result.status());
  if (problem.lacks_readiness && pursue(call)) return;
  if (postscript != nullptr) add_hint(postscript->hint, problem);
  // A browser gives a feed up for good after any status but 200, and reconnects after its end.
  if (call->route().resumes && is_passing(problem.code) && !envelope_.omits_body)
    begin_events(call->route());
  refuse(problem);
}

void HttpDialogue::on_displaced(const std::string& why) {
  if (call_ == nullptr) return;
  refuse_and_end({Code::kUnavailable, why,
                  call_->route().action == Action::kAppend ? Fate::kUnknown : Fate::kDidNotHappen,
                  AppendErrorKind::kOverloaded});
}

void HttpDialogue::answer(const Route& route, Call::Report report) {
  if (route.action != Action::kFeed) return respond(std::move(report.response));
  envelope_.keeps_alive = false;
  if (envelope_.omits_body) return respond(envelope_.for_events());
  begin_events(route);
  feed_->after = report.position;
  phase_ = Phase::kStreaming;
  link_.send(std::move(report.response));
}

void HttpDialogue::begin_events(const Route& route) {
  if (feed_.has_value()) return;
  link_.send(envelope_.for_events());
  reader_.reset();
  feed_ = route;
}

void HttpDialogue::refuse(const Problem& problem) {
  if (!feed_.has_value()) return respond(envelope_.with(problem));
  envelope_.keeps_alive = false;
  respond(envelope_.with_last_event(problem, feed_->after));
}

void HttpDialogue::refuse_and_end(const Problem& problem) {
  call_.reset();
  envelope_.keeps_alive = false;
  refuse(problem);
}

void HttpDialogue::respond(Bytes response) {
  link_.send(std::move(response));
  phase_ = envelope_.keeps_alive ? Phase::kAnswering : Phase::kEnding;
  if (phase_ == Phase::kAnswering) return;
  reader_.reset();
  timer_.reset();
  seat_.end_request();
}

// To close a socket with unread bytes resets the connection, which can destroy the response. So an
// ending connection discards them, until the client hangs up or the time is over.
void HttpDialogue::on_drained() {
  if (phase_ == Phase::kStreaming) {
    seat_.end_request();  // A full port closes the connection whose last request is the oldest.
    std::shared_ptr<Call> call = call_for(*feed_, {});
    call->waits = true;
    submit(std::move(call), feed_->timeout);
    if (link_.has_input()) return;
  } else if (phase_ == Phase::kEnding) {
    link_.finish_writing();
    start_timer();
  } else if (phase_ == Phase::kAnswering) {
    phase_ = Phase::kReading;
    if (reader_->held_bytes() == 0 && link_.has_input()) return;  // Then the link is reading.
    read();
  } else {
    return;
  }
  link_.wake();
}

void HttpDialogue::start_timer() {
  timer_.emplace(link_.stream().get_executor(), site_->options.request_timeout);
  timer_->async_wait([weak = weak_from_this()](const asio::error_code& error) {
    const std::shared_ptr<HttpDialogue> self = weak.lock();
    // A handler that was already due also runs after its timer is gone.
    if (!error && self != nullptr && self->timer_.has_value() &&
        self->timer_->expiry() <= client_detail::Timer::clock_type::now())
      self->on_time_out();
  });
}

void HttpDialogue::on_time_out() {
  if (phase_ == Phase::kEnding) return seat_.leave();
  envelope_ = envelope_for(reader_->request(), site_->options);
  refuse_and_end(
      {Code::kRequestTimeout, "the request did not arrive within HttpOptions::request_timeout"});
}

}  // namespace synod::http_detail
