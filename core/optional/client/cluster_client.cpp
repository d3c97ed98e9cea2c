// The client of one cluster.
#include <utility>

#include <asio/post.hpp>

#include <synod/fields.hpp>

#include "client/client_core.hpp"
#include "client/client_dialler.hpp"
#include "client/member_list.hpp"
#include "client/node_race.hpp"
#include "host/shared/context_member.hpp"
#include "host/shared/reactor.hpp"
#include "host/shared/system_seed.hpp"

namespace synod {

using namespace client_detail;
using client_calls::Done;

namespace {

// How often a client that has requests asks for the members.
constexpr Duration kMembersInterval = std::chrono::seconds(5);

// Asks one node, and another one when that fails or is slow. Everything happens on the strand.
class ClusterClient final : public ClientCore,
                            public std::enable_shared_from_this<ClusterClient>,
                            public ContextMember,
                            private ClientDialler::Owner {
 public:
  ClusterClient(const asio::any_io_executor& executor, ClientOptions options)
      : ContextMember(executor),
        options_(std::move(options)),
        runtime_(executor),
        requests_(options_, system_seed) {}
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
  void rest();
  // These two require a link, and may leave it.
  void watch_silence(Timestamp now);
  void seek_faster_node(Timestamp now);
  void ask_for_members(Timestamp now);
  void on_members(const Answer& answer) override;
  [[nodiscard]] std::shared_ptr<void> kept_alive() override { return shared_from_this(); }
  void on_progress() override { act(); }
  void on_heard() override {
    silence_ = Duration::zero();
    requests_.heard(runtime_.now());
  }
  void on_answer(Answer answer) override {
    silences_ = 0;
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
    race_.reset();
    silence_ = Duration::zero();
    members_due_ = Timestamp();
    requests_.left_node(trouble, ends_name);
  }

  ClientOptions options_;
  AsioRuntime runtime_;
  std::optional<Timer> timer_;  // From the first request on, which can report a lack.
  ClientGuard guard_{mistake_in_options(options_)};
  ClientRequests requests_;
  bool will_look_ = false;
  ClientDialler dialler_{options_, options_.nodes, runtime_.strand(), *this};
  MemberList members_{options_};
  Timestamp members_due_;
  // How long the client has waited without a byte from its node. It counts looks, so that a pause
  // of this process is no silence of the node.
  Duration silence_ = Duration::zero();
  std::size_t silences_ = 0;  // Nodes that watch_silence() has left since the last answer.
  std::optional<NodeRace> race_;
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
  if (requests_.closed()) race_.reset();
  if (requests_.idle()) return rest();
  const Timestamp now = runtime_.now();
  look_later();
  if (dialler_.link() != nullptr && !requests_.closed()) seek_faster_node(now);
  if (dialler_.link() == nullptr) return dialler_.connect();
  dialler_.link()->resume();
  if (now >= members_due_ && options_.discovery != Discovery::kNone) ask_for_members(now);
  while (const Request* request = requests_.next_to_send(now)) dialler_.send(*request);
}

void ClusterClient::rest() {
  if (requests_.closed()) return dialler_.hang_up();
  silence_ = Duration::zero();
  if (race_.has_value()) race_->rest(runtime_.now());
  if (dialler_.link() != nullptr) dialler_.link()->rest();
  // A node that hangs never ends the handshake, which would keep the executor busy.
  if (dialler_.shakes_hands()) look_later();
}

void ClusterClient::seek_faster_node(Timestamp now) {
  if (requests_.take_suspicion() && !race_.has_value())
    race_.emplace(options_, strand(), cluster(), members_.addresses(), dialler_.endpoint());
  if (!race_.has_value()) return;
  if (const std::optional<NodeRace::Node> faster = race_->look(now)) {
    dialler_.leave_for(faster->address, faster->endpoint,
                       "it is slow, and " + faster->address + " needs less than half the time");
  } else if (race_->is_over()) {
    race_.reset();
  }
}

// A node may hold a request for entries for a minute, so its time-out would find a dead connection
// late. Any answer to a question for the members, even a refusal, shows that the connection works.
void ClusterClient::watch_silence(Timestamp now) {
  const Duration patience = doubled(options_.patience, silences_);
  const Duration before = std::exchange(silence_, silence_ + kLook);
  if (silence_ < patience) return;
  if (!requests_.awaits_only_entries()) {
    silence_ = Duration::zero();
    return;
  }
  if (before < patience) return ask_for_members(now);
  if (silence_ < 2 * patience) return;
  ++silences_;
  dialler_.leave("no answer");
}

void ClusterClient::ask_for_members(Timestamp now) {
  members_due_ = now.after(kMembersInterval);
  dialler_.ask_for_members(cluster(), kStale);
}

void ClusterClient::on_members(const Answer& answer) {
  MemberPorts ports;
  const bool is_ours = cluster() == ClusterId() || cluster() == answer.cluster;
  if (answer.error.has_value() || !is_ours || !from_bytes(answer.value.bytes(), ports)) return;
  if (!members_.learn(answer.cluster, ports)) return;
  std::vector<std::string> addresses = members_.addresses();
  requests_.set_node_count(addresses.size());
  dialler_.set_addresses(std::move(addresses));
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
  if (dialler_.link() != nullptr && !guard_.is_forked()) watch_silence(runtime_.now());
  act();
}

}  // namespace

ClientCorePtr client_calls::make(const asio::any_io_executor& executor, ClientOptions options) {
  return std::make_shared<ClusterClient>(executor, std::move(options));
}

}  // namespace synod
