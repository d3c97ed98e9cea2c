// The two main functions of the library `cjson`. Their results and errors are those of Lua
// CJSON 2.1.
#pragma once

#include "store/scripts/run.hpp"

namespace store::scripts {

// The bytes that have a short escape in a string, and the letters for them.
inline constexpr Text kEscapedBytes = "\"\\/\b\f\n\r\t", kEscapeLetters = "\"\\/bfnrt";

int json_encode(lua_State* lua);
int json_decode(lua_State* lua);

}  // namespace store::scripts
