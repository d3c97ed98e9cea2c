#include "host/hosted_node.hpp"

#include <algorithm>
#include <exception>
#include <functional>
#include <utility>
#include <variant>

#include <asio/execution/outstanding_work.hpp>
#include <asio/post.hpp>
#include <asio/prefer.hpp>

#include <synod/detail/check.hpp>
#include <synod/detail/feed_source.hpp>
#include <synod/hash.hpp>
#include <synod/memory_storage.hpp>
#include <synod/status.hpp>

#include "host/database_threads.hpp"
#include "host/node_options.hpp"
#include "host/shared/reached_watch.hpp"
#include "host/shared/reactor.hpp"
#include "host/work/leader_works.hpp"

namespace synod {
namespace {

// Only observers want these.
bool is_frequent(const Event& event) {
  return std::holds_alternative<VoteReceived>(event) || std::holds_alternative<Directive>(event) ||
         std::holds_alternative<Committed>(event);
}

// A user's factory may throw: Asio does so if a port is taken.
template <class Factory>
auto call_factory(Factory& factory, const HostContext& context, const std::string& what)
    -> decltype(factory(context)) {
  try {
    return factory(context);
  } catch (const std::exception& thrown) {
    return absl::UnavailableError("the node cannot make its " + what + ": " + thrown.what());
  }
}

}  // namespace

HostedNode::HostedNode(const asio::any_io_executor& executor, NodeOptions options,
                       CommunicatorFactory communicator, StorageFactory storage,
                       std::unique_ptr<StateMachine> state)
    : ContextMember(executor),
      options_(std::move(options)),
      cluster_(ClusterId::of(options_.cluster)),
      make_communicator_(std::move(communicator)),
      make_storage_(std::move(storage)),
      runtime_(executor),
      state_(std::move(state)),
      reporter_(options_.id, std::bind_front(&HostedNode::throw_later, this),
                [this](LogRecord record) { log_for(options_, std::move(record)); }) {
  state_->set_watched(watch_.marks());
  state_->set_trial_bytes_max(options_.watch.trial_bytes_max);
  if (auto* const disk = dynamic_cast<DiskMachine*>(state_.get())) {
    const bool shares = shares_threads(options_) && !disk->needs_own_threads();
    disk->set_lanes(std::make_unique<DatabaseThreads>(strand(), options_.database_readers,
                                                      shares ? JobPool::of_process() : nullptr));
    disk->set_limits(
        {options_.database_readers, options_.limits.reads_max, options_.tuning.append_timeout});
  }
}

void HostedNode::add(std::unique_ptr<Decoration> decoration) {
  SYNOD_CHECK(!start_begun_, "Decorations are added before the node starts.");
  constexpr std::size_t kUsualDecorations = 12;
  added_.reserve(kUsualDecorations);
  decorations_.reserve(kUsualDecorations);
  added_.push_back(decoration.get());
  decorations_.push_back(std::move(decoration));
}

Decoration* HostedNode::find_or_add(std::unique_ptr<Decoration> decoration) {
  const auto found = std::ranges::find(added_, decoration->name(), &Decoration::name);
  if (found != added_.end()) return *found;
  if (start_begun_) return nullptr;
  add(std::move(decoration));
  return added_.back();
}

// Requires: !takes_requests().
AppendError HostedNode::why_not_running() const {
  const bool is_new = phase_ == Phase::kNew;
  return {.kind = is_new ? AppendErrorKind::kNoState : AppendErrorKind::kShutDown,
          .fate = Fate::kDidNotHappen,
          .detail = is_new ? "the node has not been started" : ""};
}

Timestamp HostedNode::deadline_after(Duration timeout) {
  // For max(), the runner applies its default time-out.
  return timeout > Duration::zero() ? runtime_.now().after(timeout) : Timestamp::max();
}

// --- Life ----------------------------------------------------------------------------------------

void HostedNode::start(Done<absl::Status> done) {
  if (!start_begun_.exchange(true)) {
    leave_out_replaced_decorations();
    begin_watch();
  }
  run([this, done = std::move(done)]() mutable { start_on_strand(std::move(done)); });
}

void HostedNode::start_on_strand(Done<absl::Status> done) {
  if (phase_ != Phase::kNew || shutting_down_) {
    return done(absl::FailedPreconditionError("a node is started once"));
  }
  watch_.on_strand();
  const absl::Status built = build();
  if (!built.ok()) {
    runner_.reset();
    phase_ = Phase::kStopped;
    stopped(built);
    return done(built);
  }
  phase_ = Phase::kRunning;
  // While another thread loads the storage, the context has nothing else to wait for.
  auto work = asio::prefer(strand(), asio::execution::outstanding_work.tracked);
  runner_->start([this, work, done = std::move(done)](absl::Status status) mutable {
    status.ok() ? watch_.on_started(view().incarnation) : stopped(status);
    done(std::move(status));
  });
}

// A program may add its own instance of a decoration that the recommended set has by now.
void HostedNode::leave_out_replaced_decorations() {
  for (std::size_t place = added_.size(); place-- > 0;) {
    const Decoration& each = *added_[place];
    if (!each.gives_way() || std::ranges::count(added_, each.name(), &Decoration::name) == 1)
      continue;
    added_.erase(added_.begin() + static_cast<std::ptrdiff_t>(place));
    decorations_.erase(decorations_.begin() + static_cast<std::ptrdiff_t>(place));
  }
}

absl::Status HostedNode::build() {
  if (const std::string why = refusal_of(options_); !why.empty()) {
    return absl::InvalidArgumentError(why);
  }
  if (absl::Status opened = open_reactor(strand().get_inner_executor()); !opened.ok())
    return opened;
  std::vector<std::string_view> names;
  names.reserve(decorations_.size());
  for (const auto& decoration : decorations_) {
    names.push_back(decoration->name());
    if (std::ranges::count(names, names.back()) == 1 || decoration->may_repeat()) continue;
    return absl::InvalidArgumentError(
        "the node has the decoration " + std::string(decoration->name()) +
        " twice. To change one of the recommended set, use set_options()");
  }
  const HostContext context{strand(), runtime_,        options_.id,
                            cluster_, options_.limits, options_.write_path};
  auto communicator = call_factory(make_communicator_, context, "communicator");
  if (!communicator.ok()) {
    return communicator.status();
  }
  if (const std::string wrong = refusal_of(options_, **communicator, *state_); !wrong.empty()) {
    return absl::InvalidArgumentError(wrong);
  }
  auto storage = call_factory(make_storage_, context, "storage");
  if (!storage.ok()) {
    return storage.status();
  }
  for (Decoration* const each : added_) {
    if (each->name() != FeedSource::kName) continue;  // A cast that fails is slow.
    if (auto* const feed = dynamic_cast<FeedSource*>(each)) feed->attach(**storage);
  }
  if (options_.found == Found::kWithoutDisk) {
    const bool has_disk = dynamic_cast<const MemoryStorage*>(storage->get()) == nullptr;
    options_.found = has_disk ? Found::kOnCommand : Found::kAutomatically;
  }
  communicator_ = std::make_unique<ReachedWatch>(*std::move(communicator));
  RunnerOptions wanted = watched_runner_options(**storage);
  // A second seed would cost a system call.
  const std::uint64_t seed_of_streams = mix(~wanted.replica.seed);
  storage_ = *std::move(storage);
  uses_tls_ = communicator_->status().tls.has_value();
  runner_ = std::make_unique<Runner>(std::move(wanted), runtime_, *storage_, *communicator_,
                                     *state_, std::move(options_.voter), std::move(decorations_));
  sessions_.emplace(*runner_);
  upgrades_.emplace(*runner_);
  streams_.emplace(Streams::Parts{*runner_, *sessions_, *upgrades_, *state_, options_.limits},
                   seed_of_streams);
  backups_.emplace(options_, runtime_, *runner_, *storage_,
                   [this](std::string text) { show(Warning{std::move(text)}); });
  runner_->on_event([this](const Event& event) { show(event); });
  runner_->before_pause([this] {
    for (auto& observer : pause_observers_) observer();
  });
  runner_->observe_each_entry(reporter_.has_observers());
  runner_->on_stopped([this](absl::Status status) {
    after_work([this, status = std::move(status)] { stopped(status); });
  });
  return absl::OkStatus();
}

void HostedNode::stopped(absl::Status status) {
  if (std::exchange(reported_, true)) {
    return;
  }
  stop_reason_ = std::move(status);
  watch_.end_probes();  // The executor may run out of work now.
  if (upgrades_.has_value()) upgrades_->stop();
  if (backups_.has_value()) backups_->end_schedule();
  if (waiters_ != nullptr) waiters_->stop(to_status(why_not_running()));
  if (!stop_reason_.ok() && runner_ != nullptr) save_last_recording();
  for (auto& [successor, waiter] : std::exchange(transfer_waiters_, {})) {
    waiter(absl::UnknownError("this node has stopped during the transfer"));
  }
  for (auto& waiter : std::exchange(founding_waiters_, {})) {
    waiter(absl::UnknownError("this node has stopped during the founding"));
  }
  for (auto& [cancellation, waiter] : std::exchange(stop_waiters_, {})) {
    waiter(stop_reason_);
  }
}

void HostedNode::wait_stopped(Done<absl::Status> done) {
  wait_stopped_until(nullptr, std::move(done));
}

void HostedNode::wait_stopped_until(CancellationPtr cancellation, Done<absl::Status> done) {
  if (reported_) {
    return done(stop_reason_);
  }
  // A program may wait and cancel in a loop, for as long as the node runs.
  std::erase_if(stop_waiters_, [](const auto& waiter) {
    return is_cancelled(waiter.first.get(), Fate::kDidNotHappen);
  });
  stop_waiters_.emplace_back(std::move(cancellation), std::move(done));
}

bool HostedNode::finish_ports() {
  bool have_finished = true;
  for (auto& finish : ports_) have_finished = finish() && have_finished;
  return have_finished;
}

void HostedNode::shut_down(Done<absl::Status> done) {
  if (ended_) {
    return done(absl::OkStatus());
  }
  shut_down_waiters_.push_back(std::move(done));
  if (std::exchange(shutting_down_, true)) {
    return;
  }
  if (runner_ == nullptr) {
    return ended();
  }
  runner_->shut_down([self = shared_from_this()] {
    self->after_work([self] { self->backups_->stop([self] { self->close_state(); }); });
  });
}

void HostedNode::close_state() {
  StateStore* const store = state_->state_store();
  if (store == nullptr) return ended();
  store->life()->close([self = shared_from_this()] { self->ended(); });
}

void HostedNode::ended() {
  ended_ = true;
  phase_ = Phase::kStopped;
  runtime_.rest();
  end_watch();
  // The next node may use the address and the directory as soon as this one says that it has ended.
  communicator_.reset();
  storage_.reset();
  stopped(absl::OkStatus());
  for (auto& waiter : std::exchange(shut_down_waiters_, {})) {
    waiter(absl::OkStatus());
  }
}

// From now on only deferred work references the core, so the core is destroyed on the strand. This
// bypasses the inbox: if the context ended first, the core would own itself through it.
void HostedNode::abandon(std::shared_ptr<HostedNode> core) {
  const Strand strand = core->strand();
  asio::post(strand, [core = std::move(core)] {
    core->drain();
    core->shut_down([](absl::Status) {});
  });
}

void HostedNode::drop() {
  const std::shared_ptr<HostedNode> self = shared_from_this();
  recordings_.wait();
  if (StateStore* const store = state_->state_store()) store->life()->halt();
  watch_.end();
  works_.reset();
  streams_.reset();
  sessions_.reset();
  upgrades_.reset();
  backups_.reset();
  state_->set_topic_listener(nullptr);
  waiters_.reset();
  runner_.reset();
  inbox_.clear();
  completed_.clear();
  reporter_.clear();
  shut_down_waiters_.clear();
  stop_waiters_.clear();
  transfer_waiters_.clear();
  founding_waiters_.clear();
}

// --- Work at the leader --------------------------------------------------------------------------

void HostedNode::add_work(leader_work_detail::Launcher launch) {
  SYNOD_CHECK(!start_begun_, "Work at the leader is added before the node starts.");
  options_.tuning.rests = false;
  if (works_ == nullptr) {
    works_ = std::make_shared<LeaderWorks>(
        strand(), options_.watch.stall_after,
        LeaderWorks::Outlets{
            .append = [this](AppendRequest request) { runner_->append(std::move(request)); },
            .cluster = [this] { return cluster_id(); },
            .warn = [this](std::string text) { show(Warning{std::move(text)}); },
            .hand_over = [this] { return hand_over_work(); }});
  }
  works_->add(std::move(launch));
}

NodeId HostedNode::hand_over_work() {
  const NodeId next = runs() ? next_to_try_work(options_.id, runner_->peers()) : NodeId();
  if (next != NodeId()) runner_->transfer_leadership(next);
  return next;
}

// The work may refer to objects that the program destroys as soon as it hears of the stop.
void HostedNode::after_work(absl::AnyInvocable<void()> then) {
  works_ != nullptr ? works_->stop(std::move(then)) : then();
}

void leader_work_detail::add(NodeCore& core, Launcher launch) {
  dynamic_cast<HostedNode&>(core).add_work(std::move(launch));
}

// --- Events --------------------------------------------------------------------------------------

void HostedNode::on(const ClusterChanged& changed) {
  const bool could_found_again = options_.found_alone && options_.cluster_id == ClusterId() &&
                                 options_.found != Found::kOnCommand;
  if (!could_found_again || changed.cluster->members.size() == 1) return;
  if (std::exchange(warned_of_founding_, true)) return;
  show(
      Warning{"the cluster has grown, but this node still has the option found_alone. Remove it "
              "before the next start: with an empty directory, the node could found a second "
              "cluster"});
}

void HostedNode::on_event(absl::AnyInvocable<void(const Event&)> observer) {
  reporter_.add(std::move(observer));
  if (runner_ != nullptr) runner_->observe_each_entry(reporter_.has_observers());
}

void HostedNode::show(const Event& event) {
  if (!reporter_.has_observers() && is_frequent(event)) return;
  record_.on(event);
  if (const auto* const ended = std::get_if<TransferEnded>(&event)) on(*ended);
  if (const auto* const ended = std::get_if<FoundingEnded>(&event)) on(*ended);
  if (const auto* const skip = std::get_if<SkipEnded>(&event); skip && skip->failure.empty()) {
    watch_.notes().acquit(skip->round);
  }
  if (const auto* const heard = std::get_if<VersionsHeard>(&event)) upgrades_->on(*heard);
  if (const auto* const changed = std::get_if<ClusterChanged>(&event)) on(*changed);
  if (const auto* const led = std::get_if<LeaderChanged>(&event); led && works_ != nullptr) {
    works_->on(led->leader);
  }
  const ThreadMark mark(watch_.marks(), StallPlace::kObserver);
  reporter_.report(event);
}

void HostedNode::on_client_refused(RefusalReason reason, std::string text) {
  if (record_.on_client_refused(reason, runtime_.now())) show(Warning{std::move(text)});
}

void HostedNode::throw_later(std::exception_ptr thrown) {
  QuickStrand::throw_later(strand(), std::move(thrown));
}

// --- Looking inside ------------------------------------------------------------------------------

absl::StatusOr<NodeLink::Decorations> HostedNode::decorations() const {
  if (!takes_requests() || reported_) return to_status(why_not_running());
  return NodeLink::Decorations(added_);
}

ReplicaView HostedNode::view() const {
  if (runner_ != nullptr) {
    return runner_->view();
  }
  ReplicaView view;
  view.id = options_.id;
  return view;
}

ClusterId HostedNode::cluster_id() const {
  return runner_ != nullptr ? runner_->cluster_id() : ClusterId();
}

Leader HostedNode::leader() const { return runner_ != nullptr ? runner_->leader() : Leader(); }

void HostedNode::status(Done<NodeStatus> done) {
  NodeStatus status = status_without_digest();
  status.state_digest = state_->digest();
  done(std::move(status));
}

NodeStatus HostedNode::status_without_digest() const {
  NodeStatus status;
  static_cast<ReplicaStatus&>(status) = view();
  status.time = std::chrono::system_clock::now();
  status.cluster_name = options_.cluster;
  status.storage_bytes = storage_ != nullptr ? storage_->size() : 0;
  status.disk = runner_ != nullptr ? runner_->disk() : DiskStatus{};
  if (runner_ != nullptr) status.peers = runner_->peers();
  status.stats = runner_ != nullptr ? runner_->stats() : RunnerStats{};
  if (communicator_ != nullptr) status.network = communicator_->status();
  status.activity = record_.activity();
  if (backups_.has_value()) status.backups = backups_->status();
  if (works_ != nullptr) status.work_failure = works_->failure();
  status.running = phase_ == Phase::kRunning && !reported_;
  status.stall = watch_.stall();
  // That stall has ended, or this code would not run.
  if (status.stall.has_value() && status.stall->stops_node) status.stall.reset();
  status.stopped = std::string(stop_reason_.message());
  return status;
}

}  // namespace synod
