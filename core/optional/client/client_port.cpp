#include <synod/client_port.hpp>

#include <sys/resource.h>

#include <algorithm>
#include <atomic>
#include <functional>
#include <list>
#include <mutex>
#include <optional>
#include <utility>

#include <asio/post.hpp>

#include <synod/listener.hpp>

#include "client/allowances/large_requests.hpp"
#include "client/allowances/row_allowance.hpp"
#include "client/allowances/shares.hpp"
#include "client/client_gate.hpp"
#include "client/client_link.hpp"
#include "client/client_router.hpp"
#include "client/owed_answers.hpp"
#include "client/port_directory.hpp"
#include "client/port_protocol.hpp"
#include "client/query_announcer.hpp"
#include "client/waiting/answer_room.hpp"
#include "client/waiting/waiting_room.hpp"
#include "host/shared/reactor.hpp"
#include "host/tcp/tcp_address.hpp"
#include "requests/serve.hpp"

namespace synod {

using namespace client_detail;

namespace {

// If a client reads no answers, the port stops reading its requests.
constexpr std::size_t kUnsentBytesMax = 256u << 10;
constexpr const char* kNoRoomForAnswer =
    "the unsent answers exceed ClientPortOptions::unsent_bytes_max";
// A request outlives its connection. A client that is still there asks again.
constexpr Duration kWithinMax = std::chrono::minutes(1);

ClientPortOptions within_descriptor_limit(ClientPortOptions options) {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) == 0) {
    options.clients_max = std::min<rlim_t>(options.clients_max, limit.rlim_cur / 2);
  }
  return options;
}

Bytes frame_of_full_port(const std::string& why) {
  const AppendError error{.kind = AppendErrorKind::kOverloaded, .detail = why};
  return frame_of(Answer{kFullNumber, {}, error, {}});
}

// What a request takes of the port's bytes. A stuck part must not collect small ones without end.
std::size_t weight_of(std::size_t bytes) { return std::max(bytes, kSmallBytes); }

}  // namespace

Fate client_detail::fate_if_refused(const Request& request) {
  const auto* const append = std::get_if<AppendMessage>(&request.what);
  return append != nullptr ? append->entry.fate_if_refused() : Fate::kDidNotHappen;
}

class ClientPort::Implementation : public std::enable_shared_from_this<Implementation> {
 public:
  Implementation(const asio::any_io_executor& executor, std::unique_ptr<ClientService> service,
                 ClientPortOptions options)
      : service_(std::move(service)),
        options_(within_descriptor_limit(options)),
        strand_(executor) {}

  // Only before any other call.
  void belong_to(const NodeCorePtr& node);
  absl::Status listen(const std::string& address);
  absl::Status listen_for_http();
  absl::Status advertise(const std::string& address);
  [[nodiscard]] std::string address() const { return address_of(own_); }
  [[nodiscard]] std::string http_address() const { return address_of(http_); }
  // `protocol` is null for Synod's own.
  void serve(PortProtocol* protocol, Socket socket);
  void serve_later(asio::ip::tcp::socket socket);
  void send_clients_away();
  // As in NodeCore::add_port().
  [[nodiscard]] bool finish();
  void close();
  [[nodiscard]] const Strand& strand() const { return strand_; }

 private:
  // An address at which the port listens.
  struct Entrance {
    std::shared_ptr<PortProtocol> protocol;           // Null for Synod's own.
    std::unique_ptr<BasicListener<Socket>> listener;  // Once the strand has it from open().
    std::string address;                              // Guarded by mutex_.
  };
  // One client, for as long as its connection is there.
  struct Connection final : ClientLink::Owner, Seat, std::enable_shared_from_this<Connection> {
    explicit Connection(Implementation& on) : port(&on) {}

    bool on_frame(ClientLink& from, std::span<const std::byte> body) override;
    bool on_long_frame(ClientLink& from, std::span<const std::byte> start) override;
    void on_bytes(ClientLink& /*from*/, std::span<const std::byte> bytes) override {
      dialogue->on_bytes(bytes);
      go_on();
    }
    void on_drained(ClientLink& /*from*/) override {
      if (dialogue != nullptr) dialogue->on_drained();
      go_on();
    }
    void on_ended(ClientLink& /*from*/) override { port->drop(*this); }
    bool may_grow(ClientLink& /*from*/) override {
      return dialogue != nullptr ? dialogue->wants_bytes() : begin_large();
    }
    bool may_read_on(ClientLink& /*from*/) override { return port->rows_.has_room(port->strand_); }

    ClientLink& client_link() override { return *link; }
    [[nodiscard]] const std::string& cluster_name() const override {
      return port->service_->name();
    }
    [[nodiscard]] bool serves_groups() const override { return port->router_ != nullptr; }
    [[nodiscard]] std::size_t answer_bytes_max() const override {
      return 8 * std::min(port->options_.unsent_bytes_max, SIZE_MAX / 8);
    }
    bool log_in(const Login& login) override;
    bool begin_large() override { return port->large_->begin(*this); }
    void end_request() override;
    void submit(Request request, std::size_t bytes) override;
    void leave() override { port->drop(*this); }

    // Counts a request in progress, and returns what takes its result.
    auto begin(const Request& request, std::size_t bytes);
    void route(const Request& request, std::size_t bytes);
    void wait(const Request& request, std::size_t bytes);
    void answer(std::uint64_t number, absl::StatusOr<Payload> result,
                const ClientRouter::Postscript* postscript = nullptr);
    void go_on();
    void pass(const Request& request, ClientRouter::Reply reply, QueryObserverPtr observer) const;
    // As pass(), but a request that only reads waits for room.
    void pass_in_turn(const Request& request, ClientRouter::Reply reply, std::uint64_t part = 0);
    [[nodiscard]] bool is_full() const {
      // A refusal would make a client leave before it has its earlier answers.
      return (port->finishes_ && owed.are_under_way()) || busy >= port->options_.requests_max ||
             busy_bytes > port->options_.busy_bytes_max / 2 ||
             link->unsent_bytes() > kUnsentBytesMax;
    }

    Implementation* port;
    std::shared_ptr<ClientLink> link;
    std::shared_ptr<Dialogue> dialogue;     // It is null for Synod's own protocol.
    CallerPtr caller = anonymous_client();  // It has no name without TLS.
    std::size_t busy = 0;                   // Requests without an answer.
    std::size_t busy_bytes = 0;
    OwedAnswers owed;
    Shares request_shares{port->options_.requests_max};  // Only a port with a router uses these.
    Shares byte_shares{port->options_.busy_bytes_max / 2};
    AnswerRoom::AccountPtr account = std::make_shared<AnswerRoom::Account>(*port->answers_);
    std::size_t unsent_bytes = 0;  // As last counted in the account.
    std::list<std::shared_ptr<Connection>>::iterator place;
    std::shared_ptr<QueryAnnouncer> announcer;  // It is null unless the client wants notices.
  };

  [[nodiscard]] absl::Status open(Entrance& entrance, const std::string& address);
  [[nodiscard]] std::string address_of(const Entrance& entrance) const;
  void add(PortProtocol* protocol, std::shared_ptr<Stream> stream, std::string user, Bytes early);
  // These two tell the operator, and return what the caller learns.
  [[nodiscard]] absl::Status refuse(Fate fate, const std::string& why);
  std::string report_full();
  void make_room();
  [[nodiscard]] bool close_stalled();
  void drop(Connection& connection);

  std::unique_ptr<ClientService> service_;
  ClientRouter* router_ = dynamic_cast<ClientRouter*>(service_.get());  // Null for one node.
  std::optional<PortDirectory> directory_;  // Empty for a service without a node.
  ClientPortOptions options_;
  ClientGate gate_{options_, *service_};
  Strand strand_;
  Entrance own_;
  Entrance http_{options_.http.protocol
                     ? options_.http.protocol(options_.http, options_.request_bytes_max)
                     : nullptr,
                 nullptr,
                 {}};
  std::list<std::shared_ptr<Connection>> connections_;  // Least recently heard first.
  std::shared_ptr<LargeRequests> large_ = std::make_shared<LargeRequests>(strand_, options_);
  std::size_t busy_bytes_ = 0;  // Also of connections that have ended.
  Shares shares_{options_.busy_bytes_max};
  WaitingRoom waiting_room_{options_.busy_bytes_max};
  std::shared_ptr<AnswerRoom> answers_ = std::make_shared<AnswerRoom>(
      strand_, options_.unsent_bytes_max,
      AnswerRoom::Port{[this] { return close_stalled(); },
                       [this] { return refuse(Fate::kDidNotHappen, kNoRoomForAnswer); }});
  RowAllowance rows_;
  bool finishes_ = false;             // It takes no more appends.
  std::atomic<bool> closed_ = false;  // listen() reads it on any thread.
  mutable std::mutex mutex_;
};

// --- Clients -------------------------------------------------------------------------------------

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
           to_status({.kind = AppendErrorKind::kShutDown, .fate = fate_if_refused(request)}));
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

// --- Connections ---------------------------------------------------------------------------------

void ClientPort::Implementation::belong_to(const NodeCorePtr& node) {
  directory_.emplace(node);
  advertise("").IgnoreError();  // listen() reports a malformed option.
}

absl::Status ClientPort::Implementation::advertise(const std::string& address) {
  const std::string& own = options_.advertise.empty() ? address : options_.advertise;
  if (const std::string why = refusal_to_advertise(own); !why.empty())
    return absl::InvalidArgumentError("cannot advertise the client port: " + why);
  if (directory_.has_value() && !own.empty()) directory_->advertise(own);
  return absl::OkStatus();
}

absl::Status ClientPort::Implementation::listen(const std::string& address) {
  if (const std::string why = refusal_to_advertise(options_.advertise); !why.empty())
    return absl::InvalidArgumentError("ClientPortOptions::advertise: " + why);
  if (absl::Status opened = listen_for_http(); !opened.ok()) return opened;
  if (absl::Status opened = open(own_, address); !opened.ok()) return opened;
  return advertise(address_of(own_));
}

absl::Status ClientPort::Implementation::listen_for_http() {
  if (options_.http.address.empty() || !http_address().empty()) return absl::OkStatus();
  if (http_.protocol == nullptr)
    return absl::InvalidArgumentError("ClientPortOptions::http must come from synod::http_for()");
  return open(http_, options_.http.address);
}

absl::Status ClientPort::Implementation::open(Entrance& entrance, const std::string& address) {
  const auto failed = [&](const std::string& why,
                          absl::StatusCode code = absl::StatusCode::kUnavailable) {
    const std::string whom = entrance.protocol != nullptr ? "HTTP" : "clients";
    return absl::Status(code, "cannot listen for " + whom + " at " + address + ": " + why);
  };
  if (const absl::Status opened = open_reactor(strand_); !opened.ok()) {
    return failed(std::string(opened.message()));
  }
  if (closed_) return failed("the node has stopped");
  if (const std::string why = gate_.mistake(); !why.empty()) return failed(why);
  const std::lock_guard lock(mutex_);
  if (!entrance.address.empty()) return failed("this port already serves at " + entrance.address);
  auto listener =
      std::make_unique<BasicListener<Socket>>(strand_, gate_.callers(entrance.protocol.get()));
  if (const absl::Status status = listener->listen(address); !status.ok()) {
    if (absl::IsPermissionDenied(status))
      return failed(std::string(status.message()), status.code());
    return failed(tcp_detail::with_advice(status));
  }
  entrance.address = address_text(listener->endpoint());
  asio::post(strand_, [self = shared_from_this(), &entrance,
                       listener = std::move(listener)]() mutable {
    if (self->closed_) return;  // Then the address is free again.
    entrance.listener = std::move(listener);
    entrance.listener->start(std::bind_front(&Implementation::serve, self, entrance.protocol.get()),
                             std::bind_front(&Implementation::make_room, self),
                             [self](const std::string& why) { self->gate_.on_other_user(why); });
  });
  return absl::OkStatus();
}

std::string ClientPort::Implementation::address_of(const Entrance& entrance) const {
  const std::lock_guard lock(mutex_);
  return entrance.address;
}

void ClientPort::Implementation::serve(PortProtocol* protocol, Socket socket) {
  if (closed_) return;
  gate_.admit(std::move(socket), protocol,
              std::bind_front(&Implementation::add, shared_from_this(), protocol));
}

void ClientPort::Implementation::add(PortProtocol* protocol, std::shared_ptr<Stream> stream,
                                     std::string user, Bytes early) {
  if (connections_.size() >= options_.clients_max) make_room();
  if (connections_.size() >= options_.clients_max) {
    const std::string why = report_full();
    return gate_.turn_away(stream, protocol,
                           protocol != nullptr ? protocol->apology(why) : frame_of_full_port(why),
                           shared_from_this());
  }
  const auto connection = std::make_shared<Connection>(*this);
  if (!user.empty())
    connection->caller = std::make_shared<const Caller>(Caller::client(std::move(user)));
  connection->link =
      std::make_shared<ClientLink>(std::move(stream), *connection, options_.request_bytes_max);
  connection->place = connections_.insert(connections_.end(), connection);
  if (protocol == nullptr) return connection->link->welcome();
  connection->dialogue = protocol->begin(*connection);
  connection->link->welcome_unframed(std::move(early));
}

void ClientPort::Implementation::serve_later(asio::ip::tcp::socket socket) {
  asio::error_code error;
  const asio::ip::tcp::endpoint local = socket.local_endpoint(error);
  Socket own(strand_);
  if (!error) own.assign(local.protocol(), socket.release(), error);
  if (error) return;
  asio::post(strand_, [self = shared_from_this(), own = std::move(own)]() mutable {
    if (self->closed_) return;
    const bool serves_anyone = self->gate_.callers(nullptr) == Callers::kAnyone;
    const std::string why = serves_anyone ? "" : refusal_of_caller(own.native_handle());
    why.empty() ? self->serve(nullptr, std::move(own)) : self->gate_.on_other_user(why);
  });
}

absl::Status ClientPort::Implementation::refuse(Fate fate, const std::string& why) {
  service_->on_refused(RefusalReason::kOverloaded, "the client port refuses requests: " + why);
  return to_status({.kind = AppendErrorKind::kOverloaded, .fate = fate, .detail = why});
}

std::string ClientPort::Implementation::report_full() {
  std::string why = "the client port is full, with " + std::to_string(connections_.size()) +
                    " connections: raise client_port.clients_max, or the limit on descriptors";
  service_->on_refused(RefusalReason::kFull, why);
  return why;
}

// A caller that has finished writing has probably gone.
void ClientPort::Implementation::make_room() {
  const auto idle = std::ranges::find_if(connections_, [](const auto& each) {
    if (each->link->is_congested()) return each->link->has_stalled();
    return each->busy == 0 || !each->link->has_input() ||
           (each->dialogue != nullptr && each->dialogue->only_waits());
  });
  if (idle == connections_.end()) return;
  Connection& displaced = **idle;
  const std::string why = report_full();
  displaced.dialogue != nullptr ? displaced.dialogue->on_displaced(why)
                                : displaced.link->send(frame_of_full_port(why));
  drop(displaced);
}

bool ClientPort::Implementation::close_stalled() {
  const auto held = [](const auto& each) {
    return each->link->has_stalled() ? each->unsent_bytes : 0;
  };
  const auto worst = std::ranges::max_element(connections_, {}, held);
  if (worst == connections_.end() || held(*worst) == 0) return false;
  service_->on_refused(RefusalReason::kFull,
                       "the client port closes the connection with " +
                           (*worst)->link->stream().address(false) +
                           ", which has stopped reading: " + kNoRoomForAnswer);
  drop(**worst);
  return true;
}

void ClientPort::Implementation::drop(Connection& connection) {
  connection.link->hang_up();
  connection.account->is_open = false;
  connection.account->change(connection.unsent_bytes, 0);
  answers_->go_on();
  large_->end(connection);
  connections_.erase(connection.place);
}

// A synod::Client then repeats its open requests at the next node. An HTTP caller knows no other
// node, and would only lose its answer.
void ClientPort::Implementation::send_clients_away() {
  for (const auto& connection : std::vector(std::from_range, connections_)) {
    if (connection->dialogue == nullptr) drop(*connection);
  }
}

bool ClientPort::Implementation::finish() {
  finishes_ = true;
  bool has_finished = true;
  for (const auto& each : connections_) {
    if (each->is_full()) each->link->pause();
    has_finished = each->owed.have_arrived(*each->link) && has_finished;
  }
  return has_finished;
}

void ClientPort::Implementation::close() {
  closed_ = true;
  own_.listener.reset();
  http_.listener.reset();
  large_->close();
  gate_.close();
  answers_->close();
  for (const auto& connection : std::exchange(connections_, {})) {
    connection->link->hang_up();
    connection->account->is_open = false;
  }
}

// --- The handle ----------------------------------------------------------------------------------

ClientPort::ClientPort(const asio::any_io_executor& executor,
                       std::unique_ptr<ClientService> service, ClientPortOptions options)
    : implementation_(std::make_shared<Implementation>(executor, std::move(service), options)) {}

// A port that outlived its node would keep the executor busy.
void ClientPort::close_with(const NodeCorePtr& node) {
  implementation_->belong_to(node);
  node->post(&NodeCore::before_pause, [weak = std::weak_ptr(implementation_)] {
    if (const auto port = weak.lock()) port->send_clients_away();
  });
  node->post(&NodeCore::add_port, [weak = std::weak_ptr(implementation_)] {
    const auto port = weak.lock();
    return port == nullptr || port->finish();
  });
  node->post(&NodeCore::wait_stopped, [weak = std::weak_ptr(implementation_)](const absl::Status&) {
    if (const auto port = weak.lock()) port->close();
  });
}

ClientPort::~ClientPort() {
  asio::post(implementation_->strand(), [port = implementation_] { port->close(); });
}

absl::Status ClientPort::listen(const std::string& address) {
  return implementation_->listen(address);
}
absl::Status ClientPort::advertise(const std::string& address) {
  return implementation_->advertise(address);
}
std::string ClientPort::address() const { return implementation_->address(); }
absl::Status ClientPort::listen_for_http() { return implementation_->listen_for_http(); }
std::string ClientPort::http_address() const { return implementation_->http_address(); }
void ClientPort::serve(asio::ip::tcp::socket socket) {
  implementation_->serve_later(std::move(socket));
}

}  // namespace synod
