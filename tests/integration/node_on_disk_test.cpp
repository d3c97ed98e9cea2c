// Nodes whose state is in SQLite, on real threads and files.
#include <atomic>
#include <fstream>
#include <latch>

#include <gmock/gmock.h>
#include <sqlite3.h>

#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/feed.hpp>
#include <synod/sqlite.hpp>

#include "integration/accounts.hpp"
#include "support/paths.hpp"

namespace synod::test::on_disk {
namespace {

using ::testing::HasSubstr;

constexpr std::int64_t kWaitsAtTheGate = -7;

// What a test sees of one node's state.
struct Spy {
  std::atomic<int> applies = 0;
  std::latch arrived{1};
  std::latch gate{1};
};

struct Book {
  using Database = Sqlite;
  using Entry = Deposit;
  using Outcome = std::int64_t;
  using Query = AtLeast;
  using Previous = Account;

  explicit Book(Spy* given) : spy(given) {}

  void create(Sqlite& db) const {
    db.execute_script("CREATE TABLE book (total INTEGER); INSERT INTO book VALUES (0)");
  }
  void import(const Account& account, Sqlite& db) {
    db.execute("UPDATE book SET total = ?", account.total);
  }
  Outcome apply(const ApplyContext& /*context*/, const Deposit& deposit, Sqlite& db) {
    ++spy->applies;
    if (deposit.amount == kWaitsAtTheGate) {
      spy->arrived.count_down();
      spy->gate.wait();
    }
    db.execute("UPDATE book SET total = total + ?", deposit.amount);
    ++deposits;
    return total_in(db);
  }
  bool answer(const AtLeast& wanted, Sqlite::View& view) const {
    return total_in(view) >= wanted.amount;
  }
  static std::int64_t total_in(SqlQueries& db) {
    return db.first<std::int64_t>("SELECT total FROM book").value();
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(deposits);
  }

  Spy* spy;
  std::int64_t deposits = 0;
};

std::int64_t total_of_book(const Book& /*book*/, Sqlite::View& view) {
  return Book::total_in(view);
}

class StateOnDisk : public ::testing::Test {
 protected:
  void TearDown() override {
    for (std::size_t i = 0; i < nodes_.size(); ++i) stop(i);
  }

  [[nodiscard]] std::string journal_of(std::size_t i) const { return files_.part(NodeId(i + 1)); }
  [[nodiscard]] std::string file_of(std::size_t i) const { return journal_of(i) + ".db"; }
  [[nodiscard]] NodeOptions options(std::size_t i) const {
    NodeOptions options = options_of(NodeId(i + 1), members_);
    options.log = [](const LogRecord& /*record*/) {};
    return options;
  }
  void make(std::size_t i) { make(i, options(i)); }
  void make(std::size_t i, NodeOptions given) {
    nodes_.at(i) = std::make_unique<Node<Book>>(threads_.io, std::move(given),
                                                tcp(members_[i].address), journal(journal_of(i)),
                                                sqlite(file_of(i)), arguments(&spies_.at(i)));
    decorate_recommended(*nodes_[i]);
  }
  absl::Status start(std::size_t i) {
    make(i);
    return nodes_[i]->async_start(asio::use_future).get();
  }
  void found(std::size_t count) {
    members_ = members_on_free_ports(count);
    for (std::size_t i = 0; i < count; ++i) ASSERT_EQ(start(i), absl::OkStatus());
  }
  void stop(std::size_t i) {
    if (nodes_.at(i) == nullptr) return;
    EXPECT_TRUE(nodes_[i]->async_shut_down(asio::use_future).get().ok());
    nodes_[i].reset();
  }
  void remove_database(std::size_t i) const {
    for (const char* suffix : {"", "-wal", "-shm"}) std::filesystem::remove(file_of(i) + suffix);
  }
  [[nodiscard]] std::string content_of(std::size_t i) const {
    std::ifstream file(file_of(i), std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  // In the address of the node itself, which its head lists among the members.
  void flip_bit_in_head(std::size_t i) const {
    std::fstream file(file_of(i), std::ios::in | std::ios::out | std::ios::binary);
    const std::string content = content_of(i);
    const std::string& address = members_[i].address;
    std::size_t at = content.find(address);
    ASSERT_NE(at, std::string::npos);
    // Free space of the page may hold earlier heads.
    for (; at != std::string::npos; at = content.find(address, at + 1))
      file.seekp(static_cast<std::streamoff>(at)).put(static_cast<char>(address[0] ^ 2));
  }
  std::int64_t deposit(std::size_t i, std::int64_t amount, const AppendOptions& how = {}) {
    return nodes_.at(i)->async_append(Deposit{amount}, how, asio::use_future).get().value();
  }
  std::int64_t total(std::size_t i) {
    return nodes_.at(i)->async_read(total_of_book, asio::use_future).get().value();
  }
  // Completes with the first such event whose text has `words`. Call it before the start.
  template <class Kind>
  std::future<void> event(std::size_t i, const std::string& words = {}) {
    auto seen = std::make_shared<std::optional<std::promise<void>>>(std::in_place);
    nodes_.at(i)->on_event([seen, words](const Event& each) {
      if (!*seen || !std::holds_alternative<Kind>(each)) return;
      if (describe(each).find(words) != std::string::npos) std::exchange(*seen, {})->set_value();
    });
    return (*seen)->get_future();
  }

  TemporaryDirectory files_;
  std::array<Spy, 3> spies_;
  Threads threads_;
  std::vector<Member> members_;
  std::array<std::unique_ptr<Node<Book>>, 3> nodes_;
};

TEST_F(StateOnDisk, RestartsFromItsDatabaseAndKeepsItsSessions) {
  found(1);
  const SessionId session = nodes_[0]->async_open_session(asio::use_future).get().value();
  AppendOptions once;
  once.session = SessionEntry{session, 1};
  EXPECT_EQ(deposit(0, 5, once), 5);
  EXPECT_EQ(deposit(0, 2), 7);
  stop(0);

  ASSERT_EQ(start(0), absl::OkStatus());
  EXPECT_EQ(deposit(0, 5, once), 5);
  EXPECT_EQ(total(0), 7);
  const auto deposits = [](const Book& book) { return book.deposits; };
  EXPECT_EQ(nodes_[0]->async_read(deposits, asio::use_future).get().value(), 2);
  EXPECT_EQ(spies_[0].applies, 2);
}

TEST_F(StateOnDisk, ReplaysItsJournalIntoAnEmptyDatabase) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  stop(0);
  remove_database(0);
  ASSERT_EQ(start(0), absl::OkStatus());
  EXPECT_EQ(spies_[0].applies, 2);
  EXPECT_EQ(total(0), 5);
}

TEST_F(StateOnDisk, FetchesASnapshotIfItsStubHasNoDatabase) {
  found(3);
  EXPECT_EQ(deposit(2, 5), 5);
  EXPECT_TRUE(nodes_[2]->async_take_snapshot(asio::use_future).get().value().is_stub);
  stop(2);
  remove_database(2);
  EXPECT_EQ(deposit(0, 1), 6);

  make(2);
  std::future<void> ejected = event<Ejected>(2, "the database is empty or older");
  std::future<void> installed = event<Installed>(2);
  ASSERT_EQ(nodes_[2]->async_start(asio::use_future).get(), absl::OkStatus());
  ejected.get();
  installed.get();
  EXPECT_EQ(deposit(2, 1), 7);
  EXPECT_EQ(total(2), 7);
}

TEST_F(StateOnDisk, RebuildsADatabaseWithDamagedRowsFromItsJournal) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  stop(0);
  flip_bit_in_head(0);
  make(0);
  std::future<void> warned = event<Warning>(0, "does not match its checksum");
  ASSERT_EQ(nodes_[0]->async_start(asio::use_future).get(), absl::OkStatus());
  EXPECT_EQ(total(0), 5);
  ASSERT_EQ(spies_[0].applies, 2);
  warned.get();
}

TEST_F(StateOnDisk, KeepsADatabaseWithDamagedRowsUntilAnotherNodeReplacesIt) {
  found(3);
  EXPECT_EQ(deposit(2, 5), 5);
  EXPECT_TRUE(nodes_[2]->async_take_snapshot(asio::use_future).get().value().is_stub);
  stop(2);
  EXPECT_EQ(deposit(0, 1), 6);
  stop(0);
  stop(1);
  flip_bit_in_head(2);

  make(2);
  std::future<void> installed = event<Installed>(2);
  ASSERT_EQ(nodes_[2]->async_start(asio::use_future).get(), absl::OkStatus());
  ASSERT_EQ(nodes_[2]->async_status(asio::use_future).get().standing, Standing::kNoState);
  EXPECT_THAT(nodes_[2]
                  ->async_back_up(journal_of(2) + "-backups", asio::use_future)
                  .get()
                  .status()
                  .ToString(),
              HasSubstr("does not match its checksum"));
  EXPECT_THAT(content_of(2), HasSubstr("CREATE TABLE book"));
  ASSERT_EQ(start(0), absl::OkStatus());
  installed.get();
  EXPECT_EQ(total(2), 6);
}

TEST_F(StateOnDisk, KeepsADatabaseWithDamagedRowsIfItsJournalCannotRebuildIt) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  stop(0);
  flip_bit_in_head(0);
  std::filesystem::remove_all(journal_of(0));
  const std::string before = content_of(0);

  ASSERT_EQ(start(0), absl::OkStatus());
  AppendOptions briefly;
  briefly.timeout = std::chrono::milliseconds(300);
  EXPECT_FALSE(nodes_[0]->async_append(Deposit{1}, briefly, asio::use_future).get().ok());
  stop(0);
  EXPECT_TRUE(content_of(0) == before);
}

TEST_F(StateOnDisk, ReplacesADatabaseInWhichAReadOrTheScrubMeetsDamage) {
  found(3);
  for (const std::size_t i : {1, 2}) {
    const std::int64_t sum = deposit(i, 5);
    stop(i);
    // The root of the table `book`, which the node does not read at its start.
    std::fstream(file_of(i)).seekp(3 * 4096 + 700).put('x');
    const bool meets_it_by_read = i == 1;
    NodeOptions given = options(i);
    if (meets_it_by_read) given.tuning.scrub_bytes_per_second = 0;  // The scrub might come first.
    make(i, std::move(given));
    std::future<void> ejected = event<Ejected>(i, "page 4 is malformed");
    std::future<void> replaced = event<Warning>(i, "has replaced its damaged database");
    ASSERT_EQ(nodes_[i]->async_start(asio::use_future).get(), absl::OkStatus());
    if (meets_it_by_read) {
      EXPECT_FALSE(nodes_[i]->async_read(total_of_book, asio::use_future).get().ok());
    }
    ejected.get();
    replaced.get();
    EXPECT_EQ(total(i), sum);
    const DiskStatus disk = nodes_[i]->async_status(asio::use_future).get().disk;
    EXPECT_EQ(disk.scrub.damage_found, 1U);
    EXPECT_FALSE(disk.scrub.has_damage());
    EXPECT_THAT(disk.database, HasSubstr("+checksums"));
  }
}

TEST_F(StateOnDisk, ShortensNoJournalForADatabaseThatIsGone) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  remove_database(0);
  EXPECT_FALSE(nodes_[0]->async_take_snapshot(asio::use_future).get().ok());
  stop(0);
  ASSERT_EQ(start(0), absl::OkStatus());
  EXPECT_EQ(total(0), 5);
}

TEST_F(StateOnDisk, RefusesTheDatabaseOfAnotherCluster) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  stop(0);
  std::filesystem::rename(file_of(0), file_of(1));
  std::filesystem::remove_all(journal_of(0));
  ASSERT_EQ(start(0), absl::OkStatus());
  EXPECT_EQ(deposit(0, 1), 1);
  stop(0);
  remove_database(0);
  std::filesystem::copy(file_of(1), file_of(0));

  const absl::Status refused = start(0);
  EXPECT_THAT(std::string(refused.message()), HasSubstr("the database belongs to cluster"));
  stop(0);
  const auto content = [](const std::string& path) {
    return (std::ostringstream() << std::ifstream(path).rdbuf()).str();
  };
  EXPECT_TRUE(content(file_of(0)) == content(file_of(1)));
}

TEST_F(StateOnDisk, FoundsNoClusterIfOnlyItsJournalIsLost) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  const ClusterId cluster = nodes_[0]->async_status(asio::use_future).get().cluster_id;
  stop(0);
  std::filesystem::remove_all(journal_of(0));

  ASSERT_EQ(start(0), absl::OkStatus());
  const NodeStatus status = nodes_[0]->async_status(asio::use_future).get();
  EXPECT_EQ(status.cluster_id, cluster);
  EXPECT_EQ(status.participation, Participation::kPassive);
}

TEST_F(StateOnDisk, WaitsForALockOfAnotherProgram) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  std::future<void> warned = event<Warning>(0, "takes no commit");
  sqlite3* other = nullptr;
  ASSERT_EQ(sqlite3_open(file_of(0).c_str(), &other), SQLITE_OK);
  sqlite3_busy_timeout(other, 60'000);
  ASSERT_EQ(sqlite3_exec(other, "BEGIN IMMEDIATE", nullptr, nullptr, nullptr), SQLITE_OK);
  AppendOptions patient;
  patient.timeout = std::chrono::minutes(2);
  auto appended = nodes_[0]->async_append(Deposit{2}, patient, asio::use_future);
  warned.get();
  EXPECT_TRUE(nodes_[0]->async_status(asio::use_future).get().is_state_stuck);
  sqlite3_close(other);
  EXPECT_EQ(appended.get().value(), 7);
  EXPECT_EQ(nodes_[0]->async_status(asio::use_future).get().activity.ejections, 0u);
}

TEST_F(StateOnDisk, VotesWhileItsApplyAndAReadAreStuck) {
  found(3);
  EXPECT_EQ(deposit(0, 10), 10);
  ASSERT_TRUE(nodes_[0]->async_transfer_leadership(NodeId(1), asio::use_future).get().ok());
  EXPECT_EQ(total(1), 10);
  stop(2);
  const auto slow = [&spy = spies_[2]](const Book& book, Sqlite::View& view) {
    spy.arrived.count_down();
    spy.gate.wait();
    return total_of_book(book, view);
  };
  auto read = nodes_[0]->async_read(slow, asio::use_future);
  spies_[2].arrived.wait();
  spies_[0].gate.count_down();

  EXPECT_EQ(deposit(0, kWaitsAtTheGate), 3);
  spies_[1].arrived.wait();
  EXPECT_EQ(deposit(0, 1), 4);  // Needs the vote of node 2.
  EXPECT_EQ(total(0), 4);
  spies_[1].gate.count_down();
  spies_[2].gate.count_down();
  EXPECT_EQ(read.get().value(), 10);
  EXPECT_EQ(total(1), 4);
}

TEST_F(StateOnDisk, ServesClientsAndObservers) {
  found(1);
  const auto outcomes = std::make_shared<std::atomic<std::int64_t>>(0);
  nodes_[0]->on_applied([outcomes](const AppliedEffect<Book>& effect) {
    *outcomes += effect.outcome * effect.entry.amount;
  });
  ClientPort port(*nodes_[0]);
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());
  Client<Book> client(threads_.io, {.nodes = {port.address()}, .cluster = "accounts"});
  EXPECT_EQ(client.async_append(Deposit{5}, asio::use_future).get().value(), 5);
  EXPECT_TRUE(client.async_ask(AtLeast{5}, asio::use_future).get().value());
  EXPECT_FALSE(client.async_ask(AtLeast{6}, asio::use_future).get().value());
  EXPECT_EQ(*outcomes, 25);

  const RoundNum applied = nodes_[0]->async_status(asio::use_future).get().applied;
  const auto asked = client.async_ask_with_round(AtLeast{5}, {}, asio::use_future).get().value();
  const auto read =
      async_read_with_round(*nodes_[0], kLinearizable, total_of_book, asio::use_future)
          .get()
          .value();
  EXPECT_TRUE(asked.value && read.value == 5);
  EXPECT_TRUE(applied <= asked.round && asked.round <= read.round);
}

TEST_F(StateOnDisk, GivesAnOrderedStreamItsOutcomes) {
  found(1);
  AppendOptions in_order;
  in_order.stream = make_ordered_stream();
  auto first = nodes_[0]->async_append(Deposit{5}, in_order, asio::use_future);
  EXPECT_EQ(deposit(0, 2, in_order), 7);
  EXPECT_EQ(first.get().value(), 5);
}

TEST_F(StateOnDisk, TakesOverFromAStateInMemoryNodeByNode) {
  Cluster3 old(threads_.io, [this](NodeId id) { return journal(files_.part(id)); });
  members_ = old.members;
  EXPECT_EQ(old.nodes[0]->async_append(Deposit{5}, asio::use_future).get().value(), 5);
  EXPECT_TRUE(old.nodes[0]->async_take_snapshot(asio::use_future).get().ok());
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_TRUE(old.nodes[i]->async_shut_down(asio::use_future).get().ok());
    ASSERT_EQ(start(i), absl::OkStatus());
    EXPECT_EQ(deposit(i, 1), 6 + static_cast<std::int64_t>(i));
  }
  EXPECT_EQ(total(0), 8);
  EXPECT_EQ(spies_[0].applies, 3);  // The first deposit came from the snapshot.
}

TEST_F(StateOnDisk, IsRecoveredFromABackupAndTheJournal) {
  found(1);
  EXPECT_EQ(deposit(0, 5), 5);
  EXPECT_TRUE(nodes_[0]->async_take_snapshot(asio::use_future).get().value().is_stub);
  stop(0);
  ASSERT_EQ(start(0), absl::OkStatus());
  const Backup last = nodes_[0]->async_back_up(journal_of(1), asio::use_future).get().value();
  stop(0);
  std::filesystem::rename(journal_of(0), journal_of(2));

  const std::string command = std::string(paths::journal_program()) + " recover " + journal_of(2) +
                              " " + last.path + " --into " + journal_of(0) + " >/dev/null";
  ASSERT_EQ(std::system(command.c_str()), 0);  // NOLINT(cert-env33-c,concurrency-mt-unsafe)
  EXPECT_THAT(std::string(start(0).message()), HasSubstr("move this one away"));
  stop(0);
  remove_database(0);
  ASSERT_EQ(start(0), absl::OkStatus());
  EXPECT_EQ(deposit(0, 1), 6);
}

TEST_F(StateOnDisk, EndsWithItsContextWhileItsDatabaseWorks) {
  members_ = members_on_free_ports(1);
  {
    asio::io_context io;
    Node<Book> node(io, options(0), tcp(members_[0].address), journal(journal_of(0)),
                    sqlite(file_of(0)), arguments(spies_.data()));
    node.async_start([](const absl::Status& /*status*/) {});
    for (int i = 0; i < 100; ++i) node.async_append(Deposit{1}, [](const auto& /*outcome*/) {});
    while (spies_[0].applies == 0) io.run_one();
  }
  ASSERT_EQ(start(0), absl::OkStatus());
  EXPECT_GE(total(0), 1);
}

struct Interest : Account {
  explicit Interest(std::int64_t given) : factor(given) {}
  Outcome apply(const ApplyContext& /*context*/, const Deposit& deposit) {
    return total += factor * deposit.amount;
  }

  std::int64_t factor;
};

TEST_F(StateOnDisk, AStateInMemoryGetsItsArgumentsAfterASnapshotToo) {
  members_ = members_on_free_ports(1);
  for (const std::int64_t expected : {3, 6}) {
    Node<Interest> node(threads_.io, options(0), tcp(members_[0].address), journal(journal_of(0)),
                        arguments(3));
    ASSERT_TRUE(node.async_start(asio::use_future).get().ok());
    EXPECT_EQ(node.async_append(Deposit{1}, asio::use_future).get().value(), expected);
    EXPECT_FALSE(node.async_take_snapshot(asio::use_future).get().value().is_stub);
    EXPECT_TRUE(node.async_shut_down(asio::use_future).get().ok());
  }
}

}  // namespace
}  // namespace synod::test::on_disk
