#include <synod/cancellation.hpp>

#include <cstddef>
#include <utility>

namespace synod {

// A listener may add another one.
void Cancellation::notify() {
  for (std::size_t i = 0, count = listeners_.size(); i < count; ++i) {
    absl::AnyInvocable<void()> listener = std::move(listeners_[i]);
    listener();
    listeners_[i] = std::move(listener);
  }
}

}  // namespace synod
