// The warning of a communicator that drops a message because of its length.
#pragma once

#include <string>

#include <synod/limits.hpp>
#include <synod/message.hpp>

namespace synod {

// The text does not name the length, so that the warning is not repeated for each message.
[[nodiscard]] inline std::string too_long_to_send(const Message& message, const Limits& limits) {
  return "this node cannot send a message of the kind " + std::string(type_of(message)) +
         ", because it is longer than Limits::frame_bytes_max, " +
         std::to_string(limits.frame_bytes_max) + " bytes: raise that limit at all nodes";
}

}  // namespace synod
