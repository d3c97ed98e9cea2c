// The clients of the groups, and the operator of the machines.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>

#include <synod/origin.hpp>

#include "groups/tools/simulate/site_nemesis.hpp"

namespace synod::groups::simulated {

inline constexpr const char* kMovableKind = "movable";
inline constexpr const char* kFixedKind = "fixed";
inline constexpr const char* kDatabaseKind = "database";  // It can move.
inline constexpr Duration kCallTimeout = std::chrono::seconds(3);

// It must last until the scheduler is empty.
class SiteWorkload {
 public:
  using Done = std::function<void(bool is_ok)>;

  // The references must outlive it. No group gets fewer than `copies_min` members.
  SiteWorkload(Site& site, SimulatedMachines& machines, SiteNemesis& nemesis, Prng prng,
               std::uint32_t copies_min);

  // Spreads so many appends, some reads and so many commands over `span`. Most appends go to one
  // group.
  void begin(Duration span, std::uint64_t appends, std::uint64_t commands);
  // Spreads so many appends to one group over `span`.
  void keep_busy(GroupId group, Duration span, std::uint64_t appends);
  void end() { site_.scheduler.end_life(lane_); }

  // These call `done` unless the machine's process ends first.
  void create(SimulatedMachine& machine, const Done& done);
  void append(SimulatedMachine& machine, GroupId group, const Done& done);
  void read(SimulatedMachine& machine, GroupId group, const Done& done);
  // As `synod groups recover GROUP force despite-quorum`. `on_report` follows only a success.
  void recover(SimulatedMachine& machine, GroupId group,
               std::function<void(const RecoveryReport&)> on_report, const Done& done);
  // Makes the last machine a member of group 0, unless an earlier call still waits.
  void admit_last_machine();
  // Resumes the group, with the same exception.
  void resume(GroupId group);
  void set_copies(SimulatedMachine& machine, GroupId group, std::uint32_t copies);

  // A call that a running process has not answered; empty if there is none.
  [[nodiscard]] std::string open_call() const;
  // Sets `appends`, `acknowledged` and `reads`.
  void count_into(simulation::Report& report) const;

 private:
  struct Call {
    const SimulatedMachine* machine = nullptr;
    std::uint64_t life = 0;
    std::string what;
  };
  using Answer = std::function<void(const absl::Status&)>;

  // Notes a call, and returns the function for its answer.
  [[nodiscard]] Answer call(const SimulatedMachine& machine, GroupId group, std::string what,
                            const Done& done = nullptr);
  void with_node(SimulatedMachine& machine, GroupId group, const Answer& answer,
                 std::function<void(RunnerNode&)> work);
  void use(bool is_busy, std::uint64_t appends);
  // site_sessions.cpp. Copies of the entry reach other members later.
  void append_in_session(SimulatedMachine& machine, GroupId group);
  void open_session(SimulatedMachine& machine, GroupId group);
  void send_copy(SimulatedMachine& machine, GroupId group, const Entry& entry);
  void watch_outages(Timestamp end);
  void ask_for_status(SimulatedMachine& machine);
  void command();
  void move(SimulatedMachine& machine, GroupId group);
  void resize(SimulatedMachine& machine, GroupId group);
  void suspend(SimulatedMachine& machine, GroupId group);
  [[nodiscard]] bool still_waits(std::uint64_t number) const;
  void import_cluster(SimulatedMachine& machine);
  void create_again(SimulatedMachine& machine);
  [[nodiscard]] GroupPlan draw_group_plan();
  [[nodiscard]] SimulatedMachine& any_machine();
  [[nodiscard]] NodeId any_member(GroupId group);

  Site& site_;
  SimulatedMachines& machines_;
  SiteNemesis& nemesis_;
  Prng prng_;
  std::uint32_t copies_min_;
  std::uint64_t padding_max_;
  double sessions_share_;  // Of the appends.
  std::map<GroupId, Origin> sessions_;
  simulation::Lane lane_;
  GroupId last_group_;
  NodeId drained_;
  std::set<NodeId> missing_a_peer_;
  std::uint64_t creations_in_outages_ = 0;
  std::map<std::uint64_t, Call> calls_;
  std::uint64_t last_call_ = 0;
  std::uint64_t admission_ = 0;   // The number of that call.
  std::uint64_t resumption_ = 0;  // Likewise.
  std::uint64_t appends_ = 0;
  std::uint64_t acknowledged_ = 0;
  std::uint64_t reads_ = 0;
};

}  // namespace synod::groups::simulated
