// File: lifeline.hpp
//
// What a server still does while its node's thread is stuck. Not for applications: they use
// synod/serve.hpp.
#pragma once

#include <chrono>
#include <functional>
#include <memory>

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <synod/detail/node_core.hpp>

namespace synod {

// Takes SIGINT and SIGTERM, and looks at the node during its start and its shutdown. It does so on
// the watchdog's thread. Any thread may call it.
class Lifeline {
 public:
  // They run on the watchdog's thread, and none runs after end().
  struct Hooks {
    std::function<void()> on_signal;         // For the first one. The next ends the process.
    std::function<void()> on_stalled_start;  // At most once.
    // The shutdown has exceeded `limit`. It runs again at each look, until end().
    std::function<void(std::chrono::seconds limit, bool sees_a_stall)> on_late_shutdown;
  };

  // It catches the signals from now on. Unavailable: a thread or a descriptor is lacking. A
  // shutdown may take `limit`, but only `limit_in_stall` while any node of the process hangs.
  [[nodiscard]] static absl::StatusOr<std::shared_ptr<Lifeline>> make(
      std::chrono::seconds limit, std::chrono::seconds limit_in_stall);
  virtual ~Lifeline() = default;

  // `node` must live until end().
  virtual void begin(const NodeCore& node, Hooks hooks) = 0;
  // Calls `then` where the hooks run, and waits for it.
  virtual void on_started(absl::FunctionRef<void()> then) = 0;
  virtual void on_stopping() = 0;
  virtual void end() = 0;
};

}  // namespace synod
