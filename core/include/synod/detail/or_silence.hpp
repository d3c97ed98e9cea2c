// File: or_silence.hpp
//
// Lets Silence stand for `void` where the library keeps or sends a value. Not for applications.
#pragma once

#include <type_traits>

#include <synod/silence.hpp>

namespace synod {

template <class T>
using OrSilence = std::conditional_t<std::is_void_v<T>, Silence, T>;

// The result of `call()`, or Silence if it has none.
template <class Call>
decltype(auto) call_or_silence(Call&& call) {
  if constexpr (std::is_void_v<decltype(call())>) {
    call();
    return Silence();
  } else {
    return call();
  }
}

}  // namespace synod
