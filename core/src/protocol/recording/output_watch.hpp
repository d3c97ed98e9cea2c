// Takes a digest of all that the replicas of a simulation put out. If two builds give a seed the
// same digest, a change between them has altered no behaviour that the seed reaches.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include <synod/replica.hpp>

namespace synod::protocol {

class Recorder;

// Watches every replica that this thread constructs while the watch exists, and must outlive them.
// The digest covers their messages, records, events, applied rounds and deadlines, in their order.
// Of a payload, it covers the length and the first bytes.
class OutputWatch {
 public:
  using Print = std::function<void(std::string_view line)>;

  // If `print` is set, it gets one line for each output, which ends with that output's digest.
  explicit OutputWatch(Print print = nullptr);
  ~OutputWatch();
  OutputWatch(const OutputWatch&) = delete;
  OutputWatch& operator=(const OutputWatch&) = delete;

  [[nodiscard]] std::uint64_t digest() const { return digest_; }

  // The recorder through which a new replica must work, or null. It keeps a recording if the
  // options ask for one, and shows each output to this thread's watch if there is one.
  [[nodiscard]] static std::unique_ptr<Recorder> recorder_for(const ReplicaOptions& options,
                                                              StateMachine& state, Voter& voter);

  // Adds the output that `node` has given at `now`, after which it wants a turn at `deadline`.
  void add(NodeId node, Timestamp now, Timestamp deadline, Output& output,
           std::vector<AppliedRun>& applied);

 private:
  Print print_;
  OutputWatch* outer_;
  std::uint64_t digest_ = 0;
};

}  // namespace synod::protocol
