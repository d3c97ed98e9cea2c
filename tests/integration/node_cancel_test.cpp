// Calls that are cancelled through their handler's slot. One thread runs everything, so each test
// decides how far a call has come.
#include <sys/wait.h>
#include <unistd.h>

#include <functional>
#include <memory>
#include <optional>

#include <gtest/gtest.h>
#include <asio/bind_cancellation_slot.hpp>
#include <asio/cancellation_signal.hpp>
#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "integration/accounts.hpp"
#include "integration/watched_call.hpp"

namespace synod::test {
namespace {

using asio::cancellation_type;

// Stops the state's entries and the reads on their way.
class Barrier final : public Decoration {
 public:
  [[nodiscard]] std::string_view name() const override { return "barrier"; }
  void on_start(DecorationContext& context) override { context_ = &context; }
  AppendVerdict on_append(DecorationContext& /*context*/, const AppendRequest& request) override {
    if (request.entry.kind != EntryKind::kState) return AppendVerdict::kProceed;
    if (verdict != AppendVerdict::kProceed) entries.push_back(request.entry.id);
    return verdict;
  }
  ReadVerdict on_read(DecorationContext& /*context*/, ReadRequest& request) override {
    if (verdict == AppendVerdict::kProceed) return ReadVerdict::kProceed;
    reads.push_back(std::move(request));
    return ReadVerdict::kTaken;
  }
  void open() {
    verdict = AppendVerdict::kProceed;
    for (const EntryId& id : std::exchange(entries, {})) context_->resume(id);
    for (ReadRequest& read : std::exchange(reads, {})) context_->read(std::move(read));
  }

  AppendVerdict verdict = AppendVerdict::kProceed;
  std::vector<EntryId> entries;
  std::vector<ReadRequest> reads;

 private:
  DecorationContext* context_ = nullptr;
};

class Cancelling : public ::testing::Test {
 protected:
  using Total = WatchedCall<absl::StatusOr<std::int64_t>>;

  Cancelling() {
    WatchedCall<absl::Status> started;
    node_.async_start(started.token());
    EXPECT_TRUE(started.await(io_).ok());
    EXPECT_EQ(deposit(100), 100);
  }

  std::int64_t deposit(std::int64_t amount) {
    Total total;
    node_.async_append(Deposit{amount}, total.token());
    return total.await(io_).value();
  }
  // Lets everything through, and returns the total after it.
  std::int64_t total_in_the_end() {
    asio::post(node_.get_executor(), [this] { barrier_.open(); });
    io_.poll();
    return deposit(0);
  }
  void run_to_the_barrier() {
    while (barrier_.entries.empty() && barrier_.reads.empty()) io_.run_one();
  }
  template <class Call>
  Fate cancel(Call& call, cancellation_type type = cancellation_type::terminal) {
    call.signal.emit(type);
    const absl::Status status = call.await_status(io_);
    EXPECT_TRUE(absl::IsCancelled(status)) << status;
    EXPECT_EQ(kind_of_error(status), AppendErrorKind::kDeadline);
    return append_error(status).value().fate;
  }
  ClientOptions through(ClientPort& port) {
    EXPECT_TRUE(port.listen("127.0.0.1:0").ok());
    return {.nodes = {port.address()},
            .cluster = "accounts",
            .timeout = kLongWait,
            .patience = kLongWait};
  }

  static constexpr Duration kLongWait = std::chrono::minutes(4);
  asio::io_context io_;
  asio::executor_work_guard<asio::io_context::executor_type> work_{io_.get_executor()};
  std::vector<Member> members_ = members_on_free_ports(1);
  AccountNode node_{io_, options_of(NodeId(1), members_), tcp(members_[0].address), memory()};
  Barrier& barrier_ = node_.decorate<Barrier>();
};

TEST_F(Cancelling, AnAppendThatTheNodeHasNotSeenDoesNotHappen) {
  Total call;
  node_.async_append(Deposit{1}, call.token());
  EXPECT_EQ(cancel(call), Fate::kDidNotHappen);
  EXPECT_EQ(total_in_the_end(), 100);
}

TEST_F(Cancelling, AnAppendThatWaitsAtTheNodeDoesNotHappen) {
  barrier_.verdict = AppendVerdict::kHeld;
  Total call;
  Total other;
  node_.async_append(Deposit{1}, call.token());
  node_.async_append(Deposit{10}, other.token());
  run_to_the_barrier();
  EXPECT_EQ(cancel(call, cancellation_type::total), Fate::kDidNotHappen);
  EXPECT_EQ(total_in_the_end(), 110);
  EXPECT_EQ(other.await(io_).value(), 110);
}

TEST_F(Cancelling, AnAppendThatHasLeftHasAnUnknownFate) {
  barrier_.verdict = AppendVerdict::kTaken;
  Total call;
  AppendOptions options;
  options.until_certain = true;
  node_.async_append(Deposit{1}, options, call.token());
  run_to_the_barrier();
  EXPECT_EQ(cancel(call), Fate::kUnknown);
}

TEST_F(Cancelling, OnlyATerminalCancellationEndsAnAppendThatHasLeft) {
  barrier_.verdict = AppendVerdict::kTaken;
  Total call;
  node_.async_append(Deposit{1}, call.token());
  run_to_the_barrier();
  call.signal.emit(cancellation_type::partial | cancellation_type::total);
  io_.poll();
  EXPECT_EQ(total_in_the_end(), 101);
  EXPECT_EQ(call.await(io_).value(), 101);
}

TEST_F(Cancelling, AnEntryThatAnotherAppendHasMayStillHappen) {
  WatchedCall<absl::StatusOr<SessionId>> session;
  node_.async_open_session(session.token());
  AppendOptions options;
  options.session = SessionEntry{session.await(io_).value(), 1, 1, true};
  barrier_.verdict = AppendVerdict::kHeld;
  Total call;
  Total repeat;
  node_.async_append(Deposit{1}, options, call.token());
  options.session->is_first = false;
  node_.async_append(Deposit{1}, options, repeat.token());
  run_to_the_barrier();
  EXPECT_EQ(cancel(call), Fate::kUnknown);
  EXPECT_EQ(total_in_the_end(), 101);
  EXPECT_EQ(repeat.await(io_).value(), 101);
}

TEST_F(Cancelling, AnAppendThatWaitsForAVersionDoesNotHappen) {
  barrier_.verdict = AppendVerdict::kHeld;
  Total call;
  AppendOptions options;
  options.needs_version = 7;
  node_.async_append(Deposit{1}, options, call.token());
  run_to_the_barrier();
  EXPECT_EQ(cancel(call), Fate::kDidNotHappen);
  EXPECT_EQ(total_in_the_end(), 100);
}

TEST_F(Cancelling, AReadNeverCallsItsFunctionAfterwards) {
  barrier_.verdict = AppendVerdict::kHeld;
  Total call;
  std::int64_t calls = 0;
  node_.async_read([&](const Account&) { return ++calls; }, call.token());
  run_to_the_barrier();
  EXPECT_EQ(cancel(call, cancellation_type::total), Fate::kDidNotHappen);
  EXPECT_EQ(total_in_the_end(), 100);
  EXPECT_EQ(calls, 0);
}

TEST_F(Cancelling, ACallWithAnEffectGoesOnWithoutItsCaller) {
  WatchedCall<absl::Status> stopped;
  WatchedCall<absl::Status> call;
  node_.async_wait_stopped(stopped.token());
  node_.async_shut_down(call.token());
  EXPECT_EQ(cancel(call), Fate::kUnknown);
  EXPECT_TRUE(stopped.await(io_).ok());
}

TEST_F(Cancelling, ACoroutineStopsWaitingForTheNode) {
  const auto wait = [this]() -> asio::awaitable<bool> {
    const absl::Status status = co_await node_.async_wait_stopped(asio::use_awaitable);
    co_return absl::IsCancelled(status);
  };
  asio::cancellation_signal signal;
  std::optional<bool> was_cancelled;
  const auto note = [&](const std::exception_ptr&, bool result) { was_cancelled = result; };
  asio::co_spawn(io_, wait(), asio::bind_cancellation_slot(signal.slot(), note));
  io_.poll();
  signal.emit(cancellation_type::terminal);
  while (!was_cancelled.has_value()) io_.run_one();
  EXPECT_TRUE(*was_cancelled);
  EXPECT_EQ(deposit(1), 101);
}

TEST_F(Cancelling, ASignalAfterTheEndDoesNothing) {
  Total call;
  node_.async_append(Deposit{1}, call.token());
  EXPECT_EQ(call.await(io_).value(), 101);
  call.signal.emit(cancellation_type::terminal);
  EXPECT_EQ(total_in_the_end(), 101);
}

TEST_F(Cancelling, AClientsAppendThatWasNotSentDoesNotHappen) {
  Client<Account> client(io_, {.nodes = {members_on_free_ports(1)[0].address},
                               .cluster = "accounts",
                               .timeout = kLongWait});
  Total call;
  client.async_append(Deposit{1}, call.token());
  io_.poll();
  EXPECT_EQ(cancel(call, cancellation_type::total), Fate::kDidNotHappen);
}

TEST_F(Cancelling, AClientsAppendThatWasSentMayStillHappen) {
  ClientPort port(node_);
  Client<Account> client(io_, through(port));
  barrier_.verdict = AppendVerdict::kHeld;
  Total call;
  client.async_append(Deposit{1}, call.token());
  run_to_the_barrier();
  call.signal.emit(cancellation_type::total);
  io_.poll();
  EXPECT_FALSE(call.result.has_value());
  EXPECT_EQ(cancel(call), Fate::kUnknown);
  EXPECT_EQ(total_in_the_end(), 101);
  Total next;
  client.async_append(Deposit{1}, next.token());
  EXPECT_EQ(next.await(io_).value(), 102);
}

TEST_F(Cancelling, AClientsQueryEndsAtOnce) {
  ClientPort port(node_);
  Client<Account> client(io_, through(port));
  barrier_.verdict = AppendVerdict::kHeld;
  WatchedCall<absl::StatusOr<bool>> call;
  client.async_ask(AtLeast{1}, call.token());
  run_to_the_barrier();
  EXPECT_EQ(cancel(call, cancellation_type::partial), Fate::kDidNotHappen);
  EXPECT_EQ(total_in_the_end(), 100);
}

TEST_F(Cancelling, TheCallerKeepsAHandlerThatItPassedByName) {
  int calls = 0;
  std::function<void(absl::StatusOr<std::int64_t>)> count = [&](const auto&) { ++calls; };
  node_.async_append(Deposit{1}, count);
  ASSERT_NE(count, nullptr);
  node_.async_read(total_of, count);
  EXPECT_NE(count, nullptr);
  while (calls < 2) io_.run_one();
}

TEST(ForkedClient, CanBeDestroyed) {
  asio::io_context io;
  auto client = std::make_unique<Client<Account>>(
      io, ClientOptions{.nodes = {"127.0.0.1:1"}, .cluster = "accounts"});
  const pid_t child = ::fork();
  if (child == 0) {
    client.reset();
    io.poll();
    ::_exit(0);
  }
  int status = -1;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(status, 0);
}

}  // namespace
}  // namespace synod::test
