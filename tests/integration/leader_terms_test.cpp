// Which no-ops open a term. The test plays the node.
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <asio/io_context.hpp>

#include "host/work/leader_works.hpp"

namespace synod::test {
namespace {

class LeaderTermsTest : public ::testing::Test {
 protected:
  LeaderTermsTest() {
    works_->add([this](leader_work_detail::WorkLaunch run) {
      tokens_.push_back(run.term.token);
      run.slot.assign([done = run.done](asio::cancellation_type_t) mutable {
        std::exchange(done, nullptr)(nullptr, {});
      });
    });
  }
  // A run keeps the works alive until it is cancelled.
  void TearDown() override {
    works_->on(Leader());
    settle();
  }
  static CoordNum own(std::uint64_t counter) { return {counter, NodeId(1), Incarnation(1)}; }
  void lead_with(std::uint64_t counter) {
    works_->on({.coord = own(counter), .since = {}, .via = NodeId(1)});
    settle();
  }
  void choose(std::size_t no_op, std::uint64_t round, std::uint64_t counter) {
    no_ops_.at(no_op).done(AppendReceipt{{}, RoundNum(round), own(counter)});
    settle();
  }
  void settle() {
    io_.restart();
    io_.run();
  }

  asio::io_context io_;
  std::vector<AppendRequest> no_ops_;
  std::vector<std::uint64_t> tokens_;
  std::shared_ptr<LeaderWorks> works_ = std::make_shared<LeaderWorks>(
      Strand(io_.get_executor()), Duration::zero(),
      LeaderWorks::Outlets{[this](AppendRequest no_op) { no_ops_.push_back(std::move(no_op)); },
                           [] { return ClusterId(); },
                           [](const std::string& text) { ADD_FAILURE() << text; },
                           [] { return NodeId(); }});
};

// Another node may have led with the number 2, unnoticed, and used the token 12.
TEST_F(LeaderTermsTest, ARenewedNumberBeginsANewTerm) {
  lead_with(1);
  EXPECT_THAT(tokens_, ::testing::IsEmpty());
  choose(0, 10, 1);
  lead_with(3);
  choose(1, 13, 3);
  EXPECT_THAT(tokens_, ::testing::ElementsAre(10, 13));
}

TEST_F(LeaderTermsTest, ANoOpOfAnEarlierTermOpensNoneWhenItIsProposedAgain) {
  lead_with(1);
  lead_with(3);
  choose(0, 10, 3);
  choose(1, 13, 3);
  EXPECT_THAT(tokens_, ::testing::ElementsAre(13));
}

TEST_F(LeaderTermsTest, ANoOpThatFailsOrIsChosenWithAnotherNumberIsRepeated) {
  lead_with(1);
  no_ops_.at(0).done(absl::UnavailableError("overloaded"));
  settle();
  choose(1, 10, 2);
  choose(2, 11, 1);
  EXPECT_THAT(tokens_, ::testing::ElementsAre(11));
}

}  // namespace
}  // namespace synod::test
