#include "node/upgrades.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include <synod/status.hpp>

#include "node/sessions.hpp"
#include "protocol/values/upgrade_obstacles.hpp"

namespace synod {
namespace {

// Another node may have taken an earlier copy of the entry.
void refuse_append(AppendRequest& request, AppendError error) {
  error.id = request.entry.id;
  error.fate = fate_of_all(Fate::kDidNotHappen, may_be_elsewhere(request.entry, request));
  if (request.done) request.done(to_status(error));
}

void refuse_key(AppendRequest& request) {
  if (AppendDone done = std::exchange(request.done, nullptr))
    done(to_status(Upgrades::too_early_for_keys()));
}

}  // namespace

void Upgrades::ask(Done done) {
  if (runner_.view().cluster == nullptr) return done(to_status(knows_no_cluster()));
  askers_.push_back(std::move(done));
  runner_.ask_versions();
}

void Upgrades::on(const VersionsHeard& heard) {
  for (Done& done : std::exchange(askers_, {})) done(heard.report);
}

void Upgrades::stop() {
  for (Done& done : std::exchange(askers_, {})) {
    done(to_status({.kind = AppendErrorKind::kShutDown, .fate = Fate::kDidNotHappen}));
  }
}

// After the read, this node knows every member that was added before the call.
void Upgrades::upgrade(Done done) {
  auto on_heard = [this, done = std::move(done)](absl::StatusOr<VersionReport> heard) mutable {
    heard.ok() ? raise(*std::move(heard), std::move(done)) : done(std::move(heard));
  };
  runner_.read({.done = [this, then = std::move(on_heard)](absl::Status read) mutable {
    read.ok() ? ask(std::move(then)) : then(std::move(read));
  }});
}

void Upgrades::raise(VersionReport report, Done done) {
  Version wanted = report.cluster;
  for (const auto& program : report.programs)
    wanted = wanted.raised_to(program.newest.value_or(wanted));
  if (const std::string obstacles = obstacles_to(wanted, report); !obstacles.empty()) {
    return done(absl::FailedPreconditionError(
        "the cluster stays at version " + to_string(report.cluster) + ": " + obstacles +
        ". Try again when every member runs, and has a program that supports " +
        to_string(wanted)));
  }
  if (std::exchange(report.cluster, wanted) == wanted) return done(std::move(report));
  AppendRequest request;
  request.entry = upgrade_to(wanted);
  request.done = [report,
                  done = std::move(done)](const absl::StatusOr<AppendReceipt>& result) mutable {
    const bool happened = result.ok() || append_error(result.status())->fate == Fate::kHappened;
    happened ? done(std::move(report)) : done(result.status());
  };
  runner_.append(std::move(request));
}

void Upgrades::append(AppendRun&& run, Cancellation* cancellation) {
  if (std::ranges::all_of(run.entries(), [this](const Entry& entry) { return allows(entry); }))
    return runner_.append(std::move(run), cancellation);
  while (run.size() > 0) {
    allows(run.entry()) ? runner_.append(run.take_front(1), cancellation)
                        : catch_up_for(run.take_request(), cancellation);
  }
}

// The view also shows a version at which the node stops, because its program lacks it.
StateVersion Upgrades::look_up_version() {
  const ReplicaView view = runner_.view();
  if (view.cluster_id != ClusterId())
    seen_ = std::min(view.version.state, view.supported.newest.state);
  return seen_;
}

bool Upgrades::has_envelopes() {
  if (has_envelopes_) return true;
  const ReplicaView view = runner_.view();
  has_envelopes_ = view.cluster_id != ClusterId() && view.version.format >= kEnvelopeFormat;
  return has_envelopes_;
}

AppendError Upgrades::too_early_for_keys() {
  return {.kind = AppendErrorKind::kOverloaded,
          .fate = Fate::kUnknown,
          .detail =
              "the cluster's format has no keys yet: try another node, and run `synod "
              "upgrade` once all nodes have the new program"};
}

AppendError Upgrades::too_early_for(StateVersion version) const {
  const StateVersion supported = runner_.view().supported.newest.state;
  std::string why = "the request needs version " + std::to_string(version) +
                    " of the state, but the cluster has version " + std::to_string(seen_);
  if (supported < version)
    why += ", and this node's program supports at most " + std::to_string(supported);
  return {.kind = AppendErrorKind::kInvalid,
          .fate = Fate::kDidNotHappen,
          .detail = why + ": run `synod upgrade` once all nodes have the new program"};
}

// The upgrade may have completed at another node.
void Upgrades::catch_up_to(StateVersion version, Timestamp deadline,
                           absl::AnyInvocable<void(absl::Status)> done) {
  runner_.read(
      {deadline, [this, version, done = std::move(done)](const absl::Status& read) mutable {
         done(!read.ok() || has(version) ? read : to_status(too_early_for(version)));
       }});
}

void Upgrades::catch_up_for(AppendRequest request, Cancellation* cancellation) {
  constexpr std::uint64_t kWaitingBytesMax = 64u << 20;
  if (waiting_bytes_ > kWaitingBytesMax) {
    return refuse_append(request,
                         {.kind = AppendErrorKind::kOverloaded,
                          .detail = "too many entries wait for a later version of the cluster"});
  }
  waiting_bytes_ += request.entry.payload.size();
  const auto waiting = std::make_shared<AppendRequest>(std::move(request));
  if (cancellation != nullptr) {
    const auto look = [weak = std::weak_ptr(waiting), cancellation] {
      const std::shared_ptr<AppendRequest> own = weak.lock();
      if (own == nullptr || !own->done) return;
      const Fate fate = fate_of_all(Fate::kDidNotHappen, may_be_elsewhere(own->entry, *own));
      if (cancellation->ends_with(fate))
        std::exchange(own->done, nullptr)(cancelled_status(fate, own->entry.id));
    };
    cancellation->listen(look);
    look();
  }
  catch_up_to(waiting->entry.tag, waiting->deadline,
              [this, waiting, cancellation](const absl::Status& read) {
                waiting_bytes_ -= waiting->entry.payload.size();
                if (cancellation != nullptr && !waiting->done) return;  // It was cancelled.
                if (Entry& entry = waiting->entry; read.ok() && !has_envelopes()) {
                  if (entry.has_key()) return refuse_key(*waiting);
                  entry.payload = entry.shared_content();
                  entry.has_envelope = false;
                }
                if (read.ok())
                  return runner_.append(AppendRun(std::exchange(*waiting, {})), cancellation);
                AppendRequest refused = std::exchange(*waiting, {});
                refuse_append(refused, append_error(read).value_or(AppendError()));
              });
}

}  // namespace synod
