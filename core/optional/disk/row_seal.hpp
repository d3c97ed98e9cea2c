// The checksum over Synod's rows in a database (docs/formats/database.md).
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include <synod/head_row.hpp>

namespace synod::disk {

// Whether the rows differ from those that a node has sealed. Rows without a seal pass, and so do
// those that a release without seals has changed since. Requires: they are as Database::open()
// returns them.
[[nodiscard]] bool has_broken_seal(std::span<const HeadRow> rows);

// Knows the fingerprint of each committed row, so that a commit costs only the rows that it
// changes.
class RowSeal {
 public:
  explicit RowSeal(std::span<const HeadRow> committed = {});

  // What the seal holds.
  struct Content {
    std::uint64_t name = 0;
    std::uint64_t round = 0;
    std::uint64_t sum = 0;
  };
  struct Change {
    std::vector<HeadRow> rows;  // To commit. The last one is the seal, unless nothing changes.
    std::vector<std::uint64_t> prints;  // Of the other rows.
    Content content;
  };
  // Requires: no key occurs twice.
  [[nodiscard]] Change prepare(std::span<const HeadRow> rows) const;
  // Call it when the rows of the last prepare() are committed.
  void commit(const Change& change);

 private:
  std::map<std::uint64_t, std::uint64_t> prints_;  // By key.
  Content content_;
};

}  // namespace synod::disk
