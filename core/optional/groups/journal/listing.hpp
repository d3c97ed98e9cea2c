// What the inventory says about the groups, and its bytes.
// docs/formats/shared-journal.md shows them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>

#include <absl/functional/function_ref.h>

#include "groups/journal/group_table.hpp"
#include "journal/scrub/file_checks.hpp"

namespace synod::groups::shared_format {

// The moment that a block of the inventory describes: the end of one batch.
struct Moment {
  Incarnation journal;
  journal_format::ChainLink link;
  JournalHeader header;
  std::uint64_t last_number = 0;
};

// The live items of one group, without their bodies.
struct ListedGroup {
  ItemLabel creation;
  ItemLabel first_write;  // Without its number. The index is 0 if there is none.
  std::uint64_t last_index = 0;
  std::uint64_t last_write_number = 0;
  RoundNum small_snapshot;  // 0 if there is none.
  GroupFacts facts;
};

struct Listing {
  Moment moment;
  std::map<std::uint64_t, ListedGroup> groups;

  // Null unless the item is of a listed group, or of a later one with the same id.
  [[nodiscard]] const ListedGroup* group_of(const ItemLabel& item) const;
};

// The body of a block is a moment, and then the groups that have changed since the block before.
void put_moment(const Moment& moment, ByteWriter& out);
// `group` is null if it was removed.
void put_group(std::uint64_t id, const StoredGroup* group, ByteWriter& out);
// `checksum` is that of the block before, 0 at first, and becomes that of this one.
[[nodiscard]] Bytes block_of(std::span<const std::byte> body, std::uint32_t& checksum);

// The groups at the last moment that `is_known`, among the sound blocks with which the file begins.
[[nodiscard]] std::optional<Listing> read_listing(std::span<const std::byte> file,
                                                  absl::FunctionRef<bool(const Moment&)> is_known);

}  // namespace synod::groups::shared_format
