// The decoration through which a machine steers the node of a group.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string_view>

#include <synod/decoration.hpp>

#include "groups/machine/format_follower.hpp"
#include "groups/machine/lead_seeker.hpp"
#include "groups/machine/mover.hpp"
#include "groups/machine/order.hpp"

namespace synod::groups {

class Agent;

// It outlives the agent.
struct AgentLink {
  Agent* agent = nullptr;  // For the node's thread. Null once the agent is destroyed.
  // Each event sets it, so the status of a resting node need not be fetched again.
  std::atomic<bool> has_stirred = true;
};

// It sends no message, and has no timer while the members and the leader are as ordered. While a
// move is open, the members read once a second, so that a resting group replaces a dead leader.
class Agent final : public Decoration {
 public:
  // It calls `tell` on the node's thread, whenever the news change. They begin as `known`.
  Agent(std::shared_ptr<AgentLink> link, News known, std::function<void(const News&)> tell);
  ~Agent() override { link_->agent = nullptr; }
  Agent(const Agent&) = delete;
  Agent& operator=(const Agent&) = delete;

  // It acts in the next turn. `spread` is for LeadSeeker.
  void take(Order order, Duration spread);
  [[nodiscard]] std::uint64_t held_bytes() const;

  [[nodiscard]] std::string_view name() const override { return "group_agent"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override { return look_at_; }
  void on_deadline(DecorationContext& context) override;
  void on_shut_down(DecorationContext& context) override;

 private:
  std::shared_ptr<AgentLink> link_;
  std::function<void(const News&)> tell_;
  DecorationContext* context_ = nullptr;  // While the node runs.
  Order order_;
  News news_;
  Timestamp look_at_ = Timestamp::max();
  Mover mover_;
  LeadSeeker seeker_;
  FormatFollower follower_;
};

}  // namespace synod::groups
