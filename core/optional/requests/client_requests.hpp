// Tracks a client's requests across attempts, nodes and sessions. Does no I/O: the owner sends the
// requests, and supplies the answers and the time.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <synod/cancellation.hpp>
#include <synod/client_options.hpp>
#include <synod/feed_page.hpp>
#include <synod/origin.hpp>

#include "base/thread_blocks.hpp"
#include "node/appends/call_order.hpp"
#include "requests/answer_times.hpp"
#include "requests/client_messages.hpp"
#include "requests/client_sessions.hpp"

namespace synod::client_detail {

// Doubles `duration` `times` times, but at most five times. Never overflows.
[[nodiscard]] Duration doubled(Duration duration, std::size_t times);

// The words of an error, for a message.
[[nodiscard]] std::string text_of(const AppendError& error);

// client_requests.cpp takes and sends the requests, client_failures.cpp decides what follows from
// an error, and client_session_requests.cpp opens and ends the sessions.
class ClientRequests {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<Payload>)>;
  using Closed = absl::AnyInvocable<void(absl::Status)>;

  // `nonce` identifies the client's session: each client draws a new one. The client counts its
  // requests on from `last_count`. A client that runs in a real process gives `draw` instead of a
  // nonce.
  ClientRequests(const ClientOptions& options, std::uint64_t nonce, std::uint64_t last_count = 0,
                 ClientSessions::Draw draw = nullptr);
  ClientRequests(const ClientOptions& options, ClientSessions::Draw draw)
      : ClientRequests(options, 0, 0, draw) {}

  // `needs` is the version of the state that the entry or the query needs. All return the number
  // that cancel() takes, or 0 if the request has ended already.
  std::uint64_t append(Timestamp now, Payload entry, const ClientRequestOptions& options, Done done,
                       StateVersion needs = 0);
  std::uint64_t ask(Timestamp now, Payload query, const ClientRequestOptions& options, Done done,
                    StateVersion needs = 0);
  std::uint64_t ask_with_round(Timestamp now, Payload query, const ClientRequestOptions& options,
                               Done done, StateVersion needs = 0);
  // Fails with kRangeFull only if all nodes lack the entries, one after the other.
  std::uint64_t follow(Timestamp now, RoundNum after, const FollowOptions& options, Done done);
  // Of all answers; 0 before the first.
  [[nodiscard]] ClusterId cluster() const { return cluster_; }
  // An append has failed before it came here. In an ordered client, all later ones fail too.
  void note_refused_append() { order_.refuse_further(); }
  // Ends the request, if it still waits and the cancellation accepts its fate.
  void cancel(std::uint64_t number, const Cancellation& cancellation);
  // Ends all requests, and then the session. `done` may be null.
  void close(Timestamp now, Closed done);
  // Destroys all pending handlers without calling them.
  void drop();

  // The next request for the current node, or null. Valid until the next call.
  [[nodiscard]] const Request* next_to_send(Timestamp now);
  void on(Timestamp now, Answer answer);
  // While answer() runs for a query, no other node gets it (ADR 86). `node` is the address that the
  // news concerns. With kAnnounced, it must be the current node.
  void on(Timestamp now, std::uint64_t sent_number, QueryNews news, const std::string& node);
  // Whether on() may get this request's answer from a node that the client has left. That holds for
  // a query that a node has begun to answer, but never for an error.
  [[nodiscard]] bool takes_late_answer(std::uint64_t sent_number);
  // Returns the query if it waits for the node that was lost while answering it, or else nothing.
  [[nodiscard]] std::optional<Request> repeat_of(std::uint64_t sent_number);
  // Something came from the node, if only a part of an answer.
  void heard(Timestamp now) { heard_at_ = now; }
  // Ends overdue requests and schedules retries. The owner must call it regularly.
  void tick(Timestamp now);
  // Why the client should switch nodes; empty if the current node works.
  [[nodiscard]] const std::string& complaint() const { return complaint_; }
  // The client has switched nodes. The new node gets all unanswered requests, except for the
  // queries that are inside answer().
  // `ends_name` is false if the node's name has another IP address to try.
  void left_node(const std::string& why, bool ends_name = true);
  // Instead of on(): the node has not taken the request, which is to be sent again at once.
  void turned_away(std::uint64_t sent_number);
  // How many nodes the owner asks in turn. At first, those of the options.
  void set_node_count(std::size_t count) { node_count_ = count; }
  // The requests that the current node has yet to answer.
  [[nodiscard]] std::size_t in_flight() const { return sent_; }
  // Whether a query waits at the current node. It does not count as in flight.
  [[nodiscard]] bool has_waiter() const;
  // Whether the current node has a query that it may yet announce, and that left_node() would send
  // to the next node too. Trusted queries do not count.
  [[nodiscard]] bool awaits_notice() const;
  // Whether requests are in flight, and all follow the log. The node may then be silent for long.
  [[nodiscard]] bool awaits_only_entries() const;
  // As AnswerTimes::take_suspicion(), for the current node.
  [[nodiscard]] bool take_suspicion() { return answer_times_.take_suspicion(); }
  // The client is ordered, and all further appends fail.
  [[nodiscard]] bool is_broken() const { return options_.ordered && order_.is_broken(); }
  [[nodiscard]] bool closed() const { return closed_; }
  // Nothing waits for an answer.
  [[nodiscard]] bool idle() const { return operations_.empty(); }

 private:
  static constexpr std::string_view kNoSession = "no session could be opened: ";

  enum class Stage : std::uint8_t {
    kNeedsSession,
    kReady,              // To be sent.
    kSent,               // The current node has it.
    kPausing,            // An attempt has failed.
    kInAnswer,           // The current node has announced this query.
    kInAnswerElsewhere,  // A node that the client has left has announced this query.
    kAwaitsNode,         // This suspect waits for the return of the node that was lost.
    kAwaitsTurn,         // This suspect goes to the current node once no other suspect is there.
    kNotReady,           // The current node's state is not ready, and is to get a WaitRequest.
    kWaiting,            // The current node has that request.
  };
  // One request, across all its attempts.
  struct Operation {
    // The request's place among all of this client. Request::number may hold only 32 bits of it,
    // so that number cannot order the requests of a client that has run for long.
    std::uint64_t number = 0;
    Request request;
    Timestamp began;
    Timestamp deadline;
    bool until_certain = false;
    Done done;

    Stage stage = Stage::kReady;
    std::uint32_t attempts = 0;
    bool is_last_attempt = false;    // The node had only the time that was left.
    bool may_have_happened = false;  // With a key, this holds even before the first attempt.
    std::size_t unread = 0;          // Nodes that could not read it after its deadline.
    Timestamp sent_at;               // Of the last attempt.
    Timestamp answer_by;             // Of a request that was sent.
    Timestamp again_at;              // After a pause.
    std::string last_reason = {};    // Why an attempt failed; empty: none did.
    std::string entered_at = {};     // This node was the last to announce the query.
    bool is_suspect = false;         // A node was lost while it had announced the query.
    std::size_t crowded = 0;         // The sessions that this attempt has left without room; or 0.
    // For a FollowRequest.
    Timestamp wait_until;
    bool node_lacks_entries = false;  // The current one has said so.
    bool name_lacks_entries = false;  // So have all earlier addresses of its name.
    std::size_t nodes_lacking = 0;    // The names before it, in a row, with all their addresses.

    [[nodiscard]] bool follows() const {
      return std::holds_alternative<FollowRequest>(request.what);
    }
    [[nodiscard]] bool waits() const {
      return stage == Stage::kNotReady || stage == Stage::kWaiting;
    }
    [[nodiscard]] bool is_in_answer() const {
      return stage == Stage::kInAnswer || stage == Stage::kInAnswerElsewhere;
    }
  };

  [[nodiscard]] absl::Status refusal(std::size_t bytes) const;
  Operation& begin(Timestamp now, decltype(Request::what) what, const ClientRequestOptions& options,
                   Done done, StateVersion needs = 0);
  std::uint64_t begin_reading(Timestamp now, decltype(Request::what) what, std::size_t bytes,
                              const ClientRequestOptions& options, Done done, StateVersion needs);
  // The operation whose Request::number this is; null if it has ended. Only the latest request
  // whose count ends with the same 32 bits comes into question.
  [[nodiscard]] Operation* find_sent(std::uint64_t sent_number) {
    const auto age = static_cast<std::uint32_t>(last_count_ - sent_number);
    const auto found = operations_.find(last_count_ - age);
    const bool is_there = found != operations_.end() && found->second.request.number == sent_number;
    return is_there ? &found->second : nullptr;
  }
  void make_ready(Operation& operation);
  [[nodiscard]] bool has_room_to_send(const Operation& operation) const;
  Operation* take_next();
  Operation* take_next_in_order();
  [[nodiscard]] Done in_order(Done done);
  void give_up_appends(std::uint64_t after_count, AppendErrorKind kind);
  [[nodiscard]] bool stays_overloaded(Timestamp now, AppendErrorKind kind);
  [[nodiscard]] bool blocks_its_retry(const Operation& operation, AppendErrorKind kind) const;
  void failed(Timestamp now, Operation& operation, AppendError error);
  void denied(const AppendError& error);
  void give_up_as_denied();
  static void note_gap(Operation& operation, const AppendError& error);
  void count_nodes_lacking(bool ends_name);
  [[nodiscard]] static Fate fate_so_far(const Operation& operation) {
    return !operation.request.only_reads() && operation.may_have_happened ? Fate::kUnknown
                                                                          : Fate::kDidNotHappen;
  }
  void on_not_ready(Operation& query, const AppendError& error);
  [[nodiscard]] const Request* next_wait(Timestamp now);
  void suspect(Timestamp now, Operation& query);
  void admit_suspect();
  [[nodiscard]] static std::string why_not_repeated(const Operation& query, AppendErrorKind kind);
  void give_up(Operation& operation, AppendErrorKind kind);
  void end(std::uint64_t number, absl::StatusOr<Payload> result);

  void end_sessions();
  // The places are those of ClientSessions.
  void open_session(Timestamp now, std::size_t place = 0);
  void opened(std::size_t place, Timestamp began, const absl::StatusOr<Payload>& result);
  void no_session(AppendError error);
  void begin_anew(Operation& operation);

  const ClientOptions options_;
  std::size_t node_count_ = options_.nodes.size();
  // The key is Operation::number.
  std::map<std::uint64_t, Operation, std::less<>,
           BlockAllocator<std::pair<const std::uint64_t, Operation>>>
      operations_;
  std::deque<std::uint64_t> ready_;    // Those to be sent, in order.
  std::deque<std::uint64_t> unnamed_;  // Appends that were never sent.
  std::set<std::uint64_t> unsent_;     // Instead, if ordered: the appends not in flight.
  std::deque<std::uint64_t> not_ready_;
  Request wait_;  // The last result of next_wait().
  CallOrder<Payload> order_;
  std::size_t sent_ = 0;  // Requests in flight.
  Timestamp heard_at_;
  AnswerTimes answer_times_;
  std::optional<Timestamp> overloaded_since_;  // The node has served nothing since it said so.
  std::uint64_t last_count_ = 0;
  bool closed_ = false;
  Timestamp close_by_;  // The deadline for ending the session after close().
  std::vector<Closed> closers_;
  std::string complaint_;
  std::string trouble_;  // Why the client left the last node.
  std::string denial_;   // Why a node refused the user, unless another has answered since.
  std::size_t left_since_denial_ = 0;  // Nodes, including that one.
  bool begins_name_ = true;            // The current node has the first address of its name.

  ClusterId cluster_;            // From the options or the first answer; 0 if unknown.
  std::size_t wrong_nodes_ = 0;  // Consecutive nodes that belonged to another cluster.
  bool is_wrong_node_ = false;   // The current node is one of them.
  ClientSessions sessions_;
  std::string session_trouble_;    // Why the last attempt to open a session failed.
  bool leaves_a_session_ = false;  // The closed client could not end one.
};

}  // namespace synod::client_detail
