// The calls of all clients.
#include "client/client_core.hpp"

#include <pthread.h>

#include <utility>

#include <absl/strings/cord.h>

#include <synod/detail/feed_source.hpp>
#include <synod/fields.hpp>
#include <synod/tls.hpp>

#include "host/shared/quick_strand.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod {

using namespace client_detail;
using client_calls::Done;

namespace client_detail {
namespace {

// A client asks about forks for each request, and getpid() would be a system call. The count
// changes only in the child of a fork, before that has a second thread.
std::uint64_t forks_so_far() {
  static constinit std::uint64_t forks = 0;
  [[maybe_unused]] static const int watching = ::pthread_atfork(nullptr, nullptr, [] { ++forks; });
  return forks;
}

}  // namespace

std::string mistake_in_options(const ClientOptions& options) {
  if (options.nodes.empty()) return "ClientOptions::nodes is empty";
  for (const std::string& node : options.nodes) {
    if (!tcp_detail::parse_address(node).has_value()) {
      return "ClientOptions::nodes: " + node + " is not of the form HOST:PORT";
    }
  }
  // A certificate or a login names its cluster too.
  if (options.cluster.empty() && options.cluster_id == ClusterId() && options.tls == nullptr) {
    return "ClientOptions::cluster is empty: name the cluster, so that a wrong address cannot lead "
           "to another service";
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

ClientGuard::ClientGuard(std::string mistake)
    : forks_(forks_so_far()), mistake_(std::move(mistake)) {}

bool ClientGuard::is_forked() const { return forks_so_far() != forks_; }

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

absl::Status with_code(const absl::Status& error, absl::StatusCode code) {
  absl::Status recoded(code, error.message());
  error.ForEachPayload(
      [&](absl::string_view name, const absl::Cord& bytes) { recoded.SetPayload(name, bytes); });
  return recoded;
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

namespace client_calls {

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

// An earlier append with the same key may have taken effect, whoever has refused this one: a node,
// its port, or the client itself.
Done as_repeat(Done done) {
  return [done = std::move(done)](absl::StatusOr<Payload> result) mutable {
    std::optional<AppendError> error = append_error(result.status());
    if (!error || error->fate != Fate::kDidNotHappen || error->kind == AppendErrorKind::kReused)
      return done(std::move(result));
    error->fate = Fate::kUnknown;
    done(with_code(to_status(*error), result.status().code()));
  };
}

// All calls take the same way to the strand, so they keep their order.
void post_at(const ClientCorePtr& core, absl::AnyInvocable<void()> work) {
  QuickStrand::post_once(core->strand(), std::move(work));
}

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
  post_at(core, [core, method, bytes = std::move(bytes), options, needs, done = std::move(done),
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
  if (!options.key.empty()) done = as_repeat(std::move(done));
  post_request(core, &ClientRequests::append, std::move(entry), options, std::move(done), needs,
               std::move(cancellation));
}

void append_all(const ClientCorePtr& core, std::vector<EncodedEntry> entries,
                const ClientRequestOptions& options,
                absl::AnyInvocable<void(std::size_t, absl::StatusOr<Payload>)> each,
                absl::AnyInvocable<void()> done, CancellationPtr cancellation) {
  if (entries.empty()) return done();
  if (!options.key.empty()) {
    for (EncodedEntry& entry : entries) entry.refusal = "a key names one entry: use async_append()";
  }
  auto call =
      std::make_shared<OpenAppends>(OpenAppends{std::move(each), std::move(done), entries.size()});
  post_at(core, [core, entries = std::move(entries), options, call = std::move(call),
                 cancellation = std::move(cancellation)] {
    for (std::size_t place = 0; place < entries.size(); ++place) {
      const auto& [entry, refusal] = entries[place];
      Done end = std::bind_front(&OpenAppends::end, call, place);
      if (refusal.empty()) {
        begin_request(*core, &ClientRequests::append, entry.payload, options, std::move(end),
                      entry.tag, cancellation);
      } else {
        core->note_refused_append();
        end(append_request::invalid(refusal, options.fate_if_refused()));
      }
    }
  });
}

void note_refused_append(const ClientCorePtr& core) {
  post_at(core, [core] { core->note_refused_append(); });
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
  post_at(core, [core, after, options, done = std::move(done),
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
  post_at(core, [core, done = std::move(done)]() mutable { core->close(std::move(done)); });
}

}  // namespace client_calls
}  // namespace synod
