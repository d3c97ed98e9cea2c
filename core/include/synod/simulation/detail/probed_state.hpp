// File: probed_state.hpp
//
// A user's state on one simulated node: behind the adapter of production, and under observation.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <synod/detail/state_adapter.hpp>
#include <synod/prng.hpp>
#include <synod/simulation/detail/applying.hpp>
#include <synod/simulation/detail/machine_noise.hpp>
#include <synod/state_machine.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

// An adapter that begins with `first`, and loads snapshots into default states. A state without a
// default constructor always comes from `make`.
template <class S>
[[nodiscard]] StateAdapter<S> adapter_of([[maybe_unused]] std::unique_ptr<S> first,
                                         [[maybe_unused]] const StateMaker<S>& make) {
  if constexpr (std::is_default_constructible_v<S>) {
    return StateAdapter<S>(std::move(first));
  } else {
    return StateAdapter<S>(make);
  }
}

template <class S>
class ProbedState final : public StateMachine {
 public:
  using Outcome = OutcomeValue<S>;

  // The state notifies its watcher after each operation.
  class Watcher {
   public:
    virtual ~Watcher() = default;
    // `skipped`: nothing was applied. The outcome is there for entries of the state's own.
    virtual void on_settled(ProbedState& state, RoundNum round, const Entry& entry,
                            std::optional<SkipReason> skipped,
                            const std::optional<Outcome>& outcome) = 0;
    virtual void on_ejected(ProbedState& state, RoundNum round, const Entry& entry,
                            const std::string& reason) = 0;
    virtual void on_loaded(ProbedState& state, bool loaded) = 0;
    virtual void on_gone(ProbedState& state) = 0;
  };

  // `watcher` must outlive this object.
  ProbedState(NodeId node, std::unique_ptr<S> state, Watcher& watcher, Prng prng)
      : ProbedState(node, std::move(state), arguments().template maker<S>(), watcher, prng) {}
  ProbedState(NodeId node, std::unique_ptr<S> state, const StateMaker<S>& make, Watcher& watcher,
              Prng prng)
      : node_(node), adapter_(adapter_of(std::move(state), make)), watcher_(watcher), noise_(prng) {
    adapter_.on_applied([this](const AppliedEffect<S>& effect) { outcome_ = effect.outcome; });
  }
  ~ProbedState() override { watcher_.on_gone(*this); }
  ProbedState(const ProbedState&) = delete;
  ProbedState& operator=(const ProbedState&) = delete;

  [[nodiscard]] NodeId node() const { return node_; }
  [[nodiscard]] StateAdapter<S>& adapter() { return adapter_; }

  // --- StateMachine ---
  ApplyResult apply(RoundNum round, const Entry& entry) override {
    noise_.stir();
    outcome_.reset();
    ApplyResult result = [&] {
      const Applying applying(round, entry);
      return adapter_.apply(round, entry);
    }();
    if (result.ejected) {
      watcher_.on_ejected(*this, round, entry, result.reason);
    } else {
      watcher_.on_settled(*this, round, entry, std::nullopt, outcome_);
    }
    return result;
  }
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override {
    outcome_.reset();
    adapter_.skip(round, entry, reason);
    watcher_.on_settled(*this, round, entry, reason, outcome_);
  }
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override {
    return adapter_.cluster();
  }
  [[nodiscard]] bool may_change_members() const override { return adapter_.may_change_members(); }
  [[nodiscard]] bool has_fixed_window() const override { return adapter_.has_fixed_window(); }
  [[nodiscard]] std::string_view fault() const override { return adapter_.fault(); }
  [[nodiscard]] std::optional<std::uint64_t> digest() const override { return adapter_.digest(); }
  [[nodiscard]] bool has_digest() const override { return adapter_.has_digest(); }
  [[nodiscard]] std::uint64_t concurrency() const override { return adapter_.concurrency(); }
  [[nodiscard]] const Component* component(ComponentTag tag) const override {
    return adapter_.component(tag);
  }
  [[nodiscard]] Duration shortest_timeout() const override { return adapter_.shortest_timeout(); }
  [[nodiscard]] bool reads_time() const override { return adapter_.reads_time(); }
  [[nodiscard]] bool reads_date() const override { return adapter_.reads_date(); }
  [[nodiscard]] VersionRange versions() const override { return adapter_.versions(); }
  void set_version(StateVersion version) override { adapter_.set_version(version); }
  [[nodiscard]] StateVersion version() const override { return adapter_.version(); }
  void keep_outcomes_of(const OriginId& origin) override { adapter_.keep_outcomes_of(origin); }
  bool save_outcome(Bytes& out) override { return adapter_.save_outcome(out); }
  bool save(Bytes& out) const override { return adapter_.save(out); }
  std::unique_ptr<FrozenState> freeze() override { return adapter_.freeze(); }
  bool load_piece(std::span<const std::byte> bytes) override {
    const bool loaded = adapter_.load_piece(bytes);
    if (!loaded) watcher_.on_loaded(*this, false);
    return loaded;
  }
  bool load(std::span<const std::byte> bytes) override {
    noise_.stir();
    const bool loaded = adapter_.load(bytes);
    watcher_.on_loaded(*this, loaded);
    return loaded;
  }
  void drop() override { adapter_.drop(); }
  void set_snapshot_round(RoundNum round) override { adapter_.set_snapshot_round(round); }

 private:
  NodeId node_;
  StateAdapter<S> adapter_;
  Watcher& watcher_;
  HeapNoise noise_;
  std::optional<Outcome> outcome_;
};

}  // namespace synod::simulation
