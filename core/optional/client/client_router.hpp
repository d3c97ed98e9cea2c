// The service of a port behind which there are many nodes.
#pragma once

#include <cstdint>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/functional/function_ref.h>

#include <synod/detail/check.hpp>
#include <synod/detail/client_service.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

// Small requests bypass the byte limits, because they keep sessions alive.
inline constexpr std::size_t kSmallBytes = 256;

// The fate that a node reports if it refuses the request. Another one may have a copy of an append.
[[nodiscard]] Fate fate_if_refused(const Request& request);

// A port that has such a service gives it whole requests, and shares its limits among the parts.
class ClientRouter : public ClientService {
 public:
  // What an answer says beside its result.
  struct Postscript {
    ClusterId cluster = {};
    Payload hint = {};  // The value of an answer with an error.
  };
  using Reply = absl::AnyInvocable<void(absl::StatusOr<Payload>, const Postscript*)>;
  // Says why the caller may not administer; empty if it may.
  using AdminCheck = absl::FunctionRef<std::string()>;

  // The node that the request is for. All requests without one have the same part.
  [[nodiscard]] virtual std::uint64_t part_of(const Request& request) const = 0;
  // Calls `reply` on the port's strand, perhaps at once. The observer may be null.
  virtual void route(const Request& request, AdminCheck check, Reply reply,
                     QueryObserverPtr observer) = 0;

 private:
  static void bypassed() { SYNOD_CHECK(false, "A router gets its requests through route()."); }
  void open_session(SessionOptions, absl::AnyInvocable<void(absl::StatusOr<SessionId>)>) final {
    bypassed();
  }
  void end_session(SessionId, const Caller&, absl::AnyInvocable<void(absl::Status)>) final {
    bypassed();
  }
  void append(const Payload&, AppendOptions, Done) final { bypassed(); }
  void ask(const Payload&, ReadOptions, Done) final { bypassed(); }
};

}  // namespace synod::client_detail
