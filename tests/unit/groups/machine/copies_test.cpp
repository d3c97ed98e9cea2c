// A recovery reads the copies on other machines, whatever these do meanwhile.
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

class CopiesTest : public FleetTest {
 protected:
  using Answer = std::optional<absl::StatusOr<RecoveryReport>>;
  static constexpr GroupId kGroup{1};

  // Group 1 has the sum 2, and has lost its quorum. Machine 1 has missed the second entry.
  // Machine 2 has accepted it, but does not know that it is committed.
  void lose_the_quorum() {
    found(7);
    populate(1, 1, on({1, 2, 5, 6, 7}));
    ASSERT_TRUE(calms_down());
    at(1).kill();
    at(5).kill();
    run(seconds(3));
    ASSERT_EQ(open(6, 1), ok());
    ASSERT_TRUE(await<absl::StatusOr<AppendReceipt>>([&](auto reply) {
                  begin_add(*at(6).node(kGroup), reply);
                }).ok());
    for (const std::uint64_t id : {2u, 6u, 7u}) at(id).kill();
    start(1);
    start(2);
    run(seconds(5));
    ASSERT_EQ(sum_in(at(1).node(kGroup)->state()), 1u);
  }
  void begin_recovery(const RecoveryWish& wish) {
    answer_.reset();
    at(1).recover(wish,
                  [this](absl::StatusOr<RecoveryReport> report) { answer_ = std::move(report); });
  }
  absl::Status outcome() {
    EXPECT_TRUE(becomes([this] { return answer_.has_value(); }));
    return answer_.has_value() ? answer_->status() : absl::UnknownError("no answer");
  }
  absl::Status recover() {
    begin_recovery(wish_);
    return outcome();
  }
  [[nodiscard]] bool is_suspended() { return record(1).annex.is_suspended; }
  void recover_until_suspended() {
    begin_recovery(wish_);
    while (!is_suspended() && !answer_.has_value()) site.scheduler.run_one();
    ASSERT_TRUE(is_suspended());
  }

  RecoveryWish wish_{kGroup, true, {}, RecoveryWish::Consent::kLoss};
  Answer answer_;
};

TEST_F(CopiesTest, an_entry_that_another_copy_has_only_accepted_survives) {
  lose_the_quorum();
  ASSERT_EQ(recover(), ok());
  EXPECT_EQ((*answer_)->used, (std::vector{NodeId(1), NodeId(2)}));
  EXPECT_EQ((*answer_)->unreached, (std::vector{NodeId(5), NodeId(6), NodeId(7)}));
  EXPECT_EQ(add(1), 3u);
}

TEST_F(CopiesTest, a_machine_that_does_not_answer_stops_the_recovery_unless_its_copy_is_given_up) {
  at(2).lack_courier();
  lose_the_quorum();
  const ClusterId identity = record(1).identity;
  EXPECT_THAT(recover(), is_error(StatusCode::kUnavailable, "machine 2 does not answer"));
  EXPECT_EQ(record(1).identity, identity);
  wish_.ignores_other_copies = true;
  ASSERT_EQ(recover(), ok());
  EXPECT_THAT((*answer_)->loss, ::testing::HasSubstr("NOT read the copy on machines 2, 5, 6, 7"));
  EXPECT_EQ(add(1), 2u);
}

TEST_F(CopiesTest, a_copy_that_only_other_machines_hear_stops_the_recovery) {
  lose_the_quorum();
  start(5);
  site.network.cut(NodeId(1), NodeId(2), true);
  site.network.cut(NodeId(2), NodeId(1), true);
  run(seconds(5));
  wish_.consent = RecoveryWish::Consent::kDespiteQuorum;
  EXPECT_THAT(recover(), is_error(StatusCode::kUnavailable, "only other machines hear machine 2"));
}

TEST_F(CopiesTest, a_machine_that_dies_meanwhile_ends_the_recovery_and_the_suspension) {
  found(3);
  populate(1, 1, on({1, 2, 3}));
  wish_.consent = RecoveryWish::Consent::kDespiteQuorum;
  recover_until_suspended();
  at(2).crash();
  EXPECT_THAT(outcome(), is_error(StatusCode::kUnavailable, "cannot be read: machine 2"));
  EXPECT_FALSE(is_suspended());
  EXPECT_EQ(add(1), 2u);
}

TEST_F(CopiesTest, a_machine_that_restarts_meanwhile_is_awaited) {
  lose_the_quorum();
  recover_until_suspended();
  at(2).kill();
  run(seconds(2));
  start(2);
  ASSERT_EQ(outcome(), ok());
  EXPECT_EQ(add(1), 3u);
}

TEST_F(CopiesTest, a_copy_that_returns_meanwhile_is_not_erased_unread) {
  lose_the_quorum();
  recover_until_suspended();
  at(2).kill();
  start(6);
  run(seconds(2));
  start(2);
  EXPECT_THAT(outcome(), is_error(StatusCode::kAborted, "a machine with a copy has returned"));
  EXPECT_FALSE(at(1).has_recovery_file());
  EXPECT_EQ(add(1), 3u);
}

TEST_F(CopiesTest, no_entry_is_lost_that_clients_append_meanwhile) {
  found(3);
  populate(1, 1, on({1, 2, 3}));
  const ClusterId old = record(1).identity;
  wish_.consent = RecoveryWish::Consent::kDespiteQuorum;
  begin_recovery(wish_);
  const auto acknowledged = std::make_shared<std::uint64_t>(1);
  const auto count = [acknowledged](const absl::StatusOr<AppendReceipt>& receipt) {
    *acknowledged += receipt.ok() ? 1 : 0;
  };
  while (!answer_.has_value()) {
    RunnerNode* const node = at(2).node(kGroup);
    if (node != nullptr && node->present_status().cluster_id == old) {
      begin_add(*node, count);
    }
    run(milliseconds(5));
  }
  ASSERT_EQ(outcome(), ok());
  EXPECT_GT(*acknowledged, 10u);
  EXPECT_GT(add(1), *acknowledged);
}

}  // namespace
}  // namespace synod::groups::test
