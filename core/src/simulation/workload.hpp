// Clients that append and read, one thing at a time each: some entries in a session of their own,
// some as a node's. They do what a client should not; one that does what it should is beside them.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <synod/origin.hpp>

#include "simulation/patient_client.hpp"
#include "simulation/simulated_node.hpp"

namespace synod::simulation {

struct WorkloadStats {
  std::uint64_t appends = 0;  // Attempts.
  std::uint64_t acknowledged = 0;
  std::uint64_t failed = 0;
  std::uint64_t reads = 0;     // Answered.
  std::uint64_t reserved = 0;  // Acknowledged in rounds that the client had named.
};

class Workload {
 public:
  using Nodes = std::vector<std::unique_ptr<SimulatedNode>>;

  // Both outlive the workload. `members_change`: the majority may become any other.
  Workload(World& world, Nodes& nodes, std::uint64_t seed, std::uint64_t entries,
           bool members_change);

  // Some appends will name the rounds in which they may take effect.
  void reserve_rounds() { reserves_ = true; }
  // From now on reads ask for master leases, of changing lengths.
  void use_leases() { uses_leases_ = true; }
  // Lets the clients begin.
  void begin();
  // No client begins anything new.
  void end();
  // What clients wait for at this node, they will never hear of.
  void node_died(NodeId node);

  // All entries were tried.
  [[nodiscard]] bool done() const { return begun_ >= entries_; }
  // Operations that have no answer yet.
  [[nodiscard]] std::uint64_t outstanding() const { return outstanding_at(~NodeSet{0}); }
  // Of those, the ones that were asked of one of these nodes.
  [[nodiscard]] std::uint64_t outstanding_at(NodeSet nodes) const;
  [[nodiscard]] const WorkloadStats& stats() const { return stats_; }
  // Of an entry that something other than a client appends.
  [[nodiscard]] std::uint64_t next_number() { return ++begun_; }

 private:
  enum class Doing : std::uint8_t { kNothing, kOpening, kAppending, kReading };
  struct Client {
    Doing doing = Doing::kNothing;
    NodeId node;                  // The node that it asked last.
    std::uint64_t operation = 0;  // Tells a late answer from the one that is waited for.
    Origin session;
    bool in_session = false;  // The entry is; otherwise the node numbers it.
    bool refused = false;     // There were too many sessions when it wanted one.
    // In true time: when it first tried what it does, and when that was of the last thing that its
    // session was used for. A repeat is answered without using it.
    Timestamp began_at;
    Timestamp used_at;
    Entry entry;
    RoundRange rounds;         // The same for all attempts at the entry.
    std::uint64_t number = 0;  // Of the entry among those of all clients.
    std::uint32_t attempts = 0;
    RoundNum bound;    // Of a read.
    NodeId served_by;  // The node that did what it was asked last; none after a failure.
  };

  void next_after(std::size_t client, Duration pause);
  void next_soon(std::size_t client);
  void next(std::size_t client);
  SimulatedNode* pick_node(const Client& client);
  std::uint64_t begin_operation(Client& client, Doing doing, const SimulatedNode& node);
  [[nodiscard]] bool end_operation(Client& client, std::uint64_t operation);
  void open_session(std::size_t client, SimulatedNode& node);
  void begin_anew(Client& client);
  void lost_session(const Client& client) const;
  [[nodiscard]] Duration true_time_of(Duration shown) const;
  void send_copy(const Entry& entry, RoundRange rounds);
  [[nodiscard]] RoundRange draw_rounds(const SimulatedNode& node);
  void check_rounds(const Client& client, const EntryId& id);
  void append(std::size_t client, SimulatedNode& node);
  void read(std::size_t client, SimulatedNode& node);
  void appended(std::size_t client, std::uint64_t operation,
                const absl::StatusOr<AppendReceipt>& result);
  void was_read(std::size_t client, std::uint64_t operation, const absl::Status& status);
  void give_up(Client& client);
  void retry_or_go_on(std::size_t client);
  void tell_acknowledged(const Client& client, RoundNum round) const;

  World& world_;
  Nodes& nodes_;
  Prng prng_;
  std::uint64_t entries_;
  bool members_change_;
  std::uint64_t begun_ = 0;
  Duration think_max_;
  Duration timeout_;
  double reads_share_;
  double loyalty_;         // How often a client goes to the node again that served it.
  double sessions_share_;  // How many entries are appended in a session.
  Duration session_timeout_;
  bool reserves_ = false;
  bool uses_leases_ = false;
  bool ended_ = false;
  std::vector<Client> clients_;
  PatientClient patient_;  // Beside them.
  WorkloadStats stats_;
};

}  // namespace synod::simulation
