// What a client asks for, over however many attempts, nodes and sessions. Without I/O: the owner
// sends what there is to send, and brings the answers and the time.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <synod/client_options.hpp>
#include <synod/origin.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

// Doubles a wait so many times, but at most five. The longest duration does not overflow.
[[nodiscard]] Duration doubled(Duration duration, std::size_t times);

class ClientRequests {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<Payload>)>;
  using Closed = absl::AnyInvocable<void(absl::Status)>;

  // `nonce` identifies the client's session: each client draws a new one.
  ClientRequests(const ClientOptions& options, std::uint64_t nonce);

  void append(Timestamp now, Payload entry, const ClientRequestOptions& options, Done done);
  void ask(Timestamp now, Payload query, const ClientRequestOptions& options, Done done);
  // Ends all requests, and then the session. `done` may be null.
  void close(Timestamp now, Closed done);
  // Destroys all that wait, without calling them.
  void drop();

  // The next request for the node that is asked now; null: no more. Valid until the next call.
  [[nodiscard]] const Request* next_to_send(Timestamp now);
  void on(Timestamp now, Answer answer);
  // Something came from the node, if only a part of an answer.
  void heard(Timestamp now) { heard_at_ = now; }
  // Ends what is overdue, and finds what is to be sent again. Requires: called often enough.
  void tick(Timestamp now);
  // Why another node should be asked; empty: the node that is asked now does its work.
  [[nodiscard]] const std::string& complaint() const { return complaint_; }
  // Another node is asked from now on: it gets whatever this one has not answered.
  void left_node(const std::string& why);
  [[nodiscard]] bool closed() const { return closed_; }
  // Nothing waits for an answer.
  [[nodiscard]] bool idle() const { return operations_.empty(); }

 private:
  enum class Stage : std::uint8_t {
    kNeedsSession,
    kReady,    // To be sent.
    kSent,     // The node that is asked now has it.
    kPausing,  // An attempt has failed.
  };
  // One thing that is asked for, over all attempts.
  struct Operation {
    Request request;
    Timestamp began;
    Timestamp deadline;
    bool until_certain = false;
    Done done;

    Stage stage = Stage::kReady;
    std::uint32_t attempts = 0;
    bool is_last_attempt = false;  // The node had only the time that was left.
    bool may_have_happened = false;
    std::size_t unread = 0;        // So many nodes could not read it after its deadline.
    Timestamp answer_by;           // Of a request that was sent.
    Timestamp again_at;            // After a pause.
    std::string last_reason = {};  // Why an attempt failed; empty: none did.
  };

  [[nodiscard]] absl::Status refusal(std::size_t bytes) const;
  Operation& begin(Timestamp now, decltype(Request::what) what, const ClientRequestOptions& options,
                   Done done);
  void make_ready(Operation& operation);
  [[nodiscard]] bool has_room_for_outcome() const;
  Operation* take_next();
  [[nodiscard]] bool stays_overloaded(Timestamp now, AppendErrorKind kind);
  void failed(Timestamp now, Operation& operation, AppendError error);
  void give_up(Operation& operation, AppendErrorKind kind);
  void end(std::uint64_t number, absl::StatusOr<Payload> result);

  void end_session(const absl::Status& last);
  [[nodiscard]] bool session_is_fresh(Timestamp now) const;
  void open_session(Timestamp now);
  void opened(Timestamp began, const absl::StatusOr<Payload>& result);
  void no_session(AppendError error);
  void begin_anew(Operation& operation);
  // Only when it is sent for the first time: by then more of the others are released.
  void name(AppendMessage& append);

  const ClientOptions options_;
  std::map<std::uint64_t, Operation> operations_;  // By the number of the request.
  std::deque<std::uint64_t> ready_;                // Those to be sent, in order.
  std::deque<std::uint64_t> unnamed_;              // As these, which were never sent: appends.
  std::size_t sent_ = 0;                           // Those that the node has.
  Timestamp heard_at_;
  std::optional<Timestamp> overloaded_since_;  // The node has served nothing since it said so.
  std::uint64_t last_number_ = 0;
  bool closed_ = false;
  Timestamp close_by_;  // By then the closed client has ended its session, or gives that up.
  std::vector<Closed> closers_;
  std::string complaint_;
  std::string trouble_;  // Why the last node was left.

  ClusterId cluster_;            // Of the options, or the one that answered first; 0: none did.
  std::size_t wrong_nodes_ = 0;  // The last so many nodes were of another one, one after the other.
  bool is_wrong_node_ = false;   // So is the node that is asked now.
  std::uint64_t nonce_;          // Finds the session, as long as it is open.
  Origin origin_;
  SessionId session_;              // Nil: none was opened.
  Timestamp used_at_;              // When a request began that has renewed it; 0: it is gone.
  std::size_t outcome_bytes_ = 0;  // Of the largest one lately; 0: none is known.
  std::size_t latest_bytes_ = 0;   // The same since the cluster kept none.
  std::string session_trouble_;    // Why it could not be opened the last time.
  bool opening_ = false;
};

}  // namespace synod::client_detail
