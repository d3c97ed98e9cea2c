// File: decorations/track_leadership.hpp
//
// Shows the node's record of the leader (synod/leader.hpp), and tells subscribers when it changes.
// It costs no message, and prevents no node from doing anything.
#pragma once

#include <optional>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/decoration.hpp>

namespace synod {

// Use it on the node's thread only. A program may add its own, beside that of the recommended set.
class TrackLeadership final : public Decoration {
 public:
  using Subscriber = absl::AnyInvocable<void(std::optional<NodeId>)>;

  // What this node knows of one leader or candidate.
  struct View {
    CoordNum coord;  // Its number. `coord.proposer` is the node.
    // The lowest and the highest round in which this node has seen it campaign, propose or commit.
    // Its mandate may begin earlier, and has no last round. Empty if this node has seen none.
    std::optional<RoundRange> rounds = {};
    Timestamp since = {};  // When it became the leader or the candidate, by this node's clock.
    // Time since its last message to this node: zero if it is this node, empty if none has come.
    std::optional<Duration> heard_ago = {};
    SYNOD_PRINTED(coord, rounds, since, heard_ago);
  };

  // The leader; nothing if this node reaches none.
  [[nodiscard]] std::optional<View> strict() const;
  // The same, unless this node has followed a later candidate: then that one.
  [[nodiscard]] std::optional<View> lax() const;

  // The node that leads, which may be this one; nothing if this node reaches no leader.
  [[nodiscard]] std::optional<NodeId> leader() const;
  // The node of lax().
  [[nodiscard]] std::optional<NodeId> lax_leader() const;
  [[nodiscard]] bool leading() const { return record_.is_self(); }
  // The leader's coordination number, when this node learned of it, and the route to the leader.
  [[nodiscard]] const Leader& record() const { return record_; }
  // Calls `subscriber` from a hook of this decoration whenever leader() changes. It may queue
  // requests in its own context. What it refers to must outlive this object.
  void subscribe(Subscriber subscriber);

  [[nodiscard]] std::string_view name() const override { return "track_leadership"; }
  [[nodiscard]] bool may_repeat() const override { return true; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;

 private:
  void on_leader(const Leader& next);
  void note_round(const CoordNum& coord, RoundNum round);
  [[nodiscard]] bool has_candidate() const { return latest_.coord > last_leader_.coord; }
  [[nodiscard]] View as_of_now(View view) const;

  const DecorationContext* context_ = nullptr;
  NodeId self_;
  Leader record_;
  View last_leader_;  // It stays while this node reaches no leader.
  View latest_;       // The highest number that this node has followed.
  std::vector<Subscriber> subscribers_;
};

}  // namespace synod
