// The parts of the program, and what they share. Each part takes the arguments behind its name, and
// works in the current directory.
#pragma once

#include <chrono>
#include <cstdlib>
#include <iostream>
#include <string>
#include <utility>
#include <vector>

#include <absl/status/statusor.h>
#include <synod/node_options.hpp>

namespace released {

using Words = std::vector<std::string>;

int serve_tally(bool is_on_disk, const Words& flags);
int serve_tally_groups(const Words& flags);
int run_tally_client(const Words& words);
int run_words(const Words& words);
int run_steps(const Words& words);
int run_key_value(const Words& words);

// Ends the program with status 1 unless the call has succeeded.
inline void must(const absl::Status& status) {
  if (status.ok()) return;
  std::cerr << status << '\n';
  std::_Exit(1);
}
template <class T>
T must(absl::StatusOr<T> result) {
  must(result.status());
  return *std::move(result);
}

// For the only node of a stored cluster. It founds nothing if the directory is empty.
inline synod::NodeOptions only_node(const std::string& cluster, const std::string& address) {
  synod::NodeOptions options{.id = synod::NodeId(1),
                             .cluster = cluster,
                             .members = {{.id = synod::NodeId(1), .address = address}}};
  options.tuning.append_timeout = std::chrono::minutes(1);
  return options;
}

}  // namespace released
