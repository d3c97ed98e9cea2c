#include "store/node/node_backend.hpp"

#include <numeric>
#include <set>

#include <asio/bind_cancellation_slot.hpp>

namespace store {
namespace {

using std::chrono::steady_clock;
using std::chrono::system_clock;

constexpr std::size_t kUndeliveredBytesMax = 16u << 20;
// A client that closes only its sending side still wants its reply. One that has closed it, and
// whose command takes this long, has more likely given up.
constexpr std::chrono::milliseconds kUsualWaitMax(200);

// The fewest acceptors that can choose an entry.
std::uint64_t copies_in(const synod::Cluster& cluster) {
  std::multiset<std::uint64_t, std::greater<>> weights;
  for (const synod::Member& member : cluster.members) {
    if (member.roles.accept) weights.insert(member.weight);
  }
  const std::uint64_t quorum =
      cluster.policy.sizes(std::reduce(weights.begin(), weights.end())).phase2;
  std::uint64_t copies = 0, sum = 0;
  for (const std::uint64_t weight : weights) copies += std::exchange(sum, sum + weight) < quorum;
  return copies;
}

}  // namespace

NodeBackend::NodeBackend(synod::Node<Store>& node, const AgreedClock& clock, Courier& courier,
                         const Options& options)
    : node_(node),
      timeout_(options.timeout),
      reply_bytes_max_(options.settings.clients.bytes_max),
      clock_(clock),
      courier_(courier),
      admin_(node),
      group_(node.get_executor(), std::chrono::microseconds(options.gather_microseconds)),
      seed_(system_clock::now().time_since_epoch().count()) {
  node.local().node = options.id.value();
}

void NodeBackend::on_tick() {
  release_early_jobs();
  drop_abandoned_jobs();
}

void NodeBackend::stop() {
  is_stopped_ = true;
  release_early_jobs();
}

void NodeBackend::run(Job& job, Done<absl::StatusOr<Answer>> done) {
  const std::optional<Time> now = clock_.now();
  if (!now.has_value() && job.route != Route::kStaleRead && !is_stopped_) {
    return early_jobs_.push_back({job, std::move(done), steady_clock::now() + timeout_});
  }
  job.batch.time = now.has_value() ? *now : milliseconds_of<system_clock>();
  job.batch.time_max = job.batch.time + clock_.uncertainty();
  job.batch.sender = node_.local().node;
  if (job.route == Route::kSweepAndRead) return sweep_and_read(job, std::move(done));
  if (job.route != Route::kLog) return read(job, std::move(done));
  group_.add([this, &job, done = std::move(done)]() mutable { append_job(job, std::move(done)); },
             job.batch.requests.size());
}

// If the leader fails meanwhile, the node sends the entry to the next one. It takes effect once.
void NodeBackend::append_job(Job& job, Done<absl::StatusOr<Answer>> done) {
  synod::AppendOptions options;
  options.timeout = timeout_;
  if (job.next_part().empty()) options.session = job.once;
  options.copies_may_differ = true;  // Each attempt has the time at which it was made.
  node_.local().reply_room = reply_bytes_max_;
  auto then = [this, &job, began = steady_clock::now(),
               done = std::move(done)](absl::StatusOr<Answer> answer) mutable {
    appends_.erase(&job);
    job.is_stranded |= job.is_abandoned && steady_clock::now() - began > kUsualWaitMax;
    group_.on_ended();
    done(std::move(answer));
  };
  // With a leader, the entry leaves at once, so there is nothing to cancel.
  if (node_.leader().is_known())
    return node_.async_append(job.entry(), std::move(options), std::move(then));
  const auto signal = appends_[&job] = std::make_shared<asio::cancellation_signal>();
  auto kept = [signal, then = std::move(then)](absl::StatusOr<Answer> answer) mutable {
    then(std::move(answer));
  };
  node_.async_append(job.entry(), std::move(options),
                     asio::bind_cancellation_slot(signal->slot(), std::move(kept)));
}

void NodeBackend::abandon(Job& job) {
  job.is_abandoned = true;
  const auto found = appends_.find(&job);
  if (found == appends_.end() || node_.leader().is_known()) return;
  job.is_stranded = true;
  // This type of cancellation ends only an append whose entry has not left the node.
  found->second->emit(asio::cancellation_type::total);
}

void NodeBackend::drop_abandoned_jobs() {
  for (const auto& [job, signal] : appends_) {
    if (job->is_abandoned) abandon(*job);
  }
}

void NodeBackend::append(Store::Entry entry, Done<absl::StatusOr<Answer>> done) {
  synod::AppendOptions options;
  options.timeout = timeout_;
  node_.async_append(std::move(entry), std::move(options), std::move(done));
}

synod::StateVersion NodeBackend::version() {
  if (version_ == Store::kVersion) return version_;
  const synod::ReplicaView view = node_.view();
  if (view.cluster_id != synod::ClusterId())
    version_ = std::min(view.version.state, Store::kVersion);
  return version_;
}

void NodeBackend::sweep_and_read(const Job& job, Done<absl::StatusOr<Answer>> done) {
  auto then = [this, &job, done = std::move(done)](absl::StatusOr<Answer> swept) mutable {
    swept.ok() ? read(job, std::move(done)) : done(std::move(swept));
  };
  append(Sweep{job.batch.time}, std::move(then));
}

void NodeBackend::read(const Job& job, Done<absl::StatusOr<Answer>> done) {
  const bool is_stale = job.route == Route::kStaleRead;
  synod::ReadOptions options(is_stale ? synod::kStale : synod::kLinearizable);
  options.timeout = timeout_;
  options.needs_version = job.version;
  const auto answer_from = [this, &job, is_stale](const Store& store) {
    // The node runs all reads that are ready before it calls any handler.
    if (undelivered_bytes_ > kUndeliveredBytesMax) return Answer{.stop = Stop::kPostponed};
    Answer answer = store.read(job.batch, is_stale, ++seed_);
    undelivered_bytes_ += answer.replies.size();
    return answer;
  };
  node_.async_read(options, answer_from,
                   [this, done = std::move(done)](absl::StatusOr<Answer> answer) mutable {
                     if (answer.ok()) undelivered_bytes_ -= answer->replies.size();
                     done(std::move(answer));
                   });
}

void NodeBackend::inspect(std::function<void(const Store&)> look) {
  const auto reader = [look = std::move(look)](const Store& store) {
    look(store);
    return true;
  };
  node_.async_read(synod::kStale, reader, [](const absl::StatusOr<bool>&) {});
}

void NodeBackend::administer(const std::string& who, const std::string& line,
                             Done<std::string> done) {
  admin_.async_ask(who, line, std::move(done));
}

void NodeBackend::open_session(Done<absl::StatusOr<synod::SessionId>> done) {
  node_.async_open_session({.within = timeout_}, std::move(done));
}

void NodeBackend::end_session(synod::SessionId session, Done<absl::Status> done) {
  node_.async_end_session(session, std::move(done));
}

Overview NodeBackend::overview() const {
  const synod::ReplicaView view = node_.view();
  const bool has_caught_up =
      view.standing != synod::Standing::kNoState && view.standing != synod::Standing::kLagging;
  return {.totals = node_.local().totals,
          .databases = node_.local().databases,
          .clocks_agree = clock_.is_confirmed(),
          .node = view.id.value(),
          .leader = view.leader.id().value(),
          .copies = view.cluster != nullptr ? copies_in(*view.cluster) : 1,
          .members = view.cluster != nullptr ? view.cluster->members.size() : 1,
          .is_ready = view.leader.is_known() && has_caught_up &&
                      view.participation == synod::Participation::kActive,
          .scripts = node_.local().scripts,
          .script_milliseconds = node_.local().script_milliseconds};
}

void NodeBackend::release_early_jobs() {
  for (EarlyJob& early : std::exchange(early_jobs_, {})) {
    const bool is_dropped =
        early.job.is_abandoned && early.job.route == Route::kLog && !node_.leader().is_known();
    if (!is_dropped && (clock_.now().has_value() || is_stopped_)) {
      run(early.job, std::move(early.done));
    } else if (!is_dropped && steady_clock::now() < early.deadline) {
      early_jobs_.push_back(std::move(early));
    } else {
      early.done(synod::to_status(
          {.kind = synod::AppendErrorKind::kNoQuorum,
           .fate = early.job.once ? synod::Fate::kUnknown : synod::Fate::kDidNotHappen,
           .detail =
               "this node is not a member yet, or has not reached a quorum since its start"}));
    }
  }
}

}  // namespace store
