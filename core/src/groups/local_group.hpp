// The life of one group on this machine.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <absl/status/statusor.h>
#include <asio/any_io_executor.hpp>

#include <synod/groups/detail/host_core.hpp>

#include "groups/catalog.hpp"

namespace synod::groups {

// Starts the group's node, has it founded once, and hands it out. All calls come on the strand of
// group 0, and so do all completions.
//
// Invariant: it hands out the node only once the catalog has the group's identity, and the node has
// the same. So whatever a caller appends belongs to the one founding that counts.
class LocalGroup final : public std::enable_shared_from_this<LocalGroup> {
 public:
  using OpenDone = absl::AnyInvocable<void(absl::StatusOr<AnyNode>)>;

  // What it needs of the host, which outlives it.
  class Driver {
   public:
    virtual ~Driver() = default;
    [[nodiscard]] virtual NodeId machine() const = 0;
    [[nodiscard]] virtual asio::any_io_executor strand() const = 0;
    // The node calls `on_identity` on its own strand, once it knows its cluster.
    [[nodiscard]] virtual absl::StatusOr<AnyNode> make_node(
        GroupId group, const GroupRecord& record, std::function<void(ClusterId)> on_identity) = 0;
    virtual void change(const CatalogChange& change, HostCore::Done<absl::Status> done) = 0;
    virtual void report(GroupId group, const absl::Status& failure) = 0;
  };

  LocalGroup(Driver& driver, GroupId group) : driver_(driver), group_(group) {}

  // It may be called inside a turn of group 0, so only advance() acts on it.
  void follow(const GroupRecord& record) { record_ = record; }
  // Requires: the host's catalog was up to date at some time since its start.
  void advance();
  void open(Duration timeout, OpenDone done);
  // Ends the calls of open() with `reason`, and calls `done` when the node has stopped.
  void close(absl::Status reason, absl::AnyInvocable<void()> done);

  [[nodiscard]] GroupPhase phase() const { return phase_; }
  [[nodiscard]] GroupStatus status() const { return {group_, record_.plan.kind, phase_, failure_}; }

 private:
  struct Opener;

  // A function for another strand, which calls `method` on this one, while the node should run.
  template <class Result>
  [[nodiscard]] auto back_to(void (LocalGroup::*method)(const Result&));
  [[nodiscard]] bool runs() const;

  void start();
  void on_started(const absl::Status& status);
  void found();
  void on_founding_ended(const absl::StatusOr<ClusterId>& result);
  void on_identity(const ClusterId& identity);
  void record_identity();
  void fail(const absl::Status& failure);
  void answer_openers();

  Driver& driver_;
  GroupId group_;
  GroupRecord record_;
  GroupPhase phase_ = GroupPhase::kWaiting;
  absl::Status failure_;
  AnyNode node_;
  bool has_started_ = false;
  ClusterId identity_;  // The node's; 0 while it knows none.
  // Their timers own them, so a handler that owns the host forms no cycle.
  std::vector<std::weak_ptr<Opener>> openers_;
};

}  // namespace synod::groups
