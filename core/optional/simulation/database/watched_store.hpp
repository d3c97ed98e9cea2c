// A state on disk in one life of a simulated node, and the rules that tie it to the journal (I26).
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include <synod/detail/state_store.hpp>
#include <synod/event.hpp>

#include "simulation/checkers/watched_state.hpp"
#include "simulation/checkers/watched_storage.hpp"
#include "simulation/database/simulated_lanes.hpp"
#include "simulation/database/watched_database.hpp"

namespace synod::simulation {

class FeedChecker;

// Passes everything on to the production DiskMachine, which it sets up.
class WatchedStore final : public StateStore, public WatchedStorage::Listener {
 public:
  // What the nodes of one cluster share.
  struct Stage {
    Scheduler& scheduler;
    Checker& checker;
    ReferenceCopy& reference;
    FeedChecker* feeds = nullptr;
    std::function<void(std::string_view)> trace = nullptr;
  };

  // The references must outlive this object.
  WatchedStore(Stage stage, Lane& lane, SimulatedDatabase& database, NodeId process)
      : stage_(std::move(stage)), lane_(lane), database_(database), process_(process) {}

  // Call these once, in this order. `state` has the machine, and must outlive its use.
  [[nodiscard]] std::unique_ptr<StateMachine> make_machine();
  void attach(WatchedState& state);

  // As DiskMachine::read().
  void read(Duration timeout, absl::AnyInvocable<void(const DiskReading&)> function,
            absl::AnyInvocable<void(absl::Status)> done);
  // As StoreLife::close(), for any number of callers.
  void close(Work done);
  [[nodiscard]] bool is_idle() const { return lanes_->is_idle(); }
  // The round of the database when it was opened.
  [[nodiscard]] RoundNum opened_at() const { return opened_at_; }

  // `may_be_damaged`: a fault may have changed the journal.
  void on_event(const Event& event, bool may_be_damaged);
  void on_sent(const Message& message);
  void on_backup() { ++wishes_for_whole_; }

  // --- WatchedStorage::Listener ---
  void on_record(const Record& record, bool is_new) override;
  void on_snapshot(RoundNum round) override { journal_to_ = std::max(journal_to_, round); }
  void on_loss() override { has_holes_ = true; }

  // --- StateStore ---
  [[nodiscard]] StoreProgress progress() const override { return store().progress(); }
  void prepare(std::vector<StoreStep> steps) override;
  void commit(RoundNum round, std::vector<HeadRow> rows) override {
    store().commit(round, std::move(rows));
  }
  void begin_load(HeadRow head) override { store().begin_load(std::move(head)); }
  void stage(std::uint64_t first, std::vector<Payload> pieces) override {
    store().stage(first, std::move(pieces));
  }
  void begin_switch(HeadRow head) override { store().begin_switch(std::move(head)); }
  void distrust() override;
  std::unique_ptr<FrozenState> sync(RoundNum round) override { return store().sync(round); }
  void flush(Timestamp now) override { store().flush(now); }
  StoreLife* life() override { return store().life(); }

 private:
  [[nodiscard]] StateStore& store() const { return *machine_->state_store(); }
  void on_open(const HeadRows& rows);
  void on(const Started& started);
  void on(const Ejected& ejected, bool may_be_damaged);
  void on(const SavedSnapshot& taken);
  void check_mark(RoundNum mark);
  void report(const std::string& what) const;

  Stage stage_;
  Lane& lane_;
  SimulatedDatabase& database_;
  NodeId process_;
  DiskMachine* machine_ = nullptr;
  SimulatedLanes* lanes_ = nullptr;
  WatchedState* state_ = nullptr;

  RoundNum opened_at_;
  bool was_distrusted_ = false;  // When it was opened.
  bool was_damaged_ = false;     // Likewise.
  // The journal durably holds these entries, by round and fingerprint.
  std::set<std::pair<RoundNum, std::uint64_t>> held_;
  RoundNum journal_to_;  // It has a snapshot or the chosen entry of each round up to this one.
  bool has_holes_ = false;
  std::uint64_t wishes_for_whole_ = 0;  // By peers and backups, less the snapshots for them.
  RoundNum whole_round_;                // Of the last snapshot that was not a stub.
  std::vector<Work> on_closed_;
  bool is_closed_ = false;
};

}  // namespace synod::simulation
