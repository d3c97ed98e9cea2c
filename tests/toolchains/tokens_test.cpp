// The completion tokens that only a newer Asio has, with every call.
#if __has_include(<asio/cancel_after.hpp>)  // The linter reads this file with Debian's Asio.

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include <gtest/gtest.h>
#include <asio/any_completion_handler.hpp>
#include <asio/bind_cancellation_slot.hpp>
#include <asio/bind_executor.hpp>
#include <asio/cancel_after.hpp>
#include <asio/cancellation_signal.hpp>

#include <synod/admin_port.hpp>
#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/window.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

struct Bank : Account {
  auto components() { return std::tie(members, window, leases); }

  Membership members;
  Window window;
  Leases leases;
};

template <class Result>
using Erased = asio::any_completion_handler<void(Result)>;
template <class Value>
using Or = absl::StatusOr<Value>;

class Tokens : public ::testing::Test {
 protected:
  Tokens() {
    decorate_recommended(node_);
    EXPECT_TRUE(erased<absl::Status>([&](auto done) { node_.async_start(std::move(done)); }).ok());
  }

  // The result that `call` passes to a type-erased handler.
  template <class Result, class Call>
  Result erased(Call call) {
    std::optional<Result> result;
    call(Erased<Result>([&](Result given) { result.emplace(std::move(given)); }));
    EXPECT_FALSE(result.has_value()) << "the handler ran inside the call";
    while (!result.has_value()) io_.run_one();
    return *std::move(result);
  }

  asio::io_context io_;
  asio::executor_work_guard<asio::io_context::executor_type> work_{io_.get_executor()};
  std::vector<Member> members_ = members_on_free_ports(1);
  Node<Bank> node_{io_, options_of(NodeId(1), members_), tcp(members_[0].address), memory()};
};

// A lambda for each call would hide the calls.
#define ERASED(Result, call) erased<Result>([&](auto done) { call; })

TEST_F(Tokens, AnErasedHandlerServesTheCallsOfANode) {
  using Total = Or<std::int64_t>;
  using Status = absl::Status;
  EXPECT_EQ(ERASED(Total, node_.async_append(Deposit{2}, std::move(done))).value(), 2);
  EXPECT_EQ(ERASED(Or<std::string>, node_.async_append(Save{1}, std::move(done))).value(), "now 3");
  EXPECT_EQ(ERASED(Total, node_.async_read(total_of, std::move(done))).value(), 3);
  const SessionId session = *ERASED(Or<SessionId>, node_.async_open_session(std::move(done)));
  EXPECT_TRUE(ERASED(Status, node_.async_end_session(session, std::move(done))).ok());
  EXPECT_TRUE(ERASED(Status, node_.async_transfer_leadership(NodeId(1), std::move(done))).ok());
  EXPECT_FALSE(ERASED(Or<ClusterId>, node_.async_found(std::move(done))).ok());
  EXPECT_TRUE(ERASED(Or<VersionReport>, node_.async_versions(std::move(done))).ok());
  EXPECT_TRUE(ERASED(Or<VersionReport>, node_.async_upgrade(std::move(done))).ok());
  EXPECT_TRUE(ERASED(Or<SavedSnapshot>, node_.async_take_snapshot(std::move(done))).ok());
  EXPECT_TRUE(ERASED(Or<SnapshotPtr>, node_.async_copy_snapshot(std::move(done))).ok());
  const TemporaryDirectory directory;
  const std::string path = directory.part(NodeId(1));
  EXPECT_TRUE(ERASED(Or<Backup>, node_.async_back_up(path, std::move(done))).ok());
  EXPECT_FALSE(ERASED(Or<std::string>, node_.async_save_recording(std::move(done))).ok());
  EXPECT_TRUE(ERASED(NodeStatus, node_.async_status(std::move(done))).running);
  AdminPort admin(node_);
  EXPECT_NE(ERASED(std::string, admin.async_ask("status", std::move(done))), "");

  auto lease =
      ERASED(Or<Lease>, async_take_lease(node_, "a", std::chrono::minutes(1), std::move(done)));
  EXPECT_TRUE(ERASED(Status, async_release_lease(node_, lease.value(), std::move(done))).ok());
  EXPECT_TRUE(ERASED(Status, async_set_window(node_, 16, std::move(done))).ok());
  EXPECT_FALSE(ERASED(Status, async_remove_member(node_, NodeId(1), std::move(done))).ok());
  EXPECT_TRUE(ERASED(Status, node_.async_shut_down(std::move(done))).ok());
  EXPECT_TRUE(ERASED(Status, node_.async_wait_stopped(std::move(done))).ok());
}

TEST_F(Tokens, AnErasedHandlerServesTheCallsOfAClient) {
  ClientPort port(node_);
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());
  Client<Bank> client(io_, {.nodes = {port.address()}, .cluster = "accounts"});
  EXPECT_EQ(ERASED(Or<std::int64_t>, client.async_append(Deposit{2}, std::move(done))).value(), 2);
  EXPECT_TRUE(ERASED(Or<bool>, client.async_ask(AtLeast{2}, std::move(done))).value());
  EXPECT_TRUE(ERASED(absl::Status, client.async_close(std::move(done))).ok());
}

TEST_F(Tokens, AnErasedHandlerKeepsItsExecutorAndItsSlot) {
  asio::io_context other;
  asio::cancellation_signal signal;
  std::optional<absl::Status> result;
  const auto note = [&](absl::Status status) {
    EXPECT_TRUE(other.get_executor().running_in_this_thread());
    result = std::move(status);
  };
  node_.async_wait_stopped(Erased<absl::Status>(
      asio::bind_cancellation_slot(signal.slot(), asio::bind_executor(other, note))));
  signal.emit(asio::cancellation_type::terminal);
  io_.poll();
  EXPECT_FALSE(result.has_value());
  other.run();
  EXPECT_TRUE(absl::IsCancelled(result.value()));
}

TEST_F(Tokens, CancelAfterNeedsNoTimerOfTheCaller) {
  std::optional<absl::Status> stopped;
  std::optional<Or<std::int64_t>> total;
  Client<Bank> client(io_, {.nodes = {members_on_free_ports(1)[0].address}, .cluster = "accounts"});
  const std::chrono::milliseconds soon(1);
  node_.async_wait_stopped(asio::cancel_after(soon, [&](absl::Status why) { stopped = why; }));
  client.async_append(Deposit{1},
                      asio::cancel_after(soon, [&](Or<std::int64_t> given) { total = given; }));
  while (!stopped.has_value() || !total.has_value()) io_.run_one();
  EXPECT_TRUE(absl::IsCancelled(*stopped));
  EXPECT_TRUE(absl::IsCancelled(total->status()));
  EXPECT_EQ(append_error(total->status()).value().fate, Fate::kDidNotHappen);
}

}  // namespace
}  // namespace synod::test

#endif
