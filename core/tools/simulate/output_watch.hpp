// Takes a digest of all that the replicas of a simulation put out. If two builds give a seed the
// same digest, a change between them has altered no behaviour that the seed reaches.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include <synod/replica.hpp>

#include "protocol/recording/recorder_wrapper.hpp"

namespace synod::protocol {

// Watches every replica that this thread constructs while the watch exists, and must outlive them.
// The digest covers their messages, records, events, applied rounds and deadlines, in their order.
// Of a payload, it covers the length and the first bytes.
class OutputWatch final : private RecorderWrapper {
 public:
  using Print = std::function<void(std::string_view line)>;

  // If `print` is set, it gets one line for each output, which ends with that output's digest.
  explicit OutputWatch(Print print = nullptr);
  ~OutputWatch();
  OutputWatch(const OutputWatch&) = delete;
  OutputWatch& operator=(const OutputWatch&) = delete;

  [[nodiscard]] std::uint64_t digest() const { return digest_; }

  // Adds the output that `node` has given at `now`, after which it wants a turn at `deadline`.
  void add(NodeId node, Timestamp now, Timestamp deadline, Output& output,
           std::vector<AppliedRun>& applied);

 private:
  [[nodiscard]] std::unique_ptr<Recorder> wrap(std::unique_ptr<Recorder> inner, NodeId node,
                                               StateMachine& state, Voter& voter) override;

  Print print_;
  RecorderWrapper* outer_;
  std::uint64_t digest_ = 0;
};

}  // namespace synod::protocol
