// Writes another node's stream beside the database, and then switches to it (ADR 57).
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>

#include <synod/detail/snapshot_loader.hpp>
#include <synod/detail/state_store.hpp>

#include "protocol/snapshots/snapshot_saver.hpp"
#include "protocol/snapshots/snapshot_stream.hpp"

namespace synod::protocol {

// Invariants: the database stays as it is until the stream's seal holds, and the store has all of
// its pieces. One commit then replaces data and rows. The node hears of it only after a sync.
class StreamStager {
 public:
  // The saver judges the heads.
  StreamStager(Shared& shared, StateMachine& state, const SnapshotSaver& saver)
      : shared_(shared), state_(state), saver_(saver) {}

  [[nodiscard]] bool is_able() const { return shared_.is_on_disk && store().progress().can_stage; }
  // Requires: is_able() and is_idle().
  void begin(RoundNum round);
  [[nodiscard]] bool has_room() const { return store().progress().has_room; }
  // These two abandon a stream that is unusable, or of which the store has lost pieces.
  void add(const std::deque<Payload>& chunks);
  void watch();
  void abandon();

  // Requires: is_staged(), and the state is dropped.
  void begin_switch();
  // Nothing until the switch is durable or has failed. The result has no state if it has failed.
  [[nodiscard]] std::optional<LoadedSnapshot> end_switch();

  [[nodiscard]] bool is_idle() const { return !job_.has_value(); }
  [[nodiscard]] bool has_all() const { return job_.has_value() && job_->phase != Phase::kFetching; }
  [[nodiscard]] bool is_staged() const;
  [[nodiscard]] bool is_switching() const {
    return job_.has_value() && job_->phase == Phase::kSwitching;
  }
  // 0 if it is idle.
  [[nodiscard]] RoundNum round() const { return job_.has_value() ? job_->round : RoundNum(0); }
  void show(SnapshotStatus& status) const;

 private:
  enum class Phase : std::uint8_t { kFetching, kFetched, kSwitching };
  struct Job {
    RoundNum round;
    Phase phase = Phase::kFetching;
    StreamSections sections = {};
    std::optional<Payload> head = {};
    std::optional<Payload> fields = {};
    std::uint64_t bytes = 0;
    std::uint64_t pieces = 0;                // That the store has got.
    std::unique_ptr<FrozenState> sync = {};  // Null if the state has refused the fields.
  };

  [[nodiscard]] StateStore& store() const { return *state_.state_store(); }
  // Why the section makes the stream unusable; empty if it does not.
  [[nodiscard]] std::string take(Payload section, std::vector<Payload>& pieces);
  void refuse(const std::string& why);

  Shared& shared_;
  StateMachine& state_;
  const SnapshotSaver& saver_;
  std::optional<Job> job_;
  bool warned_of_refusal_ = false;

  SYNOD_RECORDED(job_, warned_of_refusal_);
};

}  // namespace synod::protocol
