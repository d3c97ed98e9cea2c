// A realistic client: the request logic of synod::Client, over connections that fail.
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

// Appends several entries at a time, and checks the library's result for each.
class PatientClient {
 public:
  using Nodes = std::vector<std::unique_ptr<SimulatedNode>>;
  // Returns the number of the next entry, or nullopt if none is left.
  using NextNumber = std::function<std::optional<std::uint64_t>()>;

  // `number` identifies the client. `world` and `nodes` must outlive it.
  PatientClient(World& world, Nodes& nodes, std::uint64_t number, std::uint64_t seed,
                NextNumber next_number);
  // Before begin(): the entries form an ordered stream, and a new one after each failure.
  void keep_order();
  [[nodiscard]] std::uint64_t acknowledged_in_order() const { return acknowledged_in_order_; }
  void begin();
  // Closes the client, which ends its session; what was sent may still take effect.
  void end();
  // The requests that these nodes still work on, even if the client has left them.
  [[nodiscard]] std::uint64_t outstanding_at(NodeSet nodes) const;

 private:
  // An append that waits for its outcome.
  struct Waiting {
    std::uint64_t number = 0;
    std::uint64_t lane = 0;
    Entry entry;  // With its id once it was sent.
  };

  // The ids of the entries by their numbers, and so in the order of the calls; nil until sent.
  using Stream = std::map<std::uint64_t, EntryId>;

  void begin_stream();
  void check_order(const Stream& stream) const;
  void append_later(std::uint64_t lane);
  void append(std::uint64_t lane);
  void ended(const std::byte* entry, const absl::StatusOr<Payload>& result);

  // --- The connection ---
  void act();
  void look();
  void leave_node(const std::string& why);
  // The append that `request` carries; empty for other requests.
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
  std::optional<client_detail::ClientRequests> requests_;  // Never empty.
  std::vector<Stream> streams_;
  std::uint64_t acknowledged_in_order_ = 0;
  std::map<const std::byte*, Waiting> waiting_;  // By the payload's address.
  // Each request holds its node's token until it is answered, or the node crashes.
  std::map<NodeId, std::shared_ptr<bool>> tokens_;
  std::size_t node_ = 0;
  std::uint64_t connection_ = 0;  // Numbers the connections; messages on earlier ones are lost.
  bool will_look_ = false;
};

}  // namespace synod::simulation
