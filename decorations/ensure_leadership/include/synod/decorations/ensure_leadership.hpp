// File: decorations/ensure_leadership.hpp
//
// Moves the lead to the node that suits it best: away from a slow disk, and to a preferred node.
// The core elects a leader without this decoration.
#pragma once

#include <map>
#include <vector>

#include <synod/decoration.hpp>

namespace synod {

// Only the leader acts, and it hands over only to a member that could take over at once.
class EnsureLeadership final : public Decoration {
 public:
  struct Options {
    // The leader hands over to a member with a higher priority than its own. A node that is not
    // listed has priority 0. Use the same list at all nodes.
    std::map<NodeId, int> priorities = {};
    // How long such a member must have been able to lead. Its probation doubles whenever it loses
    // the lead soon after it got it, up to 64 times this.
    Duration probation = std::chrono::seconds(5);
    // If its writes take this long, the leader hands over to a member whose disk is at least four
    // times as fast. 0: never.
    Duration slow_write = std::chrono::milliseconds(500);
  };

  EnsureLeadership() = default;
  explicit EnsureLeadership(Options options) : options_(std::move(options)) {}

  // Call it on the node's executor, at any time; see Node::follow_setting().
  void set_options(Options options) { options_ = std::move(options); }
  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] std::string_view name() const override { return "ensure_leadership"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override { return due_; }
  void on_deadline(DecorationContext& context) override;

 private:
  struct Failures {
    int in_a_row = 0;
    Timestamp last;
  };

  [[nodiscard]] int priority_of(NodeId node) const;
  [[nodiscard]] Duration probation_of(NodeId node) const;
  [[nodiscard]] const PeerStatus* faster(const std::vector<PeerStatus>& peers, Duration own,
                                         Timestamp now) const;
  [[nodiscard]] const PeerStatus* preferred(const std::vector<PeerStatus>& peers,
                                            const ReplicaView& own, Timestamp now);
  void resume_if_busy(Timestamp now);
  void note_leader(NodeId leader, Timestamp now);
  void note_failure(NodeId node, Timestamp now);

  Options options_;
  Timestamp due_ = Timestamp::max();
  NodeId successor_;  // Of the transfer that this decoration has asked for.
  NodeId last_leader_;
  Timestamp last_leader_since_;
  std::map<NodeId, Timestamp> fit_since_;
  std::map<NodeId, Failures> failures_;
  bool is_paused_ = false;  // The leader has rested, and has not been busy for long since.
  Timestamp busy_since_;
  Timestamp last_event_;
};

}  // namespace synod
