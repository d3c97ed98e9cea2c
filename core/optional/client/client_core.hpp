// What a Client needs of the object behind it, and the parts that all such objects share.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <absl/functional/function_ref.h>

#include <synod/asio_runtime.hpp>
#include <synod/client.hpp>

#include "requests/client_requests.hpp"

namespace synod {

// All calls but strand() come on the strand.
class ClientCore {
 public:
  // Makes a request, and returns its number.
  using Begin = absl::FunctionRef<std::uint64_t(client_detail::ClientRequests&, Timestamp,
                                                client_calls::Done)>;

  virtual ~ClientCore() = default;
  [[nodiscard]] virtual const Strand& strand() const = 0;
  virtual void begin(Begin request, client_calls::Done done,
                     const CancellationPtr& cancellation) = 0;
  virtual void note_refused_append() = 0;
  // Whose rounds the answers have; 0 if that is not known.
  [[nodiscard]] virtual ClusterId cluster() const { return {}; }
  // `done` is null if the Client is being destroyed.
  virtual void close(client_detail::ClientRequests::Closed done) = 0;
};

namespace client_detail {

// How often a client checks for time-outs while requests are pending.
inline constexpr Duration kLook = std::chrono::milliseconds(10);

// Why the options are invalid; empty if they are valid.
[[nodiscard]] std::string mistake_in_options(const ClientOptions& options);

// Knows whether a client may make requests at all.
class ClientGuard {
 public:
  explicit ClientGuard(std::string mistake);

  [[nodiscard]] bool is_forked() const;
  // Empty if it may.
  [[nodiscard]] std::string refusal() const;
  // If so, it tells `done`, which may be null.
  [[nodiscard]] bool refuses_to_close(ClientRequests::Closed& done) const;

 private:
  std::uint64_t forks_;  // So many lay behind the process that made the client.
  std::string mistake_;
};

// The same error, with another code.
[[nodiscard]] absl::Status with_code(const absl::Status& error, absl::StatusCode code);

// Makes the request, unless it is cancelled already. Each later cancellation calls `cancel`.
void begin_cancellable(ClientRequests& requests, ClientCore::Begin request, client_calls::Done done,
                       const CancellationPtr& cancellation,
                       absl::AnyInvocable<void(std::uint64_t number, const Cancellation&)> cancel);

}  // namespace client_detail
}  // namespace synod
