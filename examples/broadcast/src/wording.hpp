// Puts the library's texts and messages into the words of the broadcast.
#pragma once

#include <string>

#include <synod/tracer.hpp>

namespace broadcast {

// The library speaks of "node 101" where this program says "proposer 1".
[[nodiscard]] std::string with_role_names(std::string text);
// Such as "client 1 sends to proposer 1,2: submit values 1..3".
[[nodiscard]] std::string line_of(const synod::Traffic& traffic);

}  // namespace broadcast
