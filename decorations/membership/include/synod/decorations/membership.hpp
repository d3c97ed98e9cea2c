// File: decorations/membership.hpp
//
// A call for each change of the cluster's members:
//
//   co_await synod::async_add_member(node, synod::NodeId(4), "10.0.0.4:7101", asio::use_awaitable);
//
// Unless serve() runs the node, its state needs a synod::Membership (synod/roster.hpp).
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <synod/component.hpp>
#include <synod/decoration.hpp>
#include <synod/node_link.hpp>
#include <synod/roster.hpp>

namespace synod {

// One or several steps, which the cluster records together or not at all:
//
//   synod::MemberChange().promote(NodeId(4)).promote(NodeId(5)).set_quorums({4, 2})
class MemberChange {
 public:
  // Gets the roster that a change would replace, and the new one. An error refuses the change.
  using Condition = std::function<absl::Status(const Roster& before, const Roster& after)>;

  MemberChange() {}

  // The node becomes a learner, and a voter once it has caught up.
  MemberChange& add(NodeId node, std::string address);
  // The node gets the log, and does not vote.
  MemberChange& add_learner(NodeId node, std::string address);
  // As add(). `old` leaves in the round in which `node` begins to vote, with the weight of `old`.
  MemberChange& replace(NodeId old, NodeId node, std::string address);
  // A learner that has caught up becomes a voter.
  MemberChange& promote(NodeId node);
  // The voter becomes a learner, and a voter again once it runs and has caught up.
  MemberChange& demote(NodeId node);
  MemberChange& remove(NodeId node);
  MemberChange& set_address(NodeId node, std::string address);
  MemberChange& set_weight(NodeId node, std::uint32_t weight);
  MemberChange& set_quorums(QuorumPolicy policy);

  // Records the change even if too few of the new voters run. It takes effect once enough do.
  MemberChange& force();
  // The node calls `condition` on its executor, just before it appends the change, and again if
  // another change has come first. So no other change lies between the check and this one.
  MemberChange& only_if(Condition condition);
  // How long the call waits for the recorded change to take effect. The default is one minute.
  MemberChange& within(Duration wait);

  // The roster after these steps, or why they do not fit. Steps that `roster` reflects already
  // change nothing; but only a repeat may remove or replace a node that is not a member. Two
  // members may have one address only with `shares_addresses`, as in a multicast group.
  [[nodiscard]] absl::StatusOr<Roster> applied_to(Roster roster, bool is_repeat,
                                                  bool shares_addresses = false) const;
  // Whether `node` is one that add() or replace() named.
  [[nodiscard]] bool adds(NodeId node) const;
  [[nodiscard]] bool is_forced() const { return is_forced_; }
  [[nodiscard]] Duration wait() const { return wait_; }
  // That of only_if(); null without one.
  [[nodiscard]] const Condition& condition() const { return condition_; }

 private:
  enum class Kind : std::uint8_t {
    kAdd,
    kAddLearner,
    kReplace,
    kPromote,
    kDemote,
    kRemove,
    kSetAddress
  };
  struct Step {
    Kind kind;
    NodeId node;
    std::string address = {};
    NodeId replaces = {};
  };
  [[nodiscard]] static absl::Status take(const Step& step, Roster& roster, bool is_repeat);
  [[nodiscard]] absl::Status check_each_is_named_once() const;

  std::deque<Step> steps_;  // A growing vector would take too much for a long command.
  std::map<NodeId, std::uint32_t> weights_;
  std::optional<QuorumPolicy> policy_;
  bool is_forced_ = false;
  Duration wait_ = std::chrono::minutes(1);
  Condition condition_;
};

// Whether a call failed only because its wait ended. The change is recorded, and goes on.
[[nodiscard]] bool change_goes_on(const absl::Status& status);

namespace membership {
class Readiness;
}

// The decoration. It changes the Membership on request, and promotes learners while its node leads.
class MemberControl final : public Decoration {
 public:
  static constexpr std::string_view kName = "membership";
  using Done = absl::AnyInvocable<void(absl::Status)>;

  MemberControl();
  ~MemberControl() override;

  // On the node's executor only; other callers use async_change_members().
  void change(MemberChange change, Done done);
  // Gives each command `member` without `force` this MemberChange::only_if(). Call it before the
  // node starts.
  void guard_commands(MemberChange::Condition condition) { guard_ = std::move(condition); }

  [[nodiscard]] std::string_view name() const override { return kName; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override { return look_at_; }
  void on_deadline(DecorationContext& context) override;
  [[nodiscard]] std::vector<std::string_view> commands() const override;
  void on_command(Command command) override;
  void on_shut_down(DecorationContext& context) override;

 private:
  // A change that is recorded, and has not taken effect yet.
  struct Waiter {
    MemberChange change;
    Timestamp give_up_at;
    Done done;
  };

  void record(MemberChange change, int attempt, Done done);
  void on_appended(MemberChange change, int attempt, std::uint64_t version, std::uint64_t author,
                   Done done);
  void await(MemberChange change, Done done);
  [[nodiscard]] absl::Status check(const Roster& before, const Roster& after, bool is_forced) const;
  void look_at_waiters(const Roster& roster);
  void promote(const Membership& state);

  DecorationContext* context_ = nullptr;  // While the node runs.
  std::unique_ptr<membership::Readiness> readiness_;
  std::list<Waiter> waiters_;
  std::size_t calls_ = 0;  // Pending calls.
  bool is_promoting_ = false;
  Timestamp look_at_ = Timestamp::max();
  MemberChange::Condition guard_;
};

// Each call completes with void(absl::Status): Ok when the change has taken effect at this node. It
// may be made at any member. An error has one of these meanings:
//
// - If change_goes_on(status) is true, the call has only stopped waiting. The change is recorded,
//   and continues by itself.
// - If there is an append_error(status), the change may be recorded, so repeat the call. If the
//   first remove() or replace() took effect, the repeat fails with NotFound.
// - Aborted means that other changes came before this one, or have undone it.
// - After any other error, the change was refused, and had no effect.
template <class AnyNode, class Token>
auto async_change_members(AnyNode& node, const MemberChange& change, Token&& token) {
  const auto start = [change](const std::shared_ptr<NodeLink>& link, auto done,
                              const auto& /*cancellation*/) {
    link->call(&MemberControl::change, std::move(done), change);
  };
  return node.template async_call<absl::Status>(start, std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_add_member(AnyNode& node, NodeId id, const std::string& address, Token&& token) {
  return async_change_members(node, MemberChange().add(id, address), std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_remove_member(AnyNode& node, NodeId id, Token&& token) {
  return async_change_members(node, MemberChange().remove(id), std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_replace_member(AnyNode& node, NodeId old, NodeId id, const std::string& address,
                          Token&& token) {
  return async_change_members(node, MemberChange().replace(old, id, address),
                              std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_promote_member(AnyNode& node, NodeId id, Token&& token) {
  return async_change_members(node, MemberChange().promote(id), std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_set_address(AnyNode& node, NodeId id, const std::string& address, Token&& token) {
  return async_change_members(node, MemberChange().set_address(id, address),
                              std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_set_weights(AnyNode& node, const std::map<NodeId, std::uint32_t>& weights,
                       Token&& token) {
  MemberChange change;
  for (const auto& [id, weight] : weights) change.set_weight(id, weight);
  return async_change_members(node, change, std::forward<Token>(token));
}

}  // namespace synod
