// File: read_detour.hpp
//
// Linearizable reads at a node that has a route to the leader, but reaches no quorum (ADR 40).
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include <synod/decoration.hpp>

namespace synod::delegation {

// Watches the reads of a node that does not lead. While they wait in vain for a quorum, it serves
// them by a *barrier*: a no-op that it makes after they began. Every round that was acknowledged
// before then is chosen already, so the barrier comes later in the log. One is under way at most.
class ReadDetour {
 public:
  // A read waits for a quorum for `patience`. A barrier is sent again after the same time.
  void set_patience(Duration patience) { patience_ = patience; }

  ReadVerdict on_read(DecorationContext& context, ReadRequest& request);
  void on_event(const Event& event);
  [[nodiscard]] Timestamp deadline() const { return waiting_.empty() ? Timestamp::max() : due_; }
  // Returns the barrier if the caller must now get it into the log. A leader is known then.
  [[nodiscard]] std::optional<AppendRequest> on_deadline(DecorationContext& context);
  void shut_down();

 private:
  using Ticket = std::uint64_t;  // Counts the reads in the order in which they began.
  struct Waiting {
    absl::AnyInvocable<void(absl::Status)> done;
    bool is_taken = false;  // The replica does not know it.
    Timestamp deadline;
  };
  struct Barrier {
    EntryId id;
    Ticket last;  // It serves the reads up to this one.
    Timestamp send_at = {};
    bool is_applied = false;
  };

  void on_answer(Ticket ticket, const absl::Status& status);
  void end_up_to(Ticket last, const absl::Status& status);
  void settle_barrier(const ReplicaView& view);
  void expire(Timestamp now);
  [[nodiscard]] bool is_needed() const;

  Duration patience_ = Duration::zero();
  Ticket last_ = 0;
  std::map<Ticket, Waiting> waiting_;
  // The start times of the reads that the replica still has, even if a barrier has served them. The
  // replica keeps asking for these, so its answer shows that the quorum is back.
  std::map<Ticket, Timestamp> asking_;
  bool is_cut_off_ = false;
  std::optional<Barrier> barrier_;
  Timestamp due_ = Timestamp::max();
};

}  // namespace synod::delegation
