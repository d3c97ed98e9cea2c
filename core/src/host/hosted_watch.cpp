// What a HostedNode does about the mistakes of its program: the watchdog, holds, and skips.
#include <utility>

#include <synod/log.hpp>
#include <synod/status.hpp>

#include "host/hosted_node.hpp"
#include "host/node_options.hpp"
#include "host/watch/stall_text.hpp"

namespace synod {

void HostedNode::begin_watch() {
  watch::NodeWatch::Subject subject{
      .decorations = {},
      .post_probe = [this] { post_weakly(&HostedNode::answer_probe); },
      .post_warning =
          [this](std::string text) {
            post_weakly(
                [warning = Warning{std::move(text)}](HostedNode& node) { node.show(warning); });
          },
      .post_catch_up = [this] { post_weakly(&HostedNode::catch_up); }};
  subject.decorations.reserve(added_.size());
  for (const Decoration* const each : added_) subject.decorations.emplace_back(each->name());
  if (const absl::Status begun = watch_.begin(std::move(subject)); !begun.ok()) {
    run([this, why = std::string(begun.message())] {
      show(Warning{"this node runs without a watchdog, so it does not report hangs: " + why});
    });
  }
}

// The watchdog's thread must never hold the core, which is destroyed on its strand.
void HostedNode::post_weakly(std::function<void(HostedNode&)> work) {
  strand_->post([weak = weak_from_this(), work = std::move(work)] {
    if (const std::shared_ptr<HostedNode> node = weak.lock()) work(*node);
  });
}

void HostedNode::answer_probe() { watch_.on_probe(status_without_digest()); }

NodeStatus HostedNode::last_status() const {
  const std::shared_ptr<const NodeStatus> probed = watch_.last_status();
  NodeStatus status = probed != nullptr ? *probed : NodeStatus();
  if (probed == nullptr) {
    status.id = options_.id;
    status.cluster_name = options_.cluster;
    status.time = std::chrono::system_clock::now();
    status.activity.history = std::make_shared<std::vector<PastEvent>>();
  }
  status.stall = watch_.stall();
  return status;
}

RunnerOptions HostedNode::watched_runner_options(const Storage& storage) {
  RunnerOptions runner = runner_options_of(options_, *communicator_);
  runner.watched = watch_.marks();
  runner.replica.command = watch::command_for(options_.watch.group);
  const auto* const home = dynamic_cast<const watch::InDirectory*>(&storage);
  runner.recall = [this, home](const FoundStorage& found) {
    return watch_.recall(home != nullptr ? home->directory() : "", found, [this](std::string text) {
      show(Warning{std::move(text)});
      flush_log(std::chrono::milliseconds(200));  // The same call may end this process at once.
    });
  };
  return runner;
}

void HostedNode::catch_up() {
  if (!runs() || reported_) return;
  const bool may_succeed = leader().is_known() && view().standing != Standing::kNoState;
  if (!may_succeed) return watch_.on_catch_up(false);
  runner_->catch_up([this](bool has_succeeded) { watch_.on_catch_up(has_succeeded); });
}

// A mark of this thread may still refer to the notes, so they stay mapped until its handler ends.
void HostedNode::end_watch() {
  watch_.end();
  const auto journaled = stop_reason_.ok() ? std::optional(view().durably_applied) : std::nullopt;
  if (auto file = watch_.close_notes(journaled)) strand_->post([kept = std::move(file)] {});
}

void HostedNode::skip(RoundNum round, std::vector<NodeId> vouched, Done<absl::Status> done) {
  if (absl::Status refusal = watch_.refuse_skip(round); !refusal.ok()) {
    return done(std::move(refusal));
  }
  run([this, round, vouched = std::move(vouched), done = std::move(done)]() mutable {
    skip_on_strand(round, std::move(vouched), std::move(done));
  });
}

void HostedNode::skip_on_strand(RoundNum round, std::vector<NodeId> vouched,
                                Done<absl::Status> done) {
  if (!takes_requests() || reported_) return done(to_status(why_not_running()));
  // The operator may restart all nodes, because some still hang. This one must then hold again.
  const std::shared_ptr<const StateFailure> failure = view().failure;
  if (failure != nullptr && failure->round == round &&
      (failure->kind == FailureKind::kDied || failure->kind == FailureKind::kHangs)) {
    (void)watch_.notes().order_hold(round);
  }
  runner_->skip(round, std::move(vouched), std::move(done));
}

}  // namespace synod
