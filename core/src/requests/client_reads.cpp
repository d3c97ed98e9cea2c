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
  if (news == QueryNews::kEntered) {
    if (query->stage != Stage::kSent) return;
    query->stage = Stage::kInAnswer;
    query->entered_at = node;
    --sent_;
    return;
  }
  if (!query->is_in_answer() || query->entered_at != node) return;
  if (news == QueryNews::kCutOff) {
    give_up(*query, AppendErrorKind::kInvalid);
  } else if (query->stage == Stage::kInAnswer) {
    query->stage = Stage::kSent;
    ++sent_;
  } else {
    // The query is harmless. The current node gets it unless the answer follows soon.
    query->stage = Stage::kPausing;
    query->again_at = now.after(options_.patience);
  }
}

bool ClientRequests::takes_late_answer(std::uint64_t sent_number) {
  const Operation* const query = find_sent(sent_number);
  return query != nullptr && !query->entered_at.empty();
}

std::string ClientRequests::why_not_repeated(const Operation& query, AppendErrorKind kind) {
  return query.entered_at +
         (kind == AppendErrorKind::kDeadline
              ? ": the state's answer() has not returned for this query: it hangs, or is slow"
              : ": the node was lost while the state's answer() ran for this query") +
         ". The client asks no other node, because the query might stop that one too. Read the "
         "node's log before you repeat it";
}

}  // namespace synod::client_detail
