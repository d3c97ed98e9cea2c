// The life of one group on this machine.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <vector>

#include <synod/groups/host_status.hpp>

#include "groups/machine/agent.hpp"
#include "groups/machine/machine_shared.hpp"

namespace synod::groups {

// Starts the group's node, has it founded once, gives its agent orders, and hands it out. Replies
// of the node only change its fields; advance() then compares them with the catalog.
//
// Invariant: it hands out the node only once the catalog has the group's identity, and the node has
// the same. So whatever a caller appends belongs to the one founding that counts.
//
// A node whose state has failed or hangs keeps running, and its phase. Only status() says kFailed.
class LocalGroup final : public std::enable_shared_from_this<LocalGroup> {
 public:
  // It calls `touch` when it needs advance(), or is kWaiting again.
  LocalGroup(MachineShared& shared, GroupId group, std::function<void()> touch)
      : shared_(shared), group_(group), touch_(std::move(touch)) {}

  // Requires: kWaiting, and the catalog was up to date at some time since the machine's start.
  void start(const Catalog& catalog, const GroupRecord& record);
  // Both require that the catalog has a copy on this machine.
  void advance(const Catalog& catalog, const GroupRecord& record);
  void open(Reply<absl::StatusOr<GroupNodePtr>> reply);
  // Ends the calls of open() with `reason`, and calls `done` when the node has stopped.
  void close(absl::Status reason, Task done);
  // Makes it kWaiting, and calls `done` when the node has stopped. The calls of open() wait on.
  void pause(Task done);
  // A stall of its node has begun or ended.
  void look_at_stall();

  [[nodiscard]] GroupPhase phase() const { return phase_; }
  // The founding of a new group includes its first election.
  [[nodiscard]] bool is_starting() const;
  // Its node has loaded its storage, and runs.
  [[nodiscard]] bool has_started() const { return runs() && life_.has_started; }
  // Its node has stopped with an error, or its state has failed or hangs.
  [[nodiscard]] bool has_failed() const { return phase_ == GroupPhase::kFailed || is_ailing(); }
  // Its node votes, and has not failed.
  [[nodiscard]] bool works() const { return runs() && life_.news.votes && !is_ailing(); }
  [[nodiscard]] std::uint64_t snapshot_bytes() const { return life_.news.snapshot_bytes; }
  [[nodiscard]] bool runs_on_disk() const { return runs() && life_.is_on_disk; }
  // Null unless it has one.
  [[nodiscard]] const GroupNodePtr& node() const { return life_.node; }
  // Whether it leads, or may be about to, although it should give the lead away.
  [[nodiscard]] bool owes_lead() const;
  // Brings the summary up to date, and then calls `done`. False: it is, and there is no call.
  [[nodiscard]] bool refresh(const std::function<void()>& done);
  [[nodiscard]] GroupStatus status(const Catalog* catalog) const;

 private:
  struct Opener {
    Timestamp deadline;
    Reply<absl::StatusOr<GroupNodePtr>> reply;
  };
  // What belongs to one node.
  struct Life {
    std::shared_ptr<const void> room_on_disk;
    GroupNodePtr node;
    std::shared_ptr<AgentLink> link;
    Order order;
    News news;
    NodeSummary summary;
    std::string stall;
    Timestamp started_at;
    std::uint32_t attempt = 0;
    bool is_new = false;
    bool is_on_disk = false;
    bool has_started = false;
    bool is_founding = false;
    bool awaits_identity = false;
    bool has_told_identity = false;
    bool has_told_ability = false;
    std::uint32_t told_move = 0;
  };

  // A function for another thread. It calls `method` on this one, while that node should run.
  template <class Result>
  [[nodiscard]] auto back_to(void (LocalGroup::*method)(const Result&));
  [[nodiscard]] bool runs() const;
  [[nodiscard]] bool is_ailing() const {
    return !life_.stall.empty() || (runs() && !life_.news.failure.empty());
  }
  [[nodiscard]] absl::Status ailment() const;
  [[nodiscard]] absl::Status as_own(const absl::Status& cause) const;
  void follow_suspension(bool is_suspended);
  [[nodiscard]] NodeRecipe recipe_of(const GroupRecord& record) const;
  [[nodiscard]] Order order_of(const Catalog& catalog, const GroupRecord& record) const;
  [[nodiscard]] std::vector<NodeId> fit_heirs_of(const Catalog& catalog,
                                                 const GroupRecord& record) const;
  [[nodiscard]] Duration spread_of(const Catalog& catalog) const;
  void give_order(const Catalog& catalog, const GroupRecord& record);
  void tell_catalog(const GroupRecord& record);

  void on_started(const absl::Status& status);
  void on_stopped(const absl::Status& reason);
  void on_news(const News& news);
  void on_summary(const NodeSummary& summary) { life_.summary = summary; }
  void on_founding_ended(const absl::StatusOr<ClusterId>& result);
  void on_identity_due(const ClusterId& recorded);
  void fail(const absl::Status& failure);
  void start_again();
  void stop_node(Task done);
  void answer_openers();
  void expire_openers();
  // Null if this machine's catalog lacks the group, or the machine has no catalog.
  [[nodiscard]] const GroupRecord* find_record() const;
  [[nodiscard]] std::string why_not_serving() const;

  MachineShared& shared_;
  GroupId group_;
  std::function<void()> touch_;
  GroupPhase phase_ = GroupPhase::kWaiting;
  std::uint32_t lives_ = 0;
  std::uint32_t failures_ = 0;
  Timestamp failed_at_;
  absl::Status failure_;
  Life life_;
  std::list<Opener> openers_;  // By deadline.
};

}  // namespace synod::groups
