// File: snapshot_trial.hpp
//
// Loads a snapshot into a spare state while it is saved, so that a snapshot which cannot be loaded
// replaces no log. Not for applications.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include <synod/state_machine.hpp>

namespace synod::adapter {

// A state with pieces exists so that no snapshot doubles its memory. So its spare state gets no
// more than a limit of bytes, and further pieces are only decoded, one after the other.
class SnapshotTrial {
 public:
  // Makes a machine that has no state yet, and the version of the state that is being saved.
  using MakeSpare = std::function<std::unique_ptr<StateMachine>()>;
  // Returns why a piece does not decode; empty if it does.
  using DecodePiece = std::function<std::string(std::span<const std::byte>)>;

  // With a limit of 0, nothing is checked.
  void set_limit(std::uint64_t bytes_max) { bytes_max_ = bytes_max; }
  // As StateMachine::set_piece_timer().
  void set_timer(const std::function<bool()>& has_time) { has_time_ = has_time; }

  // For a state without pieces. Returns why `saved` does not load; empty if it does.
  [[nodiscard]] std::string try_whole(std::span<const std::byte> saved,
                                      const MakeSpare& make) const;
  // For a state with pieces, which loads what save() has written only after them.
  void keep_rest(std::span<const std::byte> saved);
  // The result gives the same pieces, and fails where a load would. `failure` then gets the reason.
  // It and this object must outlive the result.
  [[nodiscard]] std::unique_ptr<FrozenState> try_pieces(std::unique_ptr<FrozenState> pieces,
                                                        const MakeSpare& make, DecodePiece decode,
                                                        WatchedNode* watched, std::string& failure);

 private:
  class TriedPieces;

  std::function<bool()> has_time_;  // May be null.
  std::uint64_t bytes_max_ = 0;
  std::uint64_t last_size_ = 0;  // After a snapshot above the limit, the next gets no spare state.
  Bytes rest_;                   // Empty if it is above the limit.
};

}  // namespace synod::adapter
