// The entries that an acceptor or a learner holds, by round.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include <synod/entry.hpp>

#include "base/fifo.hpp"
#include "base/thread_blocks.hpp"

namespace synod::protocol {

struct HeldRun : PlacedRun {
  std::uint64_t sequence = 0;  // Of the output with the record of these entries.
};

// The entries of the rounds [from, to). Requires: they are rounds of `run`.
[[nodiscard]] inline std::span<const Entry> entries_in(const PlacedRun& run, RoundNum from,
                                                       RoundNum to) {
  return {run.entries.begin() + from.above(run.first), to.above(from)};
}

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

// Has one slot for each run, and never copies an entry. A later run can replace some rounds of an
// earlier one. The table frees a run with its last round. Lookups are quickest near both ends.
// Invariant: the slots are ordered, disjoint and not empty, and lie in [first(), end()).
class RunTable {
 public:
  // The rounds from a given one up to `end` all have their entries in `run`, or all have none.
  struct Stretch {
    const HeldRun* run = nullptr;
    RoundNum end;
  };

  // The lowest round that the table may hold.
  [[nodiscard]] RoundNum first() const { return first_; }
  // One past the highest round that the table has held since it was last empty.
  [[nodiscard]] RoundNum end() const { return end_; }
  [[nodiscard]] std::size_t count() const { return count_; }

  // The longest stretch that begins at `round`. The last gap ends at RoundNum::max().
  [[nodiscard]] Stretch from(RoundNum round) const {
    if (slots_.empty() || round >= slots_.back().end) return {nullptr, RoundNum::max()};
    const Slot& slot = round >= slots_.back().first ? slots_.back() : slots_[place_of(round)];
    return round >= slot.first ? Stretch{slot.run.get(), slot.end} : Stretch{nullptr, slot.first};
  }
  // The run with the entry of `round`, or null. Its other rounds may have been replaced or dropped.
  [[nodiscard]] const HeldRun* find(RoundNum round) const { return from(round).run; }
  // Calls `visit(round, entry)` for the entries from `round` on, in order.
  template <class Visit>
  void visit_from(RoundNum round, Visit visit) const {
    for (const Slot& slot : std::span(slots_.begin() + place_of(round), slots_.end())) {
      for (RoundNum at = std::max(round, slot.first); at < slot.end; at = at.next()) {
        visit(at, slot.run->at(at));
      }
    }
  }

  // Requires: the run has no round below first().
  void put(PlacedRun run, std::uint64_t sequence) {
    if (!run.entries.empty()) share(*new Counted{{std::move(run), sequence}});
  }
  // The same for all rounds of a run that find() has returned, of this table or another one.
  void share(const HeldRun& run);

  // Drops everything below `first`, which becomes the lowest round that the table may hold.
  void drop_below(RoundNum first) {
    if (first > first_) raise_first(first);
  }
  // Drops everything from `end` on.
  void drop_from(RoundNum end);
  // Gives back the memory that earlier runs needed.
  void trim() { slots_.trim(4); }

  // Calls `visit(PlacedRun)` for the rounds from `from` on, in order, and gives them `sequence`.
  template <class Visit>
  void renew(RoundNum from, std::uint64_t sequence, Visit visit) {
    for (std::size_t place = split_at(from); place < slots_.size(); ++place) {
      Slot& slot = slots_.begin()[place];
      const PlacedRun part = slot.run->part(slot.first, slot.end);
      slot.run = share_of(*new Counted{{part, sequence}});
      visit(part);
    }
  }

  // As SYNOD_RECORDED.
  template <class Tape>
  void record_on(Tape& tape) {
    tape(first_, end_, count_);
    const std::uint64_t size = tape.number(slots_.size());
    if (tape.reads()) slots_ = {};
    for (std::size_t place = 0; place < size; ++place) {
      if (tape.reads()) slots_.push_back({{}, {}, share_of(*new Counted())});
      Slot& slot = slots_.begin()[place];
      tape(slot.first, slot.end, static_cast<PlacedRun&>(*slot.run), slot.run->sequence);
    }
  }

 private:
  // A shared_ptr would need atomic operations, and could not be made from what find() returns.
  struct Counted final : HeldRun {
    static void* operator new(std::size_t bytes) { return take_block(bytes); }
    static void operator delete(void* run) { give_block(run, sizeof(Counted)); }

    std::uint64_t shares = 0;
  };
  struct Release {
    void operator()(Counted* run) const {
      if (--run->shares == 0) delete run;
    }
  };
  using Share = std::unique_ptr<Counted, Release>;

  // The rounds [first, end) of a run.
  struct Slot {
    RoundNum first;
    RoundNum end;
    Share run;
  };

  [[nodiscard]] static Share share_of(const HeldRun& run) {
    auto* const counted = static_cast<Counted*>(const_cast<HeldRun*>(&run));
    ++counted->shares;
    return Share(counted);
  }
  // The number of slots that end at or below `round`.
  [[nodiscard]] std::size_t place_of(RoundNum round) const;
  // The same, after it has split a slot that has `round` and the one before.
  std::size_t split_at(RoundNum round);
  // Takes the rounds of the slots [from, to) out of the count.
  void discount(std::size_t from, std::size_t to);
  void raise_first(RoundNum first);

  RoundNum first_ = RoundNum(1);
  RoundNum end_ = RoundNum(1);
  std::size_t count_ = 0;
  Fifo<Slot> slots_;
};

}  // namespace synod::protocol
