#include "protocol/shared/spare.hpp"

#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {
namespace {

TEST(Spare, GivesTheFirstBufferBackOnceAndEmpty) {
  Spare<int> spare;
  std::vector<int> first = {1, 2};
  std::vector<int> second = {3};
  const int* const buffer = first.data();
  spare.keep(first);
  spare.keep(second);
  const std::vector<int> taken = spare.take();
  EXPECT_TRUE(taken.empty());
  EXPECT_EQ(taken.data(), buffer);
  EXPECT_EQ(spare.take().capacity(), 0u);
}

TEST(Spare, KeepsNoLongList) {
  Spare<int> spare;
  std::vector<int> used(Spare<int>::kItemsMax + 1);
  spare.keep(used);
  EXPECT_EQ(spare.take().capacity(), 0u);
}

TEST(Spare, OnlyANodeThatNeverRestsKeepsTheListsOfItsMessages) {
  for (const bool rests : {false, true}) {
    ReplicaOptions options;
    options.rests = rests;
    Shared shared(options);
    Propose propose;
    propose.commits.push_back({RoundNum(1), CoordNum(), {EntryId()}});
    Outgoing sent{{NodeId(2)}, std::move(propose)};
    std::vector<Acceptance> answered(1);
    shared.take_back(sent);
    shared.take_back(answered);
    EXPECT_EQ(shared.spares.recipients.take().capacity() == 0, rests);
    EXPECT_EQ(shared.spares.commits.take().capacity() == 0, rests);
    EXPECT_EQ(shared.spares.committed_ids.take().capacity() == 0, rests);
    EXPECT_EQ(shared.spares.acceptances.take().capacity() == 0, rests);
  }
}

}  // namespace
}  // namespace synod::protocol
