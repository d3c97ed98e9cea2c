// File: ignored_options.hpp
//
// Options of release 0.1 that have no meaning any more. Not for applications.
#pragma once

#include <chrono>
#include <initializer_list>
#include <utility>
#include <vector>

#include <synod/types.hpp>

namespace synod::compat {

// Warns if it is set. The member itself cannot be deprecated: with -O2 and -Wall, g++ 12 would then
// warn at each constant aggregate that contains it.
struct IgnoredDuration : Duration {
  constexpr IgnoredDuration() : Duration(0) {}
  template <class Count, class Period>
  SYNOD_OLD("this option is ignored: use the time-outs of NodeOptions::tuning")
  constexpr IgnoredDuration(std::chrono::duration<Count, Period> time)  // NOLINT: converts.
      : Duration(time) {}
};

// The same for a list of nodes.
struct IgnoredPeers : std::vector<NodeId> {
  IgnoredPeers() = default;
  SYNOD_OLD("this option is ignored: use NodeOptions::peers")
  IgnoredPeers(std::vector<NodeId> nodes) : vector(std::move(nodes)) {}  // NOLINT: converts.
  SYNOD_OLD("this option is ignored: use NodeOptions::peers")
  IgnoredPeers(std::initializer_list<NodeId> nodes) : vector(nodes) {}
};

}  // namespace synod::compat
