// Makes the first memory of a new cluster from the journals of a cluster of Synod 0.1 (ADR 55).
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <absl/status/statusor.h>

#include "old_data/attendance.hpp"
#include "old_data/old_journal.hpp"
#include "protocol/members/salvage.hpp"

namespace synod::migrate {

// After an error, the object is of no use. DataLoss: the journals contradict each other, or lack a
// snapshot. FailedPrecondition: they must not be migrated together.
class Migration {
 public:
  enum class Place : std::uint8_t { kInPlace, kSetAside };

  // The node of the first journal begins the new cluster. Requires: the journal has an owner.
  [[nodiscard]] absl::StatusOr<protocol::Salvage::Holding> add(OldJournal journal, Place place);

  struct Result {
    journal_format::Owner first;
    protocol::Salvage::Result salvaged;  // With today's entries.
    GenesisMap genesis;
    Attendance::Result attendance;
    std::vector<RoundRange> lost;  // Known to be committed, but no journal has the entries.
    std::uint64_t source = 0;      // Equal for runs that find the same log, for the same nodes.
  };
  // `incarnation` must be random. For `members`, see Attendance. Requires: a journal was added.
  [[nodiscard]] absl::StatusOr<Result> finish(Incarnation incarnation,
                                              const std::optional<Cluster>& members);

 private:
  [[nodiscard]] absl::StatusOr<protocol::Salvage::Holding> merge(OldJournal journal);
  [[nodiscard]] absl::Status translate(Result& result);

  journal_format::Owner first_;
  std::optional<protocol::Salvage> salvage_;
  std::set<std::pair<NodeId, Incarnation>> seen_;
  Attendance attendance_;
  OldGenesis genesis_;
  OldSnapshot newest_;  // Without its state.
  RoundNum marked_;     // The highest commit mark.
};

}  // namespace synod::migrate
