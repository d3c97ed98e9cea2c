#include <synod/client_port.hpp>

#include <sys/resource.h>

#include <algorithm>
#include <functional>
#include <mutex>
#include <utility>

#include <asio/post.hpp>

#include "client/port_implementation.hpp"
#include "host/shared/reactor.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod {

using namespace client_detail;

namespace {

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

}  // namespace

// --- Connections ---------------------------------------------------------------------------------

ClientPort::Implementation::Implementation(const asio::any_io_executor& executor,
                                           std::unique_ptr<ClientService> service,
                                           ClientPortOptions options)
    : service_(std::move(service)), options_(within_descriptor_limit(options)), strand_(executor) {}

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
