// The metrics of a host, besides those of group 0. Their number does not grow with the groups.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "groups/admin/census.hpp"

namespace synod::groups {

// The counts of a group begin anew with each node, and leave with the group. So it adds up how they
// grow from one census to the next, and its counters never fall.
class CensusMetrics {
 public:
  // Appends that succeeded, failed or have an unknown fate; reads; changes of the leader.
  using Counts = std::array<std::uint64_t, 5>;

  // In Prometheus' text format. Call it once for each census, in their order.
  [[nodiscard]] std::string text_of(const Census& census);

 private:
  void count(const std::vector<GroupStatus>& groups);

  std::vector<std::pair<GroupId, Counts>> last_;  // By ascending id.
  Counts totals_ = {};
};

}  // namespace synod::groups
