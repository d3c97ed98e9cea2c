// What callers ask of a HostedNode, apart from appends.
#include <utility>

#include <synod/status.hpp>

#include "host/hosted_node.hpp"
#include "host/node_options.hpp"
#include "host/shared/system_seed.hpp"

namespace synod {
namespace {

absl::Status does_not_run() { return absl::FailedPreconditionError("the node does not run"); }

}  // namespace

void HostedNode::open_session(SessionOptions options, Done<absl::StatusOr<SessionId>> done) {
  if (!takes_requests()) return done(to_status(why_not_running()));
  if (options.nonce == 0) options.nonce = system_seed();
  const Timestamp deadline = deadline_after(options.within);
  if (options.user.empty() || upgrades_->has_envelopes())
    return sessions_->open(std::move(options), deadline, std::move(done));
  // The node may only lag. If the format is really older, a session cannot have a user.
  runner_->promise_turn();
  upgrades_->catch_up_to(
      0, deadline,
      [this, options, deadline, done = std::move(done)](const absl::Status& read) mutable {
        if (!read.ok()) return done(read);
        if (!upgrades_->has_envelopes()) options.user.clear();
        sessions_->open(std::move(options), deadline, std::move(done));
      });
}

void HostedNode::end_session(SessionId session, Caller caller, Done<absl::Status> done) {
  if (!takes_requests()) return done(to_status(why_not_running()));
  if (const auto foreign = sessions_->refusal_of(caller, session)) return done(to_status(*foreign));
  sessions_->end(session, std::move(done));
}

void HostedNode::read(ReadOptions options, Done<absl::Status> done) {
  if (!takes_requests()) return done(to_status(why_not_running()));
  if (!upgrades_->has(options.needs_version))
    return upgrades_->catch_up_to(options.needs_version, deadline_after(options.timeout),
                                  std::move(done));
  if (options.consistency == Consistency::kStale) {
    if (runner_->cluster_id() == ClusterId()) return done(to_status(knows_no_cluster()));
    // A new memory has learned nothing yet, and its initial state is not a valid stale value.
    const bool is_empty = runner_->applied() == RoundNum(0) &&
                          runner_->view().participation == Participation::kPassive;
    if (!is_empty) return done(absl::OkStatus());
    return done(to_status({.kind = AppendErrorKind::kNoState,
                           .fate = Fate::kDidNotHappen,
                           .detail = "the node has lost its state and not learned it again yet"}));
  }
  ReadRequest request;
  request.deadline = deadline_after(options.timeout);
  request.done = std::move(done);
  request.only_by_lease = options.consistency == Consistency::kByLease;
  runner_->promise_turn();
  runner_->read(std::move(request));
}

void HostedNode::read_when_ready(ReadOptions options, WaitingQueryPtr query) {
  if (options.timeout <= Duration::zero()) options.timeout = options_.tuning.append_timeout;
  read(options, [this, query = std::move(query),
                 deadline = deadline_after(options.timeout)](absl::Status status) mutable {
    if (status.ok() && reported_) status = to_status(why_not_running());
    if (!status.ok()) return query->end(std::move(status));
    if (waiters_ == nullptr) {
      waiters_ = std::make_shared<Waiters>(strand());
      state_->set_topic_listener(waiters_.get());
    }
    waiters_->add(std::move(query), deadline);
  });
}

void HostedNode::take_snapshot(Done<absl::StatusOr<SavedSnapshot>> done) {
  if (!runs()) return done(does_not_run());
  runner_->take_snapshot(std::move(done));
}

void HostedNode::scrub_database(std::uint64_t bytes, Done<std::uint64_t> done) {
  const auto answer = [kept = std::make_shared<Done<std::uint64_t>>(std::move(done))](
                          std::uint64_t read) { (*kept)(read); };
  if (!runs() || !runner_->scrub_database(bytes, answer)) answer(0);
}

void HostedNode::copy_snapshot(Done<absl::StatusOr<SnapshotPtr>> done) {
  if (!runs()) return done(does_not_run());
  runner_->copy_snapshot(std::move(done));
}

void HostedNode::back_up(std::string directory, BackupOptions options, BackupDemand demand,
                         NodeBackups::Done done) {
  if (!runs()) return done(does_not_run());
  backups_->back_up(std::move(directory), options, demand, std::move(done));
}

void HostedNode::save_recording(RecordingFiles::Done done) {
  if (runner_ == nullptr) return done(does_not_run());
  recordings_.save(runner_->recording(), std::move(done));
}

void HostedNode::save_last_recording() {
  if (runner_->recording().empty()) return;
  save_recording([self = shared_from_this()](const absl::StatusOr<std::string>& path) {
    self->show(Warning{path.ok() ? "the node's last inputs are in " + *path
                                 : std::string(path.status().message())});
  });
}

void HostedNode::install_snapshot(SnapshotPtr snapshot) {
  if (runner_ != nullptr && snapshot != nullptr) {
    runner_->install_snapshot(std::move(snapshot));
    runner_->run_turn();
  }
}

void HostedNode::eject(std::string reason) {
  if (runner_ != nullptr) {
    runner_->eject(std::move(reason));
    runner_->run_turn();
  }
}

void HostedNode::transfer_leadership(NodeId successor, Done<absl::Status> done) {
  if (!takes_requests() || reported_) return done(to_status(why_not_running()));
  log_for(options_, {.source = "node " + to_string(options_.id),
                     .text = "an operator or the program asks for a transfer of the lead to node " +
                             to_string(successor),
                     .fields = {{"node", options_.id.value()}, {"event", "notice"}}});
  transfer_waiters_.emplace(successor, std::move(done));
  runner_->transfer_leadership(successor);
}

void HostedNode::ask_versions(Upgrades::Done done) {
  if (!takes_requests() || reported_) return done(to_status(why_not_running()));
  upgrades_->ask(std::move(done));
}

void HostedNode::upgrade(Upgrades::Done done) {
  if (!takes_requests() || reported_) return done(to_status(why_not_running()));
  upgrades_->upgrade(std::move(done));
}

void HostedNode::waive(Done<absl::Status> done) {
  if (!takes_requests() || reported_) return done(to_status(why_not_running()));
  if (!view().is_unsure) {
    return done(absl::FailedPreconditionError(
        "this node is sure of its votes. If the cluster waits, `detail` in the status names the "
        "nodes that need this command"));
  }
  runner_->waive();
  done(absl::OkStatus());
}

void HostedNode::found(bool may_be_alone, Done<absl::StatusOr<ClusterId>> done) {
  if (!takes_requests() || reported_) return done(to_status(why_not_running()));
  founding_waiters_.push_back(std::move(done));
  runner_->found(may_be_alone);
}

void HostedNode::on(const FoundingEnded& ended) {
  absl::StatusOr<ClusterId> result = ended.cluster;
  if (!ended.failure.empty()) {
    result = ended.has_timed_out ? absl::DeadlineExceededError(ended.failure)
                                 : absl::FailedPreconditionError(ended.failure);
  }
  for (auto& waiter : std::exchange(founding_waiters_, {})) waiter(result);
}

void HostedNode::on(const TransferEnded& ended) {
  while (auto waiter = transfer_waiters_.extract(ended.successor)) {
    waiter.mapped()(ended.failure.empty()    ? absl::OkStatus()
                    : ended.may_still_happen ? absl::UnknownError(ended.failure)
                                             : absl::UnavailableError(ended.failure));
  }
}

}  // namespace synod
