// What a group's storage holds beside its snapshot.
#pragma once

#include <optional>
#include <vector>

#include <synod/groups/group_id.hpp>
#include <synod/record.hpp>

namespace synod::groups {

class GroupStorages;

struct StoredRecords {
  std::vector<Record> records = {};
  RoundNum snapshot = {};  // They follow a snapshot of this round.
  bool has_holes = false;  // Damage has taken some records between them.
};

// The durable ones, also while the group's node runs. Empty if there are none, or if `storages` are
// not those of shared_journal().
[[nodiscard]] std::optional<StoredRecords> records_in(const GroupStorages& storages, GroupId group);

}  // namespace synod::groups
