// File: decorations/track_leadership.hpp
//
// Shows the node's record of who leads (synod/leader.hpp), and tells subscribers when it changes.
// It costs no message, and prevents no node from doing anything.
#pragma once

#include <optional>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/decoration.hpp>

namespace synod {

// Use it on the node's thread only.
class TrackLeadership final : public Decoration {
 public:
  using Subscriber = absl::AnyInvocable<void(std::optional<NodeId>)>;

  // The node that leads, which may be this one; nothing if this node reaches no leader.
  [[nodiscard]] std::optional<NodeId> leader() const;
  // The same, unless this node has promised to a later candidate: then that one.
  [[nodiscard]] std::optional<NodeId> lax_leader() const;
  [[nodiscard]] bool leading() const { return record_.is_self(); }
  // The leader's coordination number, when this node learned of it, and the route to the leader.
  [[nodiscard]] const Leader& record() const { return record_; }
  // `subscriber` is told every change of leader(), inside a hook of this decoration: it may queue
  // requests in its own context, and must outlive this object.
  void subscribe(Subscriber subscriber);

  [[nodiscard]] std::string_view name() const override { return "track_leadership"; }
  void on_event(DecorationContext& context, const Event& event) override;

 private:
  Leader record_;
  CoordNum candidate_;  // Zero once a leader has reached its number.
  std::vector<Subscriber> subscribers_;
};

}  // namespace synod
