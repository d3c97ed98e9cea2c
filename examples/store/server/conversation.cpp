#include "store/server/conversation.hpp"

#include <synod/text.hpp>

#include "store/commands/shared.hpp"
#include "store/server/handler.hpp"
#include "store/server/jobs/pipeline.hpp"

namespace store {
namespace {

constexpr std::size_t kUnsentBytesMax = 16u << 20;  // Beyond it, no further request runs.
constexpr std::size_t kLoginBytesMax = 16u << 10;
constexpr std::size_t kLoginRequestsMax = 32;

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
  if (client_.phase == Client::Phase::kOpen && !server_.is_stopping) client_.input.back() += bytes;
  client_.last_input = std::chrono::steady_clock::now();
}

void Conversation::advance() {
  // The state can take back what a claim fetches, but not what a repeated command does.
  const bool can_leave = !is_busy_ || (draft_.job.is_claim && has_input_ended_);
  if (has_sent_all() && client_.ticket != 0 && can_leave && client_.phase == Client::Phase::kOpen) {
    client_.phase = Client::Phase::kEnding;
    end_wait(false);
  }
  if (has_sent_all() && is_deferred_ && client_.phase == Client::Phase::kOpen)
    client_.phase = Client::Phase::kEnding;
  try {
    run_requests();
  } catch (const Error& no_request) {
    client_.reply().error(no_request.text);
    client_.phase = Client::Phase::kEnding;
  }
  parser_.release();
  if (client_.phase != Client::Phase::kOpen) server_.subscriptions.remove_all(client_);
  if (has_sent_all() && client_.job_ticket != 0) server_.backend.abandon(draft_.job);
}

void Conversation::run_requests() {
  const auto turn_end = std::chrono::steady_clock::now() + server_.settings.clients.busy_max / 2500;
  while (can_advance() && step()) {
    if (!is_busy_ && std::chrono::steady_clock::now() >= turn_end)
      return client_.link.update_soon();
  }
  if (has_sent_all() && can_advance() && !client_.awaits_report())
    client_.phase = Client::Phase::kEnding;
}

void Conversation::close() {
  server_.clients.drop(client_);
  server_.subscriptions.remove_all(client_);
  client_.input.take(client_.input.size());
  end_wait(false);
  if (client_.job_ticket != 0) server_.backend.abandon(draft_.job);
}

bool Conversation::can_advance() const {
  if (is_busy_ || is_deferred_ || client_.phase != Client::Phase::kOpen) return false;
  return client_.ticket != 0 ? is_woken_ || is_overdue_ : client_.output.size() < kUnsentBytesMax;
}

// Returns false if the next request is incomplete, or must wait.
bool Conversation::step() {
  if (parser_.is_skipping()) return skip_long_request();
  std::size_t size = 0;
  try {
    size = parse(client_.input.front());
  } catch (const Error& error) {
    if (!error.is_limit) throw;
    client_.reply().error(error.text);
    client_.transaction.on_refused_request();
    return skip_long_request();
  }
  if (size == 0) return false;
  if (client_.awaits_report()) {  // Further subscriptions may share the next report.
    const Words words = parser_.words();
    if (client_.is_report_late || words.empty() || !lower(words[0]).ends_with("subscribe"))
      return false;
  }
  login_requests_ = client_.rights == Rights::kNone ? login_requests_ + 1 : 0;
  require(login_requests_ <= kLoginRequestsMax, "NOAUTH too many requests without a login");
  if (client_.ticket != 0) {
    go_on_waiting(size);
  } else if (!start_pipeline(size)) {
    const Text request = client_.input.front().substr(0, parse(client_.input.front()));
    if (!parser_.words().empty()) run_alone(request);
    ++server_.counters.commands;
    client_.input.take(size);
  }
  return true;
}

bool Conversation::skip_long_request() {
  client_.input.take(parser_.skip(client_.input.front()));
  return !parser_.is_skipping();
}

std::size_t Conversation::parse(Text input) {
  return parser_.parse(input, client_.rights == Rights::kNone ? kLoginBytesMax : kRequestBytesMax);
}

bool Conversation::start_pipeline(std::size_t size) {
  const bool takes_writes =
      last_stop_ == Stop::kDone || last_stop_ == Stop::kWaits || last_stop_ == Stop::kDeferred;
  Draft draft = draft_pipeline(client_, parser_, size,
                               {server_.backend.version(), pipeline_bytes_, takes_writes});
  if (draft.count == 0) return false;
  start(std::move(draft));
  return true;
}

void Conversation::run_alone(Text request) {
  const Words words = parser_.words();
  if (synod::is_word_of_http(words[0])) return server_.clients.evict(client_, "it speaks HTTP");
  const Handler handler = Handler::of(words);
  const bool is_queued = client_.transaction.is_open() && handler.timing() != Timing::kAtOnce;
  try {
    if (const std::string refusal = handler.refusal(client_, words); !refusal.empty())
      fail(refusal);
    const Command* command = state_command(words, server_.backend.version());
    if (command != nullptr) check_database(client_, *command);
    // The rest of the transaction must not run in another database.
    if (handler.name() == "select") (void)to_database(words[1]);
    if (is_queued) client_.transaction.add(command, request);
  } catch (const Error& error) {
    client_.on_failed(words);
    client_.transaction.on_refused_request();
    if (!is(words[0], "exec")) return client_.reply().error(error.text);
    client_.transaction = {};
    const std::string reason = error.text.substr(error.text.starts_with("ERR ") ? 4 : 0);
    return client_.reply().error("EXECABORT Transaction discarded because of: " + reason);
  }
  client_.last_command = handler.name();
  if (is_queued) return client_.reply().status("QUEUED");
  if (handler.timing() != Timing::kAfterRead) return run_here(handler, words, true);
  Draft draft;
  draft.add(nullptr, request);
  start(std::move(draft));
}

void Conversation::run_here(const Handler& handler, Words words, bool is_alone) {
  const auto began = std::chrono::steady_clock::now();
  const std::size_t begin = client_.output.back().size();
  const std::uint64_t notes = server_.reporter.notes();
  try {
    require(client_.output.size() < kReplyBytesMax, kReplyTooLarge);
    Request request{Arguments(words), server_, *this, client_, client_.reply(), is_alone};
    handler.at_node->run(request);
  } catch (const Error& error) {
    client_.output.back().resize(begin);
    client_.reply().error(error.text);
    client_.on_failed(words);
  }
  if (is_alone || handler.in_state == nullptr)
    server_.counters.count(handler.name(), std::chrono::steady_clock::now() - began);
  // When a client learns that it has subscribed, it counts at all nodes.
  if (server_.reporter.notes() != notes && !client_.allows_stale) server_.reporter.hold(client_);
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

}  // namespace store
