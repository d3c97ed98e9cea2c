// The part of ClientRequests that concerns only queries and the feed.
#include <algorithm>
#include <utility>

#include "requests/client_requests.hpp"

namespace synod::client_detail {

std::uint64_t ClientRequests::ask(Timestamp now, Payload query, const ClientRequestOptions& options,
                                  Done done, StateVersion needs) {
  const std::size_t bytes = query.size();
  return begin_reading(now, AskRequest{options.stale, std::move(query)}, bytes, options,
                       std::move(done), needs);
}

std::uint64_t ClientRequests::ask_with_round(Timestamp now, Payload query,
                                             const ClientRequestOptions& options, Done done,
                                             StateVersion needs) {
  const std::size_t bytes = query.size();
  return begin_reading(now, AskWithRound{{options.stale, std::move(query)}}, bytes, options,
                       std::move(done), needs);
}

std::uint64_t ClientRequests::follow(Timestamp now, RoundNum after, const FollowOptions& options,
                                     Done done) {
  const Duration wait = std::clamp(options.wait, Duration::zero(), kFollowWaitMax);
  ClientRequestOptions how;
  how.timeout = options.timeout;
  const std::uint64_t number =
      begin_reading(now, FollowRequest{after, wait, options.bytes_max}, 0, how, std::move(done), 0);
  if (number == 0) return 0;
  Operation& operation = operations_.at(number);
  operation.wait_until = now.after(wait);
  operation.deadline = operation.deadline.after(wait);
  return number;
}

std::uint64_t ClientRequests::begin_reading(Timestamp now, decltype(Request::what) what,
                                            std::size_t bytes, const ClientRequestOptions& options,
                                            Done done, StateVersion needs) {
  if (absl::Status refused = refusal(bytes); !refused.ok()) {
    done(std::move(refused));
    return 0;
  }
  Operation& operation = begin(now, std::move(what), options, std::move(done), needs);
  make_ready(operation);
  return operation.number;
}

void ClientRequests::on(Timestamp now, std::uint64_t sent_number, QueryNews news,
                        const std::string& node) {
  Operation* const query = find_sent(sent_number);
  if (query == nullptr || query->request.query() == nullptr) return;
  if (news == QueryNews::kAnnounced) {
    if (query->stage != Stage::kSent) return;
    query->stage = Stage::kInAnswer;
    query->entered_at = node;
    --sent_;
    return;
  }
  if (query->entered_at != node || news == QueryNews::kAbandoned) return;
  if (news == QueryNews::kAnnouncedElsewhere) {
    if (query->stage == Stage::kAwaitsNode || query->stage == Stage::kPausing)
      query->stage = Stage::kInAnswerElsewhere;
    return;
  }
  if (!query->is_in_answer()) return;
  if (news == QueryNews::kCutOff) {
    suspect(now, *query);
  } else if (query->stage == Stage::kInAnswer) {
    query->stage = Stage::kSent;
    ++sent_;
  } else {
    // The current node gets the query unless the answer follows soon.
    query->stage = Stage::kPausing;
    query->again_at = now.after(options_.patience);
  }
}

// The client alternates between the query and a WaitRequest. So the node's answer() runs only for
// an ordinary query, which finds out, by its read, whether the node has been cut off.
void ClientRequests::on_not_ready(Operation& query, const AppendError& error) {
  query.last_reason =
      error.detail + ", as of the last answer of a node, which may be cut off by now";
  if (query.stage == Stage::kWaiting) {
    query.attempts = 0;
    return make_ready(query);
  }
  if (query.stage == Stage::kSent) --sent_;
  query.stage = Stage::kNotReady;
  query.entered_at.clear();
  not_ready_.push_back(query.number);
  if (std::exchange(query.is_suspect, false)) admit_suspect();
}

const Request* ClientRequests::next_wait(Timestamp now) {
  constexpr int kPatiencesOfWait = 5;
  while (!not_ready_.empty()) {
    const auto found = operations_.find(not_ready_.front());
    not_ready_.pop_front();
    if (found == operations_.end() || found->second.stage != Stage::kNotReady) continue;
    Operation& query = found->second;
    // It may outlast the query: a wait that ended with it would be followed by many short ones.
    const Duration longest = kPatiencesOfWait * doubled(options_.patience, 0);
    const Duration within =
        std::min(longest, std::max(query.deadline.since(now), options_.patience));
    query.stage = Stage::kWaiting;
    query.answer_by = now.after(within).after(options_.patience);
    wait_ = {query.request.number, query.request.name, cluster_, within,
             WaitRequest{query.request.query()->query}};
    return &wait_;
  }
  return nullptr;
}

bool ClientRequests::has_waiter() const {
  return std::ranges::any_of(operations_, [](const auto& each) { return each.second.waits(); });
}

bool ClientRequests::awaits_notice() const {
  return !options_.trust_queries && std::ranges::any_of(operations_, [](const auto& each) {
    return each.second.stage == Stage::kSent && each.second.request.query() != nullptr;
  });
}

// One loss may be chance. If the query is deadly, it had better end the same node again.
void ClientRequests::suspect(Timestamp now, Operation& query) {
  constexpr Duration kRestartWait = std::chrono::seconds(3);
  if (std::exchange(query.is_suspect, true)) return give_up(query, AppendErrorKind::kInvalid);
  query.stage = Stage::kAwaitsNode;
  query.again_at =
      now.after(std::clamp(query.deadline.since(now) / 2, Duration::zero(), kRestartWait));
}

// A node gets one suspect at a time, so that its death fails only that one.
void ClientRequests::admit_suspect() {
  Operation* next = nullptr;
  for (auto& [number, query] : operations_) {
    if (!query.is_suspect || query.stage == Stage::kAwaitsNode ||
        query.stage == Stage::kInAnswerElsewhere)
      continue;
    if (query.stage != Stage::kAwaitsTurn) return;
    if (next == nullptr) next = &query;
  }
  if (next != nullptr) make_ready(*next);
}

std::optional<Request> ClientRequests::repeat_of(std::uint64_t sent_number) {
  const Operation* const query = find_sent(sent_number);
  if (query == nullptr || query->stage != Stage::kAwaitsNode) return std::nullopt;
  Request repeat = query->request;
  repeat.cluster = cluster_;
  return repeat;
}

bool ClientRequests::takes_late_answer(std::uint64_t sent_number) {
  const Operation* const query = find_sent(sent_number);
  return query != nullptr && !query->entered_at.empty();
}

std::string ClientRequests::why_not_repeated(const Operation& query, AppendErrorKind kind) {
  return query.entered_at +
         (kind == AppendErrorKind::kDeadline
              ? ": the state's answer() has not returned for this query, or for one sent with it: "
                "it hangs, or is slow"
              : ": the node was lost while the state's answer() ran for this query") +
         ". The client asks no other node, because the query might stop that one too. Read the "
         "node's log before you repeat it";
}

}  // namespace synod::client_detail
