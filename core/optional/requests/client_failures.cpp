// The part of ClientRequests that decides what follows from an error, or from the loss of a node.
#include <algorithm>
#include <utility>
#include <variant>

#include <synod/status.hpp>

#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

constexpr Duration kPauseMin = std::chrono::milliseconds(20);
constexpr Duration kPauseMax = std::chrono::seconds(1);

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

// No node will ever say more about the entry.
bool is_last_word(AppendErrorKind kind) {
  return kind == AppendErrorKind::kSessionEnded || kind == AppendErrorKind::kReleased ||
         kind == AppendErrorKind::kReused || kind == AppendErrorKind::kKeyOutOfDate;
}

}  // namespace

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
  const bool has_key = operation.request.has_key();
  // A node of Synod 0.4 says kReused in this way. Another one would acknowledge the other entry.
  const bool is_reused = error.kind == AppendErrorKind::kInvalid && error.fate == Fate::kUnknown &&
                         append != nullptr && append->entry.is_first;
  const bool is_forgotten = is_last_word(error.kind) || is_misled || is_reused;
  if (error.kind == AppendErrorKind::kSessionEnded)
    sessions_.ended(append != nullptr ? append->entry.session : SessionId());
  const bool is_shared = is_reused || error.kind == AppendErrorKind::kReleased ||
                         (error.kind == AppendErrorKind::kReused && !has_key);
  if (is_shared && append != nullptr) sessions_.disown(append->entry.session);
  // The other entry has taken this one's place in the order, so the later ones may take effect.
  if (is_shared && options_.ordered) error.fate = Fate::kUnknown;
  if (operation.request.opening() != nullptr) session_trouble_ = text_of(error);
  // A node that did not read the entry says only that it did not take it. Another one may have a
  // copy.
  const bool is_unread = error.kind == AppendErrorKind::kTooLarge ||
                         (error.kind == AppendErrorKind::kInvalid && !is_reused);
  if (is_unread && error.fate == Fate::kDidNotHappen && append != nullptr) {
    error.fate = append->entry.fate_if_refused();
  }
  const bool is_elsewhere =
      is_unread && error.fate == Fate::kUnknown && !has_key &&
      (now < operation.deadline || (operation.until_certain && ++operation.unread < node_count_));
  operation.may_have_happened = error.fate != Fate::kDidNotHappen || has_key;
  if (error.kind == AppendErrorKind::kSessionEnded && !operation.may_have_happened &&
      now < operation.deadline && !options_.ordered) {
    return begin_anew(operation);
  }
  // The request had too little time left, which is not the node's fault.
  const bool ran_out = error.kind == AppendErrorKind::kDeadline && operation.is_last_attempt;
  // The log cannot rule out another append with the same key, so only a retry makes that certain.
  const bool asks_log = operation.until_certain && error.fate == Fate::kUnknown && !is_forgotten &&
                        !is_unread && (!has_key || ran_out);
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
  sessions_.forget_times();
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

}  // namespace synod::client_detail
