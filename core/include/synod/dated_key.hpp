// File: dated_key.hpp
//
// Makes the key with which an append can be repeated: docs/how-to/client.md.
#pragma once

#include <string>

namespace synod {

// A new UUID of version 7, as text: the date by this machine's clock, and 74 random bits. Any
// thread may call this. Copies of a process get different keys, because the bits are the kernel's.
[[nodiscard]] std::string make_dated_key();

}  // namespace synod
