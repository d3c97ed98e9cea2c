// The way of a call through a HostedNode: from the inbox to the runner, and from there to its
// handler.
#include <algorithm>
#include <functional>
#include <utility>
#include <variant>

#include <asio/execution/outstanding_work.hpp>
#include <asio/prefer.hpp>

#include <synod/status.hpp>

#include "host/hosted_node.hpp"

namespace synod {
namespace {

// The node ends a turn after this many appends, so that the followers work on one batch while the
// leader prepares the next. With one long turn they would wait for each other. Shorter turns cost
// more syncs.
constexpr std::size_t kTurnAppends = 256;

}  // namespace

// --- Arrivals ------------------------------------------------------------------------------------

void HostedNode::append(std::unique_ptr<PendingAppend> append) { put(std::move(append)); }
void HostedNode::append_all(std::unique_ptr<PendingAppends> appends) { put(std::move(appends)); }

void HostedNode::run(absl::AnyInvocable<void()> work) { put(std::move(work)); }

void HostedNode::put(Inbox::Item&& item) {
  watch_.on_call(strand());
  if (!inbox_.put(std::move(item))) return;
  quick_strand_.post([self = shared_from_this()] { self->drain(); });
}

void HostedNode::drain() {
  const bool took = inbox_.drain(std::bind_front(&HostedNode::take_all, this));
  if (took && phase_ == Phase::kRunning) runner_->run_turn();
}

void HostedNode::take_all(std::vector<Inbox::Item>& items) {
  taken_up_ = 0;
  watch_.on_drain();
  const Timestamp now = runtime_.now();
  for (Inbox::Item& item : items) {
    if (auto* append = std::get_if<Inbox::Append>(&item)) {
      (*append)->began = now;
      take_up(std::move(*append));
    } else if (auto* appends = std::get_if<Inbox::Appends>(&item)) {
      (*appends)->began = now;
      take_up_all(std::move(*appends));
    } else {
      std::get<Inbox::Work>(item)();
    }
  }
}

void HostedNode::begin_call() {
  if (++waiting_ == 1) at_work_ = asio::prefer(strand(), asio::execution::outstanding_work.tracked);
}

void HostedNode::take_up(std::unique_ptr<PendingAppend> append) {
  begin_call();
  PendingAppend& taken = *append;
  pass_on(taken,
          [this, append = std::move(append)](const absl::StatusOr<AppendReceipt>& result) mutable {
            note_end(*append, result);
            complete(std::move(append), result);
          });
}

// The call's own `entry` and `refusal` are those of each of its entries in turn.
void HostedNode::take_up_all(std::unique_ptr<PendingAppends> appends) {
  begin_call();
  if (appends->entries.empty()) return complete(std::move(appends), AppendReceipt());
  PendingAppends& call = *appends;
  std::vector<EncodedEntry> entries = std::move(call.entries);
  const std::optional<SessionEntry> first = call.options.session;
  const auto open =
      open_calls_.insert(open_calls_.end(), {this, std::move(appends), entries.size()});
  for (std::size_t place = 0; place < entries.size(); ++place) {
    call.entry = std::move(entries[place].entry);
    call.refusal.swap(entries[place].refusal);
    // The number 0 is refused. The other entries must not then take the numbers from 1 on.
    if (first.has_value() && first->number != 0)
      call.options.session->number = first->number + place;
    pass_on(call, [open, place](const absl::StatusOr<AppendReceipt>& result) {
      open->node->complete_one(open, place, result);
    });
  }
}

// `done` may destroy `append`.
void HostedNode::pass_on(PendingAppend& append, AppendDone&& done) {
  AppendRequest request;
  const OrderedStreamPtr& stream = append.options.stream;
  if (const auto refusal = prepare(append, request)) {
    if (stream != nullptr) Streams::note_refusal(*stream);
    return done(to_status(*refusal));
  }
  request.done = std::move(done);
  runner_->promise_turn();
  stream != nullptr ? streams_->append(stream, std::move(request), append.cancellation)
                    : upgrades_->append(std::move(request), append.cancellation.get());
  if (++taken_up_ % kTurnAppends == 0 && phase_ == Phase::kRunning) runner_->run_turn();
}

// Returns why the node refuses the append, or else fills in all of `request` except `done`.
std::optional<AppendError> HostedNode::prepare(PendingAppend& append, AppendRequest& request) {
  const AppendOptions& options = append.options;
  if (!append.refusal.empty()) {
    return AppendError{.kind = AppendErrorKind::kInvalid,
                       .fate = options.fate_if_refused(),
                       .detail = append.refusal};
  }
  if (!takes_requests()) {
    AppendError refusal = why_not_running();
    refusal.fate = options.fate_if_refused();
    return refusal;
  }
  append.finish_entry();
  request.entry = std::move(append.entry);
  if (request.entry.kind == EntryKind::kState)
    request.entry.tag = std::max(request.entry.tag, options.needs_version);
  request.importance = options.importance;
  request.rounds = options.rounds;
  request.deadline = deadline_after(options.timeout);
  request.until_certain = options.until_certain;
  request.certain_within = options.certain_within;
  request.retry = options.retry;
  return options.session.has_value() ? sessions_->name(*options.session, request) : std::nullopt;
}

// --- Handlers ------------------------------------------------------------------------------------

void HostedNode::note_end(const PendingAppend& append,
                          const absl::StatusOr<AppendReceipt>& result) {
  // The turn's time saves a reading of the clock for each append.
  const Timestamp now = runner_ != nullptr ? runner_->time_of_turn() : Timestamp();
  record_.on_append_ended(result.status(), std::max(now, append.began).since(append.began));
}

void HostedNode::complete_one(OpenCalls::iterator call, std::size_t place,
                              const absl::StatusOr<AppendReceipt>& result) {
  note_end(*call->appends, result);
  call->appends->keep(place, result);
  if (--call->open > 0) return;
  complete(std::move(call->appends), AppendReceipt());
  open_calls_.erase(call);
}

void HostedNode::complete(std::unique_ptr<PendingAppend> append,
                          const absl::StatusOr<AppendReceipt>& result) {
  if (append->complete(result) == Completion::kHeld) {
    completed_.push_back(std::move(append));
    if (completed_.size() == 1) deliver_later();
  }
  if (--waiting_ == 0) at_work_.reset();
}

void HostedNode::deliver_later() {
  quick_strand_.post([self = shared_from_this()] { self->deliver(); });
}

// One post delivers all completions of a turn. If a handler throws, the exception leaves the
// io_context's run(), and the next call runs the remaining handlers.
void HostedNode::deliver() {
  // Handlers often append. Their appends need no post of their own, which would cost a system call.
  inbox_.promise_drain();
  while (delivered_ < completed_.size()) {
    const std::unique_ptr<PendingAppend> append = std::move(completed_[delivered_++]);
    try {
      const ThreadMark mark(watch_.marks(), StallPlace::kHandler);
      append->deliver();
    } catch (...) {
      deliver_later();
      throw;
    }
  }
  completed_.clear();
  delivered_ = 0;
  drain();
}

}  // namespace synod
