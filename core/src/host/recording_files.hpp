// Writes a node's recordings into files.
#pragma once

#include <future>
#include <string>
#include <vector>

#include <synod/node_options.hpp>

namespace synod {

// Writes on threads of its own, so a slow disk does not stall the node. The destructor waits for
// them. Called on the node's strand.
class RecordingFiles {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<std::string>)>;
  static constexpr std::size_t kKept = 10;  // Of this node, in its directory.

  RecordingFiles(const NodeOptions& options, AsioRuntime& runtime)
      : options_(options), runtime_(runtime) {}

  // `parts` come from Replica::recording(). `done` gets the file's path, on the strand.
  void save(std::vector<Payload> parts, Done done);
  void wait() { writes_.clear(); }

 private:
  const NodeOptions& options_;
  AsioRuntime& runtime_;
  std::vector<std::future<void>> writes_;
};

}  // namespace synod
