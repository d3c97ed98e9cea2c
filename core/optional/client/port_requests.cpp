// How the port admits a connection's requests, and answers them.
#include <algorithm>
#include <utility>

#include "client/port_implementation.hpp"
#include "requests/serve.hpp"

namespace synod {
namespace {

// A request outlives its connection. A client that is still there asks again.
constexpr Duration kWithinMax = std::chrono::minutes(1);

// What a request takes of the port's bytes. A stuck part must not collect small ones without end.
std::size_t weight_of(std::size_t bytes) { return std::max(bytes, kSmallBytes); }

}  // namespace

Fate client_detail::fate_if_refused(const Request& request) {
  const auto* const append = std::get_if<AppendMessage>(&request.what);
  return append != nullptr ? append->entry.fate_if_refused() : Fate::kDidNotHappen;
}

auto ClientPort::Implementation::Connection::begin(const Request& request, std::size_t bytes) {
  busy_bytes += bytes;
  port->busy_bytes_ += bytes;
  if (std::holds_alternative<AppendMessage>(request.what)) owed.on_append();
  // The client, or the port, may be gone when the answer comes.
  return [weak = weak_from_this(), weak_port = port->weak_from_this(), bytes,
          is_append = std::holds_alternative<AppendMessage>(request.what), number = request.number](
             absl::StatusOr<Payload> result, const ClientRouter::Postscript* postscript = nullptr) {
    const auto open = weak_port.lock();
    if (open == nullptr) return;
    open->busy_bytes_ -= bytes;
    const auto asked = weak.lock();
    if (asked == nullptr) return;
    asked->busy_bytes -= bytes;
    if (is_append) asked->owed.on_answer();
    // An append cannot wait for room, because it has taken effect. Its repeat gets the outcome.
    if (is_append && result.ok() && result->size() > kSmallBytes &&
        asked->unsent_bytes > asked->answer_bytes_max())
      result = open->refuse(Fate::kUnknown, kNoRoomForAnswer);
    if (result.ok() && result->size() > kMessageBytesMax) {
      result = to_status({.kind = AppendErrorKind::kTooLarge,
                          .fate = is_append ? Fate::kHappened : Fate::kDidNotHappen,
                          .detail = "the answer does not fit into a frame of 1 GiB"});
    }
    asked->answer(number, std::move(result), postscript);
  };
}

bool ClientPort::Implementation::Connection::on_frame(ClientLink& /*from*/,
                                                      std::span<const std::byte> body) {
  Request request;
  if (!decode(body, request)) return false;
  end_request();
  if (asks_for_notices(request)) {
    if (announcer == nullptr) announcer = std::make_shared<QueryAnnouncer>(link, port->strand_);
  } else {
    submit(std::move(request), body.size());
  }
  return true;
}

bool ClientPort::Implementation::Connection::log_in(const Login& login) {
  if (!port->gate_.accepts(link->stream(), login)) return false;
  if (caller->user != login.user)
    caller = std::make_shared<const Caller>(Caller::client(login.user));
  return true;
}

void ClientPort::Implementation::Connection::end_request() {
  port->connections_.splice(port->connections_.end(), port->connections_, place);
  port->large_->end(*this);
}

void ClientPort::Implementation::Connection::submit(Request request, std::size_t bytes) {
  request.within = std::min(request.within, kWithinMax);
  port->rows_.count_request();
  ++busy;
  request.caller = caller;
  request.follow_right = port->gate_.follow_right(caller->user);
  if (absl::Status allowed = port->gate_.authorize(caller->user, request); !allowed.ok()) {
    answer(request.number, std::move(allowed));
  } else if (port->finishes_ && std::holds_alternative<AppendMessage>(request.what)) {
    answer(request.number,
           to_status({.kind = AppendErrorKind::kShutDown,
                      .fate = fate_if_refused(request),
                      .detail = "it only answers the appends under way; try another node"}));
  } else if (request.waits()) {
    wait(request, bytes);
  } else if (bytes > kSmallBytes && port->busy_bytes_ > port->options_.busy_bytes_max) {
    answer(request.number,
           port->refuse(fate_if_refused(request),
                        "the requests in progress exceed ClientPortOptions::busy_bytes_max"));
  } else if (port->router_ != nullptr) {
    route(request, bytes);
  } else if (asks_for_members(request) && port->directory_.has_value()) {
    port->directory_->answer(request, begin(request, bytes));
  } else {
    pass_in_turn(request, begin(request, bytes));
  }
  if (is_full()) link->pause();
}

// A part that exceeded its share would stop the reading of the connection, or fill the port.
void ClientPort::Implementation::Connection::route(const Request& request, std::size_t bytes) {
  const std::uint64_t part = port->router_->part_of(request);
  if (!request_shares.has_room(part, 1) || !byte_shares.has_room(part, bytes) ||
      !port->shares_.has_room(part, weight_of(bytes))) {
    return answer(request.number,
                  port->refuse(fate_if_refused(request),
                               "the requests in progress exceed this group's share of the port"));
  }
  request_shares.take(part, 1);
  byte_shares.take(part, bytes);
  port->shares_.take(part, weight_of(bytes));
  auto reply = [weak = weak_from_this(), weak_port = port->weak_from_this(), part, bytes,
                done = begin(request, bytes)](absl::StatusOr<Payload> result,
                                              const ClientRouter::Postscript* postscript) {
    if (const auto open = weak_port.lock()) open->shares_.give_back(part, weight_of(bytes));
    if (const auto asked = weak.lock()) {
      asked->request_shares.give_back(part, 1);
      asked->byte_shares.give_back(part, bytes);
    }
    done(std::move(result), postscript);
  };
  pass_in_turn(request, std::move(reply), part);
}

void ClientPort::Implementation::Connection::pass_in_turn(const Request& request,
                                                          ClientRouter::Reply reply,
                                                          std::uint64_t part) {
  if (!request.only_reads()) return pass(request, std::move(reply), nullptr);
  auto again = [weak = weak_from_this()](const Request& read, ClientRouter::Reply then,
                                         QueryObserverPtr observer) {
    const auto self = weak.lock();
    self != nullptr ? self->pass(read, std::move(then), std::move(observer))
                    : then(absl::CancelledError(), nullptr);
  };
  const bool is_announced = announcer != nullptr && request.query() != nullptr;
  port->answers_->read(account, request,
                       is_announced ? announcer->observe(request.number, part) : nullptr, again,
                       std::move(reply));
}

void ClientPort::Implementation::Connection::pass(const Request& request, ClientRouter::Reply reply,
                                                  QueryObserverPtr observer) const {
  if (port->router_ == nullptr) {
    auto done = [reply = std::move(reply)](absl::StatusOr<Payload> result) mutable {
      reply(std::move(result), nullptr);
    };
    return client_detail::serve(*port->service_, request, std::move(done), observer);
  }
  const auto check = [this] {
    const TlsSession* const tls = link->stream().tls();
    return port->gate_.why_no_administrator(tls != nullptr ? tls->peer().user : "");
  };
  port->router_->route(request, check, std::move(reply), std::move(observer));
}

// A query that waits is not in progress, so it takes nothing from the limits of other requests.
void ClientPort::Implementation::Connection::wait(const Request& request, std::size_t bytes) {
  const QueryObserverPtr seat = port->waiting_room_.admit(weak_from_this(), weight_of(bytes));
  if (seat == nullptr) {
    return answer(request.number,
                  port->refuse(Fate::kDidNotHappen,
                               "the queries that wait exceed ClientPortOptions::busy_bytes_max"));
  }
  --busy;
  auto reply = [weak = weak_from_this(), number = request.number](
                   absl::StatusOr<Payload> result,
                   const ClientRouter::Postscript* postscript = nullptr) {
    const auto asked = weak.lock();
    if (asked == nullptr) return;
    ++asked->busy;
    asked->answer(number, std::move(result), postscript);
  };
  pass(request, reply, seat);
}

bool ClientPort::Implementation::Connection::on_long_frame(ClientLink& /*from*/,
                                                           std::span<const std::byte> start) {
  ++busy;
  answer(decode_number(start),
         to_status({.kind = AppendErrorKind::kTooLarge,
                    .fate = Fate::kDidNotHappen,  // Here: the client knows whether it is a repeat.
                    .detail = "the request is longer than ClientPortOptions::request_bytes_max, " +
                              std::to_string(port->options_.request_bytes_max) + " bytes"}));
  return true;
}

void ClientPort::Implementation::Connection::answer(std::uint64_t number,
                                                    absl::StatusOr<Payload> result,
                                                    const ClientRouter::Postscript* postscript) {
  --busy;
  if (dialogue != nullptr) {
    dialogue->on_answer(std::move(result), postscript);
    return go_on();
  }
  if (announcer != nullptr) announcer->on_answer(number, result.status());
  const ClusterId cluster = postscript != nullptr ? postscript->cluster : port->service_->cluster();
  Answer whole = answer_of(number, cluster, std::move(result));
  if (postscript != nullptr && whole.error.has_value()) whole.value = postscript->hint;
  link->send(frame_of(whole));
  go_on();
}

void ClientPort::Implementation::Connection::go_on() {
  if (!account->is_open) return;
  account->change(std::exchange(unsent_bytes, link->unsent_bytes()), link->unsent_bytes());
  port->answers_->go_on();
  if (!is_full()) link->resume();
}

}  // namespace synod
