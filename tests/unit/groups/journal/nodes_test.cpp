// Real nodes on shared journals: three machines, each with one node of every group.
#include <array>

#include <asio/io_context.hpp>
#include <cereal/types/string.hpp>

#include <synod/in_process_communicator.hpp>
#include <synod/node.hpp>

#include "unit/groups/journal/machine.hpp"

namespace synod::testing {
namespace {

struct Text {
  using Entry = std::string;
  using Outcome = std::uint64_t;
  std::string text;
  Outcome apply(const ApplyContext& /*context*/, const Entry& more) {
    return (text += more).size();
  }
  template <class Archive>
  void serialize(Archive& archive, std::uint32_t /*version*/) {
    archive(text);
  }
};

class NodesOnSharedJournals : public ::testing::Test {
 public:
  ~NodesOnSharedJournals() override { stop_nodes(); }

 protected:
  static constexpr std::uint64_t kGroups = 3;
  static constexpr std::size_t kMachines = 3;

  // Only group 0 has a state that needs a file.
  NodesOnSharedJournals() {
    for (Machine& machine : machines_) machine.options.small_snapshot_bytes_max = 2000;
    start_nodes();
    for (std::uint64_t group = 0; group < kGroups; ++group) {
      append(group, std::string(group == 0 ? 5000 : 10, 'x'));
      for (std::size_t machine = 0; machine < kMachines; ++machine) {
        expect_text(group, machine);
        take_snapshot(group, machine);
      }
      append(group, std::string(100, 'y'));
    }
  }

  void start_nodes() {
    for (std::size_t machine = 0; machine < kMachines; ++machine) {
      machines_[machine].restart();
      for (std::uint64_t group = 0; group < kGroups; ++group) start_node(group, machine);
    }
  }
  void stop_nodes() {
    for (auto& [place, each] : nodes_) {
      Node<Text>& stopping = *each;
      expect_ok([&](auto done) { stopping.async_shut_down(done); });
    }
    nodes_.clear();
    while (step()) {
    }
  }
  void append(std::uint64_t group, const std::string& more) {
    texts_[group] += more;
    expect_ok([&](auto done) { node(group, 0).async_append(more, done); });
  }
  // Every node has the whole text, and the groups still take entries.
  void expect_all_well() {
    for (std::uint64_t group = 0; group < kGroups; ++group) {
      append(group, "z");
      for (std::size_t machine = 0; machine < kMachines; ++machine) expect_text(group, machine);
    }
  }

  std::array<Machine, kMachines> machines_;

 private:
  static absl::Status status_of(const absl::Status& status) { return status; }
  static absl::Status status_of(const auto& result) { return result.status(); }

  bool step() {
    io_.restart();
    bool has_run = io_.poll() > 0;
    for (Machine& machine : machines_) has_run = machine.loop.step() || has_run;
    return has_run;
  }
  void run_until(const bool& is_done) {
    while (!is_done) {
      if (!step() && !is_done) io_.run_one();
    }
  }
  template <class Call>
  void expect_ok(const Call& call) {
    bool is_done = false;
    call([&is_done](const auto& result) {
      EXPECT_TRUE(result.ok()) << status_of(result);
      is_done = true;
    });
    run_until(is_done);
  }
  Node<Text>& node(std::uint64_t group, std::size_t machine) { return *nodes_[{group, machine}]; }

  void start_node(std::uint64_t group, std::size_t machine) {
    SharedJournal& journal = *machines_[machine].journal;
    if (!journal.contains(group))
      expect_ok([&](auto done) { journal.create(group, GroupPast::kUnknown, done); });
    NodeOptions options;
    options.id = NodeId(machine + 1);
    options.cluster = "group " + std::to_string(group);
    for (std::uint64_t id = 1; id <= kMachines; ++id) options.members.push_back({.id = NodeId(id)});
    options.founding_delay = Duration::zero();
    options.found = Found::kAutomatically;
    options.log = [](const LogRecord& /*record*/) {};
    nodes_[{group, machine}] = std::make_unique<Node<Text>>(
        io_, std::move(options),
        [this, group](const HostContext& host) { return networks_[group].connect(host.strand); },
        [&journal, group](const HostContext& /*host*/) { return journal.open(group); });
    expect_ok([&](auto done) { node(group, machine).async_start(done); });
  }
  void take_snapshot(std::uint64_t group, std::size_t machine) {
    expect_ok([&](auto done) { node(group, machine).async_take_snapshot(done); });
  }
  void expect_text(std::uint64_t group, std::size_t machine) {
    const auto compare = [&](const Text& state) {
      EXPECT_EQ(state.text, texts_[group]);
      return true;
    };
    expect_ok([&](auto done) { node(group, machine).async_read(compare, done); });
  }

  asio::io_context io_;
  std::array<InProcessNetwork, kGroups> networks_;
  std::array<std::string, kGroups> texts_;
  std::map<std::pair<std::uint64_t, std::size_t>, std::unique_ptr<Node<Text>>> nodes_;
};

TEST_F(NodesOnSharedJournals, GoOnAfterAPowerCutOfAllMachines) {
  stop_nodes();
  for (Machine& machine : machines_) machine.cut_power();
  start_nodes();
  expect_all_well();
}

TEST_F(NodesOnSharedJournals, FetchWhatADamagedJournalHasLost) {
  stop_nodes();
  machines_[2].close();
  machines_[2].disk.become(machines_[2].disk.image());
  start_nodes();
  EXPECT_TRUE(machines_[2].journal->status().has_lost_groups);
  expect_all_well();
}

TEST_F(NodesOnSharedJournals, FetchALostSnapshot) {
  stop_nodes();
  Machine& machine = machines_[2];
  machine.restart();
  machine.populate(9, 1, {kIdentity});
  machine.churn_until_compacted(9);
  ASSERT_TRUE(machine.disk.rot(machine.names("group-").at(0), 200));
  machine.restart();
  ASSERT_TRUE(machine.load(0).loss.has_value());
  start_nodes();
  expect_all_well();
}

// Either of two new memories would need the other one to be admitted.
TEST_F(NodesOnSharedJournals, HealHolesInOneGroupAtTwoMachines) {
  append(1, std::string(100, 'p'));
  append(1, std::string(100, 'q'));
  expect_all_well();
  stop_nodes();
  for (const std::size_t machine : {0, 1}) {
    machines_[machine].close();
    machines_[machine].rot_entry(machine == 0 ? 'p' : 'q', 40);
    machines_[machine].restart();
    ASSERT_TRUE(machines_[machine].load(1).loss.has_value());
  }
  start_nodes();
  expect_all_well();
}

}  // namespace
}  // namespace synod::testing
