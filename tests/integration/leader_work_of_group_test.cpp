// work_at_leader() for the node of a group, which its host moves and destroys.
#include "integration/work_diary.hpp"
#include "unit/groups/host/three_hosts.hpp"

namespace synod::groups::test {
namespace {

// A base class, so that the diary outlives the hosts.
struct WithDiary {
  synod::test::WorkDiary diary;
};
class LeaderWorkOfGroup : public WithDiary, public ThreeHosts {};

TEST_F(LeaderWorkOfGroup, ItMovesToAnotherMachineAndEndsWithTheGroup) {
  prepare_ = [this](std::uint64_t /*id*/, Host& made) {
    made.define("working", [this](NodeParts parts) {
      Node<Account> node = parts.make<Account>();
      decorate_recommended(node);
      work_at_leader(node, std::bind_front(&synod::test::WorkDiary::stay, &diary));
      return node;
    });
  };
  start_all();
  ASSERT_EQ(create(1, 7, plan_of("working")), ok());
  const synod::test::WorkRun first = diary.begun.at(0);
  for (std::uint64_t id = 1; id <= 3; ++id) ASSERT_EQ(total(id, 7), 0);
  stop(first.node);

  std::size_t next = 1;
  while (diary.begun.at(next).node == first.node) ++next;
  EXPECT_GT(diary.begun.at(next).term.token, first.term.token);
  ASSERT_EQ(remove(diary.begun.at(next).node, 7), ok());
  EXPECT_NO_THROW((void)diary.ended.at(next));
}

}  // namespace
}  // namespace synod::groups::test
