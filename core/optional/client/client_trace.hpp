// A client's requests and their answers in words, for ClientOptions::trace.
#pragma once

#include <string>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

// Each is one line, and shows the size of a payload but not its content.
[[nodiscard]] std::string trace_line(const std::string& node, const Request& request);
[[nodiscard]] std::string trace_line(const std::string& node, const Answer& answer);

}  // namespace synod::client_detail
