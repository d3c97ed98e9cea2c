// The way of a call through a HostedNode: from the inbox to the runner, and from there to its
// handler.
#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>
#include <variant>

#include <synod/status.hpp>

#include "base/thread_blocks.hpp"
#include "host/hosted_node.hpp"

namespace synod {

namespace {

// An earlier append may have taken effect with the same key, whatever became of this entry.
void allow_for_repeat(RunResult& result) {
  std::optional<AppendError> error = append_error(result.first.status());
  if (!error || error->fate != Fate::kDidNotHappen || error->kind == AppendErrorKind::kReused)
    return;
  error->fate = Fate::kUnknown;
  const bool was_cancelled =
      absl::IsCancelled(result.first.status()) && error->kind == AppendErrorKind::kDeadline;
  result.first = was_cancelled ? cancelled_status(error->fate, error->id) : to_status(*error);
}

// Once such a key is forgotten, all keys of its user would be out of date until its time has come.
void refuse_keys_of_the_future(PendingAppends& appends) {
  const auto latest = std::chrono::ceil<std::chrono::milliseconds>(
      std::chrono::system_clock::now().time_since_epoch() + std::chrono::minutes(1));
  using Invalid = PendingAppends::Invalid;
  for (std::size_t place = 0; place < appends.entries.size(); ++place) {
    const EntryKey key = appends.entries[place].key();
    if (!key.is_dated || key.date() <= latest) continue;
    const auto at = std::ranges::lower_bound(appends.invalid, place, {}, &Invalid::place);
    if (at != appends.invalid.end() && at->place == place) continue;
    appends.invalid.insert(at, {place,
                                "the date of the key is more than a minute ahead of this node's "
                                "clock: check the clocks of both machines",
                                AppendErrorKind::kKeyOutOfDate});
  }
}

}  // namespace

// The callers of pending appends. It lives until their last handler has run.
class HostedNode::Calls final : public AppendCallers, public std::enable_shared_from_this<Calls> {
 public:
  Calls(HostedNode& node, std::unique_ptr<PendingAppends> given, Timestamp now)
      : appends(std::move(given)), began(now), node_(node) {}

  void end(std::size_t place, RunResult&& result) override {
    if (!result.first.ok() && !appends->options.key.empty()) on_keyed_failure(result);
    // The turn's time saves a reading of the clock.
    const Timestamp now = node_.runner_ != nullptr ? node_.runner_->time_of_turn() : Timestamp();
    node_.record_.on_appends_ended(result.first.status(), std::max(now, began).since(began),
                                   result.count);
    node_.complete(*this, place, result);
  }

  const std::unique_ptr<PendingAppends> appends;
  const Timestamp began;  // When the strand took them from the inbox.

 private:
  // Only an operator can do anything about a table of keys that is full.
  void on_keyed_failure(RunResult& result) {
    allow_for_repeat(result);
    const std::optional<AppendError> error = append_error(result.first.status());
    if (error.has_value() && error->kind == AppendErrorKind::kOverloaded) {
      node_.on_client_refused(RefusalReason::kOverloaded,
                              "this node refuses appends with a key: " + error->detail);
    }
  }

  HostedNode& node_;
};

namespace {

AppendTerms terms_for(const AppendOptions& options) {
  return {.importance = options.importance,
          .rounds = options.rounds,
          .is_first = options.session.has_value() && options.session->is_first,
          .copies_may_differ = options.copies_may_differ,
          .until_certain = options.until_certain,
          .certain_within = options.certain_within,
          .retry = options.retry};
}

void label_entries(PendingAppends& appends) {
  const AppendOptions& options = appends.options;
  if (options.needs_version > 0) {
    for (Entry& entry : appends.entries) entry.tag = std::max(entry.tag, options.needs_version);
  }
  if (!options.session.has_value()) return;
  std::uint64_t number = options.session->number;
  for (Entry& entry : appends.entries) entry.id = {options.session->session.origin, number++};
}

void refuse_first(AppendRun& run, const AppendOptions& options, const AppendError& error) {
  if (options.stream != nullptr) Streams::note_refusal(*options.stream);
  const auto [callers, place] = run.drop_front(1);
  callers->end(place, {to_status(error)});
}

}  // namespace

// --- Arrivals ------------------------------------------------------------------------------------

void HostedNode::append(std::unique_ptr<PendingAppends> appends) { put(std::move(appends)); }

bool HostedNode::join(const void* kind, const AppendOptions& options, Join add) {
  watch_.on_call(strand());
  return inbox_.join(kind, options, add);
}

void HostedNode::run(absl::AnyInvocable<void()> work) { put(std::move(work)); }

void HostedNode::put(Inbox::Item&& item) {
  watch_.on_call(strand());
  if (!inbox_.put(std::move(item))) return;
  strand_->post([self = shared_from_this()] { self->drain(); });
}

void HostedNode::drain() {
  const bool took = inbox_.drain(std::bind_front(&HostedNode::take_all, this));
  if (took && phase_ == Phase::kRunning) runner_->run_turn_at(taken_at());
}

void HostedNode::take_all(std::vector<Inbox::Item>& items) {
  std::size_t appends_in_all = 0;
  for (const Inbox::Item& item : items) {
    if (const auto* appends = std::get_if<Inbox::Appends>(&item))
      appends_in_all += (*appends)->entries.size();
  }
  const bool is_on_disk = runner_ != nullptr && runner_->writes_take_time();
  turns_ = TurnShares(appends_in_all, is_on_disk ? TurnShares::kOnDisk : TurnShares::kInMemory);
  watch_.on_drain();
  taken_at_.reset();
  for (Inbox::Item& item : items) {
    if (auto* appends = std::get_if<Inbox::Appends>(&item)) {
      take_up(std::move(*appends));
    } else {
      std::get<Inbox::Work>(item)();
      taken_at_.reset();
    }
  }
}

// Appends share a reading of the clock, and so a deadline, unless other work came between them.
Timestamp HostedNode::taken_at() {
  if (!taken_at_.has_value()) taken_at_ = runtime_.now();
  return *taken_at_;
}

void HostedNode::take_up(std::unique_ptr<PendingAppends> appends) {
  const std::size_t count = appends->entries.size();
  if (waiting_ == 0) at_work_.emplace(strand_->hold());
  waiting_ += std::max<std::size_t>(count, 1);
  const auto calls =
      std::allocate_shared<Calls>(BlockAllocator<Calls>(), *this, std::move(appends), taken_at());
  PendingAppends& all = *calls->appends;
  if (count == 0) return complete(*calls, 0, {AppendReceipt()});
  if (takes_requests() && all.invalid.empty()) all.finish_entry();
  label_entries(all);
  if (!all.options.key.empty()) refuse_keys_of_the_future(all);
  AppendRun run(terms_for(all.options), std::move(all.entries), calls, 0);
  for (const auto& [place, why, kind] : all.invalid) {
    if (const std::size_t valid = place - (count - run.size()); valid > 0)
      pass_on(all, run.take_front(valid), count);
    const Fate fate = all.options.fate_if_refused();
    refuse_first(run, all.options, {.kind = kind, .fate = fate, .detail = why});
  }
  pass_on(all, std::move(run), count);
}

// `run` is a part of the `count` appends.
void HostedNode::pass_on(const PendingAppends& appends, AppendRun&& run, std::size_t count) {
  const AppendOptions& options = appends.options;
  // NOLINTBEGIN(bugprone-use-after-move): only the last pass moves the run.
  for (std::size_t left = run.size(); left > 0;) {
    if (const std::optional<AppendError> refusal = refusal_of_all(options, count)) {
      refuse_first(run, options, *refusal);
      --left;
      continue;
    }
    const std::size_t size = std::min(left, turns_.room());
    left -= size;
    // Without a deadline, the runner applies its default time-out.
    if (options.timeout > Duration::zero()) run.terms.deadline = taken_at().after(options.timeout);
    runner_->promise_turn();
    if (options.stream != nullptr) {
      streams_->append(options.stream, run.take_front(size), appends.cancellation);
    } else if (left > 0) {
      upgrades_->append(run.take_front(size), appends.cancellation.get());
    } else {
      upgrades_->append(std::move(run), appends.cancellation.get());
    }
    if (turns_.take(size) && phase_ == Phase::kRunning) {
      runner_->run_turn();
      taken_at_.reset();
    }
  }
  // NOLINTEND(bugprone-use-after-move)
}

std::optional<AppendError> HostedNode::refusal_of_all(const AppendOptions& options,
                                                      std::size_t count) const {
  if (!takes_requests()) {
    AppendError refusal = why_not_running();
    refusal.fate = options.fate_if_refused();
    return refusal;
  }
  if (!options.session.has_value()) return std::nullopt;
  std::optional<AppendError> foreign =
      options.caller != nullptr ? sessions_->refusal_of(*options.caller, options.session->session)
                                : std::nullopt;
  if (!foreign.has_value()) return sessions_->refusal_of(*options.session, count);
  foreign->fate = options.fate_if_refused();
  return foreign;
}

// --- Handlers ------------------------------------------------------------------------------------

void HostedNode::complete(Calls& calls, std::size_t place, const RunResult& result) {
  if (calls.appends->complete(place, result)) {
    if (completed_.empty()) deliver_later();
    completed_.emplace_back(
        CompletedAppends{calls.shared_from_this(), place, place + result.count});
  }
  waiting_ -= result.count;
  if (waiting_ == 0) at_work_.reset();
}

void HostedNode::queue_handler(absl::AnyInvocable<void()> handler) {
  // A decoration that has taken a read may fail it from another thread.
  if (!strand().running_in_this_thread()) return strand_->post(std::move(handler));
  if (completed_.empty()) deliver_later();
  completed_.emplace_back(std::move(handler));
}

NodeCore::Poster HostedNode::poster() const {
  return [to = strand_](absl::AnyInvocable<void()> work) { to->post(std::move(work)); };
}

void HostedNode::deliver_later() {
  strand_->post_soon([self = shared_from_this()] { self->deliver(); });
}

// One post delivers all completions of a turn. If a handler throws, the exception leaves the
// io_context's run(), and the next call runs the remaining handlers.
void HostedNode::deliver() {
  try {
    // Handlers often append. A post for that would cost a system call.
    const Inbox::Handling handling(inbox_);
    call_handlers();
  } catch (...) {
    deliver_later();
    throw;
  }
  completed_.clear();
  delivered_ = 0;
  drain();
}

// A handler may add to completed_, so no reference to its item outlasts the call.
void HostedNode::call_handlers() {
  const ThreadMark mark(watch_.marks(), StallPlace::kHandler);
  while (delivered_ < completed_.size()) {
    mark.move_to(StallPlace::kHandler);
    if (auto* const handler = std::get_if<absl::AnyInvocable<void()>>(&completed_[delivered_])) {
      ++delivered_;
      std::exchange(*handler, nullptr)();
      continue;
    }
    const auto appends = [this]() -> CompletedAppends& {
      return *std::get_if<CompletedAppends>(&completed_[delivered_]);
    };
    const std::shared_ptr<Calls> calls = appends().calls;
    for (const std::size_t end = appends().end; appends().next < end;) {
      mark.move_to(StallPlace::kHandler);
      calls->appends->deliver(appends().next++);
    }
    appends().calls.reset();
    ++delivered_;
  }
}

}  // namespace synod
