// A state that changes its cluster's members, over TCP.
#include <condition_variable>
#include <future>
#include <mutex>
#include <vector>

#include <cereal/types/vector.hpp>

#include <synod/log.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

struct NewMembers {
  std::vector<std::uint64_t> ids;
  std::vector<std::string> addresses;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(ids, addresses);
  }
};

// As in docs/how-to/members.md. The outcome is how many changes there were.
struct Registry {
  using Entry = NewMembers;
  using Outcome = std::uint64_t;

  Outcome apply(const ApplyContext&, const NewMembers& change) {
    members = change;
    return ++changes;
  }
  std::shared_ptr<const Cluster> cluster() const {
    if (members.ids.empty()) return nullptr;
    Cluster cluster;
    for (std::size_t i = 0; i < members.ids.size(); ++i) {
      cluster.members.push_back({.id = NodeId(members.ids[i]), .address = members.addresses[i]});
    }
    return std::make_shared<const Cluster>(std::move(cluster));
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(members, changes);
  }

  NewMembers members;
  std::uint64_t changes = 0;
};

// One node with its directory in memory, and what it last said of its participation.
class Server {
 public:
  Server(asio::io_context& io, NodeOptions options, const std::string& address)
      : node(io, std::move(options), tcp(address), memory()) {
    node.on_event([this](const Event& event) {
      const auto* change = std::get_if<ParticipationChanged>(&event);
      if (change == nullptr) return;
      const std::lock_guard lock(mutex_);
      last_ = *change;
      changed_.notify_all();
    });
    const absl::Status started = node.async_start(asio::use_future).get();
    EXPECT_TRUE(started.ok()) << started;
  }
  // Returns once `holds` is true of what it said; the time limit of the test ends a wait in vain.
  template <class Holds>
  void wait(Holds holds) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return last_.has_value() && holds(*last_); });
  }
  void wait_until_active() {
    wait([](const ParticipationChanged& now) { return now.after == Participation::kActive; });
  }
  void stop() { EXPECT_TRUE(node.async_shut_down(asio::use_future).get().ok()); }

  Node<Registry> node;

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::optional<ParticipationChanged> last_;
};

NodeOptions first(const std::vector<Member>& members) {
  NodeOptions options;
  options.id = NodeId(1);
  options.cluster = "registry";
  options.members = {members[0]};
  options.found_alone = true;
  return options;
}

TEST(NodeMembers, AQuorumDoesNotFoundAClusterWhoseMembersCanChange) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  NodeOptions options = first(members);
  options.found_by_quorum = true;
  Node<Registry> node(threads.io, std::move(options), tcp(members[0].address), memory());
  const absl::Status started = node.async_start(asio::use_future).get();
  EXPECT_NE(started.message().find("found_by_quorum needs fixed members"), std::string::npos)
      << started;
}

// A cluster of one has grown to three, and the first node's disk is lost. Started as at first, it
// would found another cluster.
TEST(NodeMembers, AFounderWhoseClusterGrewFoundsNoSecondOne) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(3);
  auto one = std::make_unique<Server>(threads.io, first(members), members[0].address);
  std::vector<std::unique_ptr<Server>> others;
  NewMembers all{{1}, {members[0].address}};
  for (std::size_t i = 1; i < 3; ++i) {
    NodeOptions options;
    options.id = members[i].id;
    options.cluster = "registry";
    options.peers = {members[0]};
    others.push_back(std::make_unique<Server>(threads.io, std::move(options), members[i].address));
    all.ids.push_back(members[i].id.value());
    all.addresses.push_back(members[i].address);
  }
  const absl::StatusOr<std::uint64_t> changed = one->node.async_append(all, asio::use_future).get();
  EXPECT_TRUE(changed.ok()) << changed.status();
  for (auto& other : others) other->wait_until_active();
  const ClusterId cluster = one->node.async_status(asio::use_future).get().cluster_id;
  one->stop();
  one = nullptr;

  one = std::make_unique<Server>(threads.io, first(members), members[0].address);
  one->wait([&](const ParticipationChanged& now) {
    return now.detail.find(to_string(cluster) + " is the right cluster") != std::string::npos;
  });
  one->stop();
  one = nullptr;

  NodeOptions told = first(members);
  told.cluster_id = cluster;
  one = std::make_unique<Server>(threads.io, std::move(told), members[0].address);
  one->wait_until_active();
  const absl::StatusOr<std::uint64_t> changes =
      one->node
          .async_read(
              {}, [](const Registry& state) { return state.changes; }, asio::use_future)
          .get();
  ASSERT_TRUE(changes.ok()) << changes.status();
  EXPECT_EQ(*changes, 1u);
  one->stop();
  for (auto& other : others) other->stop();
}

// Tells when the node warns; the node prints it in the same turn.
class HearsWarnings final : public Decoration {
 public:
  std::string_view name() const override { return "hears-warnings"; }
  void on_event(DecorationContext& /*context*/, const Event& event) override {
    if (std::holds_alternative<Warning>(event) && !std::exchange(heard_, true)) warned.set_value();
  }
  std::promise<void> warned;

 private:
  bool heard_ = false;
};

TEST(NodeMembers, AWarningAndAStatusHaveTheirTime) {
  using Clock = std::chrono::system_clock;
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(2);
  NodeOptions options = first(members);
  options.tuning.idle_interval = std::chrono::milliseconds(10);
  options.founding_delay = Duration::zero();
  options.found = Found::kAutomatically;
  options.found = Found::kOnCommand;  // Otherwise the founding is the first warning.
  std::promise<Clock::time_point> warned;
  Node<Registry> node(threads.io, std::move(options), tcp(members[0].address), memory());
  node.on_event([&warned, is_first = true](const Event& event) mutable {
    const auto* const warning = std::get_if<Warning>(&event);
    if (warning != nullptr && std::exchange(is_first, false)) warned.set_value(warning->time);
  });
  const Clock::time_point started = Clock::now();
  EXPECT_TRUE(node.async_start(asio::use_future).get().ok());
  EXPECT_TRUE(node.async_found(asio::use_future).get().ok());
  const NewMembers both{{1, 2}, {members[0].address, members[1].address}};
  EXPECT_TRUE(node.async_append(both, asio::use_future).get().ok());
  const Clock::time_point warned_at = warned.get_future().get();
  const NodeStatus status = node.async_status(asio::use_future).get();
  EXPECT_LE(started, warned_at);
  EXPECT_LE(warned_at, status.time);
  EXPECT_LE(status.time, Clock::now());
  EXPECT_TRUE(node.async_shut_down(asio::use_future).get().ok());
}

TEST(NodeMembers, AWarningThatNoObserverHearsIsPrinted) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(2);
  NodeOptions options = first(members);
  options.tuning.idle_interval = std::chrono::milliseconds(10);
  options.founding_delay = Duration::zero();
  options.found = Found::kAutomatically;
  options.found = Found::kOnCommand;  // Otherwise the founding is the first warning.
  Node<Registry> node(threads.io, std::move(options), tcp(members[0].address), memory());
  HearsWarnings& hears = node.decorate<HearsWarnings>();
  ::testing::internal::CaptureStderr();
  EXPECT_TRUE(node.async_start(asio::use_future).get().ok());
  EXPECT_TRUE(node.async_found(asio::use_future).get().ok());
  const NewMembers both{{1, 2}, {members[0].address, members[1].address}};
  EXPECT_TRUE(node.async_append(both, asio::use_future).get().ok());
  hears.warned.get_future().wait();
  EXPECT_TRUE(node.async_shut_down(asio::use_future).get().ok());
  EXPECT_TRUE(flush_log(std::chrono::minutes(1)));
  const std::string printed = ::testing::internal::GetCapturedStderr();
  EXPECT_NE(printed.find("synod: node 1: warning: the state wants other members"),
            std::string::npos)
      << printed;
  EXPECT_NE(printed.find("hears nothing from node 2"), std::string::npos) << printed;
}

}  // namespace
}  // namespace synod::test
