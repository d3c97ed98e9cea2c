// Answers a client's request, whether it came over a connection or from the simulator.
#pragma once

#include <cstdint>

#include <absl/status/statusor.h>

#include <synod/detail/client_service.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

// Release 0.4 kept HTTP's keys in sessions with this nonce, but for the free bits. Those keys still
// hold, and anybody can guess the sessions' ids, so no client may open, use or end one.
inline constexpr std::uint64_t kShelfNonce = 0x4854'5450'4b45'0000;  // It spells HTTPKE.
inline constexpr std::uint32_t kShelfFreeBits = 0x1f07;

// Does not use `service` after returning.
void serve(ClientService& service, const Request& request, ClientService::Done done,
           const QueryObserverPtr& observer = nullptr);

// `cluster` is the node's cluster at the time of the answer.
[[nodiscard]] Answer answer_of(std::uint64_t number, ClusterId cluster,
                               absl::StatusOr<Payload> result);

}  // namespace synod::client_detail
