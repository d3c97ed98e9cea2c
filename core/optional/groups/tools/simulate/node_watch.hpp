// Shows one life of one node to the checker of its group.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "groups/tools/simulate/group_ledger.hpp"
#include "groups/tools/simulate/site.hpp"
#include "node/runner.hpp"
#include "simulation/checkers/watched_state.hpp"
#include "simulation/checkers/watched_storage.hpp"
#include "simulation/database/watched_store.hpp"

namespace synod::groups::simulated {

struct RunnerParts {
  std::unique_ptr<StateMachine> state;
  std::unique_ptr<Storage> storage;
  std::unique_ptr<Communicator> communicator;
  std::vector<std::unique_ptr<Decoration>> decorations;
  // If set, the watch makes the state, in this database.
  simulation::SimulatedDatabase* database = nullptr;
  simulation::Lane* lane = nullptr;  // Of a node with a database.
};

class NodeWatch final : private simulation::WatchedStorage::Listener {
 public:
  // Wraps the parts, and keeps the real storage, so it must outlive the new one. `is_rotten`: the
  // disk has damage that no start has looked at.
  NodeWatch(Site& site, GroupLedger& ledger, NodeId machine, bool is_rotten, RunnerParts& parts);

  void on_event(const Event& event, const Runner& runner);
  // These make the request's answer pass the checker.
  void watch(AppendRequest& request);
  void watch(ReadRequest& request, const Runner& runner);
  // A caller wants a snapshot with the whole state.
  void on_backup() {
    if (store_ != nullptr) store_->on_backup();
  }
  // Requires: the node has a database, and its runner has shut down.
  void close(Task done) { store_->close(std::move(done)); }

 private:
  void on_record(const Record& record, bool is_new) override;
  void on_snapshot(RoundNum round) override;
  void on_loss() override;
  void make_store(RunnerParts& parts);
  void on_sent(const Message& message);
  [[nodiscard]] bool may_be_damaged() const;
  void on_memory(MemoryKind kind, bool has_loss);
  void on_applied(RoundNum round, const Entry& entry, std::optional<SkipReason> skipped);
  void on_loaded(RoundNum round);
  void check_digest(RoundNum round, const Runner& runner);
  void violation(const std::string& invariant, const std::string& text);

  Site& site_;
  GroupLedger& ledger_;
  simulation::Checker& checker_;
  NodeId machine_;
  bool is_rotten_;
  // A group has no files of its own, so I22 finds nothing to count.
  SimulatedDisk no_files_{Prng(0)};
  simulation::SpaceWatch space_{no_files_, 0};
  std::unique_ptr<Storage> storage_;
  simulation::SimulatedDatabase* database_;
  std::unique_ptr<simulation::WatchedStore> store_;  // Both are null for a state in memory.
  simulation::WatchedState* state_ = nullptr;
};

}  // namespace synod::groups::simulated
