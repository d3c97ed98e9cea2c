// The catalog of groups outside a node.
#pragma once

#include <memory>
#include <vector>

#include <absl/status/status.h>

#include <synod/detail/state_adapter.hpp>

#include "groups/catalog/catalog.hpp"
#include "protocol/members/salvage.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups {

class OfflineCatalog {
 public:
  // Loads the snapshot, and applies the committed entries behind it. Call it once, first.
  [[nodiscard]] absl::Status load(const protocol::Salvage::Memory& memory);

  [[nodiscard]] const Catalog& catalog() const { return *state_.state(); }
  // The machines that group 0 wants as its members.
  [[nodiscard]] Cluster machines() const;
  // The memory of a recovered group 0 after one more round, with these changes, and with the format
  // that they need. Requires: load() got a result of Salvage.
  [[nodiscard]] protocol::Salvage::Memory after(const CatalogChanges& changes);

 private:
  [[nodiscard]] bool apply(RoundNum round, const Entry& entry);

  StateAdapter<Catalog> state_{std::make_unique<Catalog>()};
  protocol::SnapshotHead head_;
  std::vector<RoundNum> voids_;
};

}  // namespace synod::groups
