// The monitor of a node in this process.
#include <gmock/gmock.h>
#include <asio/read.hpp>
#include <asio/write.hpp>

#include <synod/monitor.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;

class MonitorTest : public ::testing::Test {
 protected:
  // Empty if the port is closed.
  std::string fetch(const std::string& request, const std::string& headers = "") {
    asio::ip::tcp::socket socket(threads_.io);
    asio::error_code ended;
    const auto port =
        static_cast<std::uint16_t>(std::stoi(address_.substr(address_.find(':') + 1)));
    socket.connect({asio::ip::address_v4::loopback(), port}, ended);
    asio::write(socket, asio::buffer(request + " HTTP/1.0\r\n" + headers + "\r\n"), ended);
    std::string answer;
    asio::read(socket, asio::dynamic_buffer(answer), ended);
    return answer;
  }
  NodeStatus status() { return node_->async_status(asio::use_future).get(); }

  Threads threads_;
  std::unique_ptr<AccountNode> node_ =
      make_node(threads_.io, NodeId(1), members_on_free_ports(1), memory());
  std::string address_ = open_monitor(*node_, "127.0.0.1:0").value();
};

TEST_F(MonitorTest, CountsAppendsByTheirOutcome) {
  EXPECT_FALSE(node_->async_append(Deposit{1}, asio::use_future).get().ok());
  ASSERT_TRUE(node_->async_start(asio::use_future).get().ok());
  for (int i = 0; i < 3; ++i)
    ASSERT_TRUE(node_->async_append(Deposit{1}, asio::use_future).get().ok());
  const std::string text = metrics_text(status());
  EXPECT_THAT(
      text,
      HasSubstr(
          "synod_appends_total{synod_cluster=\"accounts\",synod_node=\"1\",outcome=\"ok\"} 3\n"));
  EXPECT_THAT(text, HasSubstr("outcome=\"failed\"} 1\n"));
  EXPECT_THAT(text, ContainsRegex("synod_append_duration_seconds_count[^ ]* 3\n"));
  EXPECT_THAT(text, ContainsRegex("synod_leader_changes_total[^ ]* 1\n"));
}

TEST_F(MonitorTest, ShowsTheMetricsOfTheApplication) {
  address_ = open_monitor(*node_, "127.0.0.1:0", [] {
               return std::vector<Metric>{{"sales_total", "Sales.", 7}};
             }).value();
  (void)status();
  EXPECT_THAT(fetch("GET /metrics"), ContainsRegex("sales_total counter\nsales_total[^ ]* 7\n"));
}

TEST(MetricsText, NoNameSpoilsThePage) {
  NodeStatus status;
  status.cluster_name = "東京\"\xe9\r";
  const std::string text = metrics_text(status, std::vector<Metric>{{"2 a-b", "a\\\nb\xff", 7}});
  EXPECT_THAT(text, HasSubstr(R"(_2_a_b{synod_cluster="東京\"\\xe9\\x0d",)"));
  EXPECT_THAT(text, HasSubstr("# HELP _2_a_b a\\\\ b\\\\xff\n"));
}

TEST_F(MonitorTest, AnswersWhileTheNodeHangs) {
  (void)status();  // The first sample is taken by now.
  std::promise<void> release;
  asio::post(node_->get_executor(), [released = release.get_future()] { released.wait(); });
  EXPECT_THAT(fetch("GET /metrics"), HasSubstr("synod_applied_round"));
  EXPECT_THAT(fetch("GET /ready"), ContainsRegex(" 503 .*has no state"));
  EXPECT_THAT(fetch("GET /../etc/passwd"), HasSubstr(" 404 "));
  EXPECT_THAT(fetch("POST /metrics"), HasSubstr(" 405 "));
  release.set_value();
}

TEST_F(MonitorTest, AWebSiteThatPointsItsNameAtThePortGetsOnlyWhatAProbeGets) {
  for (const bool allow_plain : {false, true}) {
    address_ = open_monitor(*node_, "127.0.0.1:0", nullptr, {.allow_plain = allow_plain}).value();
    (void)status();
    for (const std::string host : {"LocalHost:1", "127.0.0.1", "[::1]:1"})
      EXPECT_THAT(fetch("GET /events", "Host: " + host + "\r\n"), HasSubstr(" 200 ")) << host;
    const std::string foreign = "Host: localhost.example:1\r\n";
    EXPECT_THAT(fetch("GET /", foreign), HasSubstr(" 403 "));
    EXPECT_THAT(fetch("GET /events", foreign), HasSubstr(" 403 "));
    EXPECT_THAT(fetch("GET /metrics", foreign), HasSubstr("synod_applied_round"));
    EXPECT_THAT(fetch("GET /ready", foreign), ContainsRegex(" 503 .*unavailable: ask"));
  }
}

TEST_F(MonitorTest, HoldsItsPortUntilTheNodeEnds) {
  EXPECT_THAT(open_monitor(*node_, address_).status().ToString(), HasSubstr("in use"));
  node_.reset();
  threads_.finish();
  EXPECT_EQ(fetch("GET /"), "");
}

TEST(TimeHistogramTest, ABucketIncludesItsBound) {
  TimeHistogram times;
  for (const int microseconds : {0, 32, 33, 64, 65}) times.add(Duration(microseconds));
  times.add(std::chrono::hours(9));
  EXPECT_EQ(std::tuple(times.counts[0], times.counts[1], times.counts[2], times.counts.back()),
            std::tuple(2u, 2u, 1u, 1u));
}

}  // namespace
}  // namespace synod::test
