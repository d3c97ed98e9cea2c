// File: decorations/outcome_check.hpp
//
// Stops a node whose entries have other outcomes than at the majority (ADR 73).
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include <synod/decoration.hpp>

namespace synod {

namespace outcome_check {
class Relations;
}  // namespace outcome_check

// The nodes tell each other a running hash of all outcomes, and of the rows that SQLite has
// written. A node that finds a difference warns, and shows it as ReplicaStatus::divergence until
// one of the two nodes has another state. Unless more than half of the acceptors agree with it, it
// ejects its state and fetches another. If that differs within an hour, it waits for an operator.
//
// It appends nothing, and is silent while no entry is applied. It compares an outcome's digest() if
// that has one, and otherwise its bytes, up to kOutcomeBytesMax. Their order does not count, so
// they may come from unordered containers. Weights are ignored. A state that differs without
// showing it in an outcome needs Verification.
class OutcomeCheck final : public Decoration {
 public:
  // When outcomes are compared, and with which programs.
  struct Options {
    // A node sends its hash this long after it has changed; a group's node, five times as late.
    // After a difference, it waits five intervals for a majority. Must be positive.
    Duration interval = std::chrono::seconds(1);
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
  [[nodiscard]] Timestamp deadline() const override { return report_at_; }
  void on_deadline(DecorationContext& context) override;

 private:
  void follow_state(DecorationContext& context);
  void report(DecorationContext& context, std::span<const NodeId> to, RoundNum since,
              bool wants_answer);
  void judge(DecorationContext& context);
  void eject(DecorationContext& context, Eject eject);
  void show(DecorationContext& context, bool warns) const;

  Options options_;
  std::uint64_t series_ = 0;  // Of the sums that `state_` names.
  std::uint64_t state_ = 0;   // A random name for this node's state; 0 until it is needed.
  std::unique_ptr<outcome_check::Relations> relations_;  // Of that state.
  RoundNum reported_round_;
  std::uint32_t reported_sum_ = 0;
  Timestamp report_at_ = Timestamp::max();
  Timestamp give_up_at_ = Timestamp::max();  // While no majority agrees.
  std::uint64_t ejected_ = 0;                // The name of the last state that it has ejected.
  std::uint64_t outvoted_ = 0;               // That of the last one which a majority was against.
  Timestamp repaired_at_;                    // From then on, a difference counts as a new one.
  bool keeps_differing_ = false;
};

}  // namespace synod
