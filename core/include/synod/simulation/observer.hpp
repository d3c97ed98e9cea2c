// File: observer.hpp
//
// Takes part in one simulation from outside: it gives nodes their state machines and clients their
// entries, and sees what clients ask and which answers they get. synod/simulation/check.hpp has one
// for every state. For your own, derive from it and set SimulationOptions::observer.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include <absl/status/statusor.h>

#include <synod/decoration.hpp>
#include <synod/entry.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/state_machine.hpp>
#include <synod/types.hpp>

namespace synod {
struct DiskReading;  // synod/detail/disk_machine.hpp
}

namespace synod::simulation {

class StateOnDisk;  // synod/simulation/detail/state_on_disk.hpp

// The client that asks, and the node.
struct ClientCall {
  std::uint64_t client = 0;
  NodeId node;
  std::uint64_t number = 0;  // Of the entry that is appended, as make_entry() was told.
  SYNOD_PRINTED(client, node, number);
};

// Counts the checks beyond the invariants.
struct HistoryCounts {
  std::uint64_t histories = 0;   // Checked for linearizability, each by itself.
  std::uint64_t operations = 0;  // In them.
  SYNOD_PRINTED(histories, operations);
};

// Outlives the simulation. Everything happens on one thread.
class Observer {
 public:
  virtual ~Observer() = default;

  // For one life of `node`. The simulation destroys it with that life.
  virtual std::unique_ptr<StateMachine> make_state(NodeId node) = 0;
  // The `number`-th entry that clients append, from 1.
  virtual Entry make_entry(std::uint64_t number) = 0;
  // For the trace.
  [[nodiscard]] virtual std::string describe(const Entry& entry) const;

  // An attempt. The same entry may come again, also at another node.
  virtual void on_append(const ClientCall& /*call*/, const Entry& /*entry*/) {}
  // Not called if the node dies first.
  virtual void on_append_answer(const ClientCall& /*call*/, const Entry& /*entry*/,
                                const absl::StatusOr<AppendReceipt>& /*result*/) {}
  virtual void on_read(const ClientCall& /*call*/) {}
  // The node's state, which has applied everything up to `applied`, may be read now.
  virtual void on_read_answer(const ClientCall& /*call*/, RoundNum /*applied*/) {}

  // The checker of this run, before anything else.
  virtual void begin(Checker& checker) { checker_ = &checker; }
  // Called at the end of a run that has found no violation so far.
  virtual void finish() {}
  [[nodiscard]] virtual HistoryCounts counts() const { return {}; }

  // Not for applications. With SimulationOptions::on_disk, the result replaces make_state(); null:
  // the built-in state. A read sees one commit of the database before it gets its answer.
  [[nodiscard]] virtual std::unique_ptr<StateOnDisk> make_state_on_disk();
  virtual void on_database_read(const ClientCall& /*call*/, const DiskReading& /*reading*/) {}

 protected:
  // Report violations to this checker.
  [[nodiscard]] Checker& checker() const { return *checker_; }

 private:
  Checker* checker_ = nullptr;
};

using synod::operator<<;

}  // namespace synod::simulation
