// The threads that the databases of many groups share.
#include "host/job_pool.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <latch>
#include <memory>
#include <set>
#include <vector>

#include <asio/io_context.hpp>

#include "host/database_threads.hpp"

namespace synod::job_pool_test {
namespace {

using Lane = DatabaseLanes::Lane;

TEST(JobPool, JobsThatHangMakeRoomForOthers) {
  std::latch gate(1);
  std::latch done(1);
  JobPool pool({.jobs_max = 2, .threads_max = 8});
  for (int hung = 0; hung < 3; ++hung) pool.add([&] { gate.wait(); });
  pool.add([&] { done.count_down(); });
  ASSERT_TRUE(pool.staff().ok());
  done.wait();
  gate.count_down();
}

TEST(JobPool, ManyDatabasesShareItsThreads) {
  const auto pool = std::make_shared<JobPool>(JobPool::Size{2, 2});
  asio::io_context io;
  std::mutex mutex;
  std::set<std::thread::id> threads;
  int ended = 0;
  std::vector<std::unique_ptr<DatabaseThreads>> databases;
  const auto job = [&] {
    const std::lock_guard lock(mutex);
    threads.insert(std::this_thread::get_id());
  };
  const auto count_end = [&] { ++ended; };
  for (int i = 0; i < 100; ++i) {
    databases.push_back(std::make_unique<DatabaseThreads>(io.get_executor(), 2, pool));
    for (const Lane lane : {Lane::kWrite, Lane::kBackground, Lane::kRead}) {
      databases.back()->run(lane, Duration::zero(), job, count_end);
    }
  }
  io.run();
  EXPECT_EQ(ended, 300);
  EXPECT_LE(threads.size(), 2U);
}

TEST(JobPool, ADatabaseThatHangsKeepsOnlyTheThreadsOfItsLanes) {
  const auto pool = std::make_shared<JobPool>(JobPool::Size{3, 3});
  asio::io_context io;
  std::latch gate(1);
  std::atomic<int> begun = 0;
  DatabaseThreads hung(io.get_executor(), 2, pool);
  DatabaseThreads other(io.get_executor(), 2, pool);
  const auto hang = [&] {
    ++begun;
    gate.wait();
  };
  for (int read = 0; read < 10; ++read) hung.run(Lane::kRead, Duration::zero(), hang, [] {});
  const auto go_on = [&] {
    EXPECT_LE(begun, 2);
    gate.count_down();
  };
  other.run(Lane::kWrite, Duration::zero(), [] {}, go_on);
  io.run();
  EXPECT_EQ(begun, 10);
}

TEST(JobPool, AHaltDropsTheJobsThatWaitWithoutWaitingForOtherDatabases) {
  const auto pool = std::make_shared<JobPool>(JobPool::Size{1, 1});
  asio::io_context io;
  std::latch gate(1);
  DatabaseThreads hung(io.get_executor(), 2, pool);
  DatabaseThreads halted(io.get_executor(), 2, pool);
  hung.run(Lane::kWrite, Duration::zero(), [&] { gate.wait(); }, [] {});
  halted.run(Lane::kWrite, Duration::zero(), [] { ADD_FAILURE(); }, [] { ADD_FAILURE(); });
  halted.halt();
  gate.count_down();
  bool has_ended = false;
  hung.run(Lane::kRead, Duration::zero(), [] {}, [&] { has_ended = true; });
  io.run();
  EXPECT_TRUE(has_ended);
}

}  // namespace
}  // namespace synod::job_pool_test
