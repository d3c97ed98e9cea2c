#include "requests/client_requests.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <synod/status.hpp>

namespace synod::client_detail {
namespace {

// How long the client waits for an answer beyond the node's own deadline.
constexpr Duration kGrace = std::chrono::milliseconds(500);
constexpr Duration kPauseMin = std::chrono::milliseconds(20);
constexpr Duration kPauseMax = std::chrono::seconds(1);
constexpr std::size_t kDoublingsMax = 5;
constexpr Duration kWaitMax = std::chrono::years(1);  // Before it is doubled.
constexpr std::size_t kSentMax = 1024;  // Requests in flight, unless they are small appends.
constexpr std::size_t kSmallEntryBytes = 4u << 10;
constexpr std::size_t kOutcomeBytesGuess = 16u << 10;  // Until the first outcome.
const std::string kNoSession = "no session could be opened: ";
const std::string kClosed = "the client was closed";
const absl::Status kLeftBehind =
    absl::UnavailableError("no node of the cluster ended the session: it ends after its time-out");

// Another node may do better.
bool is_the_nodes_fault(AppendErrorKind kind) {
  switch (kind) {
    case AppendErrorKind::kDeadline:
    case AppendErrorKind::kNoState:
    case AppendErrorKind::kWrongNode:
    case AppendErrorKind::kLost:
    case AppendErrorKind::kNoQuorum:
    case AppendErrorKind::kPassive:
    case AppendErrorKind::kShutDown:
    case AppendErrorKind::kStorage:
      return true;
    default:
      return false;
  }
}

std::string text_of(const AppendError& error) {
  return error.detail.empty() ? reason_of(error) : error.detail;
}

}  // namespace

Duration doubled(Duration duration, std::size_t times) {
  return std::min(duration, kWaitMax) * (1 << std::min(times, kDoublingsMax));
}

ClientRequests::ClientRequests(const ClientOptions& options, std::uint64_t nonce,
                               std::uint64_t last_count)
    : options_(options), last_count_(last_count), cluster_(options.cluster_id), nonce_(nonce) {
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
  Operation& operation =
      begin(now, AppendMessage{{}, false, std::move(entry)}, options, std::move(done), needs);
  operation.until_certain = options.until_certain;
  if (options_.ordered) unsent_.insert(operation.number);
  if (session_is_fresh(now)) {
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
  Operation operation;
  operation.number = number;
  operation.request.number = request_number(number, needs);
  operation.request.what = std::move(what);
  operation.began = now;
  operation.deadline = now.after(timeout);
  operation.done = std::move(done);
  return operations_.emplace(number, std::move(operation)).first->second;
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
  end_session(absl::OkStatus());
}

void ClientRequests::drop() {
  operations_.clear();
  order_.drop();
  closers_.clear();
}

// The last thing that a closed client does, once its session is open.
void ClientRequests::end_session(const absl::Status& last) {
  if (!operations_.empty()) return;
  if (session_.is_nil()) {
    for (Closed& done : std::exchange(closers_, {})) done(last);
    return;
  }
  Operation& end = begin(close_by_, EndRequest{std::exchange(session_, {})}, {},
                         [this](const absl::StatusOr<Payload>& ended) {
                           end_session(ended.ok() ? absl::OkStatus() : kLeftBehind);
                         });
  end.deadline = close_by_;
  make_ready(end);
}

// --- Attempts ------------------------------------------------------------------------------------

void ClientRequests::make_ready(Operation& operation) {
  operation.stage = Stage::kReady;
  const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
  if (append != nullptr && options_.ordered) return (void)unsent_.insert(operation.number);
  const bool is_unnamed = append != nullptr && append->entry.session.is_nil();
  (is_unnamed ? unnamed_ : ready_).push_back(operation.number);
}

// The cluster keeps a limited amount of outcomes, starting at the client's oldest pending entry.
// Any other outcome is lost if the node that has it fails.
bool ClientRequests::has_room_for_outcome() const {
  const std::size_t each = outcome_bytes_ > 0 ? outcome_bytes_ : kOutcomeBytesGuess;
  return origin_.unreleased() == 0 ||
         (origin_.unreleased() + 1) * (each + kOutcomeOverhead) <= kOutcomeBytesMax;
}

// Small appends need no further limit, because the room for their outcomes bounds their number.
bool ClientRequests::has_room_to_send(const Operation& operation) const {
  const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
  return sent_ < kSentMax || (append != nullptr && append->payload.size() <= kSmallEntryBytes);
}

ClientRequests::Operation* ClientRequests::take_next() {
  while (true) {
    if (ready_.empty() && options_.ordered) return take_next_in_order();
    std::deque<std::uint64_t>& next = ready_.empty() && has_room_for_outcome() ? unnamed_ : ready_;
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
  if (first.stage != Stage::kReady || !(is_named || has_room_for_outcome())) return nullptr;
  if (!has_room_to_send(first)) return nullptr;
  unsent_.erase(unsent_.begin());
  return &first;
}

const Request* ClientRequests::next_to_send(Timestamp now) {
  Operation* const next = take_next();
  if (next == nullptr) return next_wait(now);
  const bool is_late = now >= next->deadline;
  if (auto* const append = std::get_if<AppendMessage>(&next->request.what)) {
    if (append->entry.session.is_nil()) name(*append);
    append->entry.is_first = !next->may_have_happened;
    append->certain = next->until_certain && is_late;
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
  wrong_nodes_ = 0;
  overloaded_since_.reset();
  if (!operation.follows()) answer_times_.add(now, now.since(operation.sent_at));
  const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
  if (append != nullptr && append->entry.session == session_) {
    used_at_ = std::max(used_at_, operation.began);
    latest_bytes_ = std::max({latest_bytes_, answer.value.size(), std::size_t{1}});
    outcome_bytes_ = std::max(outcome_bytes_, latest_bytes_);
  }
  end(operation.number, std::move(answer.value));
  // Once all outcomes are released, lower the estimate: one large outcome must not slow the rest.
  if (origin_.unreleased() > 0) return;
  outcome_bytes_ = std::max(outcome_bytes_ / 2, std::exchange(latest_bytes_, 0));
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

// Switching nodes would resend all requests, so the client waits for a node that is only busy.
bool ClientRequests::stays_overloaded(Timestamp now, AppendErrorKind kind) {
  if (kind != AppendErrorKind::kOverloaded) return false;
  overloaded_since_ = overloaded_since_.value_or(now);
  return now.since(*overloaded_since_) >= options_.patience;
}

// 1. The node refuses an ordered entry. 2. It holds the later ones, which have come early.
// 3. They fill the connection's share of the port, which then does not read the retry.
bool ClientRequests::blocks_its_retry(const Operation& operation, AppendErrorKind kind) const {
  const auto is_sent_append = [](const Operation& each) {
    return each.stage == Stage::kSent && std::holds_alternative<AppendMessage>(each.request.what);
  };
  return options_.ordered && kind == AppendErrorKind::kOverloaded && is_sent_append(operation) &&
         std::any_of(operations_.upper_bound(operation.number), operations_.end(),
                     [&](const auto& later) { return is_sent_append(later.second); });
}

void ClientRequests::failed(Timestamp now, Operation& operation, AppendError error) {
  if (error.kind == AppendErrorKind::kWrongNode && !std::exchange(is_wrong_node_, true))
    ++wrong_nodes_;
  // If all nodes belong to another cluster, none will ever know the outcome. One address may lead
  // to several nodes, so the client keeps trying for a while.
  const bool is_misled =
      error.kind == AppendErrorKind::kWrongNode && wrong_nodes_ >= node_count_ &&
      now >=
          (operation.until_certain ? operation.deadline : operation.began.after(options_.patience));
  const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
  // Another process uses this session, too. Any node would answer with the outcome of its entry.
  const bool is_reused = error.kind == AppendErrorKind::kInvalid && error.fate == Fate::kUnknown &&
                         append != nullptr && append->entry.is_first;
  const bool is_forgotten = error.kind == AppendErrorKind::kSessionEnded ||
                            error.kind == AppendErrorKind::kReleased || is_misled || is_reused;
  if (error.kind == AppendErrorKind::kSessionEnded) used_at_ = Timestamp();
  if (operation.request.opening() != nullptr) session_trouble_ = text_of(error);
  // A node that did not read the entry says only that it did not take it. Another one may have a
  // copy.
  const bool is_unread = error.kind == AppendErrorKind::kTooLarge ||
                         (error.kind == AppendErrorKind::kInvalid && !is_reused);
  if (is_unread && error.fate == Fate::kDidNotHappen && append != nullptr) {
    error.fate = append->entry.fate_if_refused();
  }
  const bool is_elsewhere =
      is_unread && error.fate == Fate::kUnknown &&
      (now < operation.deadline || (operation.until_certain && ++operation.unread < node_count_));
  operation.may_have_happened = error.fate != Fate::kDidNotHappen;
  if (error.kind == AppendErrorKind::kSessionEnded && !operation.may_have_happened &&
      now < operation.deadline && !options_.ordered) {
    return begin_anew(operation);
  }
  const bool asks_log =
      operation.until_certain && error.fate == Fate::kUnknown && !is_forgotten && !is_unread;
  // The request had too little time left, which is not the node's fault.
  const bool ran_out = error.kind == AppendErrorKind::kDeadline && operation.is_last_attempt;
  note_gap(operation, error);
  const bool is_at_fault =
      (is_the_nodes_fault(error.kind) && !ran_out) || is_elsewhere || operation.node_lacks_entries;
  if (is_at_fault || stays_overloaded(now, error.kind)) complaint_ = text_of(error);
  if (blocks_its_retry(operation, error.kind)) complaint_ = text_of(error);
  const bool may_help = (is_at_fault || error.curable()) && !is_forgotten;
  if (error.fate == Fate::kHappened || (!may_help && !asks_log)) {
    return end(operation.number, to_status(error));
  }
  // If no retry helps, the client can still learn the entry's fate from the log.
  if (!may_help) operation.deadline = std::min(operation.deadline, now);
  if (operation.stage == Stage::kSent) --sent_;
  operation.stage = Stage::kPausing;
  if (append != nullptr && options_.ordered) unsent_.insert(operation.number);
  operation.again_at = now.after(std::min(doubled(kPauseMin, operation.attempts), kPauseMax));
  operation.last_reason = text_of(error);
}

// The nodes' lists of users differ during a change, so the client first tries all other nodes.
void ClientRequests::denied(const AppendError& error) {
  if (denial_.empty()) left_since_denial_ = 0;
  complaint_ = denial_ = text_of(error);
  for (auto& [number, operation] : operations_) {
    const auto* const append = std::get_if<AppendMessage>(&operation.request.what);
    if (append != nullptr && operation.stage == Stage::kSent && append->entry.is_first)
      operation.may_have_happened = false;
  }
}

void ClientRequests::give_up_as_denied() {
  std::vector<std::uint64_t> hopeless;
  for (auto& [number, operation] : operations_) {
    if (operation.is_in_answer()) continue;
    operation.last_reason = denial_;
    if (!operation.until_certain || !operation.may_have_happened) hopeless.push_back(number);
  }
  denial_.clear();
  session_trouble_.clear();
  for (const std::uint64_t number : hopeless) {
    const auto found = operations_.find(number);
    if (found != operations_.end()) give_up(found->second, AppendErrorKind::kUnacceptable);
  }
}

// The node may have got over some rounds without entries, which the nodes before it lack.
void ClientRequests::note_gap(Operation& operation, const AppendError& error) {
  auto* const follow = std::get_if<FollowRequest>(&operation.request.what);
  operation.node_lacks_entries = follow != nullptr && error.kind == AppendErrorKind::kRangeFull;
  if (!operation.node_lacks_entries || error.id.origin.round <= follow->after) return;
  follow->after = error.id.origin.round;
  operation.name_lacks_entries = false;
  operation.nodes_lacking = 0;
}

// A node that does not answer may have the entries, so the count begins anew. A name counts only
// if the client has asked it from its first address on.
void ClientRequests::count_nodes_lacking(bool ends_name) {
  std::vector<std::uint64_t> hopeless;
  for (auto& [number, operation] : operations_) {
    const bool lacks = std::exchange(operation.node_lacks_entries, false);
    operation.name_lacks_entries = lacks && (begins_name_ || operation.name_lacks_entries);
    if (!lacks) {
      operation.nodes_lacking = 0;
    } else if (ends_name && operation.name_lacks_entries &&
               ++operation.nodes_lacking >= node_count_) {
      hopeless.push_back(number);
    } else {
      make_ready(operation);
    }
  }
  for (const std::uint64_t number : hopeless) {
    const auto found = operations_.find(number);
    if (found != operations_.end()) give_up(found->second, AppendErrorKind::kRangeFull);
  }
}

void ClientRequests::left_node(const std::string& why, bool ends_name) {
  complaint_.clear();
  overloaded_since_.reset();
  answer_times_ = {};
  trouble_ = why;
  // A silent node may still belong to the client's cluster. The next request tries all nodes.
  if (idle()) is_wrong_node_ = false;
  if ((ends_name && !std::exchange(is_wrong_node_, false)) || idle()) wrong_nodes_ = 0;
  ready_.clear();
  unnamed_.clear();
  sent_ = 0;
  for (auto& [number, operation] : operations_) {
    if (operation.stage == Stage::kInAnswer) operation.stage = Stage::kInAnswerElsewhere;
    if (operation.stage == Stage::kSent || operation.stage == Stage::kReady || operation.waits())
      make_ready(operation);
  }
  count_nodes_lacking(ends_name);
  begins_name_ = ends_name;
  if (ends_name && !denial_.empty() && ++left_since_denial_ >= node_count_) give_up_as_denied();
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
    why = kNoSession + session_trouble_;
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
  Operation operation = std::move(found->second);
  operations_.erase(found);
  unsent_.erase(number);
  if (operation.stage == Stage::kSent) --sent_;
  if (const auto* append = std::get_if<AppendMessage>(&operation.request.what)) {
    if (append->entry.session == session_) origin_.release({session_.origin, append->entry.number});
  }
  if (operation.is_suspect) admit_suspect();
  operation.done(std::move(result));
}

// --- The session ---------------------------------------------------------------------------------

// The cluster forgets an unused session, which leaves the fate of its entries unknown. So the
// client renews the session well before its time-out.
bool ClientRequests::session_is_fresh(Timestamp now) const {
  return !session_.is_nil() && used_at_ != Timestamp() &&
         now.since(used_at_) < options_.session_timeout / 3;
}

void ClientRequests::open_session(Timestamp now) {
  if (std::exchange(opening_, true)) return;
  using What = decltype(Request::what);
  const OpenRequest open{nonce_, options_.session_timeout};
  make_ready(begin(now, options_.ordered ? What(OpenOrderedRequest{open}) : What(open), {},
                   [this, now](const absl::StatusOr<Payload>& result) {
                     opened(now, result);
                     const bool is_left =
                         !result.ok() && append_error(result.status())->fate == Fate::kUnknown;
                     if (closed_) end_session(is_left ? kLeftBehind : absl::OkStatus());
                   }));
}

void ClientRequests::opened(Timestamp began, const absl::StatusOr<Payload>& result) {
  opening_ = false;
  SessionId session;
  if (!result.ok()) return no_session(*append_error(result.status()));
  if (!decode(*result, session)) return;
  session_trouble_.clear();
  if (session != session_) {
    // The cluster orders the entries of one session only.
    if (options_.ordered && origin_.unreleased() > 0)
      give_up_appends(0, AppendErrorKind::kSessionEnded);
    session_ = session;
    origin_ = Origin(nonce_);
    origin_.found(session.origin);
  }
  used_at_ = began;
  for (auto& [number, operation] : operations_) {
    if (operation.stage == Stage::kNeedsSession) make_ready(operation);
  }
}

// Fails the waiting appends. After a mere time-out, they wait for the next attempt instead.
void ClientRequests::no_session(AppendError error) {
  if (error.kind == AppendErrorKind::kDeadline) return;
  error.fate = Fate::kDidNotHappen;  // The entries were not sent.
  error.detail = kNoSession + text_of(error);
  std::vector<std::uint64_t> hopeless;
  for (const auto& [number, operation] : operations_) {
    if (operation.stage == Stage::kNeedsSession) hopeless.push_back(number);
  }
  for (const std::uint64_t number : hopeless) end(number, to_status(error));
}

// The append had no effect, so the client sends it as a new entry of the next session.
void ClientRequests::begin_anew(Operation& operation) {
  SessionEntry& entry = std::get<AppendMessage>(operation.request.what).entry;
  if (entry.session == session_) origin_.release({session_.origin, entry.number});
  entry = {};
  if (operation.stage == Stage::kSent) --sent_;
  operation.stage = Stage::kNeedsSession;
}

void ClientRequests::name(AppendMessage& append) {
  Entry entry;
  origin_.name(entry);
  append.entry = {session_, entry.id.number, entry.released_below};
}

}  // namespace synod::client_detail
