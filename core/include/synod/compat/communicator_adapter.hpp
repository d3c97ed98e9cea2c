// File: communicator_adapter.hpp
//
// Lets a node use a communicator for release 0.1, which has no belong() and knows only the name of
// the cluster (ADR 56). Not for applications.
//
// Until a communicator sets Received::reached, give each cluster on a network a name of its own.
#pragma once

#include <memory>

#include <synod/communicator.hpp>
#include <synod/limits.hpp>

namespace synod::compat {

// If `inner` turns out to have no belong(), each message travels inside a note that names the
// cluster's identity. A sender counts as reached if it is among the listed members. Around a later
// communicator, it only unpacks such notes from other nodes, and warns if no sender is ever
// reached.
[[nodiscard]] std::unique_ptr<Communicator> adapted(std::unique_ptr<Communicator> inner,
                                                    const Limits& limits);

}  // namespace synod::compat
