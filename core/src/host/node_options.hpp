// Validates a node's options and converts them for the runner.
#pragma once

#include <string>

#include <synod/node_options.hpp>

#include "node/runner.hpp"

namespace synod {

// Why these options do not fit this communicator or this state; empty if they do.
[[nodiscard]] std::string refusal_of(const NodeOptions& options, const Communicator& communicator,
                                     const StateMachine& state);

[[nodiscard]] RunnerOptions runner_options_of(const NodeOptions& options,
                                              const Communicator& communicator);
// Sets all that follows from `rests`, `is_one_of_many` and `is_catalog`. The protocol and the
// runner never read the last two.
void derive_options(ReplicaOptions& replica);
// Whether the node's database works on the threads of the process instead of its own.
[[nodiscard]] bool shares_threads(const NodeOptions& options);

// Writes to NodeOptions::log, or to the log of the process.
void log_for(const NodeOptions& options, LogRecord record);

// Why the options for regular backups are wrong; empty if they are not.
[[nodiscard]] std::string refusal_of_backups(const NodeOptions& options);
// Zero without a NodeOptions::backup_directory.
[[nodiscard]] Duration backup_interval_of(const NodeOptions& options);

}  // namespace synod
