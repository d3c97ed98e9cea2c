// File: decorations/ensure_leadership.hpp
//
// Moves the lead to the member that would commit fastest, or to a preferred one, and names members
// that are slow. The core elects a leader without this decoration.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/machine_judge.hpp>

namespace synod {

namespace lead_choice {
struct Survey;
}

// Only the leader moves the lead, and only to a member that could take over at once. Each move is
// reported as a Warning, with its reason.
//
// While the log grows, and for 30 seconds after its last entry, each member probes the others five
// times a second. From these round trips and the members' disks, the leader works out how long each
// member would wait for a quorum. Delays that the load explains, or pauses that the other member
// has too, do not count against the leader. A member is slow if its writes, or the answers on all
// its links, are late by 100 ms plus four times as much as another member's.
//
// Nodes that rest (Tuning::rests) or share an address, as those of groups and of multicast do,
// send no probes. They move the lead only for `priorities` and `slow_write`.
//
// In group 0 of a groups::Host, it judges the machines for all their groups. It then also probes
// while any group works, or a machine is slow. A machine is slow if the answers on all its links
// are late by `margin` plus four times as much as another machine's.
class EnsureLeadership final : public Decoration, public MachineJudge {
 public:
  struct Options {
    // The leader hands over to a member with a higher priority than its own. A node that is not
    // listed has priority 0. Use the same list at all nodes. A preferred member leads however far
    // away it is, but not while it is much slower than its distance explains.
    std::map<NodeId, int> priorities = {};
    // How long such a member must have been able to lead. Its probation doubles whenever it loses
    // the lead soon after it got it, up to 64 times this. For that long it does not get the lead
    // back for its speed either.
    Duration probation = std::chrono::seconds(5);
    // If its writes take this long, the leader hands over at once to a member that would commit at
    // least four times as fast. Shorter writes count only as one vote of a quorum. 0: all do.
    Duration slow_write = std::chrono::milliseconds(500);
    // The leader hands over if for three seconds it needs longer to commit than another member
    // would, by half of that member's time plus this margin. 0: the node sends no probes, and names
    // no slow member.
    Duration margin = std::chrono::milliseconds(4);
  };

  EnsureLeadership() = default;
  explicit EnsureLeadership(Options options) : options_(std::move(options)) {}

  // Call it on the node's executor, at any time; see Node::follow_setting().
  void set_options(Options options) { options_ = std::move(options); }
  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] std::string_view name() const override { return "ensure_leadership"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;
  // Not for applications.
  void judge_machines(std::function<Traffic()> traffic) override { traffic_ = std::move(traffic); }

 private:
  struct Failures {
    int in_a_row = 0;
    Timestamp last;
  };
  struct Measuring;

  [[nodiscard]] int priority_of(NodeId node) const;
  [[nodiscard]] Duration probation_of(NodeId node) const;
  [[nodiscard]] lead_choice::Survey survey(const ReplicaView& own,
                                           const std::vector<PeerStatus>& peers,
                                           Timestamp now) const;
  void read_traffic(DecorationContext& context);
  void measure(DecorationContext& context);
  void inherit(DecorationContext& context);
  void review_lead(DecorationContext& context);
  [[nodiscard]] NodeId preferred(const lead_choice::Survey& survey, Timestamp now);
  void hand_over(DecorationContext& context, NodeId successor, std::string why);
  void resume_if_busy(Timestamp now);
  void note_leader(NodeId leader, Timestamp now);
  void note_failure(NodeId node, Timestamp now);

  Options options_;
  Timestamp due_ = Timestamp::max();      // Of the leader's next look.
  std::shared_ptr<Measuring> measuring_;  // Null at a node that sends no probes.
  NodeId successor_;                      // Of the transfer that this decoration has asked for.
  NodeId last_leader_;
  Timestamp last_leader_since_;
  std::map<NodeId, Timestamp> fit_since_;
  std::map<NodeId, Failures> failures_;
  bool is_paused_ = false;  // The leader has rested, and has not been busy for long since.
  Timestamp busy_since_;
  Timestamp last_event_;
  std::function<Traffic()> traffic_;  // Null unless it judges machines.
};

}  // namespace synod
