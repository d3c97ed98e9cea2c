// check<>() with a bank in SQLite: the right one passes, and each planted bug is called by its
// name.
#include <gmock/gmock.h>
#include <sqlite3.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <string>
#include <utility>

#include <synod/simulation/check.hpp>
#include <synod/sqlite.hpp>
#include <synod/state_voter.hpp>

namespace synod::simulation::check_on_disk_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr const char* kSchema =
    "CREATE TABLE accounts (id INTEGER PRIMARY KEY, cents INTEGER);"
    "CREATE TABLE receipts (id INTEGER PRIMARY KEY, code INTEGER);";

struct Transfer {
  std::int64_t from = 0;
  std::int64_t to = 0;
  void serialize(auto& archive) { archive(from, to); }
  friend std::ostream& operator<<(std::ostream& out, const Transfer& transfer) {
    return out << transfer.from << " pays " << transfer.to;
  }
};

Transfer any_transfer(Prng& prng) {
  return {static_cast<std::int64_t>(prng.below(3)), static_cast<std::int64_t>(prng.below(3))};
}

enum class Bug : std::uint8_t { kNone, kWritesOutside, kRandom, kLosesMoney, kAborts };

// Counts in a second file, through a connection of its own.
std::int64_t next_number_beside(Sqlite& db) {
  const std::string path = std::string(sqlite3_db_filename(db.handle(), "main")) + "-numbers";
  sqlite3* other = nullptr;
  sqlite3_open(path.c_str(), &other);
  sqlite3_exec(other,
               "PRAGMA synchronous = OFF; CREATE TABLE IF NOT EXISTS numbers (unused);"
               "INSERT INTO numbers VALUES (0)",
               nullptr, nullptr, nullptr);
  const std::int64_t number = sqlite3_last_insert_rowid(other);
  sqlite3_close(other);
  return number;
}

// It has no default constructor.
struct Bank {
  using Entry = Transfer;
  using Outcome = std::int64_t;
  using Database = Sqlite;

  explicit Bank(Bug planted) : bug(planted) {}

  void create(Sqlite& db) const {
    db.execute_script(kSchema);
    db.execute("INSERT INTO accounts VALUES (0, 100), (1, 100), (2, 100)");
  }
  Outcome apply(const ApplyContext&, const Transfer& transfer, Sqlite& db) {
    if (bug == Bug::kAborts && transfer.from == 2 && transfer.to == 1) std::abort();
    const char* const add = "UPDATE accounts SET cents = cents + ? WHERE id = ?";
    db.execute(add, bug == Bug::kLosesMoney && transfers == 9 ? -2 : -1, transfer.from);
    db.execute(add, 1, transfer.to);
    if (bug == Bug::kRandom) {
      db.execute("INSERT INTO receipts (code) VALUES (random())");
    } else {
      const std::int64_t code = bug == Bug::kWritesOutside ? next_number_beside(db) : transfers;
      db.execute("INSERT INTO receipts (code) VALUES (?)", code);
    }
    return ++transfers;
  }
  void serialize(auto& archive) { archive(transfers); }

  Bug bug;
  std::int64_t transfers = 0;
};

std::int64_t number_in(Sqlite::View& view, const char* sql) {
  return view.first<std::int64_t>(sql).value();
}

CheckOptions<Bank> bank(Bug bug, bool allow_nondeterminism = false) {
  Faults faults;
  EXPECT_TRUE(faults.parse("kill,crash,swapped-database,busy-database,foreign-database"));
  return {
      .seeds = 3,
      .appends = 80,
      .faults = faults,
      .exactly = true,
      .first_seed = 7,
      .entries = any_transfer,
      .invariant =
          [](const Bank&, Sqlite::View& view) {
            return number_in(view, "SELECT sum(cents) FROM accounts") == 300;
          },
      .read = [](const Bank&,
                 Sqlite::View& view) { return number_in(view, "SELECT count(*) FROM receipts"); },
      .state = arguments(bug).maker<Bank>(),
      .database =
          [=](const std::string& directory) {
            return sqlite(directory + "/bank.db",
                          {.allow_nondeterminism = allow_nondeterminism, .simulated = true});
          }};
}

std::string found_by(const CheckResult& result) {
  return result.ok() ? result.text() : result.violations.front();
}

TEST(CheckOnDiskCrashTest, TheSeedAndTheEntryAreNamed) {
  // The process that dies cannot remove its databases.
  std::string folder = std::filesystem::temp_directory_path() / "synod-crash-XXXXXX";
  ASSERT_NE(::mkdtemp(folder.data()), nullptr);
  const auto crash = [&folder] {
    ::setenv("TMPDIR", folder.c_str(), 1);
    (void)check(bank(Bug::kAborts));
  };
  EXPECT_DEATH(crash(), "seed 7 crashed in apply.. of r[0-9]+ .2 pays 1.");
  std::filesystem::remove_all(folder);
}

TEST(CheckOnDisk, ARightStatePasses) {
  const CheckResult result = check(bank(Bug::kNone));
  EXPECT_TRUE(result) << result;
  for (const Fault fault : {Fault::kKill, Fault::kCrash, Fault::kSwappedDatabase,
                            Fault::kBusyDatabase, Fault::kForeignDatabase}) {
    EXPECT_GT(result.struck[static_cast<std::size_t>(fault)], 0u) << result;
  }
  EXPECT_GT(result.compared.snapshots, 0u) << result;
  EXPECT_GT(result.checked.operations, 0u) << result;
}

struct Counting {
  using Entry = Transfer;
  using Outcome = void;
  using Database = Sqlite;

  void create(Sqlite& db) const { db.execute_script(kSchema); }
  void apply(const ApplyContext&, const Transfer&, Sqlite& db) {
    db.execute("INSERT INTO receipts (code) VALUES (?)", ++transfers);
  }
  void serialize(auto& archive) { archive(transfers); }

  std::int64_t transfers = 0;
};

struct CountingVoter final : StateVoter<Counting> {
  explicit CountingVoter(std::int64_t& most) : seen(most) {}
  ProposalAnswer judge_entry(const Proposal&, const Transfer&, const Counting* state) override {
    if (state != nullptr) seen = std::max(seen, state->transfers);
    return ProposalAnswer::yes();
  }
  std::int64_t& seen;
};

TEST(CheckOnDisk, AVoterSeesTheFieldsOfAStateWithoutOutcomes) {
  std::map<NodeId, std::int64_t> seen;
  const CheckResult result = check<Counting>({
      .seeds = 2,
      .entries = any_transfer,
      .read = [](const Counting&, Sqlite::View&) {},
      .voter = [&seen](NodeId node) { return std::make_unique<CountingVoter>(seen[node]); },
      .database = bank(Bug::kNone).database,
  });
  EXPECT_TRUE(result) << result;
  for (std::uint64_t node = 1; node <= 3; ++node) EXPECT_GT(seen[NodeId(node)], 0) << node;
}

TEST(CheckOnDisk, FindsAWriteOutsideTheTransaction) {
  const CheckResult result = check(bank(Bug::kWritesOutside));
  EXPECT_THAT(found_by(result), AllOf(HasSubstr("other data"), HasSubstr("a write outside")));
  EXPECT_TRUE(result.fails_again);
}

TEST(CheckOnDisk, FindsRandomInSql) {
  EXPECT_THAT(found_by(check(bank(Bug::kRandom, /*allow_nondeterminism=*/true))),
              AllOf(HasSubstr("not deterministic"), HasSubstr("pays")));
  // Without that option, it is replicated.
  EXPECT_TRUE(check(bank(Bug::kRandom)).ok());
}

TEST(CheckOnDisk, FindsABrokenInvariant) {
  EXPECT_THAT(found_by(check(bank(Bug::kLosesMoney))), HasSubstr("S5: the invariant after r"));
}

TEST(CheckOnDisk, SaysWhichOptionIsWrong) {
  CheckOptions<Bank> options = bank(Bug::kNone);
  options.across_nodes = [](const auto&) { return true; };
  EXPECT_THAT(check(options).text(), HasSubstr("across_nodes is not for a state on disk"));
  options.database = nullptr;
  EXPECT_THAT(check(options).text(), HasSubstr("needs CheckOptions::database"));
}

// SQLite, with snapshots that are dumps of some tables.
class Dumped final : public Database {
 public:
  class View final : public DatabaseView {
   public:
    View(std::unique_ptr<DatabaseView> view, std::vector<std::string> tables)
        : view_(std::move(view)), tables_(std::move(tables)) {}

    absl::StatusOr<bool> next_piece(Bytes& out) override {
      if (tables_.empty()) return false;
      std::string dump = kSchema;
      for (const std::string& table : std::exchange(tables_, {})) {
        auto& reader = static_cast<Sqlite::View&>(*view_);
        for (const auto& [id, value] : reader.query<int, int>("SELECT * FROM " + table)) {
          dump += "INSERT INTO " + table + " VALUES (" + std::to_string(id) + ", " +
                  std::to_string(value) + ");";
        }
      }
      ByteWriter(out).raw(std::as_bytes(std::span(dump)));
      return true;
    }
    absl::StatusOr<Payload> row(std::uint64_t key) override { return view_->row(key); }
    absl::StatusOr<std::uint64_t> digest() override { return view_->digest(); }
    [[nodiscard]] absl::Status trouble() const override { return view_->trouble(); }

   private:
    std::unique_ptr<DatabaseView> view_;
    std::vector<std::string> tables_;
  };

  Dumped(const std::string& directory, std::vector<std::string> tables)
      : sql(directory + "/bank.db", {.simulated = true}), tables_(std::move(tables)) {}

  absl::StatusOr<std::unique_ptr<DatabaseView>> view() override {
    return std::unique_ptr<DatabaseView>(std::make_unique<View>(sql.view().value(), tables_));
  }
  absl::Status restore(std::span<const std::byte> piece) override {
    sql.execute_script(Payload::copy_of(piece).text());
    return absl::OkStatus();
  }
  absl::StatusOr<std::vector<HeadRow>> open() override { return sql.open(); }
  absl::Status begin() override { return sql.begin(); }
  absl::Status commit(std::span<const HeadRow> rows) override { return sql.commit(rows); }
  void roll_back() override { sql.roll_back(); }
  [[nodiscard]] absl::Status trouble() const override { return sql.trouble(); }
  absl::Status clear() override { return sql.clear(); }
  absl::Status sync() override { return sql.sync(); }

  Sqlite sql;

 private:
  std::vector<std::string> tables_;
};

struct DumpedBank {
  using Entry = Transfer;
  using Outcome = std::int64_t;
  using Database = Dumped;

  void create(Dumped& db) const { bank.create(db.sql); }
  Outcome apply(const ApplyContext& context, const Transfer& transfer, Dumped& db) {
    return bank.apply(context, transfer, db.sql);
  }
  void serialize(auto& archive) { bank.serialize(archive); }

  Bank bank{Bug::kNone};
};

CheckResult check_dumps_of(const std::vector<std::string>& tables) {
  Faults faults;
  faults.set(Fault::kSwappedDatabase);
  return check<DumpedBank>({.seeds = 2,
                            .appends = 80,
                            .faults = faults,
                            .exactly = true,
                            .entries = any_transfer,
                            .database = [&](const std::string& directory) {
                              return std::make_unique<Dumped>(directory, tables);
                            }});
}

TEST(CheckOnDisk, FindsATableThatTheSnapshotOmits) {
  EXPECT_THAT(found_by(check_dumps_of({"accounts"})), HasSubstr("The snapshot omits"));
  const CheckResult whole = check_dumps_of({"accounts", "receipts"});
  EXPECT_TRUE(whole) << whole;
  EXPECT_GT(whole.compared.snapshots, 0u);
}

// A query waits for the fifth receipt.
template <bool kNotifies>
struct WatchedBank : Bank {
  using Query = std::int64_t;

  WatchedBank() : Bank(Bug::kNone) {}
  Outcome apply(const ApplyContext& context, const Transfer& transfer, Sqlite& db) {
    if (kNotifies) context.notify("receipt");
    return Bank::apply(context, transfer, db);
  }
  std::optional<QueryTopic> waits_for(const Query& query, Sqlite::View& view) const {
    return answer(query, view) >= 5 ? std::nullopt : std::optional<QueryTopic>("receipt");
  }
  std::int64_t answer(const Query& /*query*/, Sqlite::View& view) const {
    return number_in(view, "SELECT count(*) FROM receipts");
  }
};

TEST(CheckOnDisk, AStateThatForgetsToNotifyIsFound) {
  const auto checked = []<class S>(std::type_identity<S>) {
    return check<S>({.seeds = 1,
                     .appends = 20,
                     .faults = {},
                     .entries = any_transfer,
                     .database = bank(Bug::kNone).database});
  };
  EXPECT_THAT(found_by(checked(std::type_identity<WatchedBank<false>>())), HasSubstr("S6"));
  const CheckResult right = checked(std::type_identity<WatchedBank<true>>());
  EXPECT_TRUE(right) << right;
}

}  // namespace
}  // namespace synod::simulation::check_on_disk_test
