// The client's side of the connection: which node to ask, and when to ask the next one.
#include <synod/client.hpp>

#include <unistd.h>

#include <algorithm>
#include <utility>

#include <absl/functional/function_ref.h>
#include <asio/ip/tcp.hpp>
#include <asio/post.hpp>

#include <synod/asio_runtime.hpp>
#include <synod/destinations.hpp>
#include <synod/fields.hpp>
#include <synod/status_line.hpp>

#include "client/client_link.hpp"
#include "client/client_trace.hpp"
#include "host/shared/context_member.hpp"
#include "host/shared/system_seed.hpp"
#include "host/tcp/tcp_address.hpp"
#include "requests/client_messages.hpp"
#include "requests/client_requests.hpp"

namespace synod {

using namespace client_detail;
using client_calls::Done;

namespace {

// How often the client checks for time-outs while requests are pending.
constexpr Duration kLook = std::chrono::milliseconds(10);
constexpr Duration kPause = std::chrono::milliseconds(20);

std::string refusal_of(const ClientOptions& options) {
  if (options.nodes.empty()) return "ClientOptions::nodes is empty";
  for (const std::string& node : options.nodes) {
    if (!tcp_detail::parse_address(node).has_value()) {
      return "ClientOptions::nodes: " + node + " is not of the form HOST:PORT";
    }
  }
  if (options.tls != nullptr && options.tls->name().user.empty()) {
    return "a client needs the certificate of a user, but this one names " +
           describe(options.tls->name());
  }
  const Duration session = options.session_timeout;
  if (session < kSessionTimeoutMin || session > kSessionTimeoutMax) {
    return "ClientOptions::session_timeout must be between one second and one year";
  }
  if (options.timeout <= Duration::zero() || options.patience <= Duration::zero()) {
    return "ClientOptions::timeout and ClientOptions::patience must be above zero";
  }
  return {};
}

}  // namespace

// Everything happens on the strand.
class ClientCore final : public std::enable_shared_from_this<ClientCore>,
                         public ContextMember,
                         private ClientLink::Owner {
 public:
  ClientCore(const asio::any_io_executor& executor, ClientOptions options)
      : ContextMember(executor),
        options_(std::move(options)),
        runtime_(executor),
        timer_(runtime_.strand()),
        refusal_(refusal_of(options_)),
        requests_(options_, system_seed()) {}
  ~ClientCore() override { hang_up(); }
  // Makes a request, and returns its number.
  using Begin = absl::FunctionRef<std::uint64_t(ClientRequests&, Timestamp, Done)>;
  void begin(Begin request, Done done, const CancellationPtr& cancellation);
  void note_refused_append() { requests_.note_refused_append(); }
  void close(ClientRequests::Closed done);
  void drop() override {
    const ClientCorePtr self = shared_from_this();
    requests_.drop();
  }
  [[nodiscard]] const Strand& strand() const { return runtime_.strand(); }

 private:
  [[nodiscard]] bool is_forked() const { return ::getpid() != process_; }
  [[nodiscard]] std::string refusal() const;
  // Switches nodes, connects or sends, as the pending requests require.
  void act();
  void look_later();
  void look();
  void connect();
  void connected(std::uint64_t dial, const asio::error_code& error);
  void hang_up();
  [[nodiscard]] std::string why_closed(const Stream& stream) const;
  void leave_node(const std::string& why);
  bool on_frame(ClientLink& link, std::span<const std::byte> body) override;
  void on_heard(ClientLink& /*link*/) override { requests_.heard(runtime_.now()); }
  void on_ended(ClientLink& link) override;

  ClientOptions options_;
  AsioRuntime runtime_;
  Timer timer_;
  pid_t process_ = ::getpid();
  std::string refusal_;  // Why the options are invalid; empty if they are valid.
  ClientRequests requests_;
  bool will_look_ = false;

  Destinations nodes_{options_.nodes};
  std::vector<bool> has_answered_ = std::vector<bool>(options_.nodes.size());
  std::shared_ptr<ClientLink> link_;
  std::shared_ptr<Stream> dialling_;  // Until the end of the TLS handshake.
  std::uint64_t dials_ = 0;
  Timestamp dial_by_;
  std::uint32_t nodes_left_ = 0;  // Since the last answer.
  Timestamp connect_at_;
};

// --- Requests ------------------------------------------------------------------------------------

// Both processes would use one session, and the cluster would take an entry of the one for a repeat
// of the other's.
std::string ClientCore::refusal() const {
  return is_forked() ? "this client was created before a fork: create a new one in this process"
                     : refusal_;
}

void ClientCore::begin(Begin request, Done done, const CancellationPtr& cancellation) {
  if (const std::string why = refusal(); !why.empty()) return done(append_request::invalid(why));
  if (is_cancelled(cancellation.get(), Fate::kDidNotHappen))
    return done(cancelled_status(Fate::kDidNotHappen));
  if (cancellation != nullptr) {
    // The request keeps its cancellation alive.
    done = [cancellation, then = std::move(done)](absl::StatusOr<Payload> result) mutable {
      then(std::move(result));
    };
  }
  const std::uint64_t number = request(requests_, runtime_.now(), std::move(done));
  if (cancellation != nullptr) {
    cancellation->listen([weak = weak_from_this(), number, own = cancellation.get()] {
      const ClientCorePtr self = weak.lock();
      if (self == nullptr) return;
      self->requests_.cancel(number, *own);
      // Not now: that would send the next requests, which the same signal may be about to cancel.
      asio::post(self->strand(), [self] { self->act(); });
    });
  }
  act();
}

void ClientCore::close(ClientRequests::Closed done) {
  if (is_forked()) {
    if (done) done(absl::FailedPreconditionError(refusal()));  // The destructor passes none.
    return;
  }
  requests_.close(runtime_.now(), std::move(done));
  act();
}

void ClientCore::act() {
  if (is_forked()) return;  // The connection is the other process's.
  if (link_ != nullptr && !requests_.complaint().empty()) leave_node(requests_.complaint());
  if (requests_.idle()) {
    if (requests_.closed()) return hang_up();
    if (link_ != nullptr) link_->rest();
    // A node that hangs never ends the handshake, which would keep the executor busy.
    if (dialling_ != nullptr && dialling_->tls() != nullptr) look_later();
    return;
  }
  const Timestamp now = runtime_.now();
  look_later();
  if (link_ == nullptr) return connect();
  link_->resume();
  while (const Request* request = requests_.next_to_send(now)) {
    if (options_.trace) options_.trace(trace_line(options_.nodes[nodes_.index()], *request));
    link_->send(frame_of(*request));
  }
}

// The handler keeps the core alive, so requests complete even if the client is destroyed first.
void ClientCore::look_later() {
  if (std::exchange(will_look_, true)) return;
  timer_.expires_after(kLook);
  timer_.async_wait([self = shared_from_this()](const asio::error_code&) { self->look(); });
}

void ClientCore::look() {
  will_look_ = false;
  requests_.tick(runtime_.now());
  if (dialling_ != nullptr && runtime_.now() >= dial_by_) leave_node("no answer");
  act();
}

// --- The node that is asked ----------------------------------------------------------------------

void ClientCore::connect() {
  if (dialling_ != nullptr || link_ != nullptr || runtime_.now() < connect_at_) return;
  const auto next = nodes_.current();
  if (!next.has_value()) return;
  if (!next->ok()) return leave_node(std::string(next->status().message()));
  dialling_ = std::make_shared<Stream>(Socket(strand()));
  // Give up early, since the next node may answer at once. Each lap allows more time.
  const std::size_t laps = nodes_left_ / nodes_.size();
  dial_by_ = runtime_.now().after(doubled(options_.patience / 4, laps));
  if (const asio::error_code error = open_socket(dialling_->socket(), (*next)->protocol())) {
    return leave_node(error.message());
  }
  dialling_->socket().async_connect(**next, [self = shared_from_this(), dial = ++dials_,
                                             stream = dialling_](const asio::error_code& error) {
    self->connected(dial, error ? error : stream->refuse_itself());
  });
}

void ClientCore::connected(std::uint64_t dial, const asio::error_code& error) {
  if (dial != dials_ || dialling_ == nullptr) return;
  if (error && dialling_->tls() == nullptr) return leave_node(error.message());
  dialling_->note_error(error);
  if (error) return leave_node(why_closed(*dialling_));
  if (options_.tls != nullptr && dialling_->tls() == nullptr) {
    dial_by_ = dial_by_.after(options_.patience);
    dialling_->secure(options_.tls->begin(TlsRole::kDialsNode), kClientTlsBufferBytes,
                      [self = shared_from_this(), dial](const asio::error_code& failed) {
                        self->connected(dial, failed);
                      });
    return act();
  }
  link_ = std::make_shared<ClientLink>(std::move(dialling_), static_cast<ClientLink::Owner&>(*this),
                                       kFrameBytesMax);
  if (options_.tls != nullptr && !options_.tls->password().empty())
    link_->send(frame_of(Login{options_.tls->name().user, options_.tls->password()}));
  link_->greet();
  act();
}

void ClientCore::hang_up() {
  ++dials_;
  if (dialling_ != nullptr) std::exchange(dialling_, nullptr)->close();
  if (link_ != nullptr) std::exchange(link_, nullptr)->close();
}

void ClientCore::leave_node(const std::string& why) {
  const std::string trouble = nodes_.text() + ": " + why;
  if (options_.trace) options_.trace("leaving " + one_line(trouble));
  hang_up();
  const std::size_t name = nodes_.index();
  const bool ends_name = nodes_.pass() || nodes_.index() != name;
  requests_.left_node(trouble, ends_name);
  // Once all nodes have failed, the client backs off exponentially.
  const std::size_t laps = ++nodes_left_ / nodes_.size();
  connect_at_ = laps == 0 ? Timestamp() : runtime_.now().after(doubled(kPause, laps));
}

bool ClientCore::on_frame(ClientLink& /*link*/, std::span<const std::byte> body) {
  Answer answer;
  if (!decode(body, answer)) return false;
  if (options_.trace) options_.trace(trace_line(options_.nodes[nodes_.index()], answer));
  if (!answer.error.has_value()) nodes_left_ = 0;
  has_answered_[nodes_.index()] = true;
  requests_.on(runtime_.now(), std::move(answer));
  act();
  return true;
}

void ClientCore::on_ended(ClientLink& link) {
  link_.reset();
  leave_node(why_closed(link.stream()));
  act();
}

std::string ClientCore::why_closed(const Stream& stream) const {
  if (const auto refused = stream.refusal()) return refused->text;
  if (stream.error() && stream.error() != asio::error::connection_reset) {
    return stream.error().message();
  }
  if (has_answered_[nodes_.index()]) return "it closed the connection";
  return std::string("it closed the connection: check that this is the address of a client port") +
         (options_.tls != nullptr ? " with TLS, and read the node's log"
                                  : ", and whether it needs TLS");
}

// --- The calls -----------------------------------------------------------------------------------

namespace client_calls {

ClientCorePtr make(const asio::any_io_executor& executor, ClientOptions options) {
  return std::make_shared<ClientCore>(executor, std::move(options));
}

asio::any_io_executor executor_of(const ClientCorePtr& core) { return core->strand(); }

namespace {

template <class Value>
absl::StatusOr<Value> unpacked(absl::StatusOr<Payload> answer) {
  if (!answer.ok()) return std::move(answer).status();
  Value value;
  if (from_bytes(answer->bytes(), value)) return value;
  return append_request::invalid("the node's answer is malformed");
}

using Method = decltype(&ClientRequests::append);  // Or one of those that ask.

// On the strand.
void begin_request(ClientCore& core, Method method, Payload bytes,
                   const ClientRequestOptions& options, Done done, StateVersion needs,
                   const CancellationPtr& cancellation) {
  bool was_made = false;
  const auto request = [&](ClientRequests& requests, Timestamp now, Done then) {
    was_made = true;
    return (requests.*method)(now, std::move(bytes), options, std::move(then), needs);
  };
  core.begin(request, std::move(done), cancellation);
  if (!was_made && method == &ClientRequests::append) core.note_refused_append();
}

void post_request(const ClientCorePtr& core, Method method, Payload bytes,
                  const ClientRequestOptions& options, Done done, StateVersion needs,
                  CancellationPtr cancellation) {
  asio::post(core->strand(), [core, method, bytes = std::move(bytes), options, needs,
                              done = std::move(done),
                              cancellation = std::move(cancellation)]() mutable {
    begin_request(*core, method, std::move(bytes), options, std::move(done), needs, cancellation);
  });
}

// What the appends of one call share.
struct OpenAppends {
  void end(std::size_t place, absl::StatusOr<Payload> result) {
    each(place, std::move(result));
    if (--open == 0) done();
  }

  absl::AnyInvocable<void(std::size_t, absl::StatusOr<Payload>)> each;
  absl::AnyInvocable<void()> done;
  std::size_t open = 0;
};

}  // namespace

void append(const ClientCorePtr& core, Payload entry, const ClientRequestOptions& options,
            Done done, StateVersion needs, CancellationPtr cancellation) {
  post_request(core, &ClientRequests::append, std::move(entry), options, std::move(done), needs,
               std::move(cancellation));
}

void append_all(const ClientCorePtr& core, std::vector<EncodedEntry> entries,
                const ClientRequestOptions& options,
                absl::AnyInvocable<void(std::size_t, absl::StatusOr<Payload>)> each,
                absl::AnyInvocable<void()> done, CancellationPtr cancellation) {
  if (entries.empty()) return done();
  auto call =
      std::make_shared<OpenAppends>(OpenAppends{std::move(each), std::move(done), entries.size()});
  asio::post(core->strand(), [core, entries = std::move(entries), options, call = std::move(call),
                              cancellation = std::move(cancellation)] {
    for (std::size_t place = 0; place < entries.size(); ++place) {
      const auto& [entry, refusal] = entries[place];
      Done end = std::bind_front(&OpenAppends::end, call, place);
      if (refusal.empty()) {
        begin_request(*core, &ClientRequests::append, entry.payload, options, std::move(end),
                      entry.tag, cancellation);
      } else {
        core->note_refused_append();
        end(append_request::invalid(refusal));
      }
    }
  });
}

void note_refused_append(const ClientCorePtr& core) {
  asio::post(core->strand(), [core] { core->note_refused_append(); });
}

void ask(const ClientCorePtr& core, Payload query, const ClientRequestOptions& options, Done done,
         StateVersion needs, CancellationPtr cancellation) {
  post_request(core, &ClientRequests::ask, std::move(query), options, std::move(done), needs,
               std::move(cancellation));
}

void ask_with_round(const ClientCorePtr& core, Payload query, const ClientRequestOptions& options,
                    Done done, StateVersion needs, CancellationPtr cancellation) {
  post_request(core, &ClientRequests::ask_with_round, std::move(query), options, std::move(done),
               needs, std::move(cancellation));
}

void follow(const ClientCorePtr& core, RoundNum after, const FollowOptions& options, Done done,
            CancellationPtr cancellation) {
  asio::post(core->strand(), [core, after, options, done = std::move(done),
                              cancellation = std::move(cancellation)]() mutable {
    const auto request = [&](ClientRequests& requests, Timestamp now, Done then) {
      return requests.follow(now, after, options, std::move(then));
    };
    core->begin(request, std::move(done), cancellation);
  });
}

absl::StatusOr<FeedPage<Payload>> page_in(absl::StatusOr<Payload> answer) {
  return unpacked<FeedPage<Payload>>(std::move(answer));
}

absl::StatusOr<WithRound<Payload>> round_in(absl::StatusOr<Payload> answer) {
  return unpacked<WithRound<Payload>>(std::move(answer));
}

void close(const ClientCorePtr& core, absl::AnyInvocable<void(absl::Status)> done) {
  asio::post(core->strand(),
             [core, done = std::move(done)]() mutable { core->close(std::move(done)); });
}

}  // namespace client_calls
}  // namespace synod
