// File: or_silence.hpp
//
// Lets Silence stand for `void` where the library keeps or sends a value. Not for applications.
#pragma once

#include <type_traits>

#include <synod/silence.hpp>

namespace synod {

template <class T>
using OrSilence = std::conditional_t<std::is_void_v<T>, Silence, T>;

// The result of the call, or Silence if it has none.
template <class Call, class... Arguments>
decltype(auto) call_or_silence(Call&& call, Arguments&... arguments) {
  if constexpr (std::is_void_v<decltype(call(arguments...))>) {
    call(arguments...);
    return Silence();
  } else {
    return call(arguments...);
  }
}

}  // namespace synod
