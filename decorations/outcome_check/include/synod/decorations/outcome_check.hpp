// File: decorations/outcome_check.hpp
//
// Reports a round whose entry had different outcomes at different nodes (ADR 73).
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include <synod/decoration.hpp>

namespace synod {

namespace outcome_check {
struct Batch;
struct Report;
struct Sample;
}  // namespace outcome_check

// The nodes tell each other the hashes of their outcomes. A node that finds a difference warns, and
// shows it as ReplicaStatus::divergence until one of the two nodes has another state or restarts.
// It appends nothing, ejects no state, and is silent while no entry is applied.
//
// It needs only outcomes that can be serialised. The order of their bytes does not count, so they
// may come from unordered containers. It compares about the first thousand outcomes of every five
// seconds, and a falling share of the others, but none that a node applies more than a minute later
// than another, and none of kOutcomeBytesMax or more. A state that differs without showing it in an
// outcome needs Verification.
class OutcomeCheck final : public Decoration {
 public:
  // When outcomes are compared, and with which programs.
  struct Options {
    // A node sends its new hashes this long after the first of them. Must be positive.
    Duration interval = std::chrono::seconds(5);
    // Raise it in a release whose outcomes have other bytes. Programs are compared only if this and
    // the newest version of their states are equal.
    std::uint32_t outcome_version = 0;
  };

  // With the default options.
  OutcomeCheck();
  // All nodes should have the same `interval`.
  explicit OutcomeCheck(Options options);
  ~OutcomeCheck() override;

  // As they were given.
  [[nodiscard]] const Options& options() const { return options_; }
  // Requires: the node has not started.
  void set_options(Options options) { options_ = options; }

  [[nodiscard]] std::string_view name() const override { return "outcome_check"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  [[nodiscard]] bool wants_outcomes() const override { return true; }
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;

 private:
  struct Difference {
    RoundNum round;
    std::uint64_t state = 0;  // The other node's name for its state.
  };

  void send(DecorationContext& context, std::span<const NodeId> to, outcome_check::Report report);
  [[nodiscard]] const outcome_check::Sample* find(RoundNum round) const;
  void show(DecorationContext& context, bool warns) const;

  Options options_;
  std::vector<outcome_check::Batch> batches_;  // The oldest first; only the last may be unsent.
  std::uint64_t state_ = 0;  // A random name for this node's state; 0 until it is needed.
  std::map<NodeId, Difference> differences_;
};

}  // namespace synod
