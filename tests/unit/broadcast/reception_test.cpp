// A Client and a Reception, with a log that the test plays by hand.
#include "broadcast/src/reception.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <utility>
#include <vector>

#include "broadcast/src/client.hpp"

namespace broadcast {
namespace {

class ReceptionTest : public ::testing::Test, private synod::Receiver {
 protected:
  void begin(synod::FaultOptions faults = {}) {
    network_.emplace(examples::Switches{.transport = "memory", .faults = std::move(faults)});
    const auto append = [this](Batch batch, Reception::Done done) {
      appended_.push_back(batch.lines);
      outcomes_.push_back(std::move(done));
    };
    reception_.emplace(*network_->connect(synod::Strand(io_.get_executor()), ""),
                       Reception::Log{[] { return true; }, append});
    const Config config = Config::usual();
    reception_->start(
        {synod::ClusterId::of(config.cluster), Process{Role::kProposer, 1}.node(), {}}, *this);
    client_.emplace(io_, Process{Role::kClient, 1}, config, *network_, ClientOptions{});
    ASSERT_TRUE(client_->start().ok());
  }
  // In a batch of its own.
  void submit(std::string_view value) {
    client_->submit(value);
    io_.restart();
    io_.poll();
  }
  bool comes_true(const std::function<bool()>& condition) {
    io_.restart();
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (!condition() && io_.run_one_until(end) > 0) {
    }
    return condition();
  }
  examples::Counters::OfType submits() { return network_->counters().types().at("submit"); }

  asio::io_context io_;
  std::optional<examples::Network> network_;
  std::optional<Reception> reception_;
  std::optional<Client> client_;
  std::vector<std::string> appended_;
  std::vector<Reception::Done> outcomes_;

 private:
  void receive(std::span<synod::Received>) override {
    ADD_FAILURE() << "a client reached the node";
  }
};

// Repeats would fill a slow link, until nothing gets through.
TEST_F(ReceptionTest, AClientRepeatsNothingThatIsOnlyLate) {
  begin();
  submit("a");
  ASSERT_TRUE(comes_true([&] { return submits().received >= 4; }));
  EXPECT_EQ(submits().repeated, 0u);
  ASSERT_EQ(appended_, std::vector<std::string>{"a\n"});
  outcomes_[0](1);
  EXPECT_TRUE(comes_true([&] { return client_->acknowledged() == 1; }));
}

TEST_F(ReceptionTest, AfterALostBatchTheClientGoesBack) {
  begin({.type_losses = {{"submit", 1, 1}}});
  submit("a");
  submit("b");
  ASSERT_TRUE(comes_true([&] { return !appended_.empty(); }));
  EXPECT_TRUE(appended_[0].starts_with("a\n")) << "the batch behind the gap is not appended";
}

TEST_F(ReceptionTest, AFailedAppendIsMadeAgain) {
  begin();
  submit("a");
  ASSERT_EQ(outcomes_.size(), 1u);
  outcomes_[0](std::nullopt);
  ASSERT_TRUE(comes_true([&] { return appended_.size() == 2; }));
  EXPECT_EQ(appended_[1], "a\n");
}

}  // namespace
}  // namespace broadcast
