// What the conversations with clients need from the cluster. node/node_backend.hpp provides it with
// a synod::Node, and the tests with a plain Store.
#pragma once

#include <optional>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>
#include <synod/request_options.hpp>

#include "store/server/peers/notes.hpp"
#include "store/store.hpp"

namespace store {

enum class Route : std::uint8_t { kStaleRead, kRead, kSweepAndRead, kLog };

struct Job {
  Batch batch = {};
  Route route = Route::kStaleRead;
  std::optional<synod::SessionEntry> once = {};
  synod::StateVersion version = 0;  // The cluster must have it.
  bool is_claim = false;            // It fetches the reply of the waiter with the batch's ticket.
  // The requests enter the log in parts, and then the batch. A large entry would hold up all
  // others.
  bool is_in_parts = false;
  bool is_abandoned = false;  // Its client has left, or has at least sent all.
  bool is_stranded = false;   // Besides, it was slow, or the node has had no leader.

  // What its next step appends. Requires: the route is kLog.
  [[nodiscard]] Store::Entry entry();
  // The bytes that its next step uploads.
  [[nodiscard]] Text next_part() const;
};
inline constexpr std::size_t kPartBytes = 1u << 20;

// What this node knows, without asking another.
struct Overview {
  KeyTotals totals = {};  // Of all databases. Scripts count only as weight.
  std::array<KeyTotals, kDatabaseCount> databases = {};
  bool clocks_agree = true;
  std::uint64_t node = 0;
  std::uint64_t leader = 0;  // 0: none.
  std::uint64_t copies = 1;  // How many nodes have each acknowledged write on disk, at least.
  std::uint64_t members = 1;
  bool is_ready = true;  // As the monitor's /ready.
  std::uint64_t scripts = 0;
  std::uint64_t script_milliseconds = 0;
};

// Each `done` is called once, and never from inside the call.
class Backend {
 public:
  template <class Result>
  using Done = absl::AnyInvocable<void(Result)>;

  virtual ~Backend() = default;
  // Sets the batch's time. The job must live until `done`.
  virtual void run(Job& job, Done<absl::StatusOr<Answer>> done) = 0;
  // Marks the job. While this node knows no leader, the job then fails if it has not left the node.
  virtual void abandon(Job& job) = 0;
  virtual void append(Store::Entry entry, Done<absl::StatusOr<Answer>> done) = 0;
  // The cluster's, as far as this node knows.
  [[nodiscard]] virtual synod::StateVersion version() = 0;
  // Calls `look` soon with this node's state, unless it has none.
  virtual void inspect(std::function<void(const Store&)> look) = 0;
  // The other node gets the note in Server::on_note(), unless it is lost.
  virtual void tell(std::uint64_t node, const Note& note) = 0;
  // Runs a command of the admin port.
  virtual void administer(const std::string& who, const std::string& line,
                          Done<std::string> done) = 0;
  virtual void open_session(Done<absl::StatusOr<synod::SessionId>> done) = 0;
  virtual void end_session(synod::SessionId session, Done<absl::Status> done) = 0;
  [[nodiscard]] virtual Overview overview() const = 0;
};

// The error reply for a call that failed. Its first word tells whether the call took effect.
[[nodiscard]] std::string failure_text(const absl::Status& status, const Job* job = nullptr);

}  // namespace store
