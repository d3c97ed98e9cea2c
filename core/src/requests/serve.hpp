// What a node answers to a client's request, whatever carries the two: a connection, or the
// simulator.
#pragma once

#include <cstdint>

#include <absl/status/statusor.h>

#include <synod/detail/client_service.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

// `service` is not used any more once this has returned.
void serve(ClientService& service, const Request& request, ClientService::Done done);

// `cluster` is the node's, when it answers.
[[nodiscard]] Answer answer_of(std::uint64_t number, ClusterId cluster,
                               absl::StatusOr<Payload> result);

}  // namespace synod::client_detail
