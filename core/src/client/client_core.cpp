// The client of one cluster, and the calls of all clients.
#include "client/client_core.hpp"

#include <utility>

#include <asio/post.hpp>

#include <synod/detail/feed_source.hpp>
#include <synod/fields.hpp>
#include <synod/tls.hpp>

#include "client/client_dialler.hpp"
#include "host/shared/context_member.hpp"
#include "host/shared/reactor.hpp"
#include "host/shared/system_seed.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod {

using namespace client_detail;
using client_calls::Done;

namespace client_detail {

std::string mistake_in_options(const ClientOptions& options) {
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

// Both processes would use one session, and the cluster would take an entry of the one for a repeat
// of the other's.
std::string ClientGuard::refusal() const {
  return is_forked() ? "this client was created before a fork: create a new one in this process"
                     : mistake_;
}

bool ClientGuard::refuses_to_close(ClientRequests::Closed& done) const {
  if (!is_forked()) return false;
  if (done) done(absl::FailedPreconditionError(refusal()));
  return true;
}

void begin_cancellable(ClientRequests& requests, ClientCore::Begin request, Done done,
                       const CancellationPtr& cancellation,
                       absl::AnyInvocable<void(std::uint64_t number, const Cancellation&)> cancel) {
  if (cancellation == nullptr)
    return (void)request(requests, AsioRuntime::boot_time(), std::move(done));
  if (cancellation->ends_with(Fate::kDidNotHappen))
    return done(cancelled_status(Fate::kDidNotHappen));
  // The request keeps its cancellation alive.
  auto keeping = [cancellation, then = std::move(done)](absl::StatusOr<Payload> result) mutable {
    then(std::move(result));
  };
  const std::uint64_t number = request(requests, AsioRuntime::boot_time(), std::move(keeping));
  cancellation->listen([cancel = std::move(cancel), number, own = cancellation.get()]() mutable {
    cancel(number, *own);
  });
}

}  // namespace client_detail

namespace {

// Asks one node, and the next one when that fails. Everything happens on the strand.
class ClusterClient final : public ClientCore,
                            public std::enable_shared_from_this<ClusterClient>,
                            public ContextMember,
                            private ClientDialler::Owner {
 public:
  ClusterClient(const asio::any_io_executor& executor, ClientOptions options)
      : ContextMember(executor),
        options_(std::move(options)),
        runtime_(executor),
        requests_(options_, system_seed()) {}
  void begin(Begin request, Done done, const CancellationPtr& cancellation) override;
  void note_refused_append() override { requests_.note_refused_append(); }
  [[nodiscard]] ClusterId cluster() const override { return requests_.cluster(); }
  void close(ClientRequests::Closed done) override;
  void drop() override {
    const ClientCorePtr self = shared_from_this();
    requests_.drop();
  }
  [[nodiscard]] const Strand& strand() const override { return runtime_.strand(); }

 private:
  // Switches nodes, connects or sends, as the pending requests require.
  void act();
  void look_later();
  void look();
  [[nodiscard]] std::shared_ptr<void> kept_alive() override { return shared_from_this(); }
  void on_progress() override { act(); }
  void on_heard() override { requests_.heard(runtime_.now()); }
  void on_answer(Answer answer) override {
    requests_.on(runtime_.now(), std::move(answer));
    act();
  }
  void on_query(std::uint64_t number, QueryNews news, const std::string& node) override {
    requests_.on(runtime_.now(), number, news, node);
  }
  bool takes_late_answer(std::uint64_t number) override {
    return requests_.takes_late_answer(number);
  }
  std::optional<Request> repeat_of(std::uint64_t number) override {
    return requests_.repeat_of(number);
  }
  void on_left(const std::string& trouble, bool ends_name) override {
    requests_.left_node(trouble, ends_name);
  }

  ClientOptions options_;
  AsioRuntime runtime_;
  std::optional<Timer> timer_;  // From the first request on, which can report a lack.
  ClientGuard guard_{mistake_in_options(options_)};
  ClientRequests requests_;
  bool will_look_ = false;
  ClientDialler dialler_{options_, options_.nodes, runtime_.strand(), *this};
};

void ClusterClient::begin(Begin request, Done done, const CancellationPtr& cancellation) {
  if (const std::string why = guard_.refusal(); !why.empty())
    return done(append_request::invalid(why));
  if (!timer_.has_value()) {
    if (const absl::Status opened = open_reactor(strand()); !opened.ok()) {
      return done(to_status({.kind = AppendErrorKind::kOverloaded,
                             .fate = Fate::kDidNotHappen,
                             .detail = std::string(opened.message())}));
    }
    timer_.emplace(strand());
  }
  begin_cancellable(requests_, request, std::move(done), cancellation,
                    [weak = weak_from_this()](std::uint64_t number, const Cancellation& own) {
                      const auto self = weak.lock();
                      if (self == nullptr) return;
                      self->requests_.cancel(number, own);
                      // Not now: that would send the next requests, which the same signal may be
                      // about to cancel.
                      asio::post(self->strand(), [self] { self->act(); });
                    });
  act();
}

void ClusterClient::close(ClientRequests::Closed done) {
  if (guard_.refuses_to_close(done)) return;
  requests_.close(runtime_.now(), std::move(done));
  act();
}

void ClusterClient::act() {
  if (guard_.is_forked()) return;  // The connection is the other process's.
  if (dialler_.link() != nullptr && !requests_.complaint().empty())
    dialler_.leave(requests_.complaint());
  ClientLink* const link = dialler_.link();
  if (requests_.idle()) {
    if (requests_.closed()) return dialler_.hang_up();
    if (link != nullptr) link->rest();
    // A node that hangs never ends the handshake, which would keep the executor busy.
    if (dialler_.shakes_hands()) look_later();
    return;
  }
  const Timestamp now = runtime_.now();
  look_later();
  if (link == nullptr) return dialler_.connect();
  link->resume();
  while (const Request* request = requests_.next_to_send(now)) dialler_.send(*request);
}

// The handler keeps the core alive, so requests complete even if the client is destroyed first.
void ClusterClient::look_later() {
  if (std::exchange(will_look_, true)) return;
  timer_->expires_after(kLook);
  timer_->async_wait([self = shared_from_this()](const asio::error_code&) { self->look(); });
}

void ClusterClient::look() {
  will_look_ = false;
  requests_.tick(runtime_.now());
  dialler_.look();
  act();
}

}  // namespace

// --- The calls -----------------------------------------------------------------------------------

namespace client_calls {

ClientCorePtr make(const asio::any_io_executor& executor, ClientOptions options) {
  return std::make_shared<ClusterClient>(executor, std::move(options));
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

ClusterId cluster_of(const ClientCore* core) { return core->cluster(); }

absl::StatusOr<FeedPage<Payload>> page_of(ClusterId named, const ClientCore* core,
                                          absl::StatusOr<Payload> answer) {
  // First, because the rounds of another history are usually gone too.
  if (absl::Status wrong = check_history(named, core->cluster()); !wrong.ok()) return wrong;
  absl::StatusOr<FeedPage<Payload>> page = page_in(std::move(answer));
  if (page.ok()) page->cluster = core->cluster();
  return page;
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
