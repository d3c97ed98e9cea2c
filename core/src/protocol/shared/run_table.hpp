// The entries that an acceptor or a learner holds, by round.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>

#include <synod/entry.hpp>

#include "protocol/shared/round_ring.hpp"

namespace synod::protocol {

struct HeldRun : PlacedRun {
  std::uint64_t sequence = 0;  // Of the output with the record of these entries.
};

// The rounds [from, to) of `run`, for a table. A slice would keep the other entries in memory,
// where no limit counts them. So would a payload, which shares the buffer of its frame.
[[nodiscard]] inline PlacedRun part_to_keep(const PlacedRun& run, RoundNum from, RoundNum to) {
  PlacedRun part = run.part(from, to);
  if (part.entries.size() == run.entries.size()) return part;
  std::vector entries(part.entries.begin(), part.entries.end());
  for (Entry& entry : entries) entry.payload = Payload::copy_of(entry.payload.bytes());
  part.entries = std::move(entries);
  return part;
}

// Each round points to the run that brought its entry, so the table never copies an entry. A later
// run can replace some rounds of an earlier one. The table frees a run with its last round.
class RunTable {
 public:
  // As in RoundRing.
  [[nodiscard]] RoundNum first() const { return rounds_.first(); }
  [[nodiscard]] RoundNum end() const { return rounds_.end(); }
  [[nodiscard]] std::size_t count() const { return rounds_.count(); }
  void drop_below(RoundNum first) { rounds_.drop_below(first); }
  void drop_from(RoundNum end) { rounds_.drop_from(end); }
  void trim() { rounds_.trim(); }

  // The run with the entry of `round`, or null. Its other rounds may have been replaced or dropped.
  [[nodiscard]] const HeldRun* find(RoundNum round) const {
    const Share* const share = rounds_.find(round);
    return share == nullptr ? nullptr : share->get();
  }

  // Requires: the run has no round below first().
  void put(PlacedRun run, std::uint64_t sequence) {
    if (!run.entries.empty()) share(*new Counted{{std::move(run), sequence}});
  }
  // The same for all rounds of a run that find() has returned, of this table or another one.
  void share(const HeldRun& run) {
    auto* const counted = static_cast<Counted*>(const_cast<HeldRun*>(&run));
    counted->rounds += run.entries.size();
    for (RoundNum at = run.first, to = run.end(); at < to; at = at.next()) {
      rounds_.put(at, Share(counted));
    }
  }

  // Calls `visit(PlacedRun)` for the rounds from `from` on, in order, and gives them `sequence`.
  template <class Visit>
  void renew(RoundNum from, std::uint64_t sequence, Visit visit) {
    for (RoundNum to = from; from < end(); from = to) {
      const HeldRun* const held = find(from);
      while (to < end() && find(to) == held) to = to.next();
      if (held == nullptr) continue;
      const PlacedRun part = held->part(from, to);
      put(part, sequence);
      visit(part);
    }
  }

  // As SYNOD_RECORDED. Adjacent rounds share their run on the tape too.
  template <class Tape>
  void record_on(Tape& tape) {
    Counted* run = nullptr;
    rounds_.record_on(tape, [&](auto& cell) {
      if (!tape.flag(cell.has_value())) return;
      if (tape.flag(cell.has_value() && cell->get() != run)) {
        run = tape.reads() ? new Counted() : cell->get();
        tape(static_cast<PlacedRun&>(*run), run->sequence);
      }
      if (!tape.reads() || run == nullptr) return;
      ++run->rounds;
      cell.emplace(run);
    });
  }

 private:
  // A shared_ptr would cost two atomic operations for each round.
  struct Counted : HeldRun {
    std::uint64_t rounds = 0;
  };
  struct Release {
    void operator()(Counted* run) const {
      if (--run->rounds == 0) delete run;
    }
  };
  using Share = std::unique_ptr<Counted, Release>;

  RoundRing<Share> rounds_;
};

}  // namespace synod::protocol
