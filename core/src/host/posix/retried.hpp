// System calls that a signal may interrupt.
#pragma once

#include <cerrno>

namespace synod::posix {

// Repeats the call if a signal interrupted it.
template <class Call>
auto retried(Call call) {
  auto result = call();
  while (result < 0 && errno == EINTR) result = call();
  return result;
}

}  // namespace synod::posix
