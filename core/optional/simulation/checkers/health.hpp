// Which nodes no fault hinders now, and whether they suffice for progress.
#pragma once

#include <cstdint>

#include "simulation/workload.hpp"

namespace synod::simulation {

// Whether the cluster owes its clients progress because of these nodes, whatever the others do.
// Each of them runs, votes, has a state and suffers no fault. The links between them are sound, and
// they form all quorums.
[[nodiscard]] bool is_healthy_majority(NodeSet some, const World& world,
                                       const Workload::Nodes& nodes);

// A healthy majority within `among`, as large as a greedy search finds; empty if it finds none.
[[nodiscard]] NodeSet find_healthy_majority(NodeSet among, const World& world,
                                            const Workload::Nodes& nodes);

// The rounds that the nodes in `some` have heard of and not applied, plus those not even chosen.
[[nodiscard]] std::uint64_t rounds_behind(NodeSet some, const World& world,
                                          const Workload::Nodes& nodes);

// Whether a node lacks a state although another one that runs is as far.
[[nodiscard]] bool leaves_a_state_unused(const Workload::Nodes& nodes);

}  // namespace synod::simulation
