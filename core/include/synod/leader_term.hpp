// File: leader_term.hpp
//
// The fencing token of the work at the leader (synod/leader_work.hpp).
#pragma once

#include <cstdint>
#include <exception>
#include <functional>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <asio/cancellation_signal.hpp>

#include <synod/types.hpp>

namespace synod {

class NodeCore;  // synod/detail/node_core.hpp

// The time in which one node leads with one number (Leader::coord). A leader that renews its number
// begins a new term, because another node may have led in between.
struct LeaderTerm {
  // The round of a no-op that the leader has committed in this term. No two terms of a cluster have
  // the same token, and a later term has a higher one, also after restarts and changes of members.
  // A token does not prove that its term still lasts. So the resource that the work changes must
  // remember the highest token that it has seen, and refuse lower ones. apply() can do the same.
  std::uint64_t token = 0;
  // A recovery or a restore makes a cluster with another identity, and with higher tokens.
  ClusterId cluster;

  SYNOD_PRINTED(token, cluster);
};

// The part of work_at_leader() that needs neither the state nor coroutines. Not for applications.
namespace leader_work_detail {

// What one run of a work needs.
struct WorkLaunch {
  LeaderTerm term;               // In which it runs.
  asio::cancellation_slot slot;  // It signals the end of the term.
  // Call it once, on the node's strand. The slot and the launcher live as long as this function.
  std::function<void(const std::exception_ptr& thrown, const absl::Status& returned)> done;
};
// Begins a run, on the node's strand.
using Launcher = absl::AnyInvocable<void(WorkLaunch)>;

// Adds a work before the start.
void add(NodeCore& core, Launcher launch);

}  // namespace leader_work_detail
}  // namespace synod
