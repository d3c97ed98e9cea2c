// Makes the communicators of one process, as its switches say. A received message passes:
//
//   the transport -> the fault injector -> the tracer, which logs and counts -> the node
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include <absl/status/statusor.h>
#include <synod/communicator.hpp>
#include <synod/node_options.hpp>

#include "common/counters.hpp"
#include "common/switches.hpp"

namespace examples {

// Whether nodes also send this message when they are idle.
[[nodiscard]] bool is_heartbeat(const synod::Message& message);

// For a program with one thread. A copy is the same network. Its communicators may outlive it.
class Network {
 public:
  explicit Network(Switches switches);

  // For a node that listens at `address`, which is a group for multicast. `listen` is as in
  // synod::TcpOptions.
  [[nodiscard]] synod::CommunicatorFactory at(std::string address, std::string listen = {});
  // For a program that uses a communicator without a node.
  [[nodiscard]] absl::StatusOr<std::unique_ptr<synod::Communicator>> connect(
      const synod::Strand& strand, const std::string& address);

  [[nodiscard]] Counters& counters();
  // TCP connections that completed their handshake. Each end counts.
  [[nodiscard]] std::uint64_t connections_opened() const;
  // Datagrams, frames and connections that were malformed, or came from another cluster.
  [[nodiscard]] std::uint64_t rejected() const;

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
};

}  // namespace examples
