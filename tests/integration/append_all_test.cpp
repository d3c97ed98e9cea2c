// Calls that append many entries, and single calls of one turn. One thread runs everything.
#include <array>
#include <limits>
#include <list>
#include <memory>
#include <numeric>
#include <set>
#include <span>
#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/decoration.hpp>
#include <synod/memory_storage.hpp>

#include "integration/accounts.hpp"
#include "integration/watched_call.hpp"

namespace synod::test {
namespace {

// A command that has no entry for a negative amount.
struct Pay {
  using Result = std::int64_t;
  std::int64_t amount = 0;
  [[nodiscard]] Deposit entry() const {
    if (amount < 0) throw std::invalid_argument("negative");
    return {amount};
  }
  static Result project(const Account::Outcome& total) { return total; }
};

// Gives the next entries of the state these verdicts.
class Turnstile final : public Decoration {
 public:
  [[nodiscard]] std::string_view name() const override { return "turnstile"; }
  AppendVerdict on_append(DecorationContext& /*context*/, const AppendRequest& request) override {
    if (request.entry.kind != EntryKind::kState || verdicts.empty()) return AppendVerdict::kProceed;
    const AppendVerdict verdict = verdicts.front();
    verdicts.pop_front();
    return verdict;
  }

  std::list<AppendVerdict> verdicts;
};

class AppendAllTest : public ::testing::Test {
 protected:
  using Results = std::vector<absl::StatusOr<std::int64_t>>;
  using Values = std::vector<std::int64_t>;
  static constexpr std::int64_t kNever = -1;
  static constexpr std::int64_t kPerhaps = -2;

  AppendAllTest() {
    WatchedCall<absl::Status> started;
    node_.async_start(started.token());
    EXPECT_TRUE(started.await(io_).ok());
    EXPECT_EQ(append(node_, std::array{Deposit{100}}), Values{100});
  }

  // The outcomes, and the fates of the failures.
  Values await(WatchedCall<Results>& call) {
    Values values;
    for (const absl::StatusOr<std::int64_t>& result : call.await(io_)) {
      const bool is_certain =
          !result.ok() && append_error(result.status()).value().fate == Fate::kDidNotHappen;
      values.push_back(result.value_or(is_certain ? kNever : kPerhaps));
    }
    return values;
  }
  template <class Caller, class Requests, class... Options>
  Values append(Caller& caller, Requests requests, Options... options) {
    WatchedCall<Results> call;
    caller.async_append_all(requests, std::move(options)..., call.token());
    EXPECT_FALSE(call.result.has_value()) << "never inside the call";
    return await(call);
  }
  // One call for each, with handlers of one type. `vary` changes the options before each.
  template <class Vary>
  Values append_each(const std::vector<Pay>& pays, Vary vary) {
    Results results(pays.size());
    WatchedCall<Results> all;
    std::size_t open = pays.size();
    AppendOptions options;
    for (std::size_t place = 0; place < pays.size(); ++place) {
      vary(options, place);
      node_.async_append(pays[place], options, [&, place](absl::StatusOr<std::int64_t> result) {
        results[place] = std::move(result);
        if (--open == 0) all.result = results;
      });
    }
    return await(all);
  }
  SessionId open_session() {
    WatchedCall<absl::StatusOr<SessionId>> opened;
    node_.async_open_session(opened.token());
    return opened.await(io_).value();
  }
  std::int64_t total() { return append(node_, std::array{Deposit{0}}).at(0); }
  ClientOptions through(ClientPort& port, bool is_ordered = false) {
    EXPECT_TRUE(port.listen("127.0.0.1:0").ok());
    constexpr Duration kMinutes = std::chrono::minutes(4);
    return {.nodes = {port.address()},
            .cluster = "accounts",
            .timeout = kMinutes,
            .patience = kMinutes,
            .ordered = is_ordered};
  }
  static std::vector<Pay> one_is_bad() { return {{1}, {2}, {-1}, {4}}; }
  // More than one turn takes.
  static std::list<Deposit> ones() { return std::list(1000, Deposit{1}); }
  static Values totals_of_ones() {
    Values totals(1000);
    std::iota(totals.begin(), totals.end(), 101);
    return totals;
  }

  asio::io_context io_;
  asio::executor_work_guard<asio::io_context::executor_type> work_{io_.get_executor()};
  std::vector<Member> members_ = members_on_free_ports(1);
  AccountNode node_{io_, options_of(NodeId(1), members_), tcp(members_[0].address), memory()};
  Turnstile& turnstile_ = node_.decorate<Turnstile>();
};

TEST_F(AppendAllTest, EachEntryGetsItsOutcome) {
  EXPECT_EQ(append(node_, ones()), totals_of_ones());
  EXPECT_EQ(append(node_, std::vector<Deposit>()), Values());
}

TEST_F(AppendAllTest, AnEntryFailsAlone) {
  EXPECT_EQ(append(node_, one_is_bad()), (Values{101, 103, kNever, 107}));
}

TEST_F(AppendAllTest, AnOrderedStreamEndsAtTheFailure) {
  AppendOptions ordered;
  ordered.stream = make_ordered_stream();
  EXPECT_EQ(append(node_, one_is_bad(), ordered), (Values{101, 103, kNever, kNever}));
  EXPECT_EQ(total(), 103);
}

TEST_F(AppendAllTest, ARepeatInASessionAddsOnlyWhatIsMissing) {
  AppendOptions options;
  options.session = SessionEntry{.session = open_session(), .number = 0};
  const std::vector<Deposit> deposits = {{1}, {2}, {4}};
  EXPECT_EQ(append(node_, deposits, options), Values(3, kNever)) << "without a number";
  options.session->number = 1;
  EXPECT_EQ(append(node_, std::span(deposits).first(2), options), (Values{101, 103}));
  EXPECT_EQ(append(node_, deposits, options), (Values{101, 103, 107}));
  EXPECT_EQ(total(), 107);
}

TEST_F(AppendAllTest, TheNumbersOfASessionDoNotWrapAround) {
  AppendOptions options;
  options.session = {open_session(), std::numeric_limits<std::uint64_t>::max(), 0, true};
  EXPECT_EQ(append(node_, std::vector<Deposit>{{1}, {2}}, options), Values(2, kNever));
}

TEST_F(AppendAllTest, SingleCallsOfOneTurnKeepTheirOwnOutcomes) {
  const auto same = [](AppendOptions& /*options*/, std::size_t /*place*/) {};
  EXPECT_EQ(append_each(std::vector(1000, Pay{1}), same), totals_of_ones());
  EXPECT_EQ(append_each(one_is_bad(), same), (Values{1101, 1103, kNever, 1107}));
}

TEST_F(AppendAllTest, SingleCallsOfOneTurnKeepTheirOwnOptions) {
  const auto one_is_late = [](AppendOptions& options, std::size_t place) {
    options.rounds.last = place == 1 ? RoundNum(1) : RoundNum::max();
  };
  EXPECT_EQ(append_each({{1}, {2}, {4}}, one_is_late), (Values{101, kNever, 105}));
}

TEST_F(AppendAllTest, SingleCallsOfOneTurnKeepTheirOwnNumbers) {
  const auto numbers = [session = open_session()](AppendOptions& options, std::size_t place) {
    options.session = {session, std::array<std::uint64_t, 6>{0, 1, 2, 2, 4, 3}[place]};
  };
  EXPECT_EQ(append_each({{1}, {2}, {4}, {4}, {8}, {16}}, numbers),
            (Values{kNever, 102, 106, 106, 114, 130}));
}

TEST_F(AppendAllTest, AHandlerIsDestroyedWhileALaterCallOfItsTurnStillWaits) {
  turnstile_.verdicts = {AppendVerdict::kProceed, AppendVerdict::kHeld};
  const auto token = std::make_shared<WatchedCall<bool>>();
  for (int i = 0; i < 2; ++i) {
    node_.async_append(Deposit{1}, [token](const absl::StatusOr<std::int64_t>& result) {
      token->result = result.ok();
    });
  }
  EXPECT_TRUE(token->await(io_));
  EXPECT_EQ(token.use_count(), 2);
}

TEST_F(AppendAllTest, ACancellationEndsEachEntryWithItsOwnFate) {
  turnstile_.verdicts = {AppendVerdict::kHeld, AppendVerdict::kProceed, AppendVerdict::kTaken};
  WatchedCall<Results> call;
  node_.async_append_all(std::array{Deposit{1}, Deposit{2}, Deposit{4}}, call.token());
  EXPECT_EQ(total(), 102);
  call.signal.emit(asio::cancellation_type::total);
  EXPECT_EQ(total(), 102);
  EXPECT_FALSE(call.result.has_value()) << "the third entry has left";
  call.signal.emit(asio::cancellation_type::terminal);
  EXPECT_EQ(await(call), (Values{kNever, 102, kPerhaps}));
}

TEST_F(AppendAllTest, AShutdownEndsTheEntriesThatWait) {
  turnstile_.verdicts = {AppendVerdict::kProceed, AppendVerdict::kHeld};
  WatchedCall<Results> call;
  node_.async_append_all(std::array{Deposit{1}, Deposit{2}}, call.token());
  EXPECT_EQ(total(), 101);
  node_.async_shut_down([](const absl::Status&) {});
  EXPECT_EQ(await(call), (Values{101, kNever}));
  EXPECT_EQ(append(node_, std::array{Deposit{1}, Deposit{2}}), Values(2, kNever));
}

TEST_F(AppendAllTest, AClientGetsEachOutcome) {
  ClientPort port(node_);
  Client<Account> client(io_, through(port));
  EXPECT_EQ(append(client, one_is_bad()), (Values{101, 103, kNever, 107}));
  EXPECT_EQ(append(client, std::vector<Deposit>()), Values());
}

TEST_F(AppendAllTest, AnOrderedClientEndsAtTheFailure) {
  ClientPort port(node_);
  Client<Account> client(io_, through(port, true));
  EXPECT_EQ(append(client, ones()), totals_of_ones());
  EXPECT_EQ(append(client, one_is_bad()), (Values{1101, 1103, kNever, kNever}));
}

TEST_F(AppendAllTest, AClientCancelsEachEntry) {
  ClientPort port(node_);
  Client<Account> client(io_, through(port));
  turnstile_.verdicts = {AppendVerdict::kHeld, AppendVerdict::kHeld};
  WatchedCall<Results> call;
  client.async_append_all(std::array{Deposit{1}, Deposit{2}}, call.token());
  while (!turnstile_.verdicts.empty()) io_.run_one();
  call.signal.emit(asio::cancellation_type::terminal);
  EXPECT_EQ(await(call), Values(2, kPerhaps));
}

TEST_F(AppendAllTest, ACancellationSendsNoEntryThatWasWaiting) {
  ClientPort port(node_);
  Client<Account> client(io_, through(port));
  turnstile_.verdicts.assign(2000, AppendVerdict::kHeld);
  WatchedCall<Results> call;
  client.async_append_all(std::vector<Deposit>(2000, {1}), call.token());
  while (turnstile_.verdicts.size() == 2000) io_.run_one();
  call.signal.emit(asio::cancellation_type::terminal);
  const Values values = await(call);
  EXPECT_EQ(values.front(), kPerhaps);
  EXPECT_EQ(values.back(), kNever);
}

// Notes how many entries each write has.
class CountingStorage final : public Storage {
 public:
  CountingStorage(Runtime& runtime, WriteStart start, std::vector<std::size_t>& counts)
      : runtime_(runtime), memory_(runtime), start_(start), counts_(counts) {}

  void load(LoadDone done) override { memory_.load(std::move(done)); }
  WriteStart write(const WriteBatch& batch, WriteDone done) override {
    std::size_t count = 0;
    for (const Record& record : batch.records) {
      if (const auto* accepted = std::get_if<AcceptedRecord>(&record))
        count += accepted->run.entries.size();
    }
    if (count > 0) counts_.push_back(count);
    if (start_ == WriteStart::kPending)
      runtime_.post([done = std::move(done)]() mutable { done(absl::OkStatus()); });
    return start_;
  }
  void save(const SnapshotPart& part, WriteDone done) override {
    memory_.save(part, std::move(done));
  }
  void read(const SnapshotRange& range, SnapshotReadDone done) override {
    memory_.read(range, std::move(done));
  }
  void hold(const std::set<RoundNum>& rounds) override { memory_.hold(rounds); }
  [[nodiscard]] std::uint64_t size() const override { return 0; }

 private:
  Runtime& runtime_;
  MemoryStorage memory_;
  WriteStart start_;
  std::vector<std::size_t>& counts_;
};

std::vector<std::size_t> writes_for_512_appends(WriteStart start) {
  std::vector<std::size_t> counts;
  asio::io_context io;
  const auto work = asio::make_work_guard(io);
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address),
                   [&](const HostContext& context) {
                     return std::make_unique<CountingStorage>(context.runtime, start, counts);
                   });
  WatchedCall<absl::Status> started;
  node.async_start(started.token());
  EXPECT_TRUE(started.await(io).ok());
  for (const std::size_t count : {1, 512}) {
    counts.clear();
    WatchedCall<std::vector<absl::StatusOr<std::int64_t>>> call;
    node.async_append_all(std::vector(count, Deposit{1}), call.token());
    EXPECT_TRUE(call.await(io).back().ok());
  }
  return counts;
}

TEST(AppendAllOnAStorageTest, OneThatSyncsGetsFewerWrites) {
  EXPECT_EQ(writes_for_512_appends(WriteStart::kWritten), (std::vector<std::size_t>{256, 256}));
  EXPECT_EQ(writes_for_512_appends(WriteStart::kPending), (std::vector<std::size_t>{512}));
}

TEST(AppendAllInAClusterTest, AFollowerDelegatesTheEntriesOfAFuture) {
  Threads threads;
  Cluster3 cluster(threads.io);
  ASSERT_TRUE(cluster.nodes[0]->async_append(Deposit{0}, asio::use_future).get().ok());
  const std::vector<Save> saves(500, Save{1});
  std::set<std::string> outcomes;
  for (const auto& result : cluster.nodes[1]->async_append_all(saves, asio::use_future).get()) {
    outcomes.insert(result.value_or("failed"));
  }
  EXPECT_EQ(outcomes.size(), saves.size());
  EXPECT_TRUE(outcomes.contains("now 500") && !outcomes.contains("failed"));
  cluster.shut_down();
}

}  // namespace
}  // namespace synod::test
