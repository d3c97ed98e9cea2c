#include "groups/tools/simulate/runner_node.hpp"

#include <utility>

#include "groups/machine/machine_shared.hpp"
#include "groups/tools/simulate/site_audit.hpp"

namespace synod::groups::simulated {

void RunnerNode::build(RunnerOptions options, GroupId group, RunnerParts parts, SiteAudit* audit) {
  parts_ = std::move(parts);
  state_ = parts_.state.get();
  if (audit != nullptr) {
    watch_ = audit->watch(options.replica.id, group, options.replica.cluster,
                          options.replica.cluster_id, parts_);
  }
  runner_ =
      std::make_unique<Runner>(std::move(options), runtime_, *parts_.storage, *parts_.communicator,
                               *parts_.state, nullptr, std::move(parts_.decorations));
  runner_->on_event([this](const Event& event) { on_event(event); });
  runner_->on_stopped([this](const absl::Status& status) {
    stopped_ = status;
    if (on_stopped_ != nullptr) std::exchange(on_stopped_, nullptr)(status);
  });
}

NodeStatus RunnerNode::present_status() const {
  NodeStatus status;
  if (runner_ == nullptr) return status;
  static_cast<ReplicaStatus&>(status) = runner_->view();
  status.peers = runner_->peers();
  status.stats = runner_->stats();
  return status;
}

void RunnerNode::append(Payload entry, Duration timeout, AppendDone done) {
  Entry plain;
  plain.kind = EntryKind::kState;
  plain.payload = std::move(entry);
  append(std::move(plain), timeout, std::move(done));
}

void RunnerNode::append(Entry entry, Duration timeout, AppendDone done) {
  if (runner_ == nullptr) return done(host_is_shut_down());
  AppendRequest request;
  request.entry = std::move(entry);
  request.deadline = runtime_.now().after(timeout);
  request.done = std::move(done);
  if (watch_ != nullptr) watch_->watch(request);
  runner_->append(std::move(request));
}

void RunnerNode::read(Duration timeout, Reply<absl::Status> reply) {
  if (runner_ == nullptr) return reply(host_is_shut_down());
  ReadRequest request{.deadline = runtime_.now().after(timeout), .done = std::move(reply)};
  if (watch_ != nullptr) watch_->watch(request, *runner_);
  runner_->read(std::move(request));
}

void RunnerNode::start(Reply<absl::Status> reply) {
  run([this, reply = std::move(reply)]() mutable {
    has_begun_ = true;
    runner_->start(std::move(reply));
  });
}

void RunnerNode::found(Reply<absl::StatusOr<ClusterId>> reply) {
  run([this, reply = std::move(reply)]() mutable {
    if (has_stopped()) return reply(host_is_shut_down());
    on_founded_ = std::move(reply);
    runner_->found();
  });
}

void RunnerNode::wait_stopped(Reply<absl::Status> reply) {
  run([this, reply = std::move(reply)]() mutable {
    if (stopped_.has_value()) return reply(*stopped_);
    on_stopped_ = std::move(reply);
  });
}

void RunnerNode::shut_down(Reply<absl::Status> reply) {
  run([this, reply = std::move(reply)]() mutable {
    if (runner_ == nullptr) return reply(absl::OkStatus());
    on_ended_.push_back(std::move(reply));
    if (on_ended_.size() == 1) runner_->shut_down([this] { close_database(); });
  });
}

void RunnerNode::close_database() {
  if (parts_.database == nullptr) return end();
  watch_->close([this] { runtime_.post([this] { end(); }); });
}

void RunnerNode::end() {
  runner_.reset();
  if (parts_.database != nullptr) parts_.state.reset();
  parts_.storage.reset();
  watch_.reset();
  for (auto& reply : std::exchange(on_ended_, {})) reply(absl::OkStatus());
}

void RunnerNode::status(Reply<NodeStatus> reply) {
  run([this, reply = std::move(reply)]() mutable { reply(present_status()); });
}

void RunnerNode::copy_snapshot(Reply<absl::StatusOr<SnapshotPtr>> reply) {
  run([this, reply = std::move(reply)]() mutable {
    if (has_stopped()) return reply(host_is_shut_down());
    if (watch_ != nullptr) watch_->on_backup();
    runner_->copy_snapshot(std::move(reply));
  });
}

void RunnerNode::run(Task task) {
  runtime_.post([this, task = std::move(task)]() mutable {
    task();
    if (has_begun_ && !has_stopped()) runner_->run_turn();
  });
}

void RunnerNode::on_event(const Event& event) {
  if (watch_ != nullptr) watch_->on_event(event, *runner_);
  const auto* const ended = std::get_if<FoundingEnded>(&event);
  if (ended == nullptr || on_founded_ == nullptr) return;
  absl::StatusOr<ClusterId> result = ended->cluster;
  if (!ended->failure.empty()) {
    result = ended->has_timed_out ? absl::DeadlineExceededError(ended->failure)
                                  : absl::FailedPreconditionError(ended->failure);
  }
  std::exchange(on_founded_, nullptr)(result);
}

}  // namespace synod::groups::simulated
