// Passes everything on to a state machine and tells the checker what went through.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <utility>

#include <synod/detail/state_store.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/state_machine.hpp>

#include "simulation/poison.hpp"

namespace synod::simulation {

// How a bad release of the program fails.
struct Defect {
  bool reads_no_snapshot = false;
  std::uint64_t fails_at_apply = 0;  // Counted from 1 in each life; 0: never.

  [[nodiscard]] bool exists() const { return reads_no_snapshot || fails_at_apply > 0; }
};

class WatchedState final : public StateMachine {
 public:
  using OnApplied = std::function<void(RoundNum, const Entry&, std::optional<SkipReason>)>;
  using OnOutcome = std::function<void(RoundNum, const std::optional<Payload>&)>;

  WatchedState(std::unique_ptr<StateMachine> state, Checker& checker, NodeId node,
               bool has_fixed_members, OnApplied on_applied)
      : state_(std::move(state)),
        checker_(checker),
        node_(node),
        has_fixed_members_(has_fixed_members),
        on_applied_(std::move(on_applied)) {}

  ApplyResult apply(RoundNum round, const Entry& entry) override;
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override;
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override {
    return state_->cluster();
  }
  [[nodiscard]] bool may_change_members() const override {
    return !has_fixed_members_ && state_->may_change_members();
  }
  [[nodiscard]] bool has_fixed_window() const override {
    return has_fixed_window_ || state_->has_fixed_window();
  }
  [[nodiscard]] std::string_view fault() const override { return state_->fault(); }
  [[nodiscard]] std::optional<std::uint64_t> digest() const override { return state_->digest(); }
  [[nodiscard]] bool has_digest() const override { return state_->has_digest(); }
  void sum_outcomes() override { state_->sum_outcomes(); }
  [[nodiscard]] const OutcomeSums* outcome_sums() const override { return state_->outcome_sums(); }
  [[nodiscard]] std::uint64_t concurrency() const override { return state_->concurrency(); }
  [[nodiscard]] const Component* component(ComponentTag tag) const override {
    return state_->component(tag);
  }
  [[nodiscard]] Duration shortest_timeout() const override { return state_->shortest_timeout(); }
  [[nodiscard]] bool reads_time() const override { return state_->reads_time(); }
  [[nodiscard]] bool reads_date() const override { return state_->reads_date(); }
  [[nodiscard]] VersionRange versions() const override { return versions_; }
  void set_version(StateVersion version) override { state_->set_version(version_ = version); }
  [[nodiscard]] StateVersion version() const override { return version_; }
  void keep_outcomes_of(const OriginId& origin) override { state_->keep_outcomes_of(origin); }
  bool save_outcome(Bytes& out) override { return state_->save_outcome(out); }
  bool save(Bytes& out) const override { return state_->save(out); }
  bool may_save_slowly() const override { return state_->may_save_slowly(); }
  std::unique_ptr<FrozenState> freeze() override { return state_->freeze(); }
  bool load_piece(std::span<const std::byte> bytes) override { return state_->load_piece(bytes); }
  bool load(std::span<const std::byte> bytes) override;
  std::string_view snapshot_failure() const override { return state_->snapshot_failure(); }
  void drop() override;
  void set_snapshot_round(RoundNum round) override {
    state_->set_snapshot_round(snapshot_round_ = round);
  }
  bool reset() override { return state_->reset(); }
  StateStore* state_store() override { return store_; }

  // For a state on disk. `store` must outlive this object. Requires: the node has not started.
  void set_store(StateStore& store, OnOutcome on_outcome) {
    store_ = &store;
    on_outcome_ = std::move(on_outcome);
  }
  // The database has a state of this version.
  void resumes_at(StateVersion version) {
    version_ = version;
    has_resumed_ = true;
  }
  // The node has not dropped the state that it found in its database.
  [[nodiscard]] bool has_resumed() const { return has_resumed_; }

  // Plays another release of the program. `needed` has the true versions of entries, whatever their
  // tags say, and must outlive this state. Requires: the node has not started.
  void support(VersionRange versions, const std::map<EntryId, StateVersion>& needed) {
    versions_ = versions;
    needed_ = &needed;
  }
  // Plays a bad release. Requires: the node has not started.
  void set_defect(Defect defect) { defect_ = defect; }
  // Requires: no entry changes the window or the members.
  void fix_window() { has_fixed_window_ = true; }
  // `poison` must outlive this state. Requires: the node has not started.
  void set_poison(Poison& poison) { poison_ = &poison; }
  // For a state on disk: replaces the first entry that must fail by one at which its writer does.
  void poison(std::vector<StoreStep>& steps);
  [[nodiscard]] const StateMachine& watched() const { return *state_; }
  [[nodiscard]] bool has_shown_defect() const { return has_shown_defect_; }
  // The last round that the state includes, from an apply or a snapshot.
  [[nodiscard]] RoundNum applied() const { return applied_; }
  // Of the state before that round, if it came from an apply.
  [[nodiscard]] std::uint64_t concurrency_before() const { return concurrency_before_; }
  // Records that the loaded state includes all rounds up to `round`.
  void loaded_after(RoundNum round) { applied_ = std::max(applied_, round); }

 private:
  void report(RoundNum round, const Entry& entry);
  void check_rebuilt_state();
  void follow_version(RoundNum round, const Entry& entry);
  [[nodiscard]] bool is_lethal(RoundNum round, const Entry& entry);
  [[nodiscard]] ApplyResult fail(RoundNum round, const Entry& entry);

  std::unique_ptr<StateMachine> state_;
  Checker& checker_;
  NodeId node_;
  bool has_fixed_members_;
  bool has_fixed_window_ = false;
  OnApplied on_applied_;
  RoundNum applied_;
  std::uint64_t concurrency_before_ = 0;
  VersionRange versions_ = state_->versions();
  const std::map<EntryId, StateVersion>* needed_ = nullptr;
  StateVersion version_ = 0;
  Defect defect_;
  bool has_shown_defect_ = false;
  std::uint64_t applies_ = 0;
  RoundNum defect_in_;  // Each further attempt at this round fails too.
  StateStore* store_ = nullptr;
  OnOutcome on_outcome_;
  bool has_resumed_ = false;
  Poison* poison_ = nullptr;
  RoundNum lethal_;  // In the last batch of a state on disk.
  // The node may apply the rounds before this one again, and must then get the same state.
  RoundNum failed_in_;
  std::optional<std::uint64_t> digest_before_failure_;
  RoundNum snapshot_round_;
};

}  // namespace synod::simulation
