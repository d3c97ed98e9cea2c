#include "host/shared/run_queue.hpp"

#include <chrono>
#include <functional>
#include <future>
#include <latch>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>
#include <asio/post.hpp>

#include "host/shared/quick_strand.hpp"

namespace synod {
namespace {

class Task final : public NodeTask {
 public:
  Task(const Strand& strand, std::function<void()> work)
      : NodeTask({.strand = std::make_shared<QuickStrand>(strand)}), work_(std::move(work)) {}

 private:
  void run() override { work_(); }

  std::function<void()> work_;
};

// Schedules the work for a node of its own.
void schedule(asio::io_context& io, std::function<void()> work) {
  std::make_shared<Task>(Strand(io.get_executor()), std::move(work))->schedule();
}

TEST(RunQueue, OneHandlerRunsTheTasksOfAllNodesInTheirOrder) {
  asio::io_context io;
  std::string order;
  for (const char name : std::string("abcdefg")) schedule(io, [&order, name] { order += name; });
  EXPECT_EQ(order, "");
  io.run_one();
  EXPECT_EQ(order, "abcdefg");
}

TEST(RunQueue, ATaskThatAlwaysReturnsLeavesOtherHandlersTheirTurns) {
  asio::io_context io;
  int runs = 0;
  std::shared_ptr<Task> task;
  task = std::make_shared<Task>(Strand(io.get_executor()), [&] {
    if (++runs < 100) task->schedule();
  });
  task->schedule();
  int runs_before_other = 0;
  asio::post(io, [&] { runs_before_other = runs; });
  io.run();
  EXPECT_EQ(runs_before_other, 1);
  EXPECT_EQ(runs, 100);
}

TEST(RunQueue, AFreeThreadGoesOnWhileOneNodeBlocks) {
  asio::io_context io;
  std::promise<void> other_has_run;
  std::future_status seen = std::future_status::timeout;
  schedule(io, [&] { seen = other_has_run.get_future().wait_for(std::chrono::seconds(30)); });
  schedule(io, [&] { other_has_run.set_value(); });
  std::thread second([&io] { io.run(); });
  io.run();
  second.join();
  EXPECT_EQ(seen, std::future_status::ready);
}

TEST(RunQueue, ATaskWaitsForItsBusyStrandAndKeepsNoOtherWaiting) {
  asio::io_context io;
  const Strand strand(io.get_executor());
  std::latch entered(1);
  std::latch released(1);
  asio::post(strand, [&] {
    entered.count_down();
    released.wait();
  });
  std::thread second([&io] { io.run_one(); });
  entered.wait();
  std::string order;
  std::make_shared<Task>(strand, [&] {
    order += strand.running_in_this_thread() ? 'a' : '?';
  })->schedule();
  schedule(io, [&] { order += 'b'; });
  io.poll();
  EXPECT_EQ(order, "b");
  released.count_down();
  second.join();
  io.run();
  EXPECT_EQ(order, "ba");
}

TEST(RunQueue, EachExceptionLeavesTheContextByItselfAndLosesNoTask) {
  asio::io_context io;
  bool has_run = false;
  schedule(io, [] { throw std::range_error("from a task"); });
  const Strand strand(io.get_executor());
  std::make_shared<Task>(strand, [&] {
    QuickStrand(strand).post_soon([] { throw std::length_error("from what follows a task"); });
  })->schedule();
  schedule(io, [&] { has_run = true; });
  EXPECT_THROW(io.run(), std::range_error);
  EXPECT_THROW(io.run(), std::length_error);
  io.run();
  EXPECT_TRUE(has_run);
}

TEST(RunQueue, AStopEndsThePassAndARestartRunsTheRest) {
  asio::io_context io;
  bool has_run = false;
  schedule(io, [&] { io.stop(); });
  schedule(io, [&] { has_run = true; });
  io.run();
  EXPECT_FALSE(has_run);
  io.restart();
  io.run();
  EXPECT_TRUE(has_run);
}

TEST(RunQueue, TheEndOfTheContextFreesTheTasksThatWait) {
  auto held = std::make_shared<int>();
  {
    asio::io_context io;
    schedule(io, [held] { ADD_FAILURE(); });
    EXPECT_EQ(held.use_count(), 2);
  }
  EXPECT_EQ(held.use_count(), 1);
}

TEST(RunQueue, AStrandOfAnotherExecutorGetsItsTaskByAPost) {
  asio::io_context io;
  const Strand strand(asio::any_io_executor(asio::make_strand(io)));
  bool is_on_strand = false;
  std::make_shared<Task>(strand, [&] {
    is_on_strand = strand.running_in_this_thread();
  })->schedule();
  EXPECT_FALSE(asio::has_service<RunQueue>(io));
  io.run();
  EXPECT_TRUE(is_on_strand);
}

TEST(RunQueue, ManyThreadsRunEachTaskAsOftenAsItWasScheduled) {
  constexpr std::size_t kNodes = 16;
  constexpr int kRounds = 500;
  asio::io_context io;
  std::vector<int> runs(kNodes);  // Each is guarded only by its node's strand.
  std::vector<std::shared_ptr<Task>> tasks(kNodes);
  for (std::size_t node = 0; node < kNodes; ++node) {
    tasks[node] = std::make_shared<Task>(Strand(io.get_executor()), [&, node] {
      if (++runs[node] <= kRounds) tasks[(node + 1) % kNodes]->schedule();
    });
  }
  for (const std::shared_ptr<Task>& task : tasks) task->schedule();
  std::vector<std::thread> threads(3);
  for (std::thread& thread : threads) thread = std::thread([&io] { io.run(); });
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(runs, std::vector(kNodes, kRounds + 1));
}

}  // namespace
}  // namespace synod
