// An acceptor, a proposer or a learner: a synod::Node that has this one role.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include <absl/status/status.h>
#include <asio/io_context.hpp>

#include "broadcast/src/config.hpp"
#include "broadcast/src/sequence.hpp"
#include "common/network.hpp"
#include "common/stats_file.hpp"

namespace broadcast {

inline constexpr std::uint32_t kValueBytesMax = 1'000'000;

struct MemberOptions {
  // The other proposers take over if the leader is silent for this long. It sends four heartbeats
  // in this time.
  synod::Duration election = std::chrono::milliseconds(200);
  // How long acceptors without a journal listen for a running cluster before they found a new one.
  synod::Duration founding_delay = std::chrono::milliseconds(500);
  // A 2A takes no further batch beyond this size, so it fits into a datagram on the loopback
  // interface.
  std::uint64_t batch_bytes = 24u << 10;
  std::uint64_t window = 64;         // Open instances.
  synod::ClusterId cluster_id = {};  // As in synod::NodeOptions.

  std::function<void(const Delivery&)> deliver = nullptr;  // In order, and each one once.
  std::function<void(const std::string&)> log = nullptr;   // Lines for a person.
};

// For an io_context with one thread. Destroy it only after the io_context has stopped.
class Member {
 public:
  Member(asio::io_context& io, const Process& process, const Config& config,
         const examples::Switches& switches, examples::Network network, MemberOptions options);
  ~Member();

  // `failed` is called if the node cannot start; `ended`, when a node that had started has stopped.
  using Done = std::function<void(const absl::Status&)>;
  void start(Done failed, Done ended);
  void stop();
  // Calls `done` with an instance. Every value that was acknowledged before this call is in that
  // instance or an earlier one.
  void find_present(std::function<void(std::uint64_t)> done);
  void report(std::function<void(const examples::Figures&)> done);

 private:
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

}  // namespace broadcast
