// How many changes to the catalog go into one entry of group 0.
#pragma once

#include <cstddef>
#include <span>

#include <synod/fields.hpp>
#include <synod/limits.hpp>

#include "groups/catalog/changes.hpp"

namespace synod::groups {

// The first of `changes`, as many as fit into an entry, but at least one. A machine repeats an
// append that has failed, so an entry that is too large would hold up all later changes for ever.
[[nodiscard]] inline CatalogChanges first_batch_of(std::span<const CatalogChange> changes,
                                                   const Limits& limits) {
  constexpr std::size_t kEnvelopeBytes = 32;  // For the number of changes, and the entry's length.
  CatalogChanges batch;
  Measure bytes;
  for (const CatalogChange& change : changes) {
    FieldWriter(bytes).put(change);
    const bool fits = bytes.size() + kEnvelopeBytes <= limits.entry_bytes_max;
    if (!fits && !batch.empty()) break;
    batch.push_back(change);
  }
  return batch;
}

}  // namespace synod::groups
