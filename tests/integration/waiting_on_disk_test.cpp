// Time and waiting queries for a state in SQLite.
#include <latch>

#include <synod/sqlite.hpp>

#include "integration/accounts.hpp"

namespace synod::test::waiting_on_disk {
namespace {

using namespace std::chrono_literals;

// Holds one check inside the state, after it has read the database.
struct Gate {
  std::atomic<bool> is_shut = false;
  std::atomic<int> checks = 0;  // Those that have passed.
  std::latch arrived{1};
  std::latch opened{1};
};

// Each entry adds a row, which a timer removes again. A query waits for a number of rows.
struct Rows {
  using Database = Sqlite;
  using Entry = std::int64_t;  // The milliseconds of the timer.
  using Outcome = LogTime;
  using Query = std::int64_t;

  explicit Rows(Gate* given) : gate(given) {}

  void create(Sqlite& db) const { db.execute_script("CREATE TABLE rows (round INTEGER)"); }
  Outcome apply(const ApplyContext& context, Entry milliseconds, Sqlite& db) {
    db.execute("INSERT INTO rows VALUES (0)");
    context.notify("rows");
    has_timer = true;
    deadline = context.after(std::chrono::milliseconds(milliseconds));
    return context.now();
  }
  [[nodiscard]] std::optional<LogTime> wake_at() const {
    return has_timer ? std::optional(deadline) : std::nullopt;
  }
  void on_time(const ApplyContext& context, Sqlite& db) {
    db.execute("DELETE FROM rows");
    context.notify("rows");
    has_timer = false;
  }
  [[nodiscard]] std::optional<QueryTopic> waits_for(Query wanted, Sqlite::View& view) const {
    const bool is_ready = answer(wanted, view) == wanted;
    if (gate->is_shut.exchange(false)) {
      gate->arrived.count_down();
      gate->opened.wait();
    }
    ++gate->checks;
    return is_ready ? std::nullopt : std::optional<QueryTopic>("rows");
  }
  [[nodiscard]] static std::int64_t answer(Query /*wanted*/, Sqlite::View& view) {
    return view.first<std::int64_t>("SELECT count(*) FROM rows").value();
  }
  void serialize(auto& archive) { archive(has_timer, deadline); }

  Gate* gate;
  bool has_timer = false;
  LogTime deadline;
};

class WaitingOnDisk : public ::testing::Test {
 protected:
  void SetUp() override { start(); }
  void TearDown() override { stop(); }

  void start() {
    NodeOptions options = options_of(NodeId(1), members_);
    options.log = [](const LogRecord& /*record*/) {};
    options.tuning.append_timeout = 200s;
    const std::string directory = files_.part(NodeId(1));
    node_.emplace(threads_.io, std::move(options), tcp(members_[0].address), journal(directory),
                  sqlite(directory + ".db"), arguments(&gate_));
    decorate_recommended(*node_);
    ASSERT_EQ(node_->async_start(asio::use_future).get(), absl::OkStatus());
  }
  void stop() { node_->async_shut_down(asio::use_future).wait(); }
  LogTime add(std::int64_t milliseconds) {
    return node_->async_append(milliseconds, asio::use_future).get().value();
  }
  auto ask(std::int64_t rows) { return node_->async_ask(rows, {}, asio::use_future); }

  Gate gate_;
  TemporaryDirectory files_;
  std::vector<Member> members_ = members_on_free_ports(1);
  Threads threads_;
  std::optional<Node<Rows>> node_;
};

TEST_F(WaitingOnDisk, ATimerWritesTheDatabaseAfterARestartAndWakesAQuery) {
  EXPECT_EQ(add(1000), LogTime());
  stop();
  start();
  EXPECT_EQ(ask(0).get().value(), 0);
  stop();
  start();
  EXPECT_GE(add(1000), LogTime(2s));
}

TEST_F(WaitingOnDisk, AnEntryDuringTheFirstCheckIsNotMissed) {
  gate_.is_shut = true;
  auto answer = ask(1);
  gate_.arrived.wait();
  (void)add(1'000'000);
  gate_.opened.count_down();
  EXPECT_EQ(answer.get().value(), 1);
}

TEST_F(WaitingOnDisk, AnEntryDuringALaterCheckIsNotMissed) {
  (void)add(1'000'000);
  auto answer = ask(3);
  while (gate_.checks == 0) std::this_thread::yield();
  gate_.is_shut = true;
  (void)add(1'000'000);
  gate_.arrived.wait();
  (void)add(1'000'000);
  gate_.opened.count_down();
  EXPECT_EQ(answer.get().value(), 3);
}

}  // namespace
}  // namespace synod::test::waiting_on_disk
