#include <utility>

#include <synod/status.hpp>

#include "node/runner.hpp"

namespace synod {

void Runner::accept(ReadRequest request) {
  if (request.deadline == Timestamp::max()) {
    request.deadline = now_.after(options_.replica.append_timeout);
  }
  if (offer(request)) {
    return;
  }
  if (!stepped_ && active() && replica_->may_read_at_once(now_, request.lease)) {
    return read_waiters_.end(std::move(request.done), absl::OkStatus());
  }
  const std::uint64_t ticket = read_waiters_.add(std::move(request.done));
  step(protocol::Read{ticket, request.deadline, request.lease, request.only_by_lease});
}

// No decoration sees this read, because one could let it pass without a quorum.
void Runner::catch_up(absl::AnyInvocable<void(bool)> done) {
  const std::uint64_t ticket =
      read_waiters_.add([this, done = std::move(done)](const absl::Status& read) mutable {
        if (read.ok()) queue(protocol::CaughtUp{});
        done(read.ok());
      });
  queue(protocol::Read{ticket, runtime_.now().after(options_.replica.append_timeout)});
}

bool Runner::offer(ReadRequest& request) {
  const ReadVerdict verdict = hooks_.offer(request);
  if (verdict == ReadVerdict::kServeNow) {
    read_waiters_.end(std::move(request.done), absl::OkStatus());
  }
  return verdict != ReadVerdict::kProceed;
}

void Runner::on(const ReadFailed& failed) {
  AppendError error = failed.error;
  if (error.kind == AppendErrorKind::kDeadline && !replica_->leader().is_known()) {
    error.detail = replica_->why_no_leader().detail;
  }
  read_waiters_.end(failed.ticket, to_status(error));
}

// Ends all waiting and queued reads, because the node stops.
void Runner::end_reads() {
  read_waiters_.end_all(to_status(refusal()));
  for (ReadRequest& request : std::exchange(reads_, {})) {
    read_waiters_.end(std::move(request.done), to_status(refusal()));
  }
}

}  // namespace synod
