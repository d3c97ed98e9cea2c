// An acceptor that has sent a long promise does not campaign for seconds. That pause ends when the
// candidate is known to have resigned, or to be gone.
#include <gtest/gtest.h>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Node 2 has just taken the lead under load, with promises of several large pages.
class AfterALongPromise : public ::testing::Test {
 protected:
  static SimulationOptions small_pages() {
    SimulationOptions options;
    options.replica.limits.promise_page_entries_max = 1;
    return options;
  }

  void SetUp() override {
    ASSERT_TRUE(cluster_.found() && cluster_.append_now(1));
    cluster_.run(2s);
    cluster_.lose([this](NodeId /*from*/, NodeId to, const Message& message) {
      const auto* const promise = std::get_if<protocol::Promise>(&message);
      if (promise != nullptr && promise->page > 0) ++later_pages_;
      return to == NodeId(1) && std::holds_alternative<protocol::Acceptance>(message);
    });
    for (int entry = 0; entry < 3; ++entry) {
      AppendRequest request;
      request.entry.payload = Payload::copy_of(std::string(20'000, 'x'));
      request.importance = Importance::kMaintainLeadership;
      cluster_.ask(1, std::move(request));
    }
    cluster_.run(10ms);
    ASSERT_TRUE(passes_the_lead(1, 2));
    cluster_.run(50ms);
    ASSERT_EQ(later_pages_, 4);
    cluster_.lose(nullptr);
  }
  void TearDown() override { EXPECT_EQ(cluster_.violations(), ""); }

  [[nodiscard]] bool passes_the_lead(std::uint64_t from, std::uint64_t to) {
    cluster_.node(from).transfer_leadership(NodeId(to));
    return cluster_.run_until(100ms, [&] { return cluster_.leader() == to; });
  }
  [[nodiscard]] bool elects_within(Duration time) {
    return cluster_.run_until(time, [&] { return cluster_.leader() != 0; });
  }

  ScriptedCluster cluster_{small_pages()};
  int later_pages_ = 0;
};

TEST_F(AfterALongPromise, TheLeadCanBeHandedOn) { EXPECT_TRUE(passes_the_lead(2, 3)); }

TEST_F(AfterALongPromise, ALeaderWhoseProcessEndsIsReplacedAtOnce) {
  cluster_.node(2).crash();
  cluster_.world.network.close_connections(NodeId(2), NodeId(2));
  EXPECT_TRUE(elects_within(500ms));
}

TEST_F(AfterALongPromise, ALeaderThatResignsIsReplacedWithoutAHandOver) {
  cluster_.lose([](NodeId from, NodeId /*to*/, const Message& message) {
    return from == NodeId(2) && (std::holds_alternative<protocol::HandOver>(message) ||
                                 std::holds_alternative<protocol::Prepare>(message));
  });
  cluster_.node(2).transfer_leadership(NodeId(3));
  ASSERT_TRUE(cluster_.step_until([this] { return cluster_.leader() == 0; }));
  EXPECT_TRUE(elects_within(500ms));
}

// On a slow link, its large proposals may be on their way.
TEST_F(AfterALongPromise, ALeaderThatOnlyFallsSilentGetsItsTime) {
  cluster_.isolate(2);
  cluster_.node(2).crash();
  EXPECT_FALSE(elects_within(3s));
  EXPECT_TRUE(elects_within(3s));
}

}  // namespace
}  // namespace synod::simulation
