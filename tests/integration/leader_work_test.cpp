// work_at_leader(), on real nodes in this process.
#include <synod/leader_work.hpp>

#include <condition_variable>
#include <future>
#include <map>
#include <mutex>
#include <stdexcept>

#include <gmock/gmock.h>
#include <asio/post.hpp>

#include <synod/decorations/track_leadership.hpp>
#include <synod/in_process_cluster.hpp>
#include <synod/serve.hpp>

#include "integration/accounts.hpp"
#include "integration/work_diary.hpp"

namespace synod::test {
namespace {

using ::testing::HasSubstr;
using AccountWork = std::function<asio::awaitable<absl::Status>(Node<Account>&, LeaderTerm)>;

class LeaderWorkTest : public ::testing::Test {
 protected:
  void found(std::uint64_t nodes) {
    const auto prepare = [this](Node<Account>& node) {
      work_at_leader(node, work_);
      node.on_event([this](const Event& event) {
        if (const auto* const warning = std::get_if<Warning>(&event)) warnings_.add(warning->text);
      });
    };
    cluster_.emplace(InProcessClusterOptions<Account>{nodes, adjust_, prepare});
    ASSERT_EQ(cluster_->status(), absl::OkStatus());
  }
  void hand_over(std::uint64_t to) {
    ASSERT_EQ(cluster_->node(to).async_transfer_leadership(NodeId(to), asio::use_future).get(),
              absl::OkStatus());
  }

  TemporaryDirectory directory_;
  WorkDiary diary_;
  Sequence<std::string> warnings_;
  AccountWork work_ = std::bind_front(&WorkDiary::stay, &diary_);
  std::function<void(InProcessParts&)> adjust_;
  std::optional<InProcessCluster<Account>> cluster_;
};

TEST_F(LeaderWorkTest, ItFollowsTheLeadAndSeesAllEarlierEntries) {
  found(3);
  const WorkRun first = diary_.begun.at(0);
  ASSERT_EQ(cluster_->append(Deposit{5}).value_or(0), 5);
  hand_over(first.node % 3 + 1);

  const WorkRun second = diary_.begun.at(1);
  EXPECT_EQ(second.node, first.node % 3 + 1);
  EXPECT_EQ(second.total, 5);
  EXPECT_GT(second.term.token, first.term.token);
  EXPECT_EQ(second.term.cluster, cluster_->node(1).async_status(asio::use_future).get().cluster_id);
  EXPECT_EQ(diary_.ended.at(0), first.term.token);
}

TEST_F(LeaderWorkTest, ItRunsAtANodeThatTheProgramHasMoved) {
  found(3);
  const std::uint64_t next = diary_.begun.at(0).node % 3 + 1;
  ASSERT_EQ(cluster_->append(Deposit{5}).value_or(0), 5);
  Node<Account> moved = std::move(cluster_->node(next));
  EXPECT_EQ(moved.async_transfer_leadership(NodeId(next), asio::use_future).get(),
            absl::OkStatus());
  EXPECT_EQ(diary_.begun.at(1).node, next);
  EXPECT_EQ(moved.async_read(&Account::total, asio::use_future).get().value_or(0), 5);
  cluster_->node(next) = std::move(moved);
}

TEST_F(LeaderWorkTest, ALeaderThatIsCutOffStopsAndItsSuccessorHasAHigherToken) {
  found(3);
  const WorkRun first = diary_.begun.at(0);
  cluster_->cut_off(first.node);
  EXPECT_EQ(diary_.ended.at(0), first.term.token);
  EXPECT_NE(diary_.begun.at(1).node, first.node);
  EXPECT_GT(diary_.begun.at(1).term.token, first.term.token);
}

TEST_F(LeaderWorkTest, TokensRiseAcrossRestartsAndTheStateIsReplayedFirst) {
  adjust_ = [this](InProcessParts& parts) {
    parts.storage = journal(directory_.part(parts.options.id));
  };
  found(1);
  for (std::size_t life = 1; life <= 2; ++life) {
    const WorkRun before = diary_.begun.at(life - 1);
    ASSERT_TRUE(cluster_->append(Deposit{1}).ok());
    ASSERT_EQ(cluster_->start(1), absl::OkStatus());
    EXPECT_GT(diary_.begun.at(life).term.token, before.term.token);
    EXPECT_EQ(diary_.begun.at(life).total, before.total + 1);
  }
}

// It has no cancellation slot, so only opening it ends the wait.
class Gate {
 public:
  asio::awaitable<void> pass() {
    const auto keep = [this](auto handler) { waiters_.add(shared_call(std::move(handler))); };
    return asio::async_initiate<const asio::use_awaitable_t<>, void()>(keep, asio::use_awaitable);
  }
  void open(std::size_t index) { waiters_.at(index)(); }

 private:
  template <class Handler>
  static std::function<void()> shared_call(Handler handler) {
    return [kept = std::make_shared<Handler>(std::move(handler))] { asio::post(std::move(*kept)); };
  }

  Sequence<std::function<void()>> waiters_;
};

asio::awaitable<absl::Status> linger(WorkDiary* diary, Gate* gate, Node<Account>& node,
                                     LeaderTerm term) {
  const std::uint64_t id = node.view().id.value();
  diary->begun.add({id, term, 0});
  if (diary->begun.size() == 1) co_await gate->pass();
  diary->ended.add(term.token);
  co_return absl::OkStatus();
}

TEST_F(LeaderWorkTest, ARunThatIgnoresItsCancellationHoldsTheNextOneBackAndIsReported) {
  Gate gate;
  work_ = std::bind_front(linger, &diary_, &gate);
  adjust_ = [](InProcessParts& parts) {
    parts.options.watch.stall_after = std::chrono::milliseconds(500);
  };
  found(3);
  const WorkRun first = diary_.begun.at(0);
  hand_over(first.node % 3 + 1);
  const WorkRun second = diary_.begun.at(1);
  hand_over(first.node);
  EXPECT_THAT(warnings_.first_with("the work"), HasSubstr("was cancelled, but has not ended"));
  // The no-op of the new term is applied before this entry.
  ASSERT_TRUE(cluster_->node(first.node).async_append(Deposit{1}, asio::use_future).get().ok());
  EXPECT_EQ(diary_.begun.size(), 2u);

  gate.open(0);
  EXPECT_EQ(diary_.begun.at(2).node, first.node);
  EXPECT_GT(diary_.begun.at(2).term.token, second.term.token);
  cluster_.reset();
}

TEST_F(LeaderWorkTest, AStopIsReportedOnlyAfterTheWorkHasEnded) {
  Gate gate;
  work_ = std::bind_front(linger, &diary_, &gate);
  adjust_ = [](InProcessParts& parts) {
    parts.options.watch.stall_after = std::chrono::milliseconds(200);
  };
  found(1);
  (void)diary_.begun.at(0);
  auto stopped = cluster_->node(1).async_wait_stopped(asio::use_future);
  auto shut_down = cluster_->node(1).async_shut_down(asio::use_future);
  (void)warnings_.first_with("was cancelled");
  EXPECT_EQ(stopped.wait_for(std::chrono::seconds(0)), std::future_status::timeout);
  EXPECT_EQ(shut_down.wait_for(std::chrono::seconds(0)), std::future_status::timeout);
  gate.open(0);
  EXPECT_EQ(stopped.get(), absl::OkStatus());
  EXPECT_EQ(shut_down.get(), absl::OkStatus());
}

asio::awaitable<absl::Status> fail_twice(WorkDiary* diary, Node<Account>& /*node*/,
                                         LeaderTerm term) {
  diary->begun.add({1, term, 0});
  if (diary->begun.size() == 1) throw std::runtime_error("no\nmail");
  co_return diary->begun.size() == 2 ? absl::UnavailableError("no post") : absl::OkStatus();
}

TEST_F(LeaderWorkTest, AFailedRunIsReportedAndRepeatedButAFinishedOneIsNot) {
  work_ = std::bind_front(fail_twice, &diary_);
  found(1);
  EXPECT_EQ(warnings_.first_with("threw"),
            "the work at the leader threw \"no\\x0amail\", and starts again in 250 ms");
  EXPECT_EQ(warnings_.first_with("returned"),
            "the work at the leader returned \"UNAVAILABLE: no post\", and starts again in 500 ms");
  EXPECT_EQ(diary_.begun.at(2).term.token, diary_.begun.at(0).term.token);
  ASSERT_TRUE(cluster_->append(Deposit{1}).ok());
  cluster_.reset();
  EXPECT_EQ(diary_.begun.size(), 3u);
}

asio::awaitable<absl::Status> fail_at_the_first_node(WorkDiary* diary, Node<Account>& node,
                                                     LeaderTerm term) {
  const std::uint64_t id = node.view().id.value();
  diary->begun.add({id, term, 0});
  co_return id == diary->begun.at(0).node ? absl::UnavailableError("no post") : absl::OkStatus();
}

TEST_F(LeaderWorkTest, ALeaderWhoseWorkKeepsFailingShowsThatAndHandsOver) {
  work_ = std::bind_front(fail_at_the_first_node, &diary_);
  found(3);
  const std::uint64_t first = diary_.begun.at(0).node;
  const auto failure_at = [this](std::uint64_t id) {
    return cluster_->node(id).async_status(asio::use_future).get().work_failure;
  };
  (void)warnings_.first_with("no post");
  EXPECT_THAT(failure_at(first), HasSubstr("in a row: it returned \"UNAVAILABLE: no post\""));
  (void)warnings_.first_with("because its work at the leader keeps failing");
  std::size_t run = 0;
  while (diary_.begun.at(run).node == first) ++run;
  EXPECT_GE(run, 3u);
  EXPECT_EQ(failure_at(diary_.begun.at(run).node), "");
}

asio::awaitable<void> deposit_and_stop(Node<Account>& node, LeaderTerm /*term*/) {
  const Deposit deposit{7};
  const absl::StatusOr<std::int64_t> total =
      co_await node.async_append(deposit, asio::use_awaitable);
  EXPECT_EQ(total.value_or(0), 7);
  const absl::Status cancelled = co_await node.async_shut_down(asio::use_awaitable);
  cancelled.IgnoreError();
}

TEST(LeaderWorkUnderServe, TwoWorksAndASubscriberRunAndTheServerEnds) {
  WorkDiary diary;
  std::vector<std::optional<NodeId>> leaders;
  ServeHooks<Account> hooks;
  hooks.before_start = [&](Node<Account>& node) {
    work_at_leader(node, std::bind_front(&WorkDiary::stay, &diary));
    work_at_leader(node, deposit_and_stop);
    node.decorate<TrackLeadership>().subscribe([&](auto leader) { leaders.push_back(leader); });
    return absl::OkStatus();
  };
  ServeOptions options{.node = {.id = NodeId(1),
                                .cluster = "served",
                                .members = members_at({"127.0.0.1:0"}),
                                .found_alone = true,
                                .founding_delay = Duration::zero(),
                                .found = Found::kAutomatically},
                       .clients = "127.0.0.1:0",
                       .storage = memory(),
                       .log = [](const std::string& /*line*/) {}};
  EXPECT_EQ(serve<Account>(std::move(options), hooks), kServerStopped);
  EXPECT_THAT(leaders, ::testing::Contains(NodeId(1)));
  EXPECT_EQ(diary.begun.size(), 1u);
  EXPECT_EQ(diary.ended.size(), 1u);
}

}  // namespace
}  // namespace synod::test
