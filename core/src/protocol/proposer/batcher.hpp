// What a leader proposes for the next rounds: bound entries, appends, or no-ops.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "protocol/log/learner.hpp"
#include "protocol/paxos/phase1.hpp"
#include "protocol/proposer/proposal.hpp"
#include "protocol/proposer/waiting.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// The entries of one Propose, from the time they are gathered until they are sent.
struct Batch {
  RoundNum first;
  EntryRun entries;
  ElectoratePtr electorate;
  std::uint32_t bound = 0;             // As Propose::bound.
  std::vector<NodeId> listeners = {};  // As Propose::listeners.
};

// Makes one batch at a time, and visits each round at most once. It keeps a batch, and all open
// proposals together, within the limits.
class Batcher {
 public:
  Batcher(Shared& shared, const Learner& learner, Waiting& waiting, RoundNum first)
      : shared_(shared), learner_(learner), waiting_(waiting), next_(first) {}

  // The lowest round that this leader has neither proposed nor passed over.
  [[nodiscard]] RoundNum next() const { return next_; }
  void pass_applied() { next_ = std::max(next_, learner_.applied().next()); }
  // Whether the next round must be settled even if no append waits.
  [[nodiscard]] bool is_expected(const paxos::Phase1& phase1) const;
  // Passes over the rounds that this node knows as settled. Returns the end of the open rounds that
  // follow, up to `window_end`, or nothing if the window has no room for another batch.
  [[nodiscard]] std::optional<RoundNum> find_open_rounds(RoundNum window_end);

  struct Bounds {
    RoundNum end;         // The batch takes only rounds below this one.
    RoundNum window_end;  // The last round that the leader may propose at present.
    std::size_t entries_max = 0;
    bool follows_open_rounds = false;
  };
  // Gives `batch` its entries, from the round next() on. It gets none if there is nothing to
  // propose.
  void fill(Batch& batch, const paxos::Phase1& phase1, const Bounds& bounds);

  // --- The last batch, until it is proposed.
  // Consecutive rounds of the batch that have the same provenance.
  struct Stretch {
    Provenance provenance;
    std::size_t rounds = 0;
  };
  [[nodiscard]] std::vector<Stretch>& stretches() { return stretches_; }
  // This node's own voter has refused entries. Their appends fail, and no-ops take their rounds.
  void replace_refused(Batch& batch, const std::vector<Rejection>& rejections);

  // The bytes of payload in all batches, as far as their rounds are still open.
  [[nodiscard]] std::uint64_t open_bytes() const { return open_bytes_; }
  void closed(const PlacedRun& run) {
    for (const Entry& entry : run.entries) open_bytes_ -= entry.payload.size();
  }
  // Gives back the memory that earlier batches needed.
  void trim() {
    gathered_.shrink_to_fit();
    stretches_.shrink_to_fit();
  }

 private:
  [[nodiscard]] bool has_room(const Bounds& bounds) const;
  [[nodiscard]] bool waits_for_open_rounds(const paxos::Phase1& phase1, const Bounds& bounds) const;
  [[nodiscard]] std::optional<Provenance> add_entries(const paxos::Phase1& phase1,
                                                      const Bounds& bounds);
  [[nodiscard]] AppendQueue::Iterator next_append();
  void add_appends(AppendQueue::Iterator run, const Bounds& bounds);
  [[nodiscard]] bool must_fill(const paxos::Phase1& phase1, RoundNum window_end) const;
  void note_gathered(std::size_t count, std::uint64_t payload);
  [[nodiscard]] Provenance& provenance_of_its_own(std::size_t place);

  Shared& shared_;
  const Learner& learner_;
  Waiting& waiting_;
  RoundNum next_;
  std::uint64_t open_bytes_ = 0;
  GatheredEntries gathered_;
  std::uint64_t gathered_bytes_ = 0;  // With kEntryOverhead for each entry.
  std::vector<Stretch> stretches_;

  SYNOD_RECORDED(next_, open_bytes_, gathered_, gathered_bytes_, stretches_);
};

}  // namespace synod::protocol
