#include "node/read_waiters.hpp"

#include <string>

#include <gtest/gtest.h>

namespace synod {
namespace {

TEST(ReadWaiters, CallsEachOnceInTheOrderInWhichTheyEnded) {
  ReadWaiters waiters;
  std::string called;
  const auto add = [&](char name) {
    return waiters.add([&called, name](absl::Status status) {
      called += std::string{name, status.ok() ? '+' : '-'};
    });
  };
  const std::uint64_t first = add('a');
  const std::uint64_t second = add('b');
  (void)add('c');
  waiters.end(second, absl::OkStatus());
  waiters.end(second, absl::CancelledError());
  waiters.end_all(absl::CancelledError());
  (void)add('d');
  waiters.end(first, absl::OkStatus());
  EXPECT_EQ(called, "");
  waiters.run_completions();
  EXPECT_EQ(called, "b+a-c-");
}

}  // namespace
}  // namespace synod
