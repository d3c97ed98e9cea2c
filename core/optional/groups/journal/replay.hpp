// A start: from the records of the underlying journal to the table of groups.
#pragma once

#include <cstdint>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/record.hpp>

#include "groups/journal/group_table.hpp"
#include "groups/journal/listing.hpp"

namespace synod::groups::shared_format {

struct Replayed {
  JournalHeader header;
  std::uint64_t last_number = 0;
  std::uint64_t epoch_bytes = 0;  // The cost of the last epoch's items.
};

// Fills the empty `table`. FailedPrecondition: the records have another format.
//
// With a `listing`, any of the first `listed_records` may be missing, and the listing says what
// they amounted to. The table then has a lost item for each live write that is missing.
[[nodiscard]] absl::StatusOr<Replayed> replay(std::vector<Record> records, GroupTable& table,
                                              const Listing* listing = nullptr,
                                              std::size_t listed_records = 0);

}  // namespace synod::groups::shared_format
