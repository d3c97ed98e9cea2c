// An object with threads that all nodes of a process share.
#pragma once

#include <unistd.h>

#include <memory>
#include <mutex>

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include "base/per_process.hpp"

namespace synod {

// The process's Kind, which lives as long as any caller holds it. If there is none, `make` runs.
// On any thread.
template <class Kind>
[[nodiscard]] absl::StatusOr<std::shared_ptr<Kind>> one_for_process(
    absl::FunctionRef<absl::StatusOr<std::shared_ptr<Kind>>()> make) {
  struct Present {
    std::mutex mutex;
    std::weak_ptr<Kind> object;
  };
  auto& present = per_process<Present>(::getpid());
  const std::lock_guard lock(present.mutex);
  if (std::shared_ptr<Kind> running = present.object.lock()) return running;
  absl::StatusOr<std::shared_ptr<Kind>> made = make();
  if (made.ok()) present.object = *made;
  return made;
}

}  // namespace synod
