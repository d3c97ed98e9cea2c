// Lets the members take their long snapshots one after the other (ADR 112).
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/detail/lifetime.hpp>
#include <synod/runtime.hpp>
#include <synod/state_machine.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/snapshot_pause.hpp"
#include "node/storage/storage_driver.hpp"
#include "node/storage/storage_work.hpp"

namespace synod {

// While the next snapshot would stop the thread for long, the replica's gate is closed. If a
// snapshot waits there, the node asks the other members until all consent to one question. A leader
// then hands over, and asks again. At last the node sends its clients away, and opens the gate.
//
// Nobody gives a turn back: a node that saves consents to nothing until it has caught up again. Two
// nodes cannot both go on, because a node that consents discards the consents that it has. Every
// wait has a time limit, and safety depends on none of this.
class SnapshotRota {
 public:
  static constexpr std::string_view kNoteName = "synod/rota";

  SnapshotRota(const RunnerShared& shared, StorageDriver& driver, Runtime& runtime,
               const StateMachine& state, StorageWork& storage, std::vector<Outgoing>& leaving);

  // `observer` runs between two turns, just before a long pause in which the others can go on.
  void before_pause(absl::AnyInvocable<void()> observer) { before_pause_ = std::move(observer); }

  // Call these two around each Replica::take_output().
  void set_gate();
  void on(protocol::SnapshotAtGate snapshot);

  void on_note(NodeId from, std::span<const std::byte> bytes);
  void on(const TransferEnded& ended);
  void on_installed() { pause_.forget(); }

  [[nodiscard]] Timestamp deadline() const {
    return stage_ == Stage::kAsks ? ask_at_ : Timestamp::max();
  }
  void run_timers();

 private:
  enum class Stage : std::uint8_t { kIdle, kAsks, kHandsOver, kLeaves, kGoes };
  struct Slip;

  [[nodiscard]] Duration expected_pause() const { return pause_.expected(storage_.sizes()); }
  void begin();
  void ask(const std::vector<PeerStatus>& peers);
  void answer(NodeId from, const Slip& question);
  void void_question();
  void send(std::vector<NodeId> to, const Slip& slip);
  [[nodiscard]] bool must_wait(const std::vector<PeerStatus>& peers) const;
  [[nodiscard]] NodeId successor_among(const std::vector<PeerStatus>& peers) const;
  void go_on(const std::vector<PeerStatus>& peers);

  const RunnerShared& shared_;
  StorageDriver& driver_;
  Runtime& runtime_;
  StorageWork& storage_;
  std::vector<Outgoing>& leaving_;
  absl::AnyInvocable<void()> before_pause_;
  Lifetime lifetime_;

  SnapshotPause pause_;
  RoundNum count_keys_at_;
  bool is_closed_ = false;  // The gate, as the replica knows it.
  Stage stage_ = Stage::kIdle;
  Timestamp since_;  // The snapshot has waited since then.
  Timestamp ask_at_;
  Duration ask_interval_ = Duration::zero();
  std::uint64_t question_ = 0;  // Only consents to the question with this number count.
  RoundNum applied_at_question_;
  std::map<NodeId, RoundNum> consents_;   // Each with the round of that member's last snapshot.
  std::map<NodeId, Timestamp> asked_at_;  // When each member has last asked this node.
  NodeId successor_;
  bool may_hand_over_ = false;
};

}  // namespace synod
