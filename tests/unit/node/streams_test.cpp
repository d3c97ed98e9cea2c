// Ordered appends at a node and through a client, while messages are lost and the leader changes.
#include "node/streams.hpp"

#include <algorithm>
#include <numeric>

#include <gmock/gmock.h>

#include <synod/decorations/delegation.hpp>

#include "requests/client_requests.hpp"
#include "requests/serve.hpp"
#include "support/small_cluster.hpp"

namespace synod::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;

// A node as a client sees it.
class Service final : public ClientService {
 public:
  explicit Service(SmallCluster::Life& node) : node_(node) {}
  [[nodiscard]] const std::string& name() const override { return name_; }
  [[nodiscard]] ClusterId cluster() const override { return node_.runner.view().cluster_id; }
  void open_session(SessionOptions options,
                    absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) override {
    node_.sessions.open(options, node_.runtime.now().after(options.within), std::move(done));
  }
  void end_session(SessionId session, const Caller& /*caller*/,
                   absl::AnyInvocable<void(absl::Status)> done) override {
    node_.sessions.end(session, std::move(done));
  }
  void append(const Payload& entry, AppendOptions options, Done done) override {
    AppendRequest request = SmallCluster::request_for(std::string(entry.text()));
    ASSERT_EQ(node_.sessions.name(*options.session, request), std::nullopt);
    request.deadline = node_.runtime.now().after(options.timeout);
    request.done = [done = std::move(done)](const absl::StatusOr<AppendReceipt>& result) mutable {
      done(result.ok() ? absl::StatusOr<Payload>(Payload()) : result.status());
    };
    node_.runner.append(std::move(request));
  }
  void ask(const Payload& /*query*/, ReadOptions /*options*/, Done /*done*/) override { FAIL(); }

 private:
  SmallCluster::Life& node_;
  std::string name_;
};

// Each entry is the number of its call.
class StreamCluster : public SmallCluster {
 public:
  explicit StreamCluster(std::uint64_t seed = 1) : SmallCluster(seed) {
    options.replica.snapshot_every_bytes = 64u << 10;
    decorate = [](std::uint64_t /*id*/, Journal& /*journal*/) {
      Decorations list;
      list.push_back(std::make_unique<Delegation>());
      return list;
    };
    start_all();
    Life& own = node(1);
    streams_.emplace(
        Streams::Parts{own.runner, own.sessions, own.upgrades, own.state, options.replica.limits},
        seed);
  }

  // At node 1. Without a stream, the append is not ordered.
  void append(const OrderedStreamPtr& stream, AppendRequest request = {},
              const CancellationPtr& cancellation = nullptr) {
    request.entry = request_for(std::to_string(calls)).entry;
    request.done = [this, call = calls++](const auto& result) { note(call, result.status()); };
    stream != nullptr ? streams_->append(stream, AppendRun(std::move(request)), cancellation)
                      : node(1).runner.append(std::move(request));
  }
  // As one run.
  void append_many(const OrderedStreamPtr& stream, std::size_t count, AppendTerms terms = {}) {
    AppendRun::Entries entries;
    const std::uint64_t first = calls;
    while (entries.size() < count) entries.push_back(request_for(std::to_string(calls++)).entry);
    streams_->append(stream,
                     {std::move(terms), std::move(entries), std::make_shared<Notes>(*this), first},
                     nullptr);
  }
  void append(client_detail::ClientRequests& client) {
    const Payload entry = Payload::copy_of(std::to_string(calls));
    ClientRequestOptions patient;
    patient.timeout = 60s;
    client.append(world.now(), entry, patient,
                  [this, call = calls++](const auto& result) { note(call, result.status()); });
  }
  // Carries the client's requests and answers. A connection loses all that is on it when it ends.
  void connect(client_detail::ClientRequests& client, bool breaks) {
    client.tick(world.now());
    if (breaks || !client.complaint().empty()) {
      ++connection_;
      client.left_node("it is gone");
    }
    Service service(node(1 + connection_ % kNodes));
    while (const client_detail::Request* const request = client.next_to_send(world.now())) {
      client_detail::serve(service, *request, way_back(client, request->number, service.cluster()));
    }
  }
  // A millisecond. Now and then the lead is handed over, or a node is cut off for a while.
  void pass_with_faults() {
    loss_percent = 2;
    const std::uint64_t turn = ++turns_ % 2500;
    const NodeId other(2 + prng.below(2));
    if (turn % 250 == 0) node(1).runner.transfer_leadership(NodeId(1 + prng.below(3)));
    if (turn == 300) isolated = other;
    if (turn == 1800) isolated = {};
    world.run_for(1ms);
    const NodeId leader = node(1).runner.view().leader.id();
    if (leader != NodeId() && std::exchange(leader_, leader) != leader) ++leaders;
  }
  void wait_for_all() {
    ASSERT_TRUE(wait([this] { return results.size() == calls; }));
  }

  [[nodiscard]] std::vector<std::uint64_t> log() const {
    std::vector<std::uint64_t> numbers;
    numbers.reserve(effects.size());
    for (const auto& [round, text] : effects) numbers.push_back(std::stoull(text));
    return numbers;
  }
  [[nodiscard]] std::vector<std::uint64_t> all_calls() const {
    std::vector<std::uint64_t> numbers(calls);
    std::iota(numbers.begin(), numbers.end(), 0);
    return numbers;
  }
  [[nodiscard]] std::vector<Fate> fates() const {
    std::vector<Fate> all;
    all.reserve(results.size());
    for (const auto& [call, result] : results) all.push_back(fate_in(result));
    return all;
  }

  std::uint64_t calls = 0;
  std::vector<std::uint64_t> ended;  // The calls, as their results came.
  std::map<std::uint64_t, absl::Status> results;
  std::uint64_t leaders = 0;
  std::size_t longest_result = 0;  // Of a run.

 private:
  struct Notes final : AppendCallers {
    explicit Notes(StreamCluster& own) : cluster(own) {}
    void end(std::size_t call, RunResult&& result) override {
      cluster.longest_result = std::max(cluster.longest_result, result.count);
      for (std::size_t i = 0; i < result.count; ++i) cluster.note(call + i, result.first.status());
    }
    StreamCluster& cluster;
  };

  ClientService::Done way_back(client_detail::ClientRequests& client, std::uint64_t number,
                               ClusterId id) {
    return [this, &client, number, id, own = connection_](absl::StatusOr<Payload> result) {
      world.at(world.now(), [this, &client, own,
                             answer = client_detail::answer_of(number, id, std::move(result))] {
        if (own == connection_) client.on(world.now(), answer);
      });
    };
  }
  void note(std::uint64_t call, const absl::Status& result) {
    ended.push_back(call);
    results[call] = result;
  }

  std::optional<Streams> streams_;
  std::uint64_t connection_ = 0;
  std::uint64_t turns_ = 0;
  NodeId leader_;
};

constexpr std::uint64_t kCalls = 3000;

void run_node(StreamCluster& cluster, const OrderedStreamPtr& stream) {
  while (cluster.results.size() < kCalls) {
    if (cluster.calls < kCalls) cluster.append(stream);
    cluster.pass_with_faults();
  }
}

void run_client(StreamCluster& cluster, bool is_ordered) {
  client_detail::ClientRequests client({.nodes = {"1", "2", "3"}, .ordered = is_ordered}, 7);
  while (cluster.results.size() < kCalls) {
    if (cluster.calls < kCalls) cluster.append(client);
    cluster.connect(client, cluster.prng.below(500) == 0);
    cluster.pass_with_faults();
  }
}

void expect_in_order(const StreamCluster& cluster) {
  EXPECT_GE(cluster.leaders, 3u);
  EXPECT_THAT(cluster.skipped,
              ::testing::Contains(::testing::Pair(::testing::_, SkipReason::kEarly)));
  EXPECT_THAT(cluster.fates(), ::testing::Each(Fate::kHappened));
  EXPECT_EQ(cluster.log(), cluster.all_calls());
  EXPECT_EQ(cluster.ended, cluster.all_calls());
}

TEST(StreamsTest, WithoutOrderTheseFaultsMakeEntriesChangePlaces) {
  StreamCluster of_node;
  run_node(of_node, nullptr);
  EXPECT_FALSE(std::ranges::is_sorted(of_node.log()));
  StreamCluster of_client;
  run_client(of_client, false);
  EXPECT_FALSE(std::ranges::is_sorted(of_client.log()));
}

TEST(StreamsTest, AStreamKeepsItsOrderThroughLossAndChangesOfLeader) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    SCOPED_TRACE(seed);
    StreamCluster cluster(seed);
    run_node(cluster, make_ordered_stream());
    expect_in_order(cluster);
  }
}

TEST(StreamsTest, RunsKeepTheirOrderThroughTheSameFaults) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    SCOPED_TRACE(seed);
    StreamCluster cluster(seed);
    const OrderedStreamPtr stream = make_ordered_stream();
    for (std::uint64_t turn = 0; turn < kCalls || cluster.results.size() < cluster.calls; ++turn) {
      if (turn < kCalls && turn % 4 == 0) cluster.append_many(stream, 1 + cluster.prng.below(7));
      cluster.pass_with_faults();
    }
    expect_in_order(cluster);
    EXPECT_EQ(cluster.longest_result, 7u);
  }
}

TEST(StreamsTest, ARunWaitsForItsRowAsFarAsTheLimitsAllow) {
  StreamCluster cluster;
  cluster.append(nullptr);  // There is a leader.
  cluster.wait_for_all();
  cluster.options.replica.limits.appends_max = 5;
  cluster.append_many(make_ordered_stream(), 7);
  cluster.wait_for_all();
  EXPECT_EQ(cluster.longest_result, 5u);
  EXPECT_EQ(append_error(cluster.results[6]).value().kind, AppendErrorKind::kOverloaded);
  EXPECT_EQ(fate_in(cluster.results[7]), Fate::kDidNotHappen);
  EXPECT_THAT(cluster.log(), ElementsAre(0, 1, 2, 3, 4, 5));
}

TEST(StreamsTest, TheLimitOfBytesCutsARunThatWaitsForItsRow) {
  StreamCluster cluster;
  cluster.append(nullptr);  // There is a leader.
  cluster.wait_for_all();
  cluster.options.replica.limits.appends_bytes_max = 3;  // Each entry has one digit.
  cluster.append_many(make_ordered_stream(), 5);
  ASSERT_EQ(cluster.ended.size(), 3u);
  EXPECT_EQ(append_error(cluster.results[4]).value().kind, AppendErrorKind::kOverloaded);
  cluster.wait_for_all();
  EXPECT_THAT(cluster.log(), ElementsAre(0, 1, 2, 3));
}

TEST(StreamsTest, AFailedRunEndsAllLaterOnes) {
  StreamCluster cluster;
  const OrderedStreamPtr stream = make_ordered_stream();
  cluster.append(stream);
  cluster.wait_for_all();
  cluster.append_many(stream, 3);
  cluster.append_many(stream, 3, {.deadline = cluster.world.now(), .retry = {}});
  cluster.append_many(stream, 3);
  cluster.wait_for_all();
  cluster.append_many(stream, 3);
  cluster.world.run_for(20s);
  std::vector fates(4, Fate::kHappened);
  fates.resize(13, Fate::kDidNotHappen);
  EXPECT_EQ(cluster.fates(), fates);
  EXPECT_EQ(cluster.ended, cluster.all_calls());
  EXPECT_THAT(cluster.log(), ElementsAre(0, 1, 2, 3));
}

TEST(StreamsTest, AClientKeepsItsOrderThroughChangesOfNodeToo) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    SCOPED_TRACE(seed);
    StreamCluster cluster(seed);
    run_client(cluster, true);
    expect_in_order(cluster);
  }
}

// The second entry ends at its deadline in the node. The third one gets a round.
TEST(StreamsTest, NoEntryTakesEffectAfterOneThatFailed) {
  StreamCluster cluster;
  const OrderedStreamPtr stream = make_ordered_stream();
  cluster.append(stream);
  cluster.wait_for_all();
  AppendRequest late;
  late.deadline = cluster.world.now();
  cluster.append(stream);
  cluster.append(stream, std::move(late));
  cluster.append(stream);
  cluster.wait_for_all();
  cluster.append(stream);
  cluster.world.run_for(20s);
  EXPECT_THAT(cluster.fates(), ElementsAre(Fate::kHappened, Fate::kHappened, Fate::kDidNotHappen,
                                           Fate::kDidNotHappen, Fate::kDidNotHappen));
  EXPECT_EQ(cluster.ended, cluster.all_calls());
  EXPECT_THAT(cluster.log(), ElementsAre(0, 1));
}

TEST(StreamsTest, AfterAnUnknownFateTheEffectsAreStillAPrefix) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    StreamCluster cluster(seed);
    const OrderedStreamPtr stream = make_ordered_stream();
    cluster.append(stream);
    cluster.wait_for_all();
    for (int i = 0; i < 400; ++i) {
      AppendRequest hasty;
      hasty.deadline = cluster.world.now().after(i < 200 ? 10s : 50ms);
      cluster.append(stream, std::move(hasty));
      cluster.isolated = NodeId(i < 300 ? 0 : 1);
      cluster.world.run_for(1ms);
    }
    cluster.isolated = {};
    cluster.world.run_for(20s);
    const std::vector<Fate> fates = cluster.fates();
    const std::vector<std::uint64_t> log = cluster.log();
    ASSERT_THAT(fates, ::testing::Contains(Fate::kUnknown));
    for (std::uint64_t call = 0; call < fates.size(); ++call) {
      EXPECT_NE(fates[call], call < log.size() ? Fate::kDidNotHappen : Fate::kHappened);
      EXPECT_TRUE(call >= log.size() || log[call] == call);
    }
  }
}

TEST(StreamsTest, ACancellationBeforeTheRowIsOpenEndsTheStreamThere) {
  StreamCluster cluster;
  const OrderedStreamPtr stream = make_ordered_stream();
  const auto cancellation = std::make_shared<Cancellation>();
  cluster.append(stream);
  cluster.append(stream, {}, cancellation);
  cluster.append(stream);
  cancellation->request(false);
  cancellation->notify();
  cluster.wait_for_all();
  EXPECT_TRUE(absl::IsCancelled(cluster.results[1]));
  EXPECT_THAT(cluster.fates(),
              ElementsAre(Fate::kHappened, Fate::kDidNotHappen, Fate::kDidNotHappen));
  EXPECT_THAT(cluster.log(), ElementsAre(0));
}

}  // namespace
}  // namespace synod::testing
