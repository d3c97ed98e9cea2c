#include "host/shared/quick_strand.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <stdexcept>
#include <string>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>

#include <synod/detail/bound_handler.hpp>

namespace synod {
namespace {

// With the plain executor of a context, and with one of another type.
class QuickStrandTest : public ::testing::TestWithParam<bool> {
 protected:
  void in_handler(std::function<void()> work) {
    quick_.with_handler([work = std::move(work)](const asio::error_code& /*error*/) { work(); },
                        [this](auto bound) { timer_.async_wait(std::move(bound)); });
  }

  asio::io_context io_;
  Strand strand_{GetParam() ? asio::any_io_executor(io_.get_executor())
                            : asio::any_io_executor(asio::make_strand(io_))};
  QuickStrand quick_{strand_};
  asio::steady_timer timer_{io_, std::chrono::seconds(0)};
  std::string order_;
};

TEST_P(QuickStrandTest, WorkWaitsInTheQueueOfTheStrand) {
  quick_.post([this] {
    EXPECT_TRUE(strand_.running_in_this_thread());
    asio::post(strand_, [this] { order_ += 'b'; });
    quick_.post([this] { order_ += 'c'; });
    post_to(strand_, [this] { order_ += 'd'; });
    asio::post(strand_, [this] { order_ += 'e'; });
    order_ += 'a';
  });
  EXPECT_EQ(order_, "");
  io_.run();
  EXPECT_EQ(order_, "abcde");
}

TEST_P(QuickStrandTest, AStrandThatCountsAsWorkKeepsItsOrderAndLetsTheContextEnd) {
  quick_.post([this] {
    asio::post(strand_, [this] { order_ += 'b'; });
    post_to(kept_at_work(strand_), [this] {
      EXPECT_TRUE(strand_.running_in_this_thread());
      order_ += 'c';
    });
    asio::post(strand_, [this] { order_ += 'd'; });
    order_ += 'a';
  });
  io_.poll();
  EXPECT_EQ(order_, "abcd");
  EXPECT_TRUE(io_.stopped());
}

TEST_P(QuickStrandTest, AHandlerGetsItsResultOnTheStrand) {
  asio::steady_timer timer(strand_, std::chrono::hours(1));
  const auto handler = [this](const asio::error_code& error) {
    EXPECT_TRUE(strand_.running_in_this_thread());
    EXPECT_EQ(error, asio::error::operation_aborted);
    order_ += 'a';
  };
  quick_.with_handler(handler, [&](auto bound) { timer.async_wait(std::move(bound)); });
  timer.cancel();
  io_.run();
  EXPECT_EQ(order_, "a");
}

TEST_P(QuickStrandTest, AnObjectOfTheInnerExecutorReachesTheStrand) {
  asio::steady_timer timer(strand_.get_inner_executor(), std::chrono::hours(1));
  const auto handler = [this](const asio::error_code& /*error*/) {
    EXPECT_TRUE(strand_.running_in_this_thread());
    order_ += 'a';
  };
  quick_.with_handler(handler, [&](auto bound) { timer.async_wait(std::move(bound)); });
  timer.cancel();
  io_.run();
  EXPECT_EQ(order_, "a");
}

TEST_P(QuickStrandTest, OnlyOnePieceOfWorkFollowsAHandlerAtOnce) {
  const auto adding = [this](char mark) { return [this, mark] { order_ += mark; }; };
  const auto first = [&] {
    EXPECT_TRUE(strand_.running_in_this_thread());
    quick_.post_soon(adding('d'));
    order_ += 'b';
  };
  in_handler([&] {
    quick_.post(adding('p'));
    quick_.post_soon(first);
    quick_.post_soon(adding('c'));
    order_ += 'a';
  });
  io_.run();
  EXPECT_EQ(order_, GetParam() ? "abpcd" : "apbcd");
}

TEST_P(QuickStrandTest, AHandlerCanCatchUpOnlyWithItsOwnStrand) {
  const QuickStrand other(Strand(io_.get_executor()));
  in_handler([&] {
    quick_.post_soon([this] { order_ += 's'; });
    other.catch_up();
    order_ += 'a';
    quick_.catch_up();
    order_ += 'b';
  });
  io_.run();
  EXPECT_EQ(order_, GetParam() ? "asb" : "abs");
}

TEST_P(QuickStrandTest, WorkForAnotherStrandDoesNotFollowAHandler) {
  const QuickStrand other(Strand(io_.get_executor()));
  in_handler([&] {
    other.post_soon([&] { order_ += other.strand().running_in_this_thread() ? 'a' : '!'; });
  });
  io_.run();
  EXPECT_EQ(order_, "a");
}

TEST_P(QuickStrandTest, WorkOutlastsAHandlerThatThrows) {
  in_handler([this] {
    quick_.post_soon([this] { order_ += 'a'; });
    throw std::runtime_error("from the handler");
  });
  EXPECT_THROW(io_.run(), std::runtime_error);
  EXPECT_EQ(order_, "");
  io_.run();
  EXPECT_EQ(order_, "a");
}

TEST_P(QuickStrandTest, AHoldKeepsTheContextRunning) {
  std::optional<QuickStrand::Hold> hold = quick_.hold();
  io_.poll();
  EXPECT_FALSE(io_.stopped());
  hold.reset();
  EXPECT_TRUE(io_.stopped());
}

INSTANTIATE_TEST_SUITE_P(Executors, QuickStrandTest, ::testing::Bool());

}  // namespace
}  // namespace synod
