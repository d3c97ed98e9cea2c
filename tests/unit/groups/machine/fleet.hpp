// Simulated machines whose groups add up numbers, with calls that wait for their results.
#pragma once

#include <algorithm>
#include <deque>
#include <optional>
#include <stdexcept>

#include <gmock/gmock.h>

#include <synod/decorations/recommended.hpp>

#include "groups/tools/simulate/simulated_machine.hpp"

namespace synod::groups::test {

using Ids = std::vector<std::uint64_t>;
using absl::StatusCode;
using simulated::JournalOf;
using simulated::RunnerNode;
using simulated::SimulatedMachine;
using simulated::Site;
using std::chrono::milliseconds;
using std::chrono::seconds;

// The kind "fixed".
struct FixedSum {
  using Entry = std::uint64_t;
  using Outcome = std::uint64_t;

  Outcome apply(const ApplyContext& /*context*/, const Entry& more) {
    if (more == 0) throw std::runtime_error("nothing to add");
    return sum += more;
  }
  [[nodiscard]] static std::uint64_t concurrency() { return 8; }  // Each move fills a window.
  template <class Archive>
  void serialize(Archive& archive) {
    archive(sum);
  }

  std::uint64_t sum = 0;
};

// The kind "sum".
struct MovableSum : FixedSum {
  auto components() { return std::tie(members); }
  Membership members;
};

// The kind "wide". It has the default window, and its snapshot grows by 100 bytes with each 1.
struct WideSum : MovableSum {
  [[nodiscard]] static std::uint64_t concurrency() { return kDefaultConcurrency; }
  template <class Archive>
  void serialize(Archive& archive) {
    std::string padding(100 * sum, '.');
    archive(sum, padding);
  }
};

inline std::uint64_t sum_in(const StateMachine& state) {
  const auto* const wide = dynamic_cast<const StateAdapter<WideSum>*>(&state);
  if (wide != nullptr) return wide->state()->sum;
  const auto* const movable = dynamic_cast<const StateAdapter<MovableSum>*>(&state);
  if (movable != nullptr) return movable->state()->sum;
  return dynamic_cast<const StateAdapter<FixedSum>&>(state).state()->sum;
}

inline GroupPlan on(const Ids& machines, std::string kind = "sum") {
  GroupPlan plan{std::move(kind)};
  for (const std::uint64_t id : machines) plan.members.push_back({NodeId(id)});
  return plan;
}
inline GroupPlan copies(std::uint32_t count) { return {.kind = "sum", .copies = count}; }

inline auto is_error(StatusCode code, const std::string& words) {
  return ::testing::AllOf(
      ::testing::Property(&absl::Status::code, code),
      ::testing::ResultOf([](const absl::Status& status) { return std::string(status.message()); },
                          ::testing::HasSubstr(words)));
}

class Fleet {
 public:
  explicit Fleet(std::uint64_t seed = 1) : site(seed) {
    site.decorations = recommended_decorations;
    site.tuning.scrub_bytes_per_second = 0;
    site.placement.patience = seconds(5);
    site.states = [this](NodeId machine, const NodeRecipe& recipe) {
      return state_of(machine, recipe);
    };
  }
  ~Fleet() {
    for (auto& [id, machine] : machines_) machine->crash();
    while (site.scheduler.run_one()) {
    }
  }
  Fleet(const Fleet&) = delete;
  Fleet& operator=(const Fleet&) = delete;

  Site site;
  std::map<std::uint64_t, absl::Status> troubles;  // These machines can make no node.

  SimulatedMachine& at(std::uint64_t id) {
    auto& machine = machines_[id];
    if (machine == nullptr) machine = std::make_unique<SimulatedMachine>(site, NodeId(id));
    return *machine;
  }
  void found(std::uint64_t count) {
    for (std::uint64_t id = 1; id <= count; ++id) site.founders.push_back({NodeId(id)});
    for (std::uint64_t id = 1; id <= count; ++id) at(id).start();
    run(seconds(2));
  }
  void start(std::uint64_t id) {
    at(id).start();
    EXPECT_TRUE(becomes([&] { return at(id).is_ready(); }));
  }
  absl::Status change_machines(const MemberChange& change) {
    return await([&](auto reply) {
      at(1).member_control().change(change, reply);
      at(1).runner_of_machines().run_turn();
    });
  }
  void join(std::uint64_t id) {
    start(id);
    EXPECT_EQ(change_machines(MemberChange().add(NodeId(id), "")), absl::OkStatus());
  }
  void cut_off(std::uint64_t id, bool is_cut = true) {
    for (const auto& [other, machine] : machines_) {
      site.network.cut(NodeId(id), NodeId(other), is_cut);
      site.network.cut(NodeId(other), NodeId(id), is_cut);
    }
  }

  // --- Time ---
  void run(Duration time) { site.scheduler.run_until(site.scheduler.now().after(time)); }
  [[nodiscard]] bool becomes(const std::function<bool()>& holds, Duration within = seconds(60)) {
    const Timestamp deadline = site.scheduler.now().after(within);
    while (!holds() && site.scheduler.now() < deadline) run(milliseconds(10));
    return holds();
  }
  template <class Result = absl::Status, class Call>
  Result await(const Call& call) {
    static std::deque<std::optional<Result>> results;  // An answer may come after the return.
    std::optional<Result>* const result = &results.emplace_back();
    call([result](Result answer) { *result = std::move(answer); });
    EXPECT_TRUE(becomes([&] { return result->has_value(); }, seconds(120))) << "no reply";
    return std::exchange(*result, std::nullopt).value_or(Result());
  }

  // --- Calls, at machine 1 unless they name another ---
  absl::Status create(std::uint64_t first, std::uint64_t last, const GroupPlan& plan) {
    std::vector<GroupId> groups;
    for (std::uint64_t group = first; group <= last; ++group) groups.emplace_back(group);
    return await([&](auto reply) { at(1).machine().create(groups, plan, reply); });
  }
  // Each new group serves, and has the sum 1.
  void populate(std::uint64_t first, std::uint64_t last, const GroupPlan& plan) {
    ASSERT_EQ(create(first, last, plan), absl::OkStatus());
    for (std::uint64_t group = first; group <= last; ++group) ASSERT_EQ(add(group), 1u);
  }
  absl::Status remove(std::uint64_t group) {
    return await([&](auto reply) { at(1).machine().remove(GroupId(group), reply); });
  }
  absl::Status move(std::uint64_t group, std::uint64_t from, std::uint64_t to,
                    Duration wait = seconds(60)) {
    return await([&](auto reply) {
      at(1).machine().move(GroupId(group), NodeId(from), NodeId(to), wait, reply);
    });
  }
  absl::StatusOr<Remainder> drain(std::uint64_t id, Duration wait = seconds(60)) {
    return await<absl::StatusOr<Remainder>>(
        [&](auto reply) { at(1).machine().drain(NodeId(id), wait, reply); });
  }
  absl::Status suspend(std::uint64_t group, bool is_suspended = true) {
    return await([&](auto reply) { at(1).machine().suspend(GroupId(group), is_suspended, reply); });
  }
  absl::Status set_copies(std::uint64_t group, std::uint32_t count) {
    return await([&](auto reply) { at(1).machine().set_copies({GroupId(group)}, count, reply); });
  }
  absl::Status check_removal(std::uint64_t id) {
    return await([&](auto reply) { at(1).machine().check_removal({NodeId(id)}, reply); });
  }
  absl::Status open(std::uint64_t id, std::uint64_t group) {
    return await<absl::StatusOr<GroupNodePtr>>(
               [&](auto reply) { at(id).machine().open(GroupId(group), reply); })
        .status();
  }
  HostStatus status(std::uint64_t id) {
    return await<HostStatus>([&](auto reply) { at(id).machine().status(reply); });
  }
  static void begin_add(RunnerNode& node, AppendDone done, std::uint64_t more = 1) {
    Bytes bytes;
    ASSERT_TRUE(encode_value(more, bytes));
    node.append(Payload::of(std::move(bytes)), seconds(10), std::move(done));
  }
  // Adds 1 at a member that runs and stays, and returns the sum; 0 after a failure.
  std::uint64_t add(std::uint64_t group) {
    for (const std::uint64_t id : members(group)) {
      const std::optional<Move>& moving = record(group).move;
      if (moving.has_value() && moving->from == NodeId(id)) continue;
      if (!at(id).is_up() || !open(id, group).ok()) continue;
      RunnerNode& node = *at(id).node(GroupId(group));
      const auto receipt =
          await<absl::StatusOr<AppendReceipt>>([&](auto reply) { begin_add(node, reply); });
      return receipt.ok() ? sum_in(node.state()) : 0;
    }
    return 0;
  }

  // --- Looking inside, by the catalog of machine 1 ---
  const Catalog& catalog() { return *at(1).catalog(); }
  const GroupRecord& record(std::uint64_t group) { return catalog().groups().at(GroupId(group)); }
  Ids members(std::uint64_t group) {
    Ids ids;
    for (const Member& member : record(group).members) ids.push_back(member.id.value());
    return ids;
  }
  // What the first group lacks, once the bulletins have gone round.
  std::string lack() {
    run(seconds(1));
    return status(1).placement.first_incomplete;
  }
  // By machine, for those with copies.
  Ids loads(std::int64_t Load::* what) {
    Ids counts;
    for (const auto& [machine, load] : catalog().loads()) counts.push_back(load.*what);
    return counts;
  }
  // How many groups the machine really leads.
  std::uint64_t leads(std::uint64_t id) {
    return std::ranges::count_if(catalog().groups(), [&](const auto& each) {
      RunnerNode* const node = at(id).node(each.first);
      return node != nullptr && node->runner().view().leader.is_self();
    });
  }
  // Nothing moves, and each machine that runs has exactly the catalog's copies. These rest, with
  // the catalog's members, and with its leader if that runs.
  bool is_calm() {
    if (!at(1).is_ready() || at(1).catalog() == nullptr || !catalog().moving().empty())
      return false;
    return std::ranges::all_of(machines_, [this](const auto& each) { return is_calm(each.first); });
  }
  [[nodiscard]] bool calms_down() {
    run(seconds(1));  // For the balancer.
    return becomes([this] { return is_calm(); });
  }

 private:
  absl::StatusOr<std::unique_ptr<StateMachine>> state_of(NodeId machine, const NodeRecipe& recipe) {
    if (recipe.group != GroupId(0) && troubles.contains(machine.value())) {
      return troubles.at(machine.value());
    }
    if (recipe.kind == "sum") {
      return std::make_unique<StateAdapter<MovableSum>>(arguments().maker<MovableSum>());
    }
    if (recipe.kind == "wide") {
      return std::make_unique<StateAdapter<WideSum>>(std::make_unique<WideSum>());
    }
    if (recipe.kind != "fixed") return absl::InvalidArgumentError("no kind " + recipe.kind);
    return std::make_unique<StateAdapter<FixedSum>>(std::make_unique<FixedSum>());
  }
  bool is_calm(std::uint64_t id) {
    if (!at(id).is_up()) return true;
    std::set<GroupId> own;
    for (const auto& [group, record] : catalog().groups()) {
      if (!record.has_member(NodeId(id))) continue;
      own.insert(group);
      RunnerNode* const node = at(id).node(group);
      if (node == nullptr) return false;
      const ReplicaView view = node->runner().view();
      if (!view.is_resting || *view.cluster != record.present()) return false;
      if (record.leader == NodeId(id) && !view.leader.is_self()) return false;
    }
    return own == at(id).stored();
  }

  std::map<std::uint64_t, std::unique_ptr<SimulatedMachine>> machines_;
};

class FleetTest : public Fleet, public ::testing::Test {
 protected:
  static absl::Status ok() { return absl::OkStatus(); }
};

}  // namespace synod::groups::test
