// File: client_service.hpp
//
// A node's interface for clients in other processes, whatever the type of its state. Not for
// applications: they use synod/client_port.hpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/bytes.hpp>
#include <synod/feed_page.hpp>
#include <synod/network_status.hpp>
#include <synod/request_options.hpp>
#include <synod/types.hpp>

namespace synod {

// What a node does with a query for which its state may not be ready.
enum class QueryWait : std::uint8_t {
  kForAnswer,     // It answers when the state is ready, or fails at the time-out.
  kNever,         // It answers now, or fails with not_ready_status().
  kForReadiness,  // It fails with not_ready_status() when the state is ready, or at the time-out.
};

// Learns when the state's waits_for() and answer() run for one query, which may be several times.
// on_enter() and on_return() come on the thread of these functions, or on the node's strand. They
// also come around the making of a page of the feed.
class QueryObserver {
 public:
  virtual ~QueryObserver() = default;
  // Returns false if nobody can take the answer. Then neither answer() nor on_return() is called.
  [[nodiscard]] virtual bool on_enter() = 0;
  // The answer has this size. Returns false if nobody can take it after all. on_return() follows.
  [[nodiscard]] virtual bool on_answered(std::size_t /*bytes*/) { return true; }
  // The answer is serialised, or an exception has ended the attempt.
  virtual void on_return() = 0;
  // The node asks once a second while the query waits, and frees it if the client has gone.
  [[nodiscard]] virtual bool has_client() {
    if (!on_enter()) return false;
    on_return();
    return true;
  }
  [[nodiscard]] virtual QueryWait waiting() const { return QueryWait::kForAnswer; }
};
using QueryObserverPtr = std::shared_ptr<QueryObserver>;

// Everything is called on the node's strand, and completes there.
class ClientService {
 public:
  // The bytes of an outcome, or of an answer.
  using Done = absl::AnyInvocable<void(absl::StatusOr<Payload>)>;

  virtual ~ClientService() = default;
  // The cluster's name.
  virtual const std::string& name() const = 0;
  // The cluster's identity; 0 while the node does not know it.
  virtual ClusterId cluster() const = 0;
  virtual void open_session(SessionOptions options,
                            absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) = 0;
  virtual void end_session(SessionId session, const Caller& caller,
                           absl::AnyInvocable<void(absl::Status)> done) = 0;
  virtual void append(const Payload& entry, AppendOptions options, Done done) = 0;
  virtual void ask(const Payload& query, ReadOptions options, Done done) = 0;
  // Whether the node uses TLS for its peers. On any thread.
  [[nodiscard]] virtual bool uses_tls() const { return false; }
  virtual void on_refused(RefusalReason /*reason*/, std::string /*text*/) {}
  // Runs a command of the admin port. `done` gets the answer, one line without a newline.
  virtual void administer(const std::string& /*user*/, const std::string& /*line*/,
                          absl::AnyInvocable<void(std::string)> done) {
    done("error this port has no node to administer");
  }
  // Whether the state learns who appends or asks. It may then keep one user's data from another,
  // which the log would show.
  [[nodiscard]] virtual bool tells_users_apart() const { return false; }
  // `done` gets the bytes of a FeedPage<Payload>. The observer may be null.
  virtual void follow(RoundNum /*after*/, FollowOptions /*options*/,
                      const QueryObserverPtr& /*observer*/, Done done) {
    done(absl::UnimplementedError("this port has no log to follow"));
  }
  // As ask(), but `done` gets the bytes of a WithRound<Payload>.
  virtual void ask_with_round(const Payload& /*query*/, ReadOptions /*options*/, Done done) {
    done(absl::UnimplementedError("this port cannot tell the round of an answer"));
  }
  // As ask() or ask_with_round(). The observer may be null.
  virtual void ask_observed(const Payload& query, ReadOptions options, bool with_round,
                            const CallerPtr& /*caller*/, const QueryObserverPtr& /*observer*/,
                            Done done) {
    if (with_round) return ask_with_round(query, options, std::move(done));
    ask(query, options, std::move(done));
  }
};

}  // namespace synod
