// Decides when a leader whose work keeps failing lets another node try (ADR 107).
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <span>

#include <synod/replica_view.hpp>

namespace synod {

// The failures of one work in one term, since it last ran well.
class FailureStreak {
 public:
  using Clock = std::chrono::steady_clock;
  // A run that lasts this long has worked. A connection that a firewall drops fails sooner.
  static constexpr std::chrono::minutes kSoundRun{5};

  void add(Clock::time_point began_at, Clock::time_point now) {
    if (now - began_at >= kSoundRun) count_ = 0;
    if (count_++ == 0) first_at_ = now;
  }
  [[nodiscard]] std::uint64_t count() const { return count_; }
  // A short outage of what the work talks to must not move the lead.
  [[nodiscard]] bool is_lasting(Clock::time_point now) const {
    return count_ >= 3 && now - first_at_ >= std::chrono::seconds(5);
  }

 private:
  std::uint64_t count_ = 0;
  Clock::time_point first_at_;
};

// Keeps a work that fails at all nodes from sending the lead round and round. It outlasts the
// terms. The pause after a hand-over doubles, until the node has needed none for a long time.
class HandOverBrake {
 public:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] bool allows(Clock::time_point now) const { return now >= free_at_; }
  void note_hand_over(Clock::time_point now) {
    if (now >= free_at_ + kPauseMax) pause_ = {};
    pause_ = std::clamp<Clock::duration>(2 * pause_, std::chrono::minutes(1), kPauseMax);
    free_at_ = now + pause_;
  }

 private:
  static constexpr std::chrono::minutes kPauseMax{16};

  Clock::time_point free_at_;
  Clock::duration pause_{};
};

// The lead goes round by id, so that every member gets its try. `peers` are in the order of their
// ids. The result is 0 if none of them could lead.
[[nodiscard]] inline NodeId next_to_try_work(NodeId own, std::span<const PeerStatus> peers) {
  NodeId lowest;
  for (const PeerStatus& peer : peers) {
    if (!peer.could_lead) continue;
    if (peer.id > own) return peer.id;
    if (lowest == NodeId()) lowest = peer.id;
  }
  return lowest;
}

}  // namespace synod
