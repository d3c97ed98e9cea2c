#include <utility>

#include <synod/status.hpp>

#include "node/runner_implementation.hpp"

namespace synod {

void Runner::Implementation::accept(ReadRequest request) {
  if (request.deadline == Timestamp::max()) {
    request.deadline = now_.after(options_.append_timeout);
  }
  if (offer(request)) {
    return;
  }
  const std::uint64_t ticket = first_ticket_ + read_waiters_.size();
  read_waiters_.push_back(std::move(request.done));
  step(Read{ticket, request.deadline, request.lease, request.only_by_lease});
}

bool Runner::Implementation::offer(ReadRequest& request) {
  for (std::size_t place = hooks_.size(); place-- > 0;) {
    Hook& hook = hooks_[place];
    switch (hook.decoration->on_read(*hook.context, request)) {
      case ReadVerdict::kProceed:
        break;
      case ReadVerdict::kServeNow:
        read_completions_.push_back({std::move(request.done), absl::OkStatus()});
        return true;
      case ReadVerdict::kTaken:
        return true;
    }
  }
  return false;
}

void Runner::Implementation::on(const ReadReady& ready) {
  complete_read(ready.ticket, absl::OkStatus());
}

void Runner::Implementation::on(const ReadFailed& failed) {
  AppendError error = failed.error;
  if (error.kind == AppendErrorKind::kDeadline && !replica_->leader().is_known()) {
    error.detail = replica_->why_no_leader().detail;
  }
  complete_read(failed.ticket, to_status(error));
}

void Runner::Implementation::complete_read(std::uint64_t ticket, absl::Status status) {
  if (ticket < first_ticket_ || ticket - first_ticket_ >= read_waiters_.size()) {
    return;
  }
  auto& done = read_waiters_[ticket - first_ticket_];
  if (done) {
    read_completions_.push_back({std::exchange(done, nullptr), std::move(status)});
  }
  while (!read_waiters_.empty() && !read_waiters_.front()) {
    read_waiters_.pop_front();
    ++first_ticket_;
  }
}

// Nothing will come any more: what waits ends now.
void Runner::Implementation::end_reads() {
  for (std::uint64_t ticket = first_ticket_, end = first_ticket_ + read_waiters_.size();
       ticket < end; ++ticket) {
    complete_read(ticket, to_status(refusal()));
  }
  for (ReadRequest& request : std::exchange(reads_, {})) {
    read_completions_.push_back({std::move(request.done), to_status(refusal())});
  }
}

}  // namespace synod
