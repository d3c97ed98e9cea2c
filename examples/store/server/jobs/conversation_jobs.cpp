// The other half of a conversation: its jobs, their answers, and waits.
#include <ctime>

#include <synod/status.hpp>

#include "store/server/handler.hpp"
#include "store/server/jobs/pipeline.hpp"

namespace store {
namespace {

void fail_gap(Client& client, Text request) {
  RequestParser parser;
  (void)parser.parse(request);
  client.on_failed(parser.words());
}

}  // namespace

void Conversation::start(Draft draft) {
  draft_ = std::move(draft);
  started_ = std::chrono::steady_clock::now();
  Job& job = draft_.job;
  job.version = std::max(job.version, server_.backend.version());
  if (!client_.allows_stale) job.route = std::max(job.route, Route::kRead);
  job.is_in_parts = job.version >= 1 && job.route == Route::kLog &&
                    draft_.held() > kBatchBytesMax && !job.batch.requests.empty();
  job.batch.protocol = client_.protocol;
  job.batch.memory_max = server_.settings.memory_max;
  job.batch.database = static_cast<std::uint8_t>(client_.database);
  job.batch.has_waited = client_.ticket != 0;
  job.batch.ticket = {server_.settings.process,
                      client_.ticket != 0 ? client_.ticket : ++server_.last_ticket};
  client_.job_bytes = draft_.held();
  send_job();
}

void Conversation::send_job() {
  if (std::exchange(last_stop_, Stop::kDone) == Stop::kNeedsSweep) {
    draft_.job.route = std::max(draft_.job.route, Route::kSweepAndRead);
  }
  if (server_.job_bytes > server_.settings.clients.bytes_max) {
    const auto fate = draft_.job.once ? synod::Fate::kUnknown : synod::Fate::kDidNotHappen;
    return on_done(synod::to_status(
        {.kind = synod::AppendErrorKind::kOverloaded,
         .fate = fate,
         .detail = "the commands that wait for the cluster exceed --client-memory"}));
  }
  server_.job_bytes += draft_.held();
  is_busy_ = true;
  client_.job_ticket = draft_.job.batch.ticket.number;
  auto done = [this, alive = shared_from_this()](absl::StatusOr<Answer> answer) {
    server_.job_bytes -= draft_.held();
    const std::uint64_t ticket = std::exchange(client_.job_ticket, 0);
    const bool is_returnable = answer.ok() && answer->is_returnable;
    has_given_up_ |= draft_.job.is_stranded && has_input_ended_;
    if (is_returnable && has_given_up_) end_before_pop(*answer);
    const bool is_kept = is_returnable || (answer.ok() && answer->wait.is_queued);
    if (client_.phase == Client::Phase::kOpen) {
      on_done(std::move(answer));
      if (client_.phase != Client::Phase::kDropped) return client_.link.update();
    }
    if (is_kept) server_.reporter.note_left(ticket);
  };
  server_.backend.run(draft_.job, std::move(done));
}

// The element is safer in its list. If the client still reads, it gets the earlier replies.
void Conversation::end_before_pop(Answer& answer) {
  if (client_.phase != Client::Phase::kOpen) return;
  answer.replies.resize(std::min<std::size_t>(answer.pop_reply_at, answer.replies.size()));
  if (answer.stop == Stop::kDone) write_replies(answer);
  client_.phase = Client::Phase::kEnding;
  client_.link.update_soon();
}

void Conversation::on_done(absl::StatusOr<Answer> answer) {
  is_busy_ = is_woken_ = false;
  const Text part = draft_.job.next_part();
  if (!part.empty() && answer.ok() && answer->stop == Stop::kDone) {
    draft_.job.batch.uploaded += part.size();
    return send_job();
  }
  client_.job_bytes = 0;
  answer.ok() ? on_answer(*std::move(answer))
              : on_failure(failure_text(answer.status(), &draft_.job));
  if (!is_busy_) std::exchange(draft_, {});  // An assignment would keep the buffer.
}

void Conversation::on_answer(Answer answer) {
  if (answer.stop == Stop::kCut)
    return server_.clients.evict(client_, "the replies exceed --client-memory");
  if (draft_.job.is_claim && answer.stop != Stop::kDone) {
    is_woken_ = is_dismissed_ = answer.stop == Stop::kLost;
    return server_.waiters.check(client_.ticket);
  }
  if (answer.stop == Stop::kLost && !draft_.job.next_part().empty()) {
    return on_failure(failure_text(
        synod::to_status({.kind = synod::AppendErrorKind::kLost,
                          .fate = synod::Fate::kDidNotHappen,
                          .detail = "the cluster has dropped the first parts of the request"}),
        &draft_.job));
  }
  if (answer.once != draft_.job.batch.once || answer.gaps.size() > draft_.gap_requests.size()) {
    return on_failure("ERR the session has used this number for another command");
  }
  if (answer.stop == Stop::kLost) {
    return on_failure(std::string(draft_.job.once ? "ERR the command has used its number, but"
                                                  : "TRYAGAIN the command") +
                      " had no effect: the cluster has dropped its parts");
  }
  if (!answer.slow_command.empty()) {
    server_.settings.log("slow command from " + client_.address + ": " +
                         upper(answer.slow_command));
  }
  count_commands(answer);
  write_replies(answer);
  for (Watch& watch : answer.watches) client_.transaction.watch(std::move(watch));
  last_stop_ = answer.stop;
  if (draft_.is_pipeline) {
    // A waiter's job holds another request than the input does.
    if (client_.ticket != 0 && answer.count > 0) answer.consumed = draft_.bytes;
    server_.counters.commands += answer.count;
    client_.input.take(answer.consumed);
    const std::size_t proven = answer.consumed < draft_.bytes ? answer.consumed : pipeline_bytes_;
    pipeline_bytes_ = std::clamp<std::size_t>(2 * proven, 256, kPipelineBytes);
    if (answer.stop == Stop::kWaits) return begin_wait(std::move(answer.wait));
    is_deferred_ = answer.stop == Stop::kDeferred;
    if (is_deferred_) client_.link.set_alarm(answer.wait.milliseconds);
    is_woken_ = client_.ticket != 0;  // Unless it has its reply, it must try again.
    if (answer.count > 0) end_wait(true);
  } else if (answer.stop == Stop::kWaits) {
    client_.reply().null_array();  // SYNOD ONCE has used up its number.
  } else if (answer.stop != Stop::kDone) {
    send_job();
  }
}

void Conversation::on_failure(Text error) {
  const std::size_t count = draft_.is_pipeline ? draft_.count : 1;
  server_.counters.failed_commands += count;
  for (const std::string& request : draft_.gap_requests) fail_gap(client_, request);
  if (draft_.is_pipeline && draft_.job.version >= 1 && error.starts_with("UNKNOWN")) {
    server_.reporter.note_left(draft_.job.batch.ticket.number);  // It may have popped or waited.
  }
  // If the client repeats its transaction, that must have the same guards.
  for (Watch& watch : draft_.job.batch.watches) client_.transaction.watch(std::move(watch));
  draft_.is_pipeline&& client_.ticket == 0 ? fail_pipeline(client_, draft_, error)
                                           : client_.reply().error(error);
  if (draft_.is_pipeline) {
    server_.counters.commands += count;
    client_.input.take(draft_.bytes);
    end_wait(false);
  }
  if (draft_.job.is_abandoned) client_.phase = Client::Phase::kEnding;  // With its other requests.
}

void Conversation::write_replies(const Answer& answer) {
  std::clock_t used = 0;  // Processor time, so that a pause of the process does not count.
  std::size_t written = 0;
  for (std::size_t i = 0; i < answer.gaps.size(); ++i) {
    if (answer.gaps[i] == kNoGap) {
      fail_gap(client_, draft_.gap_requests[i]);
      continue;
    }
    client_.output.back().append(answer.replies, written, answer.gaps[i] - written);
    written = answer.gaps[i];
    RequestParser parser;
    (void)parser.parse(draft_.gap_requests[i]);
    const Handler handler = Handler::of(parser.words());
    // The state has already run a PUBLISH or a SELECT, so that must get its reply.
    if (handler.in_state != nullptr) {
      run_here(handler, parser.words(), false);
    } else if (i > 0 && std::chrono::microseconds(used) >= server_.settings.clients.busy_max) {
      client_.reply().error(kTooMuchWork);
    } else {
      used -= std::clock();
      run_here(handler, parser.words(), false);
      used += std::clock();
    }
  }
  client_.output.back().append(answer.replies, written);
}

// The commands of a job share its time. One that waits counts when it begins to.
void Conversation::count_commands(const Answer& answer) {
  const bool waits = answer.stop == Stop::kWaits;
  const std::size_t whole = answer.stop == Stop::kDone || waits ? draft_.names.size() : 0;
  const std::size_t count =
      draft_.is_pipeline ? std::min(answer.count + waits, draft_.names.size()) : whole;
  if (count == 0 || client_.ticket != 0) return;
  const auto share =
      (std::chrono::steady_clock::now() - started_) / static_cast<std::int64_t>(count);
  // A pipeline mostly repeats its command.
  const std::vector<Text>& names = draft_.names;
  for (std::size_t first = 0, end = 1; first < count; ++end) {
    if (end < count && names[end] == names[first]) continue;
    const auto calls = static_cast<std::int64_t>(end - first);
    server_.counters.count(names[first], share * calls, calls);
    first = end;
  }
}

// The waiter is woken or overdue. Its request, of `size` bytes, was just parsed.
void Conversation::go_on_waiting(std::size_t size) {
  const Wait& wait = *server_.waiters.find(client_.ticket);
  if (!is_woken_) {
    const bool was_queued = wait.is_queued;
    client_.reply().null_array();
    ++server_.counters.commands;
    client_.input.take(size);
    end_wait(false);
    if (was_queued) server_.reporter.hold(client_);  // A later push must not go to it.
    return;
  }
  Draft draft{.is_pipeline = true};
  if (wait.is_queued && !std::exchange(is_dismissed_, false)) {
    draft.job = {.route = Route::kLog, .is_claim = true};
  } else {
    const Text request = client_.input.front().substr(0, size);
    draft.add(find_command(parser_.words()[0]), wait.request.empty() ? request : wait.request);
  }
  draft.count = 1;
  draft.bytes = size;
  start(std::move(draft));
}

void Conversation::begin_wait(Wait wait) {
  if (client_.ticket == 0) {
    client_.link.set_alarm(wait.milliseconds);
    client_.ticket = draft_.job.batch.ticket.number;
  } else if (wait.request.empty()) {
    wait.request = server_.waiters.find(client_.ticket)->request;
  }
  for (const std::string& key : wait.keys) client_.job_bytes += 3 * key.size() + 256;
  server_.waiters.put(client_.ticket, std::move(wait), [this] {
    is_woken_ = true;
    client_.link.update_soon();
  });
}

void Conversation::end_wait(bool has_reply) {
  if (client_.ticket == 0) return;
  if (!has_reply && server_.waiters.find(client_.ticket)->is_queued)
    server_.reporter.note_left(client_.ticket);
  server_.waiters.remove(std::exchange(client_.ticket, 0));
  client_.link.set_alarm(0);
  client_.job_bytes = 0;
  is_woken_ = is_dismissed_ = is_overdue_ = false;
}

}  // namespace store
