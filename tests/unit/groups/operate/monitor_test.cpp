// The metrics, probes and page of a host.
#include <synod/groups/monitor.hpp>

#include <fstream>

#include <asio/read.hpp>
#include <asio/write.hpp>

#include "groups/monitor/census_json.hpp"
#include "groups/monitor/census_metrics.hpp"
#include "support/paths.hpp"
#include "unit/groups/operate/operated_hosts.hpp"

namespace synod::groups::test {
namespace {

// Each status of a host asks its storages for theirs.
class WatchedStorages final : public GroupStorages {
 public:
  explicit WatchedStorages(std::shared_ptr<std::atomic<int>> looks) : looks_(std::move(looks)) {}

  [[nodiscard]] StorageFactory of_machines() override { return inner_->of_machines(); }
  void start(ListDone done) override { inner_->start(std::move(done)); }
  [[nodiscard]] StorageFactory of(GroupId group, bool is_founded) override {
    return inner_->of(group, is_founded);
  }
  void erase(GroupId group, EraseDone done) override { inner_->erase(group, std::move(done)); }
  [[nodiscard]] StorageStatus status() const override {
    ++*looks_;
    return {};
  }

 private:
  std::unique_ptr<GroupStorages> inner_ = memories();
  std::shared_ptr<std::atomic<int>> looks_;
};

class HostMonitorTest : public OperatedHosts {
 protected:
  // A new monitor has no old report.
  void watch(std::uint64_t id, MetricSource own = nullptr) {
    const std::string address = open_monitor(host(id), "127.0.0.1:0", std::move(own)).value();
    port_ = static_cast<std::uint16_t>(std::stoi(address.substr(address.find(':') + 1)));
  }
  // Repeats the request until its answer has these words.
  [[nodiscard]] std::string fetch(const std::string& path, const std::string& words) const {
    std::string answer;
    for (int look = 0; look < 200'000 && answer.find(words) == answer.npos; ++look) {
      asio::io_context io;
      asio::ip::tcp::socket socket(io);
      asio::error_code ended;
      (void)socket.connect({asio::ip::address_v4::loopback(), port_}, ended);
      asio::write(socket, asio::buffer("GET " + path + " HTTP/1.0\r\n\r\n"), ended);
      answer.clear();
      asio::read(socket, asio::dynamic_buffer(answer), ended);
    }
    EXPECT_THAT(answer, HasSubstr(words));
    return answer;
  }

 private:
  std::uint16_t port_ = 0;
};

TEST_F(HostMonitorTest, AFewBadGroupsMakeAHostUnhealthyAndMostMakeItUnready) {
  start_operated();
  fail_at_machine_1(9);
  watch(1);
  EXPECT_THAT(fetch("/ready", "1 of the 1 groups here cannot work"), HasSubstr(" 503 "));
  create_accounts(1, 2);
  deposit(1, 1, 1);
  ask_until(1, "status", "1 of the 3 groups");
  watch(1);
  EXPECT_THAT(fetch("/ready", " 200 "), HasSubstr("ready\n"));
  EXPECT_THAT(fetch("/health", "1 of the 3 groups here cannot work: 1 failed"), HasSubstr(" 503 "));
  EXPECT_THAT(fetch("/metrics", "synod_groups_here"),
              AllOf(HasSubstr("\nsynod_applied_round{"),
                    ContainsRegex("\nsynod_groups_appends_total[^ ]*outcome=\"ok\"[}] 1\n"),
                    HasSubstr(R"(group="9",kind="<b>\"a, b\\\\x0a",condition="failed"} 0)")));
  EXPECT_THAT(fetch("/groups", " 200 "), HasSubstr(R"(["9","failed","<b>\"a, b\\\\x0a","1",)"));
  EXPECT_THAT(fetch("/", " 200 "), ContainsRegex("page.js.*groups.js"));
  EXPECT_THAT(fetch("/groups.js", " 200 "), HasSubstr("pollGroups"));
  watch(2);
  EXPECT_THAT(fetch("/health", " 200 "), HasSubstr("healthy\n"));
}

TEST_F(HostMonitorTest, LooksAtTheGroupsOnlyWhenAskedAndAnswersWhileTheHostHangs) {
  const auto looks = std::make_shared<std::atomic<int>>();
  storages_ = [looks](const std::string&) { return std::make_unique<WatchedStorages>(looks); };
  start(1);
  const auto third_sample = std::make_shared<std::promise<void>>();
  std::future<void> sampled = third_sample->get_future();
  watch(1, [third_sample, samples = 0]() mutable {
    if (++samples == 3) third_sample->set_value();
    return std::vector<Metric>{{"sales_total", "Sales.", 7}};
  });
  sampled.wait();
  EXPECT_EQ(*looks, 0);
  EXPECT_THAT(fetch("/metrics", "synod_groups_here"), HasSubstr("\nsales_total{"));
  EXPECT_GT(*looks, 0);
  std::promise<void> release;
  asio::post(host(1).core()->executor(), [released = release.get_future()] { released.wait(); });
  EXPECT_THAT(fetch("/metrics", " 200 "), HasSubstr("synod_groups_here"));
  release.set_value();
}

TEST(CensusMetricsTest, NeitherTheMetricsNorThePageGrowWithTheGroups) {
  const auto failing = [](std::uint64_t count) {
    HostStatus status = imagined_host(count);
    for (GroupStatus& group : status.groups) group.phase = GroupPhase::kFailed;
    return Census(std::move(status));
  };
  const Census many = failing(10'000);
  EXPECT_EQ(std::ranges::count(CensusMetrics().text_of(many), '\n'),
            std::ranges::count(CensusMetrics().text_of(failing(10)), '\n'));
  EXPECT_THAT(census_json(many), HasSubstr(R"(["9981","10000","failed"]])"));
  EXPECT_LT(census_json(many).size(), 20'000u);
  EXPECT_THAT(census_json(failing(0)), HasSubstr(R"("cells":[])"));
}

TEST(CensusMetricsTest, ACounterDoesNotFallWhenAGroupLeavesOrStartsAgain) {
  CensusMetrics metrics;
  HostStatus status = imagined_host(3);
  for (GroupStatus& group : status.groups) group.node.appends_ok = 100;
  EXPECT_THAT(metrics.text_of(Census(status)), HasSubstr("outcome=\"ok\"} 300\n"));
  status.groups[1].node.appends_ok = 5;
  status.groups[2].node.appends_ok = 120;
  status.groups.erase(status.groups.begin());
  EXPECT_THAT(metrics.text_of(Census(status)), HasSubstr("outcome=\"ok\"} 325\n"));
}

// tests/packaging/alerts_test.py checks the rules themselves, and the metrics of a node.
TEST(CensusMetricsTest, HasAllThatTheAlertRulesUse) {
  const std::string text = CensusMetrics().text_of(Census(imagined_host(1)));
  std::ifstream rules(std::string(paths::source_folder()) + "/docs/operations/alerts.yml");
  int used = 0;
  for (std::string word; rules >> word;) {
    const std::size_t begin = word.find("synod_groups_");
    if (begin == word.npos) continue;
    const std::size_t end = word.find_first_of("{[)", begin);
    EXPECT_THAT(text, HasSubstr('\n' + word.substr(begin, end - begin) + '{'));
    ++used;
  }
  EXPECT_GT(used, 0);
}

}  // namespace
}  // namespace synod::groups::test
