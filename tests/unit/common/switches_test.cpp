#include "common/switches.hpp"

#include <chrono>
#include <cstdlib>
#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "complaint.hpp"

namespace examples {
namespace {

class SwitchesTest : public ::testing::Test {
 protected:
  void SetUp() override { clear_variables(); }
  void TearDown() override { clear_variables(); }

  static void clear_variables() {
    for (const auto& [name, value] : kVariables) unsetenv(name);
  }
  static void set_variables() {
    for (const auto& [name, value] : kVariables) setenv(name, value, 1);
  }

  std::string complaint(Words arguments) {
    switches_ = {};
    CommandLine line("program", "");
    add_transport_switches(line, switches_, {"tcp", "multicast"});
    add_storage_switches(line, switches_);
    add_testing_switches(line, switches_);
    return complaint_of(line, std::move(arguments));
  }
  Switches read(Words arguments) {
    EXPECT_EQ(complaint(std::move(arguments)), "");
    return switches_;
  }

 private:
  static constexpr std::pair<const char*, const char*> kVariables[] = {
      {"SYNOD_LOSS", "25%"},       {"SYNOD_LOSS_SEED", "7"}, {"SYNOD_DATA_DIR", "there"},
      {"SYNOD_INTERFACE", "eth7"}, {"SYNOD_LOG", "2"},       {"SYNOD_CUT_FILE", "cuts"}};
  Switches switches_;
};

TEST_F(SwitchesTest, ByDefaultThereAreNoFaultsAndTheSeedIsRandom) {
  const Switches switches = read({});
  EXPECT_EQ(switches.transport, "tcp");
  EXPECT_EQ(switches.faults.loss + switches.faults.duplication + switches.faults.reordering, 0);
  EXPECT_EQ(switches.verbosity, 0u);
  EXPECT_FALSE(switches.is_durable());
  EXPECT_FALSE(read({}).faults.seed == switches.faults.seed &&
               read({}).faults.seed == switches.faults.seed);
}

TEST_F(SwitchesTest, ReadsEverySwitch) {
  const Switches switches =
      read({"--transport=multicast", "--interface=lo", "--data-dir=d", "--sync=always", "-vv",
            "--stats=s", "--loss=0.5", "--duplicate=25%", "--reorder=1", "--delay=1-20",
            "--loss-seed=9", "--cut-file=c"});
  EXPECT_EQ((Words{switches.transport, switches.interface, switches.data_dir, switches.sync,
                   switches.stats_file, switches.cut_file}),
            (Words{"multicast", "lo", "d", "always", "s", "c"}));
  EXPECT_EQ(switches.verbosity, 2u);
  EXPECT_EQ(switches.faults.loss, 0.5);
  EXPECT_EQ(switches.faults.duplication, 0.25);
  EXPECT_EQ(switches.faults.reordering, 1);
  EXPECT_EQ(switches.faults.delay_min, std::chrono::milliseconds(1));
  EXPECT_EQ(switches.faults.delay_max, std::chrono::milliseconds(20));
  EXPECT_EQ(switches.faults.seed, 9u);
  EXPECT_TRUE(switches.is_durable());
  EXPECT_FALSE(read({"--data-dir=d", "--sync=none"}).is_durable());
}

TEST_F(SwitchesTest, OneNumberIsAFixedDelay) {
  const synod::FaultOptions faults = read({"--delay=5"}).faults;
  EXPECT_EQ(faults.delay_min, std::chrono::milliseconds(5));
  EXPECT_EQ(faults.delay_max, std::chrono::milliseconds(5));
}

TEST_F(SwitchesTest, ReadsLossesByType) {
  const auto losses =
      read({"--loss-types=1a=1,1B=0,2A=1,2B=50%,submit=1:first3,ack=1,Fetch=1"}).faults.type_losses;
  Words types;
  for (const synod::TypeLoss& loss : losses) types.push_back(loss.type);
  ASSERT_EQ(types,
            (Words{"prepare", "promise", "propose", "acceptance", "submit", "ack", "fetch"}));
  EXPECT_EQ(losses[3].probability, 0.5);
  EXPECT_EQ(losses[3].first, 0u);
  EXPECT_EQ(losses[4].first, 3u);
}

TEST_F(SwitchesTest, RefusesWrongValuesAndNamesTheSwitch) {
  const std::map<std::string, Words> wrong = {
      {"--transport", {"memory", "TCP"}},
      {"--interface", {""}},
      {"--data-dir", {""}},
      {"--sync", {"sometimes"}},
      {"--stats", {""}},
      {"--loss", {"1.1", "-0.1", "101%", "%", "nan", "half", "0.1x"}},
      {"--duplicate", {"2"}},
      {"--reorder", {"inf"}},
      {"--delay", {"20-1", "1-", "-5", "1-2-3", "60001", "5ms"}},
      {"--loss-seed", {"-1", "x"}},
      {"--loss-types", {"2B", "2C=1", "note=1", "2B=2", "2B=1:first", "2B=1:first0", "2B=1,"}},
      {"--cut-file", {""}}};
  for (const auto& [name, values] : wrong) {
    for (const std::string& value : values) {
      EXPECT_THAT(complaint({name, value}), ::testing::StartsWith("program: " + name)) << value;
    }
  }
}

TEST_F(SwitchesTest, ReadsTheVariables) {
  set_variables();
  const Switches switches = read({});
  EXPECT_EQ((Words{switches.data_dir, switches.interface, switches.cut_file}),
            (Words{"there", "eth7", "cuts"}));
  EXPECT_EQ(switches.faults.loss, 0.25);
  EXPECT_EQ(switches.faults.seed, 7u);
  EXPECT_EQ(switches.verbosity, 2u);
}

TEST_F(SwitchesTest, ASwitchWinsOverItsVariable) {
  set_variables();
  const Switches switches =
      read({"--loss=0", "--loss-seed=8", "--data-dir=d", "--interface=lo", "-v", "--cut-file=c"});
  EXPECT_EQ((Words{switches.data_dir, switches.interface, switches.cut_file}),
            (Words{"d", "lo", "c"}));
  EXPECT_EQ(switches.faults.loss, 0);
  EXPECT_EQ(switches.faults.seed, 8u);
  EXPECT_EQ(switches.verbosity, 1u);
}

TEST_F(SwitchesTest, AWrongVariableIsNamedUnlessItsSwitchIsGiven) {
  setenv("SYNOD_LOSS", "much", 1);
  EXPECT_THAT(complaint({}), ::testing::HasSubstr("SYNOD_LOSS"));
  EXPECT_EQ(complaint({"--loss=0"}), "");
}

}  // namespace
}  // namespace examples
