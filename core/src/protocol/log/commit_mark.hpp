// What a commit mark proves to a replay of one node's journal.
#pragma once

#include <synod/types.hpp>

namespace synod::protocol {

// Returns the record that holds the chosen entry of `round`, or null if the journal proves none.
// `committed` stands for the round's CommittedRecord, and `accepted` for its last AcceptedRecord
// before the commit mark of round `mark`. Either is null if the journal has no such record.
//
// An acceptance is only a vote, and the cluster may have chosen another entry. But a node that
// learns an entry which it has not accepted writes a CommittedRecord, and it does so before its
// mark passes that round (H18). So if the mark has passed a round that has no such record, the
// node's last acceptance there is the chosen entry.
//
// The argument needs all that the node has written about the round, and it does not cover a round
// that the node has skipped by installing a snapshot. So the caller must leave out the acceptances
// that precede a hole in the journal, and those that another node's snapshot has passed over.
template <class Held>
[[nodiscard]] const Held* chosen_entry(RoundNum round, RoundNum mark, const Held* committed,
                                       const Held* accepted) {
  if (committed != nullptr) return committed;
  return round <= mark ? accepted : nullptr;
}

}  // namespace synod::protocol
