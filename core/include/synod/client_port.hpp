// File: client_port.hpp
//
// Serves a node to clients in other processes (synod/client.hpp).
//
//   synod::ClientPort clients(node);
//   const absl::Status listening = clients.listen("127.0.0.1:7201");
//
// Without ClientPortOptions::tls, any program that reaches the port may use it.
//
// Besides the limits of its options, the port answers kOverloaded if 16 repeats of one entry wait,
// or 4,096 requests to open or end sessions.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <absl/cleanup/cleanup.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <asio/ip/tcp.hpp>

#include <synod/admin_port.hpp>
#include <synod/detail/client_service.hpp>
#include <synod/detail/feed_source.hpp>
#include <synod/detail/service/client_question.hpp>
#include <synod/detail/service/node_handles.hpp>
#include <synod/detail/service/untyped_service.hpp>
#include <synod/fields.hpp>
#include <synod/node.hpp>
#include <synod/status.hpp>
#include <synod/users.hpp>

namespace synod {

template <class S>
class NodeService final : public UntypedService {
  static_assert(check_kept_outcomes<S>());

 public:
  // May outlive the node: then every call fails.
  explicit NodeService(const Node<S>& node)
      : UntypedService(node.core()), adapter_(NodeHandles::adapter_of(node)) {}

  bool tells_users_apart() const override { return AsksForCallers<S> || AnswersByCaller<S>; }
  void append(const Payload& bytes, AppendOptions options, Done done) override {
    DecodedEntryOf<S> entry{};
    if (std::string wrong = read(bytes, options.needs_version, entry); !wrong.empty()) {
      // Another node may understand it: during an upgrade, for instance.
      return done(append_request::invalid("the entry: " + wrong, options.fate_if_refused()));
    }
    // The client's own bytes: this program may write an older version, which has fewer fields.
    EncodedEntry own;
    own.entry.kind = EntryKind::kState;
    own.entry.payload = Payload::copy_of(bytes.bytes());
    own.refusal =
        adapter::caught("version_of()", [&] { own.entry.tag = version_needed_by<S>(entry); });
    begin_encoded_append<EntryOf<S>>(
        core(), *adapter_, std::move(own), options,
        [done = std::move(done)](StatusOrValue<OutcomeOf<S>> outcome) mutable {
          if constexpr (std::is_void_v<OutcomeOf<S>>) {
            done(outcome.ok() ? encoded(Silence()) : std::move(outcome));
          } else {
            done(outcome.ok() ? encoded(*outcome) : std::move(outcome).status());
          }
        });
  }
  // As ask() or ask_with_round(). The observer may be null.
  void ask_observed(const Payload& bytes, ReadOptions options, bool with_round,
                    const CallerPtr& caller, const QueryObserverPtr& observer, Done done) override {
    if constexpr (AnswersQueries<S>) {
      typename S::Query query{};
      std::string wrong = read(bytes, options.needs_version, query);
      if (wrong.empty()) wrong = query_detail::add_version<S>(query, options);
      if (!wrong.empty()) return done(append_request::invalid("the query: " + wrong));
      ClientQuestion<S> question{std::move(query), caller, with_round, observer, core().get()};
      if constexpr (LetsQueriesWait<S>) {
        query_detail::begin_waiting(*core(), *adapter_, options, std::move(question), bytes.size(),
                                    std::move(done));
      } else {
        answer_after_read(std::move(question), options, std::move(done));
      }
    } else {
      done(append_request::invalid(
          "this state answers no queries: define Query and answer() in it"));
    }
  }

 private:
  // The port gets each answer at once, so the answers of one turn do not pile up in memory.
  template <class Question>
  void answer_after_read(Question question, ReadOptions options, Done done) {
    auto on_ready = [adapter = adapter_, question = std::move(question), timeout = options.timeout,
                     done = std::move(done)](absl::Status ready) mutable {
      auto answer =
          query_detail::reader_of<S>([asked = std::move(question), version = adapter->version()](
                                         const S& state, auto&... view) {
            return std::get<1>(asked.put(version, state, view...));
          });
      auto flatten = [own = std::move(done)](auto result) mutable {
        own(result.ok() ? *std::move(result) : std::move(result).status());
      };
      finish_read(*adapter, std::move(ready), timeout, answer, flatten);
    };
    core()->post(&NodeCore::read, options, std::move(on_ready));
  }
  // Returns what is wrong. Bytes of a later version than this program's stay unread: the node
  // refuses them, and names the versions. It raises `needs` to what the added fields need.
  template <class Value>
  static std::string read(const Payload& bytes, StateVersion& needs, Value& value) {
    if (needs > versions_of<S>().newest.state) return "";
    guarded::Growth growth;
    std::string wrong = guarded::read(bytes.bytes(), value, growth);
    needs = std::max(needs, growth.needed);
    return wrong;
  }
  template <class Value>
  static absl::StatusOr<Payload> encoded([[maybe_unused]] const Value& value) {
    // An Outcome that is not serialisable has got its message already.
    if constexpr (Serializable<Value> || !std::same_as<Value, OutcomeValue<S>>) {
      Bytes bytes;
      if (encode_value(value, bytes)) return Payload::copy_of(bytes);
    }
    return append_request::happened("the outcome cannot be serialised");
  }

  StateAdapter<S>* adapter_;  // Owned by the core.
};

namespace client_detail {
class PortProtocol;
}

// How a client port answers HTTP. synod::http_for() in synod/http.hpp makes these options.
struct HttpOptions {
  // The "host:port" for HTTP. Empty: the port does not answer it.
  std::string address = {};
  // The sites whose pages may call the port from a browser, such as "https://shop.example".
  std::vector<std::string> origins = {};
  // Without TLS, a GET must name an IP address, "localhost" or one of these as its host. Otherwise
  // a site could point its own name at the port, and read the feed (DNS rebinding).
  std::vector<std::string> hosts = {};
  // A request must arrive within this time after its first byte. Its answer may take longer.
  Duration request_timeout = std::chrono::seconds(10);
  // Not for applications: http_for() sets it.
  std::function<std::shared_ptr<client_detail::PortProtocol>(const HttpOptions& options,
                                                             std::uint32_t request_bytes_max)>
      protocol = nullptr;
  // If set, it takes the place of ClientPortOptions::allow_plain for HTTP.
  std::optional<bool> allow_plain = std::nullopt;
};

struct ClientPortOptions {
  // Beyond this, the port closes the connection that has been idle for longest, or else turns the
  // new one away, and tells the caller why. The port takes at most half of the file descriptors
  // that the process may open: the journal needs some too.
  std::size_t clients_max = 4096;
  std::uint32_t request_bytes_max = 2u << 20;  // One request; a longer one fails with kTooLarge.
  // How many requests of one client the node works on at once; it reads no more until one is done.
  std::size_t requests_max = 4096;
  // The size of the requests of all clients that the node works on. Beyond it, the port refuses
  // requests of more than 256 bytes as overloaded, and their clients try again. Queries that wait
  // for the state count in none of these limits; they may take as much again, at least 256 bytes
  // each.
  std::size_t busy_bytes_max = 8u << 20;
  // The room for answers that clients have not read yet; one client counts with a quarter of it at
  // most. Queries and calls for the feed wait for room. While there is none, the port closes
  // connections that have read nothing for a second. Eight times this size is the limit for one
  // response over HTTP, and for the unread outcomes of one client.
  std::size_t unsent_bytes_max = 8u << 20;
  // The port reads this many requests of more than 4 KiB at a time; further ones wait. While one
  // waits, the port closes a connection that has not sent its whole request within the time-out.
  std::size_t large_requests_max = 8;
  // The time-out of `large_requests_max`.
  Duration large_request_timeout = std::chrono::seconds(5);

  // Not null: the node's certificates. The port then serves only users of this cluster, over TLS.
  std::shared_ptr<Tls> tls = nullptr;
  // If set, the port serves only these users. Otherwise all users with a certificate may read and
  // write, and none may administer. Needs `tls`.
  std::optional<Users> users = std::nullopt;
  // The port serves anyone without TLS, beside the users of `tls`, and lets them read and write.
  // Otherwise a port without `tls` serves only this process's user and root, on this machine, and
  // nobody if the node uses TLS for its peers.
  bool allow_plain = false;
  // With `tls`, the port closes a connection whose user has not proved their name by then.
  Duration login_timeout = std::chrono::seconds(10);
  // For users that change while the port runs: it replaces the content of `users`, which must be
  // set. The port calls it on the node's strand, for each login and request. It never returns null.
  std::function<std::shared_ptr<const Users>()> current_users = nullptr;
  // The "host:port" that the nodes tell their clients for this port. Empty: where it listens. If
  // that is all interfaces, the host is that of this node's Member::address.
  std::string advertise = {};
  // A second address, for HTTP. Its clients share the users and the limits with all others.
  HttpOptions http = {};
  // If it is not empty, only these users and kOperator may follow the log. Otherwise all users may,
  // unless the state's apply() or answer() takes a caller: the log shows the entries of all users.
  std::vector<std::string> followers = {};
};

// Runs on the node's strand. Its calls may come from any thread. Make it before the node starts: it
// then adds a decoration, by which the members learn each other's ports and tell their clients.
class ClientPort {
 public:
  template <class S>
  explicit ClientPort(const Node<S>& node, ClientPortOptions options = {})
      : ClientPort(node.get_executor(), std::make_unique<NodeService<S>>(node), options) {
    close_with(node.core());
  }
  // The service runs on the executor, which must be a strand or have one thread.
  ClientPort(const asio::any_io_executor& executor, std::unique_ptr<ClientService> service,
             ClientPortOptions options = {});
  // Ends all connections, as the end of the node does, and frees the address soon after.
  ~ClientPort();
  ClientPort(const ClientPort&) = delete;
  ClientPort& operator=(const ClientPort&) = delete;

  // Listens at "host:port", and at HttpOptions::address. An error names the address and the reason.
  [[nodiscard]] absl::Status listen(const std::string& address);
  // The address where it listens, with the port that the system chose if it was 0.
  [[nodiscard]] std::string address() const;
  // For a port that only gets serve(): listens at HttpOptions::address, unless that is empty.
  [[nodiscard]] absl::Status listen_for_http();
  // As address(), for HTTP. It is empty if the port does not listen for that.
  [[nodiscard]] std::string http_address() const;
  // Serves a client on a connection that your program accepted. Requires: nothing was read from it.
  // A synod::Client's first byte is zero. Text never starts with it. The port checks the caller as
  // it checks its own.
  void serve(asio::ip::tcp::socket socket);
  // For a port that only gets serve(): the "host:port" at which your program accepts its clients.
  // ClientPortOptions::advertise takes precedence. kInvalidArgument: the one in use is malformed.
  [[nodiscard]] absl::Status advertise(const std::string& address);
  // Not for applications. Requires: the port runs on that node's strand.
  void close_with(const NodeCorePtr& node);

 private:
  class Implementation;

  std::shared_ptr<Implementation> implementation_;
};

}  // namespace synod
