// A run shares its entries with the replica, which relies on them never to change.
#include "node/appends/append_waiters.hpp"

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

namespace synod {
namespace {

AppendRun run_of(const std::string& letters) {
  const auto lone = [](char letter) {
    AppendRequest request{.entry = {}, .retry = {}, .done = [](const auto& /*result*/) {}};
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::copy_of(std::string(1, letter));
    return AppendRun(std::move(request));
  };
  AppendRun run = lone(letters[0]);
  for (const char letter : letters.substr(1)) {
    AppendRun next = lone(letter);
    EXPECT_TRUE(run.try_to_join(next));
  }
  return run;
}

std::string letters_of(const auto& entries) {
  std::string letters;
  for (const Entry& entry : entries) letters += entry.payload.text();
  return letters;
}

TEST(SharedRun, HasOneCopyOfTheEntries) {
  AppendRun run = run_of("abcd");
  EXPECT_EQ(letters_of(run.take_front(1).entries()), "a");
  const EntryRun shared = run.share();
  EXPECT_EQ(letters_of(shared), "bcd");
  EXPECT_EQ(run.entries().data(), shared.begin());
  EXPECT_EQ(run.share().begin(), shared.begin());
}

TEST(SharedRun, MayBeASmallRestOfALongOne) {
  AppendRun run = run_of("abcdefghijklmnop");
  (void)run.take_front(13);
  EXPECT_EQ(letters_of(run.share()), "nop");
  EXPECT_EQ(letters_of(run.entries()), "nop");
}

TEST(SharedRun, IsCopiedOnceMostOfItHasLeft) {
  AppendRun run = run_of("abcde");
  const EntryRun shared = run.share();
  (void)run.drop_front(2);
  EXPECT_EQ(run.share().begin(), &shared[2]);
  (void)run.drop_front(1);
  EXPECT_NE(run.entries().data(), &shared[3]);
  EXPECT_EQ(letters_of(run.entries()), "de");
}

TEST(SharedRun, IsNotTouchedByAnyChange) {
  using Change = std::function<void(AppendRun&)>;
  const std::vector<std::pair<Change, std::string>> changes = {
      {[](AppendRun& run) { (void)run.drop_front(1); }, "bcd"},
      {[](AppendRun& run) { (void)run.drop_front(4); }, ""},
      {[](AppendRun& run) { EXPECT_EQ(letters_of(run.take_front(3).entries()), "abc"); }, "d"},
      {[](AppendRun& run) { EXPECT_EQ(run.take_request().entry.payload.text(), "a"); }, "bcd"},
      {[](AppendRun& run) { run.entries_to_change()[1].payload = Payload::copy_of("x"); }, "axcd"},
      {[](AppendRun& run) {
         AppendRun next = run_of("ef");
         const EntryRun of_next = next.share();
         EXPECT_TRUE(run.try_to_join(next));
         EXPECT_EQ(letters_of(of_next), "ef");
       },
       "abcdef"}};
  for (const auto& [change, left] : changes) {
    AppendRun run = run_of("abcd");
    const EntryRun shared = run.share();
    change(run);
    EXPECT_EQ(letters_of(run.entries()), left);
    EXPECT_EQ(letters_of(shared), "abcd") << left;
  }
}

}  // namespace
}  // namespace synod
