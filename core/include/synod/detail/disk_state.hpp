// File: disk_state.hpp
//
// Connects a typed state on disk to its DiskMachine. Not for applications.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include <synod/detail/disk_machine.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/state_arguments.hpp>

namespace synod {

template <class S>
class DiskState final : public DiskStateType {
 public:
  explicit DiskState(const StateMaker<S>& maker) : maker_(maker), mirror_(maker) {}

  [[nodiscard]] std::unique_ptr<StateMachine> make(Database* database) const override {
    auto state = std::make_unique<StateAdapter<S>>(maker_);
    state->local() = static_cast<S::Database*>(database);
    return state;
  }
  [[nodiscard]] std::unique_ptr<StateMachine> make_previous() const override {
    if constexpr (HasPrevious<S>) {
      using Previous = S::Previous;
      static_assert(std::default_initializable<Previous>,
                    "synod::State: Previous needs a default constructor");
      return std::make_unique<StateAdapter<Previous>>(std::make_unique<Previous>());
    }
    return nullptr;
  }

  [[nodiscard]] std::string create([[maybe_unused]] StateMachine& state) const override {
    if constexpr (HasCreate<S>) {
      auto& typed = static_cast<StateAdapter<S>&>(state);
      return adapter::caught("create()", [&] { typed.state()->create(*typed.local()); });
    }
    return {};
  }
  [[nodiscard]] std::string import([[maybe_unused]] StateMachine& state,
                                   [[maybe_unused]] StateMachine& previous) const override {
    if constexpr (HasPrevious<S>) {
      return static_cast<StateAdapter<S>&>(state).take_over(
          static_cast<StateAdapter<typename S::Previous>&>(previous));
    }
    return {};
  }

  [[nodiscard]] StateAdapter<S>& mirror() override { return mirror_; }
  void echo(RoundNum round, const Entry& entry, const Payload& outcome) override {
    mirror_.echo(round, entry, outcome);
  }

 private:
  StateMaker<S> maker_;
  StateAdapter<S> mirror_;
};

// A state's machine, and the adapter in it that the typed calls use.
template <class S>
struct MadeState {
  std::unique_ptr<StateMachine> machine;
  StateAdapter<S>* adapter;

  [[nodiscard]] static MadeState in_memory(std::unique_ptr<StateAdapter<S>> adapter) {
    static_assert(!OnDisk<S>, "synod::State: give the node the state's database");
    StateAdapter<S>* const plain = adapter.get();
    return {std::move(adapter), plain};
  }
  [[nodiscard]] static MadeState on_disk(const StateMaker<S>& maker,
                                         std::unique_ptr<Database> database) {
    auto type = std::make_unique<DiskState<S>>(maker);
    StateAdapter<S>& mirror = type->mirror();
    auto machine = make_disk_machine(std::move(type), std::move(database));
    mirror.set_disk(machine.get());
    return {std::move(machine), &mirror};
  }
};

}  // namespace synod
