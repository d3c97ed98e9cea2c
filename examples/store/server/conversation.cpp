#include "store/server/conversation.hpp"

#include <ctime>

#include <synod/status.hpp>

#include "store/server/handler.hpp"

namespace store {
namespace {

constexpr std::size_t kUnsentBytesMax = 16u << 20;  // Beyond it, no further request runs.
constexpr std::size_t kLoginBytesMax = 16u << 10;
constexpr std::size_t kLoginRequestsMax = 32;
constexpr std::size_t kPublishesPerPipeline = 128;  // Each can have thousands of subscribers.

}  // namespace

Conversation::Conversation(Server& server, Link& link, std::string address)
    : server_(server), client_(link) {
  client_.address = std::move(address);
  server_.clients.add(client_);
  server_.log_in(client_, "");
}

// Many clients send a whole pipeline before they read. So the node reads on while its output waits.
bool Conversation::wants_input() const {
  return !has_input_ended_ && !(is_busy_ && client_.input.size() > draft_.bytes + kPipelineBytes);
}

void Conversation::receive(Text bytes) {
  if (client_.phase == Client::Phase::kOpen) client_.input.back() += bytes;
  client_.last_input = std::chrono::steady_clock::now();
}

void Conversation::advance() {
  if (has_input_ended_ && client_.ticket != 0 && !is_busy_ &&
      client_.phase == Client::Phase::kOpen) {
    client_.phase = Client::Phase::kEnding;
    end_wait();
  }
  try {
    run_requests();
  } catch (const Error& no_request) {
    client_.reply().error(no_request.text);
    client_.phase = Client::Phase::kEnding;
  }
  parser_.release();
}

void Conversation::run_requests() {
  const auto turn_end = std::chrono::steady_clock::now() + server_.settings.clients.busy_max / 2500;
  while (can_advance() && step()) {
    if (!is_busy_ && std::chrono::steady_clock::now() >= turn_end)
      return client_.link.update_soon();
  }
  if (has_input_ended_ && can_advance()) client_.phase = Client::Phase::kEnding;
}

void Conversation::close() {
  server_.clients.drop(client_);
  server_.subscriptions.remove_all(client_);
  client_.input.take(client_.input.size());
  end_wait();
}

bool Conversation::can_advance() const {
  if (is_busy_ || client_.phase != Client::Phase::kOpen) return false;
  return client_.ticket != 0 ? is_woken_ || is_overdue_ : client_.output.size() < kUnsentBytesMax;
}

// Returns false if the next request is incomplete.
bool Conversation::step() {
  const std::size_t size = parse(client_.input.front());
  if (size == 0) return false;
  login_requests_ = client_.rights == Rights::kNone ? login_requests_ + 1 : 0;
  require(login_requests_ <= kLoginRequestsMax, "NOAUTH too many requests without a login");
  if (is_overdue_ && !is_woken_) {
    client_.reply().null_array();
    end_wait();
  } else if (const Command* command = batchable_command()) {
    start_pipeline(command, size);
    return true;
  } else if (!parser_.words().empty()) {
    run_alone(client_.input.front().substr(0, size));
  }
  ++server_.counters.commands;
  client_.input.take(size);
  return true;
}

std::size_t Conversation::parse(Text input) {
  return parser_.parse(input, client_.rights == Rights::kNone ? kLoginBytesMax : kRequestBytesMax);
}

// Null unless the state can run the request that was just parsed.
const Command* Conversation::batchable_command() const {
  if (parser_.words().empty() || client_.transaction.is_open()) return nullptr;
  const Handler handler{.in_state = find_command(parser_.words()[0])};
  const bool can_run =
      handler.in_state != nullptr && handler.refusal(client_, parser_.words()).empty();
  return can_run ? handler.in_state : nullptr;
}

void Conversation::start_pipeline(const Command* command, std::size_t size) {
  Draft draft{.is_pipeline = true};
  const bool takes_writes = last_stop_ == Stop::kDone || last_stop_ == Stop::kWaits;
  const Text input = client_.input.front();
  try {
    while (command != nullptr && (takes_writes || command->effect == kReads)) {
      client_.last_command = command->name;
      draft.add(command, input.substr(draft.bytes, size));
      if (draft.bytes >= pipeline_bytes_ || client_.ticket != 0) break;
      if (draft.gap_requests.size() == kPublishesPerPipeline) break;
      size = parse(input.substr(draft.bytes));
      command = size > 0 ? batchable_command() : nullptr;
    }
  } catch (const Error&) {
    // The parser meets the error again when the requests before it have their replies.
  }
  parser_.restart();
  start(std::move(draft));
}

void Conversation::run_alone(Text request) {
  const Words words = parser_.words();
  if (is(words[0], "post") || is(words[0], "host:")) {  // A web page can send that to any port.
    return server_.clients.evict(client_, "it speaks HTTP");
  }
  const Handler handler = Handler::of(words);
  const bool is_queued = client_.transaction.is_open() && handler.timing() != Timing::kAtOnce;
  try {
    if (const std::string refusal = handler.refusal(client_, words); !refusal.empty())
      fail(refusal);
    if (is_queued) client_.transaction.add(handler.in_state, request);
  } catch (const Error& error) {
    client_.transaction.on_refused_request();
    if (!is(words[0], "exec")) return client_.reply().error(error.text);
    client_.transaction = {};
    const std::string reason = error.text.substr(error.text.starts_with("ERR ") ? 4 : 0);
    return client_.reply().error("EXECABORT Transaction discarded because of: " + reason);
  }
  client_.last_command = handler.name();
  if (is_queued) return client_.reply().status("QUEUED");
  if (handler.timing() != Timing::kAfterRead) return run_here(handler, words);
  Draft draft;
  draft.add(nullptr, request);
  start(std::move(draft));
}

void Conversation::run_here(const Handler& handler, Words words) {
  const std::size_t begin = client_.output.back().size();
  try {
    require(client_.output.size() < kReplyBytesMax, kReplyTooLarge);
    Request request{Arguments(words), server_, *this, client_, client_.reply()};
    handler.at_node->run(request);
  } catch (const Error& error) {
    client_.output.back().resize(begin);
    client_.reply().error(error.text);
  }
}

void Conversation::start(Draft draft) {
  draft_ = std::move(draft);
  draft_.job.batch.protocol = client_.protocol;
  draft_.job.batch.memory_max = server_.settings.memory_max;
  if (!client_.allows_stale) draft_.job.route = std::max(draft_.job.route, Route::kRead);
  client_.job_bytes = draft_.held();
  draft_.job.batch.has_waited = client_.ticket != 0;
  send_job();
}

Conversation::Resume Conversation::suspend() {
  is_busy_ = true;
  return [this, alive = shared_from_this()](const std::function<void(Reply)>& write) {
    is_busy_ = false;
    if (client_.phase == Client::Phase::kDropped) return;
    write(client_.reply());
    client_.link.update();
  };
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
  auto done = [this, alive = shared_from_this()](absl::StatusOr<Answer> answer) {
    server_.job_bytes -= draft_.held();
    if (client_.phase == Client::Phase::kDropped) return;
    on_done(std::move(answer));
    client_.link.update();
  };
  server_.backend.run(draft_.job, std::move(done));
}

void Conversation::on_done(absl::StatusOr<Answer> answer) {
  is_busy_ = is_woken_ = false;
  client_.job_bytes = 0;
  answer.ok() ? on_answer(*std::move(answer))
              : on_failure(failure_text(answer.status(), &draft_.job));
  if (!is_busy_) std::exchange(draft_, {});  // An assignment would keep the buffer.
}

void Conversation::on_answer(Answer answer) {
  if (answer.stop == Stop::kCut)
    return server_.clients.evict(client_, "the replies exceed --client-memory");
  if (answer.once != draft_.job.batch.once || answer.gaps.size() > draft_.gap_requests.size()) {
    return on_failure("ERR the session has used this number for another command");
  }
  if (!answer.slow_command.empty()) {
    server_.settings.log("slow command from " + client_.address + ": " +
                         upper(answer.slow_command));
  }
  write_replies(answer);
  for (Watch& watch : answer.watches) client_.transaction.watch(std::move(watch));
  last_stop_ = answer.stop;
  if (draft_.is_pipeline) {
    server_.counters.commands += answer.count;
    client_.input.take(answer.consumed);
    const std::size_t proven = answer.consumed < draft_.bytes ? answer.consumed : pipeline_bytes_;
    pipeline_bytes_ = std::clamp<std::size_t>(2 * proven, 256, kPipelineBytes);
    answer.stop == Stop::kWaits ? begin_wait(std::move(answer.wait)) : end_wait();
  } else if (answer.stop == Stop::kWaits) {
    client_.reply().null_array();  // SYNOD ONCE has used up its number.
  } else if (answer.stop != Stop::kDone) {
    send_job();
  }
}

void Conversation::on_failure(Text error) {
  const std::size_t count = draft_.is_pipeline ? draft_.count : 1;
  for (std::size_t i = 0; i < count; ++i) client_.reply().error(error);
  server_.counters.failed_commands += count;
  // If the client repeats its transaction, that must have the same guards.
  for (Watch& watch : draft_.job.batch.watches) client_.transaction.watch(std::move(watch));
  if (!draft_.is_pipeline) return;
  for (Text rest = draft_.job.batch.requests; !rest.empty();) {
    rest.remove_prefix(parser_.parse(rest));
    if (!is(parser_.words()[0], "watch")) continue;
    for (const Text key : parser_.words().subspan(1)) client_.transaction.lose_watch(key);
  }
  server_.counters.commands += count;
  client_.input.take(draft_.bytes);
  end_wait();
}

void Conversation::write_replies(const Answer& answer) {
  std::clock_t used = 0;  // Processor time, so that a pause of the process does not count.
  std::size_t written = 0;
  for (std::size_t i = 0; i < answer.gaps.size(); ++i) {
    if (answer.gaps[i] == kNoGap) continue;
    client_.output.back().append(answer.replies, written, answer.gaps[i] - written);
    written = answer.gaps[i];
    RequestParser parser;
    (void)parser.parse(draft_.gap_requests[i]);
    const Handler handler = Handler::of(parser.words());
    // The state has already run a PUBLISH, so that must get its reply.
    if (handler.in_state != nullptr) {
      run_here(handler, parser.words());
    } else if (i > 0 && std::chrono::microseconds(used) >= server_.settings.clients.busy_max) {
      client_.reply().error(kTooMuchWork);
    } else {
      used -= std::clock();
      run_here(handler, parser.words());
      used += std::clock();
    }
  }
  client_.output.back().append(answer.replies, written);
}

void Conversation::begin_wait(Wait wait) {
  for (const std::string& key : wait.keys) client_.job_bytes += 2 * key.size() + 256;
  if (client_.ticket == 0) {
    client_.link.set_alarm(wait.milliseconds);
    client_.ticket = server_.waiters.add(std::move(wait), [this] {
      is_woken_ = true;
      client_.link.update_soon();
    });
  }
  server_.waiters.check(client_.ticket);  // A later entry may have filled a key already.
}

void Conversation::end_wait() {
  if (client_.ticket == 0) return;
  server_.waiters.remove(std::exchange(client_.ticket, 0));
  client_.link.set_alarm(0);
  client_.job_bytes = 0;
  is_woken_ = is_overdue_ = false;
}

}  // namespace store
