// Queries that wait for the state, at real nodes.
#include <gmock/gmock.h>
#include <asio/bind_cancellation_slot.hpp>
#include <asio/cancellation_signal.hpp>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "integration/accounts.hpp"
#include "support/counters.hpp"

namespace synod::test::waiting {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using Answer = std::future<absl::StatusOr<std::int64_t>>;

constexpr Duration kLong = 200s;

bool comes_to_hold(const std::function<bool()>& condition) {
  const auto end = std::chrono::steady_clock::now() + kLong;
  while (!condition()) {
    if (std::chrono::steady_clock::now() > end) return false;
    std::this_thread::yield();
  }
  return true;
}

ReadOptions within(Duration timeout) {
  ReadOptions options;
  options.timeout = timeout;
  return options;
}

class WaitingQueries : public ::testing::Test {
 protected:
  void TearDown() override {
    if (client_.has_value()) client_->async_close(asio::use_future).wait();
    for (const auto& node : nodes_) node->async_shut_down(asio::use_future).wait();
  }

  void found(std::size_t count, const ClientPortOptions& port = {}) {
    Counters::checks = 0;
    const std::vector<Member> members = members_on_free_ports(count);
    for (const Member& member : members) {
      NodeOptions options = options_of(member.id, members);
      options.log = [](const LogRecord& /*record*/) {};
      options.tuning.append_timeout = kLong;
      auto& node = *nodes_.emplace_back(std::make_unique<Node<Counters>>(
          threads_.io, std::move(options), tcp(member.address), memory()));
      decorate_recommended(node);
      ports_.push_back(std::make_unique<ClientPort>(node, port));
      ASSERT_EQ(ports_.back()->listen("127.0.0.1:0"), absl::OkStatus());
      ASSERT_EQ(node.async_start(asio::use_future).get(), absl::OkStatus());
    }
    for (std::size_t i = 0; i < count; ++i) add(i, {-1});
  }
  Client<Counters>& connect(Duration patience = 1min, bool trust_queries = false) {
    ClientOptions options{.cluster = "accounts",
                          .timeout = kLong,
                          .patience = patience,
                          .trust_queries = trust_queries};
    for (const auto& port : ports_) options.nodes.push_back(port->address());
    options.trace = [this](const std::string& line) {
      if (line.find("wait until") != std::string::npos) ++waits_;
    };
    return client_.emplace(threads_.io, options);
  }
  void add(std::size_t i, Count count) {
    ASSERT_EQ(nodes_.at(i)->async_append(count, asio::use_future).get(), absl::OkStatus());
  }
  Answer ask_at(std::size_t i, const Reaches& query, Duration timeout = kLong) {
    return nodes_.at(i)->async_ask(query, within(timeout), asio::use_future);
  }
  // As a port asks that leaves the waiting to the node.
  std::future<absl::Status> ask_service(const Reaches& query, const QueryObserverPtr& observer) {
    Bytes bytes;
    write_value(query, bytes);
    std::promise<absl::Status> promise;
    std::future<absl::Status> result = promise.get_future();
    nodes_[0]->core()->run([this, bytes, observer, promise = std::move(promise)]() mutable {
      NodeService<Counters>(*nodes_[0])
          .ask_observed(Payload::of(bytes), within(kLong), false, anonymous_client(), observer,
                        [own = std::move(promise)](const absl::StatusOr<Payload>& answer) mutable {
                          own.set_value(answer.status());
                        });
    });
    return result;
  }
  static bool has_checked(std::int64_t times) {
    return comes_to_hold([times] { return Counters::checks >= times; });
  }

  std::atomic<int> waits_ = 0;
  Threads threads_;
  std::vector<std::unique_ptr<Node<Counters>>> nodes_;
  std::vector<std::unique_ptr<ClientPort>> ports_;
  std::optional<Client<Counters>> client_;
};

TEST_F(WaitingQueries, AProgramAtTheNodeGetsItsAnswerOnceTheStateIsReady) {
  found(1);
  Answer answer = ask_at(0, {7, 2});
  ASSERT_TRUE(has_checked(1));
  add(0, {7});
  ASSERT_TRUE(has_checked(2));
  add(0, {7});
  EXPECT_EQ(answer.get().value(), 2);
  EXPECT_EQ(ask_at(0, {7, 1}).get().value(), 2);
}

TEST_F(WaitingQueries, TheyFailAtTheirTimeOutAndSayWhy) {
  found(1);
  ClientRequestOptions soon;
  soon.timeout = 100ms;
  EXPECT_EQ(kind_of_error(connect().async_ask(Reaches{7}, soon, asio::use_future).get().status()),
            AppendErrorKind::kDeadline);
  ReadOptions stale(kStale);
  stale.timeout = soon.timeout;
  const absl::Status late = nodes_[0]->async_ask({7}, stale, asio::use_future).get().status();
  EXPECT_EQ(kind_of_error(late), AppendErrorKind::kDeadline);
  EXPECT_THAT(std::string(late.message()), HasSubstr("the state is not ready"));
}

TEST_F(WaitingQueries, AClientWaitsForLongerThanItsPatience) {
  found(1);
  Answer answer = connect(50ms, /*trust_queries=*/true).async_ask(Reaches{7}, asio::use_future);
  ASSERT_TRUE(comes_to_hold([this] { return waits_ >= 3; }));
  add(0, {7});
  EXPECT_EQ(answer.get().value(), 1);
}

TEST_F(WaitingQueries, AClientGoesOnWaitingAtAnotherNode) {
  found(3);
  Answer answer = connect().async_ask(Reaches{7}, asio::use_future);
  ASSERT_TRUE(has_checked(2));
  nodes_[0]->async_shut_down(asio::use_future).wait();
  ASSERT_TRUE(has_checked(4));
  add(2, {7});
  EXPECT_EQ(answer.get().value(), 1);
}

// The entry notifies nobody, as if the node had never applied it.
TEST_F(WaitingQueries, ASnapshotWakesThem) {
  found(3);
  Answer answer = ask_at(2, {7});
  ASSERT_TRUE(has_checked(1));
  add(2, {7, /*notifies=*/false});
  EXPECT_EQ(Counters::checks, 1);
  nodes_[2]->eject("for a snapshot");
  EXPECT_EQ(answer.get().value(), 1);
}

TEST_F(WaitingQueries, TenThousandCostOtherAppendsNoCheckAndTakeNoneOfThePortsLimits) {
  constexpr std::int64_t kWaiters = 10'000;
  found(1, {.requests_max = 64});
  std::vector<Answer> answers;
  Client<Counters>& client = connect();
  answers.reserve(kWaiters);
  for (std::int64_t counter = 0; counter < kWaiters; ++counter)
    answers.push_back(client.async_ask(Reaches{counter}, asio::use_future));
  ASSERT_TRUE(has_checked(2 * kWaiters));  // For the query, and for the request to wait.

  for (int i = 0; i < 100; ++i)
    ASSERT_EQ(client.async_append(Count{kWaiters + i}, asio::use_future).get(), absl::OkStatus());
  EXPECT_EQ(Counters::checks, 2 * kWaiters);
  add(0, {1234});
  EXPECT_EQ(answers[1234].get().value(), 1);
  EXPECT_EQ(Counters::checks, 2 * kWaiters + 2);
}

TEST_F(WaitingQueries, OneEntryWakesAllThatWaitForItsTopic) {
  found(1);
  std::vector<Answer> answers(300);
  for (Answer& answer : answers) answer = ask_at(0, {7});
  ASSERT_TRUE(has_checked(300));
  add(0, {7});
  for (Answer& answer : answers) EXPECT_EQ(answer.get().value(), 1);
}

class Leaving final : public QueryObserver {
 public:
  bool on_enter() override { return is_there; }
  void on_return() override {}
  std::atomic<bool> is_there = true;
};

TEST_F(WaitingQueries, TheNodeFreesThoseWhoseCallersHaveGone) {
  found(1);
  const auto observer = std::make_shared<Leaving>();
  std::future<absl::Status> abandoned = ask_service({7}, observer);
  asio::cancellation_signal signal;
  std::promise<absl::Status> cancelled;
  nodes_[0]->async_ask(
      {7}, within(1h),
      asio::bind_cancellation_slot(signal.slot(), [&](const absl::StatusOr<std::int64_t>& answer) {
        cancelled.set_value(answer.status());
      }));
  [[maybe_unused]] Answer closed = connect().async_ask(Reaches{7}, asio::use_future);
  ASSERT_TRUE(has_checked(4));
  EXPECT_GE(Reaches::alive(), 3);

  const auto began = std::chrono::steady_clock::now();
  observer->is_there = false;
  signal.emit(asio::cancellation_type::terminal);
  client_->async_close(asio::use_future).wait();
  EXPECT_TRUE(absl::IsCancelled(cancelled.get_future().get()));
  EXPECT_TRUE(absl::IsCancelled(abandoned.get()));
  EXPECT_TRUE(comes_to_hold([] { return Reaches::alive() == 0; }));
  EXPECT_LT(std::chrono::steady_clock::now() - began, 50s) << "the port's limit has ended the wait";
}

TEST_F(WaitingQueries, TheNodeBoundsTheirMemoryAndEndsThemWhenItStops) {
  found(1);
  const Reaches large{7, 1, std::string(9u << 20, 'x')};
  std::vector<std::future<absl::Status>> waiting(3);
  for (auto& each : waiting) each = ask_service(large, nullptr);
  EXPECT_EQ(kind_of_error(ask_service(large, nullptr).get()), AppendErrorKind::kOverloaded);
  EXPECT_EQ(ask_service({-1, 1, large.padding}, nullptr).get(), absl::OkStatus());
  nodes_[0]->async_shut_down(asio::use_future).wait();
  for (auto& each : waiting) EXPECT_EQ(kind_of_error(each.get()), AppendErrorKind::kShutDown);
}

TEST_F(WaitingQueries, AClientForWhichThePortHasNoRoomAsksAgain) {
  found(1, {.busy_bytes_max = 256});
  Client<Counters>& client = connect();
  Answer first = client.async_ask(Reaches{7}, asio::use_future);
  ASSERT_TRUE(has_checked(2));
  Answer second = client.async_ask(Reaches{8}, asio::use_future);
  ASSERT_TRUE(comes_to_hold([this] { return waits_ >= 4; }));
  add(0, {8});
  EXPECT_EQ(second.get().value(), 1);
  add(0, {7});
  EXPECT_EQ(first.get().value(), 1);
}

// A worker waits for a job, and then tries to claim it.
struct Shelf {
  enum class Entry : std::uint8_t { kPut, kClaim };
  using Outcome = bool;
  using Query = bool;  // False: this worker can use no job.

  bool apply(const ApplyContext& context, Entry entry) {
    if (entry == Entry::kPut) context.notify_one("job");
    if (entry == Entry::kClaim && jobs == 0) return false;
    jobs += entry == Entry::kPut ? 1 : -1;
    return true;
  }
  [[nodiscard]] std::optional<QueryTopic> waits_for(bool can_work) const {
    if (can_work && jobs > 0) return std::nullopt;
    return "job";
  }
  [[nodiscard]] int answer(bool /*can_work*/) const { return jobs; }
  void serialize(auto& archive) { archive(jobs); }

  int jobs = 0;
};

// One thread runs the nodes and the workers, so a slow machine delays both alike.
class WakingOne : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::vector<Member> members = members_on_free_ports(3);
    for (const Member& member : members) {
      NodeOptions options = options_of(member.id, members);
      options.log = [](const LogRecord& /*record*/) {};
      options.tuning.append_timeout = kLong;
      auto& node = *nodes_.emplace_back(
          std::make_unique<Node<Shelf>>(io_, std::move(options), tcp(member.address), memory()));
      decorate_recommended(node);
      node.async_start([](const absl::Status& status) { EXPECT_EQ(status, absl::OkStatus()); });
    }
    settle();
  }
  void TearDown() override {
    for (const auto& node : nodes_) node->async_shut_down([](const absl::Status&) {});
    io_.run();
  }

  void run_until(const std::function<bool()>& holds) {
    while (!holds()) ASSERT_GT(io_.run_one(), 0u);
  }
  // Afterwards each node has applied all entries, and has checked the queries that it was given.
  void settle() {
    for (const auto& node : nodes_) {
      bool has_ended = false;
      node->async_append(Shelf::Entry::kClaim, [&](const auto& /*outcome*/) { has_ended = true; });
      run_until([&] { return has_ended; });
    }
  }
  void work_at(std::size_t place) {
    nodes_[place]->async_ask(true, kStale, [this, place](const absl::StatusOr<int>& jobs) {
      if (!jobs.ok()) return;
      ++claims_;
      nodes_[place]->async_append(Shelf::Entry::kClaim,
                                  [this, place](const absl::StatusOr<bool>& got) {
                                    done_ += got.value_or(false) ? 1 : 0;
                                    work_at(place);
                                  });
    });
  }
  void put_and_wait() {
    nodes_[0]->async_append(Shelf::Entry::kPut, [](const auto& /*outcome*/) {});
    run_until([this, before = done_] { return done_ > before; });
  }

  asio::io_context io_{1};
  std::vector<std::unique_ptr<Node<Shelf>>> nodes_;
  int claims_ = 0;
  int done_ = 0;
};

TEST_F(WakingOne, AJobCostsAFewClaimsHoweverManyWorkersAreIdle) {
  for (std::size_t worker = 0; worker < 1000; ++worker) work_at(worker % 3);
  settle();
  constexpr int kJobs = 20;
  for (int job = 0; job < kJobs; ++job) put_and_wait();
  // At each node, one worker is woken, and one may come back just in time to see the job.
  EXPECT_LE(claims_, kJobs * 2 * 3);
}

TEST_F(WakingOne, AJobReachesAWorkerBehindThoseWhoCannotOrWillNotTakeIt) {
  asio::cancellation_signal leaves;
  const auto does_nothing = [](const absl::StatusOr<int>& /*jobs*/) {};
  nodes_[2]->async_ask(true, kStale, asio::bind_cancellation_slot(leaves.slot(), does_nothing));
  for (int idler = 0; idler < 20; ++idler)
    nodes_[2]->async_ask(idler % 2 == 0, kStale, does_nothing);
  work_at(2);
  settle();
  leaves.emit(asio::cancellation_type::terminal);
  put_and_wait();
  EXPECT_EQ(claims_, 1);
}

}  // namespace
}  // namespace synod::test::waiting
