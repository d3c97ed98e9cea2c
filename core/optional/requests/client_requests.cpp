#include "requests/client_requests.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <synod/status.hpp>

namespace synod::client_detail {
namespace {

// How long the client waits for an answer beyond the node's own deadline.
constexpr Duration kGrace = std::chrono::milliseconds(500);
constexpr std::size_t kDoublingsMax = 5;
constexpr Duration kWaitMax = std::chrono::years(1);  // Before it is doubled.
constexpr std::size_t kSentMax = 1024;  // Requests in flight, unless they are small appends.
constexpr std::size_t kSmallEntryBytes = 4u << 10;
const std::string kClosed = "the client was closed";
}  // namespace

std::string text_of(const AppendError& error) {
  return error.detail.empty() ? reason_of(error) : error.detail;
}

Duration doubled(Duration duration, std::size_t times) {
  return std::min(duration, kWaitMax) * (1 << std::min(times, kDoublingsMax));
}

ClientRequests::ClientRequests(const ClientOptions& options, std::uint64_t nonce,
                               std::uint64_t last_count, ClientSessions::Draw draw)
    : options_(options),
      last_count_(last_count),
      cluster_(options.cluster_id),
      sessions_(nonce, draw, options.session_timeout, options.ordered) {
  if (!options.nodes.empty()) trouble_ = options.nodes.front() + ": no answer yet";
}

// --- What the application asks for ---------------------------------------------------------------

std::uint64_t ClientRequests::append(Timestamp now, Payload entry,
                                     const ClientRequestOptions& options, Done done,
                                     StateVersion needs) {
  if (is_broken()) {
    done(after_failure(Fate::kDidNotHappen));
    return 0;
  }
  if (options_.ordered) done = in_order(std::move(done));
  if (absl::Status refused = refusal(entry.size()); !refused.ok()) {
    done(std::move(refused));
    return 0;
  }
  Operation& operation = begin(now, AppendMessage{{}, false, std::move(entry), options.key},
                               options, std::move(done), needs);
  operation.until_certain = options.until_certain;
  operation.may_have_happened = !options.key.empty();
  if (options_.ordered) unsent_.insert(operation.number);
  if (sessions_.review(now)) {
    make_ready(operation);
  } else {
    operation.stage = Stage::kNeedsSession;
    open_session(now);
  }
  return operation.number;
}

// For the next request. The later appends end first, so that the order knows their fates.
ClientRequests::Done ClientRequests::in_order(Done done) {
  return [this, count = last_count_ + 1,
          place = order_.add(std::move(done))](absl::StatusOr<Payload> result) {
    if (!took_effect(result.status())) give_up_appends(count, AppendErrorKind::kClosed);
    order_.end(place, std::move(result));
  };
}

// The last one goes first, or each would give up all later ones again.
void ClientRequests::give_up_appends(std::uint64_t after_count, AppendErrorKind kind) {
  std::vector<std::uint64_t> later;
  for (auto each = operations_.rbegin(); each != operations_.rend() && each->first > after_count;
       ++each) {
    if (std::holds_alternative<AppendMessage>(each->second.request.what))
      later.push_back(each->first);
  }
  for (const std::uint64_t number : later) {
    const auto found = operations_.find(number);
    if (found != operations_.end()) give_up(found->second, kind);
  }
}

void ClientRequests::cancel(std::uint64_t number, const Cancellation& cancellation) {
  const auto found = operations_.find(number);
  if (found == operations_.end()) return;
  const Fate fate = fate_so_far(found->second);
  if (cancellation.ends_with(fate)) end(number, cancelled_status(fate));
}

absl::Status ClientRequests::refusal(std::size_t bytes) const {
  const auto refused = [](AppendErrorKind kind, std::string why) {
    return to_status({.kind = kind, .fate = Fate::kDidNotHappen, .detail = std::move(why)});
  };
  if (closed_) return refused(AppendErrorKind::kShutDown, kClosed);
  if (operations_.size() >= options_.requests_max) {
    return refused(AppendErrorKind::kOverloaded,
                   "too many requests are waiting (ClientOptions::requests_max)");
  }
  if (bytes > kMessageBytesMax) {
    return refused(AppendErrorKind::kTooLarge, "it is longer than a message may be, " +
                                                   std::to_string(kMessageBytesMax) + " bytes");
  }
  return absl::OkStatus();
}

ClientRequests::Operation& ClientRequests::begin(Timestamp now, decltype(Request::what) what,
                                                 const ClientRequestOptions& options, Done done,
                                                 StateVersion needs) {
  const Duration timeout = options.timeout > Duration::zero() ? options.timeout : options_.timeout;
  if (idle()) denial_.clear();  // That node may have a new list by now.
  const std::uint64_t number = ++last_count_;
  Operation& operation = operations_.try_emplace(operations_.end(), number)->second;
  operation.number = number;
  operation.request.number = request_number(number, needs);
  operation.request.what = std::move(what);
  operation.began = now;
  operation.deadline = now.after(timeout);
  operation.done = std::move(done);
  return operation;
}

void ClientRequests::close(Timestamp now, Closed done) {
  // If the caller waits for the result, allow time to ask a second node.
  const Duration patience = doubled(options_.patience, done != nullptr ? 1 : 0);
  if (!std::exchange(closed_, true)) close_by_ = now.after(patience);
  if (done) closers_.push_back(std::move(done));
  std::vector<std::uint64_t> others;
  for (auto& [number, operation] : operations_) {
    const bool opens = operation.request.opening() != nullptr;
    if (opens && operation.may_have_happened) {
      operation.deadline = std::min(operation.deadline, close_by_);
    } else if (!std::holds_alternative<EndRequest>(operation.request.what)) {
      others.push_back(number);
    }
  }
  for (const std::uint64_t number : others) {
    const auto found = operations_.find(number);
    if (found != operations_.end()) give_up(found->second, AppendErrorKind::kShutDown);
  }
  end_sessions();
}

void ClientRequests::drop() {
  operations_.clear();
  order_.drop();
  closers_.clear();
}

// --- Attempts ------------------------------------------------------------------------------------

void ClientRequests::make_ready(Operation& operation) {
  operation.stage = Stage::kReady;
  const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
  if (append != nullptr && options_.ordered) return (void)unsent_.insert(operation.number);
  const bool is_unnamed = append != nullptr && append->entry.session.is_nil();
  (is_unnamed ? unnamed_ : ready_).push_back(operation.number);
}

// Small appends need no further limit, because the room for their outcomes bounds their number.
bool ClientRequests::has_room_to_send(const Operation& operation) const {
  const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
  return sent_ < kSentMax || operation.request.opening() != nullptr ||
         (append != nullptr && append->payload.size() <= kSmallEntryBytes);
}

ClientRequests::Operation* ClientRequests::take_next() {
  while (true) {
    if (ready_.empty() && options_.ordered) return take_next_in_order();
    std::deque<std::uint64_t>& next = ready_.empty() && sessions_.has_room() ? unnamed_ : ready_;
    if (next.empty()) return nullptr;
    const auto found = operations_.find(next.front());
    const bool waits = found != operations_.end() && found->second.stage == Stage::kReady;
    if (waits && !has_room_to_send(found->second)) return nullptr;
    next.pop_front();
    if (waits) return &found->second;
  }
}

// An append that overtook one that pauses would only wait at the node, and take its place there.
ClientRequests::Operation* ClientRequests::take_next_in_order() {
  if (unsent_.empty()) return nullptr;
  Operation& first = operations_.at(*unsent_.begin());
  const bool is_named = !std::get<AppendMessage>(first.request.what).entry.session.is_nil();
  if (first.stage != Stage::kReady || !(is_named || sessions_.has_room())) return nullptr;
  if (!has_room_to_send(first)) return nullptr;
  unsent_.erase(unsent_.begin());
  return &first;
}

const Request* ClientRequests::next_to_send(Timestamp now) {
  Operation* const next = take_next();
  if (next == nullptr) return next_wait(now);
  const bool is_late = now >= next->deadline;
  if (auto* const append = std::get_if<AppendMessage>(&next->request.what)) {
    // It gets its number only now, to release as many others as possible.
    if (append->entry.session.is_nil()) append->entry = sessions_.name();
    next->crowded = !unnamed_.empty() && sessions_.are_crowded() ? sessions_.in_use() : 0;
    append->entry.is_first = !next->may_have_happened;
    append->certain = next->until_certain && is_late && append->key.empty();
  }
  const Duration patience = doubled(options_.patience, next->attempts);
  const Duration left = is_late ? patience : next->deadline.since(now);
  next->is_last_attempt = left < patience;
  next->request.within = std::min(patience, left);
  next->request.name = options_.cluster;
  next->request.cluster = cluster_;
  next->answer_by = now.after(next->request.within + kGrace);
  if (auto* const follow = std::get_if<FollowRequest>(&next->request.what)) {
    follow->wait = std::max(next->wait_until.since(now), Duration::zero());
    next->answer_by = next->answer_by.after(follow->wait);
  }
  next->stage = Stage::kSent;
  next->sent_at = now;
  ++sent_;
  next->may_have_happened = true;  // Until the node says that it did not.
  ++next->attempts;
  return &next->request;
}

void ClientRequests::on(Timestamp now, Answer answer) {
  if (answer.number == kDenialNumber && answer.error.has_value()) return denied(*answer.error);
  denial_.clear();
  Operation* const found = find_sent(answer.number);
  if (found == nullptr) return;  // The client gave it up.
  Operation& operation = *found;
  const bool is_of_the_log = !answer.error || answer.error->kind == AppendErrorKind::kRangeFull;
  if (cluster_ == ClusterId() && is_of_the_log) cluster_ = answer.cluster;
  if (answer.error.has_value() && is_not_ready(*answer.error) && operation.request.query())
    return on_not_ready(operation, *answer.error);
  if (answer.error.has_value() && operation.is_in_answer()) {
    if (answer.error->kind == AppendErrorKind::kShutDown) return suspect(now, operation);
    return give_up(operation, AppendErrorKind::kInvalid);
  }
  if (answer.error.has_value()) return failed(now, operation, *std::move(answer.error));
  // A ClientService that ignores observers answers a WaitRequest, and does so with a stale read.
  if (operation.stage == Stage::kWaiting) return make_ready(operation);
  wrong_nodes_ = 0;
  overloaded_since_.reset();
  if (!operation.follows()) answer_times_.add(now, now.since(operation.sent_at));
  if (const auto* const append = std::get_if<AppendMessage>(&operation.request.what)) {
    sessions_.answered(append->entry, operation.began, answer.value.size());
    if (sessions_.wants_more_after(now.since(operation.sent_at), operation.crowded))
      open_session(now, sessions_.in_use());
  }
  end(operation.number, std::move(answer.value));
}

void ClientRequests::turned_away(std::uint64_t sent_number) {
  Operation* const found = find_sent(sent_number);
  if (found != nullptr && found->waits()) return make_ready(*found);
  if (found == nullptr || found->stage != Stage::kSent) return;
  Operation& operation = *found;
  const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
  if (append != nullptr && append->entry.is_first) operation.may_have_happened = false;
  --operation.attempts;
  --sent_;
  make_ready(operation);
}

void ClientRequests::tick(Timestamp now) {
  std::vector<std::uint64_t> late;
  bool needs_session = false;
  bool has_suspect = false;
  for (auto& [number, operation] : operations_) {
    const bool goes_on = operation.until_certain && operation.may_have_happened;
    if (now >= operation.deadline && !goes_on) {
      late.push_back(number);
    } else if (operation.stage == Stage::kNeedsSession) {
      needs_session = true;
    } else if ((operation.stage == Stage::kSent || operation.stage == Stage::kWaiting) &&
               now >= operation.answer_by && now >= heard_at_.after(kGrace)) {
      complaint_ = "no answer";
    } else if (operation.stage == Stage::kPausing && now >= operation.again_at) {
      make_ready(operation);
    } else if (operation.stage == Stage::kAwaitsNode && now >= operation.again_at) {
      operation.stage = Stage::kAwaitsTurn;
    }
    has_suspect = has_suspect || operation.is_suspect;
  }
  for (const std::uint64_t number : late) {
    const auto found = operations_.find(number);
    if (found != operations_.end()) give_up(found->second, AppendErrorKind::kDeadline);
  }
  if (has_suspect) admit_suspect();
  sessions_.review(now);
  if (needs_session) open_session(now);
}

bool ClientRequests::awaits_only_entries() const {
  const auto is_other = [](const auto& each) {
    return each.second.stage == Stage::kSent && !each.second.follows();
  };
  return sent_ > 0 && std::ranges::none_of(operations_, is_other);
}

void ClientRequests::give_up(Operation& operation, AppendErrorKind kind) {
  const Fate fate = fate_so_far(operation);
  std::string why = operation.last_reason.empty() ? trouble_ : std::move(operation.last_reason);
  if (operation.stage == Stage::kNeedsSession && !session_trouble_.empty()) {
    why = std::string(kNoSession) + session_trouble_;
  }
  if (operation.is_in_answer()) why = why_not_repeated(operation, kind);
  if (kind == AppendErrorKind::kShutDown) why = kClosed;
  AppendError error{.kind = kind, .fate = fate, .detail = std::move(why)};
  const auto* const follow = std::get_if<FollowRequest>(&operation.request.what);
  if (follow != nullptr && kind == AppendErrorKind::kRangeFull)
    error.id.origin.round = follow->after;
  end(operation.number, to_status(error));
}

void ClientRequests::end(std::uint64_t number, absl::StatusOr<Payload> result) {
  const auto found = operations_.find(number);
  if (found == operations_.end()) return;  // It has ended with an earlier append.
  const auto ended = operations_.extract(found);
  Operation& operation = ended.mapped();
  unsent_.erase(number);
  if (operation.stage == Stage::kSent) --sent_;
  if (const auto* append = std::get_if<AppendMessage>(&operation.request.what))
    sessions_.release(append->entry);
  if (operation.is_suspect) admit_suspect();
  operation.done(std::move(result));
}

}  // namespace synod::client_detail
