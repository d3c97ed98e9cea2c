// File: decorations/verification.hpp
//
// Finds a node whose state differs from the others', and replaces that state (ADR 36).
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <synod/decoration.hpp>

namespace synod {

namespace verification {
class Comparison;
struct Report;
}  // namespace verification

// The leader appends markers, and the nodes tell each other the digests that their states had
// there. A node judges only itself: it ejects its state if more than half of the acceptors agree on
// another digest for the same round, and if no snapshot has replaced the state since. It then
// fetches only from those. It also ejects its state if digests differ and no majority agrees with
// it, but then fetches only from acceptors that were silent, and otherwise waits for an operator.
//
// Weights are ignored. Without digest(), a node appends markers only on request. If it has no
// digest at a marker, it warns once and counts as silent. A leader without this decoration appends
// no markers. A node that lags by more than eight markers gets no verdict. A state that was loaded
// from a snapshot does not count against another at first, because it may be a copy of a wrong one.
class Verification final : public Decoration {
 public:
  struct Options {
    // A marker follows this long after the first entry that reached the state since the last
    // marker, but not before a hundred times as long as that one took. 0: never.
    Duration interval = std::chrono::minutes(1);
    // A marker also follows after this many such entries. 0: never.
    std::uint64_t entries = 0;
    // Raise it in a release that changes digest(). Different versions are not compared.
    std::uint32_t digest_version = 0;
    // A node fetches so many states without an agreement in between, and then waits for an
    // operator. 0: it never ejects, and only warns.
    std::uint32_t ejections_max = 2;
    // The pause before a note or a marker is repeated. Must be positive.
    Duration repeat_after = std::chrono::milliseconds(250);
  };

  enum class Verdict : std::uint8_t {
    kAgreed,     // More than half of the acceptors have this node's digest.
    kOdd,        // More than half of them agree on another one, independently.
    kUndecided,  // There is no such majority, or this node has no digest.
  };
  struct Result {
    RoundNum round;  // Of the marker.
    Verdict verdict = Verdict::kUndecided;
    std::size_t acceptors = 0;
    std::size_t agreed = 0;         // Acceptors with this node's digest, perhaps itself included.
    std::vector<NodeId> differing;  // Acceptors with another one.
    SYNOD_PRINTED(round, verdict, acceptors, agreed, differing);
  };

  Verification();
  explicit Verification(Options options);
  ~Verification() override;
  // The one in the recommended set. It gives way to another that the program adds.
  [[nodiscard]] static std::unique_ptr<Verification> recommended();

  // Call these three only on the node's executor.
  // A running node keeps its digest_version. See Node::follow_setting().
  void set_options(Options options);
  [[nodiscard]] const Options& options() const { return options_; }
  // Asks the leader for a marker, until this node applies one.
  void verify_now();
  // The newest marker result; later answers update it. Empty until this process has one.
  [[nodiscard]] const std::optional<Result>& last_result() const { return last_result_; }

  [[nodiscard]] std::string_view name() const override { return "verification"; }
  [[nodiscard]] bool gives_way() const override { return gives_way_; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_start(DecorationContext& context) override { context_ = &context; }
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;
  [[nodiscard]] std::vector<std::string_view> commands() const override { return {"verify"}; }
  void on_command(Command command) override;
  void on_shut_down(DecorationContext& context) override;

 private:
  using Comparison = verification::Comparison;
  // Waits for the result of a marker in a later round than `after`.
  struct Asker {
    RoundNum after;
    Timestamp give_up_at;
    Command command;
  };

  void answer_askers();
  void on_applied(const Applied& applied);
  void on_marker(const Applied& applied);
  void on_report(NodeId from, const verification::Report& report);
  void report(const Comparison& comparison, std::span<const NodeId> to, bool wants_answer);

  [[nodiscard]] bool can_compare() const;
  [[nodiscard]] Timestamp marker_deadline() const;
  void ask_for_marker();

  void judge();
  void conclude(const Comparison& comparison);
  void eject(Eject eject);
  void warn_of(const Comparison& comparison, const std::string& consequence);
  [[nodiscard]] bool is_overdue(const Comparison& comparison) const;

  Options options_;
  bool gives_way_ = false;
  DecorationContext* context_ = nullptr;  // While the node runs.
  RoundNum applied_;                      // According to the events so far.

  RoundNum last_marker_;
  std::uint64_t entries_ = 0;               // Since the last marker.
  Timestamp marker_at_ = Timestamp::max();  // By the options; only a leader acts on it.
  bool wants_marker_ = false;               // A follower passes this on to the leader.
  bool is_appending_ = false;
  Timestamp ask_again_at_;
  std::optional<Timestamp> appended_at_;  // Until another node has told its digest at that marker.
  Timestamp rested_at_;                   // No marker by `interval` comes earlier.

  std::vector<Comparison> comparisons_;  // Of the present state only; the oldest first.
  Timestamp judge_at_ = Timestamp::max();
  std::optional<Result> last_result_;
  std::vector<Asker> askers_;  // The oldest first.
  // A random name for a state that was loaded from a snapshot, and so may be a copy of a wrong one.
  // 0: there was no snapshot, or all acceptors have agreed since.
  std::uint64_t copy_ = 0;
  // For each node, the name of its last state that agreed with this node.
  std::map<NodeId, std::uint64_t> agreed_;
  std::uint32_t ejections_ = 0;        // Since the last agreement.
  bool warned_of_difference_ = false;  // Since the last agreement.
  bool warned_of_no_digest_ = false;
};

SYNOD_PRINTS_NAMES(Verification::Verdict);

}  // namespace synod
