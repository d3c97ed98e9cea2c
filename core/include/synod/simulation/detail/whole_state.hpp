// File: whole_state.hpp
//
// A state and its pieces as one sequence of bytes, to compare it and to make copies of it.
#pragma once

#include <memory>

#include <synod/state_machine.hpp>

namespace synod::simulation {

// Saves a state as it is now, while the caller goes on changing it. The state must outlive it.
class GradualSave {
 public:
  explicit GradualSave(StateMachine& state);
  // Saves one more piece. False if none is left.
  bool step();
  // Saves the remaining pieces, and returns everything in `out`. False if the state failed.
  [[nodiscard]] bool finish(Bytes& out);

 private:
  Bytes bytes_;  // The output of save(), the pieces, the length of that output, and the version.
  bool is_sound_;
  std::uint64_t pieces_at_;
  std::unique_ptr<FrozenState> pieces_;
  StateVersion version_;
};

[[nodiscard]] inline bool save_whole(StateMachine& state, Bytes& out) {
  return GradualSave(state).finish(out);
}
// Requires: `bytes` come from GradualSave or save_whole().
[[nodiscard]] bool load_whole(StateMachine& state, std::span<const std::byte> bytes);

}  // namespace synod::simulation
