// The port for clients. client_port.cpp lets connections in and ends them, and port_requests.cpp
// serves their requests.
#pragma once

#include <atomic>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include <synod/client_port.hpp>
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

namespace synod {

using namespace client_detail;

class ClientPort::Implementation : public std::enable_shared_from_this<Implementation> {
 public:
  Implementation(const asio::any_io_executor& executor, std::unique_ptr<ClientService> service,
                 ClientPortOptions options);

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
  // If a client reads no answers, the port stops reading its requests.
  static constexpr std::size_t kUnsentBytesMax = 256u << 10;
  static constexpr const char* kNoRoomForAnswer =
      "the unsent answers exceed ClientPortOptions::unsent_bytes_max";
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

}  // namespace synod
