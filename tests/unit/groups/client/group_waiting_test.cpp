// Queries that wait in groups.
#include "unit/groups/client/served_hosts.hpp"

namespace synod::groups::test {
namespace {

using synod::test::Count;
using synod::test::Counters;
using synod::test::Reaches;

class GroupWaitingTest : public ServedHosts {};

// A connection carries fewer requests of other kinds at a time.
TEST_F(GroupWaitingTest, ManyQueriesWaitBesideAppendsAndOutliveTheirMachine) {
  constexpr std::int64_t kWaiters = 1500;
  start_all();
  create(7, plan({1, 2, 3}, "counters"));
  // Just after the start, a machine may not yet be able to name the others' client ports.
  ClientOptions options = client_options();
  options.nodes = {address(1), address(2), address(3)};
  Client<Counters> counters = connect(options).group<Counters>(GroupId(7), "counters");
  ASSERT_EQ(counters.async_append(Count{-1}, asio::use_future).get(), absl::OkStatus());
  std::vector<std::future<absl::StatusOr<std::int64_t>>> answers;
  answers.reserve(kWaiters);
  for (std::int64_t i = 0; i < kWaiters; ++i)
    answers.push_back(counters.async_ask(Reaches{i % 2}, asio::use_future));
  ASSERT_TRUE(comes_to_hold([] { return Counters::checks >= 2 * kWaiters; }));

  ASSERT_EQ(counters.async_append(Count{0}, asio::use_future).get(), absl::OkStatus());
  for (std::size_t i = 0; i < answers.size(); i += 2) EXPECT_EQ(answers[i].get().value(), 1);

  const std::string last_wait = lines_->with("wait until").back();
  for (std::uint64_t id = 1; id <= 3; ++id) {
    if (last_wait.find(address(id)) != std::string::npos) stop(id);
  }
  ASSERT_EQ(counters.async_append(Count{1}, asio::use_future).get(), absl::OkStatus());
  for (std::size_t i = 1; i < answers.size(); i += 2) EXPECT_EQ(answers[i].get().value(), 1);
}

}  // namespace
}  // namespace synod::groups::test
