// The network of a process, and the stats file that reports on it.
#include "common/network.hpp"

#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>
#include <nlohmann/json.hpp>

#include "common/stats_file.hpp"

namespace examples {
namespace {

// Nodes 1 and 2 are joined in memory.
class NetworkTest : public ::testing::Test, private synod::Receiver {
 protected:
  NetworkTest() {
    std::filesystem::create_directories(folder_);
    const std::vector<synod::Member> members = {{synod::NodeId(1)}, {synod::NodeId(2)}};
    for (const synod::Member& member : members) {
      ends_.push_back(network_.connect(synod::Strand(io_.get_executor()), "").value());
      ends_.back()->start({synod::ClusterId(1), member.id, synod::Incarnation(1)}, *this);
      ends_.back()->reach(members);
    }
  }
  ~NetworkTest() override {
    for (const auto& end : ends_) end->stop();
    std::filesystem::remove_all(folder_);
  }

  bool reaches_the_other(std::uint64_t from) {
    const synod::Outgoing fetch{{synod::NodeId(3 - from)},
                                synod::protocol::Fetch{1, synod::RoundNum(1), synod::RoundNum(2)}};
    ends_[from - 1]->send({&fetch, 1});
    io_.restart();
    io_.poll();
    return std::exchange(has_received_, false);
  }

  StatsFile stats_at(const std::string& path) {
    return StatsFile(io_.get_executor(), path, network_,
                     [this](const auto& done) { done(figures_); });
  }
  nlohmann::json stats() const { return nlohmann::json::parse(std::ifstream(folder_ + "/stats")); }

  const std::string folder_ = ::testing::TempDir() + "synod-common-" + std::to_string(getpid());
  asio::io_context io_;
  Network network_{{.transport = "memory", .cut_file = folder_ + "/cut"}};
  Figures figures_{"tester", 1, "4.2", 2, 30, 20, 10};

 private:
  void receive(std::span<synod::Received>) override { has_received_ = true; }

  std::vector<std::unique_ptr<synod::Communicator>> ends_;
  bool has_received_ = false;
};

TEST_F(NetworkTest, TheCutFileAppliesAtOnceAndOnlyToTheSendersThatItLists) {
  EXPECT_TRUE(reaches_the_other(1)) << "without the file";
  std::ofstream(folder_ + "/cut") << "7 1\n";
  EXPECT_FALSE(reaches_the_other(1));
  EXPECT_TRUE(reaches_the_other(2));
  std::ofstream(folder_ + "/cut") << "11\n";
  EXPECT_TRUE(reaches_the_other(1));
}

TEST_F(NetworkTest, TheLastStatsHaveEveryFieldAndCountALostMessageOnlyAsLost) {
  StatsFile file = stats_at(folder_ + "/stats");
  ASSERT_TRUE(file.start().ok());
  ASSERT_TRUE(reaches_the_other(1));
  std::ofstream(folder_ + "/cut") << "1";
  ASSERT_FALSE(reaches_the_other(1));
  file.finish();
  io_.restart();
  io_.run();  // It ends, because the file has no more work.
  EXPECT_EQ(stats(), nlohmann::json::parse(R"({
      "role": "tester", "id": 1, "ballot": "4.2", "leader": 2, "decided": 30, "delivered": 20,
      "fsyncs": 10, "connections_opened": 0, "rejected": 0,
      "messages": {"fetch": {"tx": 2, "rx": 1, "retx": 1, "lost": 1}}})"));
}

TEST_F(NetworkTest, TheStatsAreWrittenOnASignalAndByThemselves) {
  StatsFile file = stats_at(folder_ + "/stats");
  ASSERT_TRUE(file.start().ok());
  ASSERT_EQ(std::raise(SIGUSR1), 0);
  io_.poll();
  EXPECT_EQ(stats()["decided"], 30);
  figures_.decided = 31;
  while (stats()["decided"] != 31) ASSERT_GT(io_.run_one(), 0u);
}

TEST_F(NetworkTest, TheStatsNeedARegularFileInADirectoryThatExists) {
  std::filesystem::create_symlink("/dev/null", folder_ + "/link");
  for (const std::string& path : {folder_ + "/missing/stats", folder_, folder_ + "/link"}) {
    EXPECT_FALSE(stats_at(path).start().ok()) << path;
  }
  EXPECT_TRUE(stats_at("").start().ok());
}

}  // namespace
}  // namespace examples
