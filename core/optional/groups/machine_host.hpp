// The only implementation of HostCore.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <synod/asio_runtime.hpp>
#include <synod/groups/detail/host_core.hpp>
#include <synod/groups/group_storages.hpp>

#include "groups/backup/host_backups.hpp"
#include "groups/backup/host_imports.hpp"
#include "groups/host_scrubber.hpp"
#include "groups/machine/machine.hpp"
#include "groups/machine/machine_life.hpp"
#include "groups/network/switchboard.hpp"
#include "groups/node_workshop.hpp"
#include "host/shared/context_member.hpp"
#include "host/shared/quick_strand.hpp"

namespace synod::groups {

// Runs a Machine on Asio. It owns the node of group 0, and moves each call to its strand.
class MachineHost final : public HostCore,
                          public std::enable_shared_from_this<MachineHost>,
                          public ContextMember,
                          public Environment,
                          private MachineLife::Parts {
 public:
  MachineHost(const asio::any_io_executor& executor, HostOptions options,
              CommunicatorFactory communicator, std::unique_ptr<GroupStorages> storages);

  [[nodiscard]] const NodeCorePtr& machines() const override { return node_.core(); }
  void define(std::string kind, NodeMaker maker) override;
  void decorate(std::unique_ptr<Decoration> decoration) override;
  void on_erase(absl::AnyInvocable<absl::Status(GroupId)> eraser) override;
  void start(Done<absl::Status> done) override;
  void create_all(std::vector<GroupId> groups, GroupPlan plan, Done<absl::Status> done) override;
  void adopt(GroupId group, AdoptedGroup adopted, Done<absl::Status> done) override;
  void inspect(GroupId group, Done<absl::StatusOr<NodeCorePtr>> done) override;
  void open(GroupId group, Done<absl::StatusOr<AnyNode>> done) override;
  [[nodiscard]] bool knows(GroupId group) const override;
  void locate(GroupId group, Done<absl::StatusOr<GroupLocation>> done) override;
  void remove(GroupId group, Done<absl::Status> done) override;
  void list(Done<absl::StatusOr<std::vector<GroupLocation>>> done) override;
  void move(GroupId group, NodeId from, NodeId to, Duration wait, Done<absl::Status> done) override;
  void drain(NodeId machine, Duration wait, Done<absl::StatusOr<Remainder>> done) override;
  void undrain(NodeId machine, Done<absl::Status> done) override;
  void waive(Done<absl::Status> done) override;
  void back_up(std::string directory, BackupOptions options, Consistency consistency,
               Done<absl::StatusOr<Backup>> done) override;
  void wait_stopped(Done<absl::Status> done) override;
  void status(Done<HostStatus> done) override;
  void shut_down(Done<absl::Status> done) override;
  void note_on_disk(std::string kind) override;
  void suspend(GroupId group, bool is_suspended, Done<absl::Status> done) override;
  void set_copies(std::vector<GroupId> groups, std::uint32_t copies,
                  Done<absl::Status> done) override;
  void check_removal(std::vector<NodeId> machines, Done<absl::Status> done) override;
  void recover(RecoveryWish wish, Done<absl::StatusOr<RecoveryReport>> done) override;
  void drop() override;

 private:
  using Phase = MachineLife::Phase;

  [[nodiscard]] Post way_back() override;
  [[nodiscard]] const Catalog* catalog() const override;
  [[nodiscard]] NodeStatus status_of_machines() const override;
  void append(Payload entry, Reply<absl::Status> reply) override;
  void read(Reply<absl::Status> reply) override;
  [[nodiscard]] absl::Status check_kind(const std::string& kind) const override;
  [[nodiscard]] const std::set<std::string>& disk_kinds() const override { return disk_kinds_; }
  [[nodiscard]] StorageStatus storage_status() const override;
  [[nodiscard]] absl::StatusOr<GroupNodePtr> make_node(const NodeRecipe& recipe,
                                                       std::unique_ptr<Decoration> agent) override;
  void erase(GroupId group, Reply<absl::Status> reply) override;
  void report(GroupId group, const absl::Status& failure) override;
  void warn(std::string text) override;

  // Runs `work` on the strand, and keeps this object alive until then.
  void run(Task work);
  // Calls `(machine.*method)(arguments..., done)` there, or `done` if the host does not run.
  template <class Method, class Result, class... Arguments>
  void ask(Method method, Done<Result> done, Arguments... arguments);
  [[nodiscard]] absl::Status check_running() const;
  void require_new() const;

  void start_machines(Reply<absl::Status> reply) override;
  void start_storages(MachineLife::Alarm on_failure, Reply<MachineLife::Stored> reply) override;
  void start_groups(const std::vector<GroupId>& stored, MachineLife::Alarm on_stopped) override;
  void stop_groups(Task done) override;
  void stop_machines(Reply<absl::Status> reply) override;
  void stop_storages(Task done) override;

  void on_stall(GroupId group, const std::string& text);
  [[nodiscard]] absl::Status call_eraser(GroupId group);

  const std::string refusal_;  // Of the options.
  std::atomic<MemberControl*> member_control_ = nullptr;
  std::atomic<bool> was_started_ = false;  // Set by the caller, before the strand hears of it.
  std::atomic<bool> is_stopping_ = false;  // Likewise; the eraser's strand reads it.
  std::shared_ptr<Switchboard> board_;
  std::shared_ptr<bool> hangs_ = std::make_shared<bool>(false);  // The shared journal.
  NodeWorkshop workshop_;
  std::set<std::string> disk_kinds_;
  std::unique_ptr<GroupStorages> storages_;  // Null in Phase::kStopped.
  absl::AnyInvocable<absl::Status(GroupId)> eraser_;
  const Strand eraser_strand_;
  RegularBackups regular_backups_;
  Node<Catalog> node_;
  std::shared_ptr<const QuickStrand> strand_;  // That node's.
  // Where the state of that node is, from its start on.
  std::shared_ptr<const StateAdapter<Catalog>*> state_;
  std::unique_ptr<AsioRuntime> runtime_;  // Until the machine closes.
  std::unique_ptr<Machine> machine_;      // Until drop().
  std::unique_ptr<HostBackups> backups_;  // In Phase::kRunning and kStopping.
  std::unique_ptr<HostImports> imports_;  // In Phase::kRunning.
  std::optional<HostScrubber> scrubber_;  // Likewise, if the nodes do not scrub by themselves.
  bool has_read_ = false;                 // No group starts before the catalog was read.
  MachineLife life_{*this, *this};
};

}  // namespace synod::groups
