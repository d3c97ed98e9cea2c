// Clients that append and read, one request at a time, with or without a session. They misbehave on
// purpose. One well-behaved client runs alongside them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include <synod/origin.hpp>

#include "simulation/patient_client.hpp"
#include "simulation/run_client.hpp"
#include "simulation/simulated_node.hpp"

namespace synod::simulation {

struct WorkloadStats {
  std::uint64_t appends = 0;  // Attempts.
  std::uint64_t acknowledged = 0;
  std::uint64_t reads = 0;     // Answered.
  std::uint64_t reserved = 0;  // Acknowledged in rounds that the client had named.
};

class Workload {
 public:
  using Nodes = std::vector<std::unique_ptr<SimulatedNode>>;

  // `world` and `nodes` must outlive the workload. With `members_change`, any node may vote.
  Workload(World& world, Nodes& nodes, std::uint64_t seed, std::uint64_t entries,
           bool members_change);

  // Some appends will name the rounds in which they may take effect.
  void reserve_rounds() { reserves_ = true; }
  // The well-behaved client's entries must take effect in the order of its calls.
  void keep_order() { patient_.keep_order(); }
  [[nodiscard]] std::uint64_t acknowledged_in_order() const {
    return patient_.acknowledged_in_order();
  }
  // Before begin(): one more client appends runs, at most as many entries as the others.
  void append_runs();
  [[nodiscard]] std::uint64_t acknowledged_in_runs() const {
    return runs_.has_value() ? runs_->acknowledged() : 0;
  }
  // From now on reads ask for master leases, of changing lengths.
  void use_leases() { uses_leases_ = true; }
  // Lets the clients begin.
  void begin();
  // The clients try at least this many more entries.
  void go_on(std::uint64_t entries);
  // No client begins anything new.
  void end();
  // The clients that wait at this node will get no answer.
  void node_died(NodeId node);

  // All entries were tried.
  [[nodiscard]] bool done() const { return begun_ >= entries_; }
  // Operations that have no answer yet.
  [[nodiscard]] std::uint64_t outstanding() const { return outstanding_at(~NodeSet{0}); }
  // Unanswered operations at these nodes.
  [[nodiscard]] std::uint64_t outstanding_at(NodeSet nodes) const;
  [[nodiscard]] const WorkloadStats& stats() const { return stats_; }
  // Allocates a number for an entry that the workload does not append itself.
  [[nodiscard]] std::uint64_t next_number() { return ++begun_; }
  // The same, but the clients still try as many entries.
  [[nodiscard]] std::uint64_t extra_number() {
    ++entries_;
    return next_number();
  }

 private:
  enum class Doing : std::uint8_t { kNothing, kOpening, kAppending, kReading };
  struct Client {
    Doing doing = Doing::kNothing;
    NodeId node;                  // The node that it asked last.
    std::uint64_t operation = 0;  // Distinguishes the awaited answer from late ones.
    Origin session;
    bool in_session = false;  // Otherwise the node numbers the entry.
    bool refused = false;     // There were too many sessions when it wanted one.
    // In true time: the first attempt of the current operation, and of the last operation that used
    // the session. A repeat does not count as a use.
    Timestamp began_at;
    Timestamp used_at;
    Entry entry;
    RoundRange rounds;         // The same for all attempts at the entry.
    std::uint64_t number = 0;  // Of the entry among those of all clients.
    std::uint32_t attempts = 0;
    RoundNum bound;    // Of a read.
    NodeId served_by;  // The node that served it last; none after a failure.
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
  void read_database(std::size_t client, std::uint64_t operation, SimulatedNode& node);
  // `applied` is the last round that the read has seen.
  void was_read(std::size_t client, std::uint64_t operation, const absl::Status& status,
                RoundNum applied);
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
  double loyalty_;         // The chance that a client returns to the node that served it.
  double sessions_share_;  // The share of entries that use a session.
  Duration session_timeout_;
  bool reserves_ = false;
  bool uses_leases_ = false;
  bool ended_ = false;
  std::vector<Client> clients_;
  PatientClient patient_;  // The well-behaved client.
  std::optional<RunClient> runs_;
  WorkloadStats stats_;
};

}  // namespace synod::simulation
