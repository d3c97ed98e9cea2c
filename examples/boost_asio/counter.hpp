// A replicated counter. This header includes neither Synod nor any Asio, so sources that use
// Boost.Asio can include it.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

namespace counter {

// Runs a node on a thread of its own. Calls may come from any other thread.
class Counter {
 public:
  // Runs on the counter's thread, and must neither block nor throw.
  using Done = std::function<void(absl::StatusOr<std::int64_t>)>;

  // The only member of its cluster. It keeps its journal in `directory`.
  Counter(const std::string& address, const std::string& directory);
  // Blocks until the node has stopped, and each `done` has been called.
  ~Counter();
  Counter(const Counter&) = delete;
  Counter& operator=(const Counter&) = delete;

  // Blocks until the node has loaded its journal.
  [[nodiscard]] absl::Status start();
  // Calls `done` with the new total.
  void add(std::int64_t summand, Done done);

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace counter
