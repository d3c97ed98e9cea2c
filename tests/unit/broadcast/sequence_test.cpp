#include "broadcast/src/sequence.hpp"

#include <gtest/gtest.h>

#include <synod/simulation/check.hpp>

namespace broadcast {
namespace {

class SequenceTest : public ::testing::Test {
 protected:
  std::uint64_t apply(const Batch& batch) {
    return sequence_.apply({synod::RoundNum(++round_), {}}, batch, local_);
  }

  Sequence sequence_;
  std::uint64_t round_ = 0;
  std::string delivered_;
  Sequence::Local local_{[this](const Delivery& delivery) { delivered_ += delivery.lines; }};
};

TEST_F(SequenceTest, DeliversEachValueOnceAndInTheOrderOfItsClient) {
  EXPECT_EQ(apply({1, 0, "a\nb\n"}), 2u);
  EXPECT_EQ(apply({1, 3, "d\n"}), 2u) << "a gap";
  EXPECT_EQ(apply({2, 0, "a\n"}), 1u) << "the same value from another client";
  EXPECT_EQ(apply({1, 0, "a\nb\n"}), 2u) << "a repeat";
  EXPECT_EQ(apply({1, 1, "b\nc\nd\n"}), 4u) << "an overlap";
  EXPECT_EQ(delivered_, "a\nb\na\nc\nd\n");
}

TEST_F(SequenceTest, SkipsMalformedBatches) {
  EXPECT_EQ(apply({1, 0, "a\nno newline"}), 0u);
  EXPECT_EQ(apply({1, 0, ""}), 0u);
  EXPECT_EQ(apply({1, ~0ull, "a\nb\n"}), 0u);
  EXPECT_EQ(delivered_, "");
}

TEST_F(SequenceTest, AfterASnapshotItDeliversOnlyWhatIsNew) {
  apply({1, 0, "a\n"});
  Sequence loaded;
  loaded.restore({1, "a\n"});
  loaded.restore({5, "b\n"});
  loaded.on_loaded(local_);
  EXPECT_EQ(delivered_, "a\nb\n");
}

TEST(SequenceInTheSimulator, SurvivesFaultsWithTheRolesApart) {
  synod::simulation::CheckOptions<Sequence> options;
  options.seeds = 10;
  options.replica.found_by_quorum = true;
  options.replica.acceptances_to_learners = true;
  options.entries = [](synod::Prng& prng) {
    return Batch{prng.below(8), prng.below(6), "a\nb\nc\n"};
  };
  const auto result = synod::simulation::check<Sequence>(options);
  EXPECT_TRUE(result) << result;
}

}  // namespace
}  // namespace broadcast
