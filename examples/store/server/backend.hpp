// What the conversations with clients need from the cluster. node/node_backend.hpp provides it with
// a synod::Node, and the tests with a plain Store.
#pragma once

#include <optional>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>
#include <synod/request_options.hpp>

#include "store/store.hpp"

namespace store {

enum class Route : std::uint8_t { kStaleRead, kRead, kSweepAndRead, kLog };

struct Job {
  Batch batch = {};
  Route route = Route::kStaleRead;
  std::optional<synod::SessionEntry> once = {};
};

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
};

// Each `done` is called once, and never from inside the call.
class Backend {
 public:
  template <class Result>
  using Done = absl::AnyInvocable<void(Result)>;

  virtual ~Backend() = default;
  // Sets the batch's time. The job must live until `done`.
  virtual void run(Job& job, Done<absl::StatusOr<Answer>> done) = 0;
  // Calls `look` soon with this node's state, unless it has none.
  virtual void inspect(std::function<void(const Store&)> look) = 0;
  // Runs a command of the admin port.
  virtual void administer(const std::string& line, Done<std::string> done) = 0;
  virtual void open_session(Done<absl::StatusOr<synod::SessionId>> done) = 0;
  virtual void end_session(synod::SessionId session, Done<absl::Status> done) = 0;
  [[nodiscard]] virtual Overview overview() const = 0;
};

// The error reply for a call that failed. Its first word tells whether the call took effect.
[[nodiscard]] std::string failure_text(const absl::Status& status, const Job* job = nullptr);

}  // namespace store
