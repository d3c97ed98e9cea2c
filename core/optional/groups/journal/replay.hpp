// A start: from the records of the underlying journal to the table of groups.
#pragma once

#include <cstdint>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/record.hpp>

#include "groups/journal/group_table.hpp"

namespace synod::groups::shared_format {

struct Replayed {
  JournalHeader header;
  std::uint64_t last_number = 0;
  std::uint64_t epoch_bytes = 0;  // The cost of the last epoch's items.
};

// Fills the empty `table`. FailedPrecondition: the records have another format.
[[nodiscard]] absl::StatusOr<Replayed> replay(std::vector<Record> records, GroupTable& table);

}  // namespace synod::groups::shared_format
