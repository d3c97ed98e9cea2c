// Sends values to the proposers, and keeps each one until the leader acknowledges it.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <absl/status/status.h>
#include <asio/io_context.hpp>
#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>

#include "broadcast/src/config.hpp"
#include "broadcast/src/messages.hpp"
#include "common/network.hpp"

namespace broadcast {

struct ClientOptions {
  std::uint64_t window = 65'536;  // Values that are sent and not acknowledged.
  // Gets the values in their order, each with a newline after it.
  std::function<void(std::string_view lines)> acknowledged = nullptr;
  std::function<void(const std::string&)> log = nullptr;
};

// If no acknowledgement comes, it asks the leader what is missing, and sends the values again from
// there. For an io_context with one thread.
class Client final : private synod::Receiver {
 public:
  Client(asio::io_context& io, const Process& process, const Config& config,
         examples::Network network, ClientOptions options);

  [[nodiscard]] absl::Status start();
  void stop();

  // Requires: `value` contains no newline.
  void submit(std::string_view value);
  // Whether it has enough values waiting. submit() still takes more, at the cost of memory.
  [[nodiscard]] bool is_full() const;
  [[nodiscard]] std::uint64_t submitted() const { return submitted_; }
  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_; }
  // If a new broadcast lacks values that an earlier one acknowledged: how many it has. The client
  // cannot go on then.
  [[nodiscard]] std::optional<std::uint64_t> survivors() const { return survivors_; }

 private:
  static constexpr std::size_t kBatchBytes = 32u << 10;
  static constexpr std::size_t kWindowBytes = 128u << 10;  // What a socket holds by default.
  static constexpr synod::Duration kPatienceMin = std::chrono::milliseconds(25);
  static constexpr synod::Duration kPatienceMax = std::chrono::milliseconds(100);

  // Of the values that wait: how many, and their bytes.
  struct Prefix {
    std::uint64_t values = 0;
    std::size_t bytes = 0;
  };

  void receive(std::span<synod::Received> received) override;
  void warn(std::string text) override;
  // The unacknowledged values, each with a newline after it.
  [[nodiscard]] std::string_view waiting() const;
  void drop(std::uint64_t values);
  void send();
  [[nodiscard]] Prefix next_batch() const;
  [[nodiscard]] Prefix prefix_of(std::uint64_t values) const;
  void ask();
  void go_back_to(std::uint64_t value);

  const Process process_;
  const Config config_;
  examples::Network network_;
  const ClientOptions options_;
  const std::uint64_t session_;
  std::vector<synod::NodeId> proposers_;
  synod::AsioRuntime runtime_;
  std::unique_ptr<synod::Communicator> communicator_;  // From start() on.

  std::string buffer_;
  std::size_t dropped_bytes_ = 0;  // The acknowledged values at the front of the buffer.
  Prefix sent_;
  std::uint64_t submitted_ = 0;
  std::uint64_t acknowledged_ = 0;
  std::uint64_t ever_sent_ = 0;
  std::uint64_t pass_ = 1;
  bool will_send_ = false;
  bool is_stopped_ = false;
  std::optional<std::uint64_t> survivors_;
  synod::Duration patience_ = kPatienceMin;
};

}  // namespace broadcast
