// The one thread of a process that works while the nodes' threads are stuck.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <thread>

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>
#include <asio/any_io_executor.hpp>

namespace synod::watch {

class NodeWatch;  // NOLINT(cppcoreguidelines-virtual-class-destructor): it is final.

// The watchdog counts its looks, and reads no clock. So a process that was stopped or suspended has
// lost no time in its eyes.
inline constexpr std::chrono::milliseconds kLookEvery(500);

// Looks at the nodes' marks and probes their executors; a node without probes is never woken. It
// also lends its thread to what must answer during a stall. It lives as long as someone holds it.
class Watchdog {
 public:
  // The watchdog of this process. Unavailable: it has none, and no thread can start.
  [[nodiscard]] static absl::StatusOr<std::shared_ptr<Watchdog>> shared();
  // As shared(), and its executor has the descriptors that sockets and timers need.
  [[nodiscard]] static absl::StatusOr<std::shared_ptr<Watchdog>> shared_for_io();
  ~Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  // Its handlers must not block. Hold the watchdog as long as any object of this executor.
  [[nodiscard]] asio::any_io_executor executor() const;
  // Runs `work` on the watchdog's thread, after all that was posted before.
  void run_and_wait(absl::FunctionRef<void()> work) const;

  // Whether any node of the process is stalled. Call it on the watchdog's thread.
  [[nodiscard]] bool sees_a_stall() const;
  [[nodiscard]] std::size_t node_count() const;
  void add(NodeWatch& node);
  // Afterwards the watchdog does not touch `node`.
  void remove(NodeWatch& node);

 private:
  class Patrol;
  Watchdog(std::shared_ptr<Patrol> patrol, std::thread thread);

  std::shared_ptr<Patrol> patrol_;  // The thread holds it too, because it may release the watchdog.
  std::thread thread_;
};

}  // namespace synod::watch
