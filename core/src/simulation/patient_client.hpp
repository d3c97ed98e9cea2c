// A client as applications have it: the requests of synod::Client, over connections that fail.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "requests/client_requests.hpp"
#include "simulation/simulated_node.hpp"

namespace synod::simulation {

// Appends some entries at a time, and holds the library to what it says of each.
class PatientClient {
 public:
  using Nodes = std::vector<std::unique_ptr<SimulatedNode>>;
  // The number of the next entry; nothing where there is none any more.
  using NextNumber = std::function<std::optional<std::uint64_t>()>;

  // `number` tells it from other clients. All outlive it.
  PatientClient(World& world, Nodes& nodes, std::uint64_t number, std::uint64_t seed,
                NextNumber next_number);
  void begin();
  // Closes the client, which ends its session; what was sent may still take effect.
  void end();
  // The requests that these nodes still work on, even if the client has left them.
  [[nodiscard]] std::uint64_t outstanding_at(NodeSet nodes) const;

 private:
  // One that waits for its outcome.
  struct Waiting {
    std::uint64_t number = 0;
    std::uint64_t lane = 0;
    Entry entry;  // With its id once it was sent.
  };

  void append_later(std::uint64_t lane);
  void append(std::uint64_t lane);
  void ended(const std::byte* entry, const absl::StatusOr<Payload>& result);

  // --- The connection ---
  void act();
  void look();
  void leave_node(const std::string& why);
  // What is appended; nothing where the request is another.
  [[nodiscard]] Waiting asked_by(const client_detail::Request& request);
  void deliver(const client_detail::Request& request, const Waiting& asked);
  void answer(std::uint64_t connection, client_detail::Answer answer);
  [[nodiscard]] Duration delay();

  World& world_;
  Nodes& nodes_;
  std::uint64_t number_;
  Prng prng_;
  NextNumber next_number_;
  ClientOptions options_;
  client_detail::ClientRequests requests_;
  std::map<const std::byte*, Waiting> waiting_;  // By where the bytes of the entry lie.
  // Each request holds its node's token until it is answered, or the node crashes.
  std::map<NodeId, std::shared_ptr<bool>> tokens_;
  std::size_t node_ = 0;
  std::uint64_t connection_ = 0;  // Counts them: what an earlier one carried is lost.
  bool will_look_ = false;
};

}  // namespace synod::simulation
