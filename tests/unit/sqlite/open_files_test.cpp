#include "sqlite/open_files.hpp"

#include <array>
#include <atomic>
#include <memory>

#include <gtest/gtest.h>

namespace synod::detail {
namespace {

// Never closes its files, and remembers the thread that has asked it to.
class BusyDatabase final : public SqliteOpenFiles::Member {
 public:
  void try_to_close() override {
    thread_local const auto life_of_thread = std::make_shared<int>();
    if (is_visited) return;
    visitor = life_of_thread;
    is_visited = true;
    is_visited.notify_all();
  }
  [[nodiscard]] SqliteOpenFiles::Clock::time_point used_at() const override { return {}; }

  std::weak_ptr<int> visitor;
  std::atomic<bool> is_visited = false;
};

TEST(SqliteSweeper, EndsWithTheLastDatabaseAndBeginsAgain) {
  SqliteOpenFiles files;
  for (int life = 0; life < 2; ++life) {
    std::array<BusyDatabase, SqliteOpenFiles::kKept + 1> databases;
    for (BusyDatabase& each : databases) files.enter(each, "state.db");
    databases.front().is_visited.wait(false);
    EXPECT_FALSE(databases.front().visitor.expired());
    for (BusyDatabase& each : databases) files.forget(each);
    EXPECT_TRUE(databases.front().visitor.expired());
  }
}

}  // namespace
}  // namespace synod::detail
