// The sessions of clients, as a node opens, uses and ends them: by entries that change the table of
// origins.
#pragma once

#include <optional>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/origin.hpp>
#include <synod/request_options.hpp>

#include "node/runner.hpp"

namespace synod {

// The error that a node returns until it knows its cluster.
[[nodiscard]] AppendError knows_no_cluster();

// Requires of each call: the runner has been started, and has not been told to shut down.
class Sessions {
 public:
  explicit Sessions(Runner& runner) : runner_(runner) {}

  // Timestamp::max(): the usual time-out. Requires: the nonce is not 0.
  void open(SessionOptions options, Timestamp deadline,
            absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done);
  // The same without a check of the time-out: zero opens a row for a process.
  void open_row(SessionOptions options, Timestamp deadline,
                absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done);
  void end(SessionId session, absl::AnyInvocable<void(absl::Status)> done);
  // Why `count` entries cannot have the numbers from `first` on, if so: for instance, the session
  // is not one of this cluster's.
  [[nodiscard]] std::optional<AppendError> refusal_of(const SessionEntry& first,
                                                      std::size_t count) const;
  // Why a client may not use or end the session, if so.
  [[nodiscard]] std::optional<AppendError> refusal_of(const Caller& caller,
                                                      const SessionId& session) const;
  // Gives the entry its id in the session, unless there is such a refusal.
  [[nodiscard]] std::optional<AppendError> name(const SessionEntry& place,
                                                AppendRequest& request) const;

 private:
  [[nodiscard]] std::optional<AppendError> not_ours(const SessionId& session) const;
  void change_origins(Entry change, Timestamp deadline, AppendDone done);

  Runner& runner_;
  std::size_t changes_ = 0;  // Under way.
};

}  // namespace synod
