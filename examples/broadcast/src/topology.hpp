// A whole broadcast in one process:
//
//   asio::io_context io;
//   auto topology = broadcast::Topology::start(io, {.acceptors = 5, .deliver = print});
//   (*topology)->submit("Hello world!");
//   io.run();
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include <absl/status/statusor.h>
#include <asio/io_context.hpp>

#include "broadcast/src/client.hpp"
#include "broadcast/src/member.hpp"

namespace broadcast {

struct TopologyOptions {
  std::uint64_t acceptors = 3;
  std::uint64_t proposers = 2;
  std::uint64_t learners = 2;
  std::uint64_t clients = 1;
  // Gets each value once for each learner. Learners count from 1.
  std::function<void(std::uint64_t learner, std::string_view value)> deliver = nullptr;
  // Gets the error of a process that cannot start, or has stopped.
  std::function<void(const absl::Status&)> fail = nullptr;
  examples::Switches switches = {.transport = "memory"};
  Config config = Config::usual();  // For its addresses.
};

// For an io_context with one thread. Destroy it only after the io_context has stopped.
class Topology {
 public:
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<Topology>> start(asio::io_context& io,
                                                                       TopologyOptions options);

  // Clients count from 1. Fails if the value is too long or contains a newline.
  absl::Status submit(std::string_view value, std::uint64_t client = 1);
  // The io_context then runs out of work.
  void stop();
  [[nodiscard]] const examples::Network& network() const { return network_; }
  // The figures of the first learner.
  void report(std::function<void(const examples::Figures&)> done);

 private:
  explicit Topology(TopologyOptions options);
  void add_member(asio::io_context& io, const Process& process);

  TopologyOptions options_;
  examples::Network network_;
  std::vector<std::unique_ptr<Member>> members_;
  std::vector<std::unique_ptr<Client>> clients_;
};

}  // namespace broadcast
