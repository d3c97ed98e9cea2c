// One process of the benchmark of many groups.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <synod/cluster.hpp>

#include "cluster/process.hpp"

namespace synod::bench {

struct MachinePlan {
  NodeId id;
  std::vector<Member> machines;  // With the ids 1, 2 and 3.
  std::string directory;
  bool is_alone = false;  // It runs one ordinary node instead of a host. That counts as group 1.
};

// The orders that a machine obeys, besides kSample. It answers each when it is done. Groups have
// the ids from 1 on.
//
// kCreate    creates the groups up to `value`
// kOpen      opens the groups up to `value`, and makes a linearizable read in each new one
// kSurvey    finds out who leads each group, and which have not settled
// kRecover   appends to the groups that it leads, and to half of those that machine `value` led
// kBurst     appends to all groups that it leads, at once
// kLoad      keeps `value` appends outstanding in group 1
// kSpread    the same in the groups that it leads, one after the other
// kDrain     moves all copies away from machine `value`
//
// kCreateMovable is as kCreate, for groups on machines 1 and 2 that can move. No load reaches them.
void run_machine(Control& control, const MachinePlan& plan);

}  // namespace synod::bench
