// synod-chat-harness: plays a scenario against real servers, and judges what the clients saw.
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <string>
#include <vector>

#include <absl/strings/str_split.h>

#include "chat/harness/failure.hpp"
#include "chat/harness/json.hpp"
#include "chat/harness/run.hpp"
#include "chat/harness/verdict.hpp"
#include "common/command_line.hpp"
#include "common/exit_status.hpp"
#include "common/lack.hpp"
#include "common/switches.hpp"

namespace chat {
namespace {

struct HarnessArguments {
  RunOptions run;
  std::string scenario;
  std::string report;
  std::uint64_t repeat = 1;
};

void add_options(examples::CommandLine& line, HarnessArguments& arguments) {
  RunOptions& run = arguments.run;
  line.text({"-s,--server", "BINARY", "A server that takes -i, -p, -c and -v", "", true},
            run.servers.binary);
  line.text({"-f,--file", "FILE.json", "The scenario", "", true}, arguments.scenario);
  line.text({"--report", "FILE.jsonl", "Write one line of JSON for each step"}, arguments.report);
  line.milliseconds({"--timeout", "MS", "How long a server may take to answer (default 5000)"},
                    run.timeout);
  line.add({"--sleep-scale", "X", "Multiply each Sleep by X (default 1)"},
           [&run](const std::string& value) {
             const std::optional<double> scale = examples::parse_real(value, 0, 1000);
             run.sleep_scale = scale.value_or(1);
             return scale.has_value() ? "" : "a number from 0 to 1000";
           });
  line.text({"--data-root", "DIR", "Create each run's directory here (default: a temporary one)"},
            run.servers.data_root);
  line.flag("--keep", "Keep each run's directory, with the servers' logs", run.servers.keeps_data);
  line.flag("--any-ports", "Use free ports, not the scenario's", run.servers.uses_any_ports);
  line.number({"--repeat", "N", "Play N times, or until a run fails"}, arguments.repeat, 1,
              UINT32_MAX);
  line.flag("--no-verdict", "Only play the steps and print the lists", run.has_no_verdict);
  examples::add_verbosity(line, run.servers.verbosity,
                          "Log requests and the servers' messages; -vv also logs heartbeats");
}

// A wrong answer says more than the step that failed because of it.
bool judge(const History& history, const std::string& failure) {
  const std::string violation = find_violation(history);
  const std::string& reason = violation.empty() ? failure : violation;
  std::cout << "VERDICT " << (reason.empty() ? "pass: " + summary_of(history) : "fail: " + reason)
            << std::endl;
  return reason.empty();
}

int play_all(const Scenario& scenario, const HarnessArguments& arguments) {
  std::ofstream report;
  if (!arguments.report.empty()) report.open(arguments.report);
  for (std::uint64_t run = 1; run <= arguments.repeat && report; ++run) {
    History history;
    const std::string failure = play(scenario, arguments.run, history);
    if (report.is_open()) write_report(report, run, history);
    if (!arguments.run.has_no_verdict && !judge(history, failure)) return examples::kFailed;
  }
  if (!report) throw Obstacle("cannot write " + arguments.report);
  return examples::kFine;
}

int stop_with(int status, const std::string& why) {
  std::cerr << "synod-chat-harness: " + why + "\n";
  return status;
}

bool is_program(const std::filesystem::path& file) {
  std::error_code missing;
  return is_regular_file(file, missing) && ::access(file.c_str(), X_OK) == 0;
}

// Searches as execvp() does.
bool can_run(const std::string& binary) {
  if (binary.contains('/')) return is_program(binary);
  const char* const path = std::getenv("PATH");
  const std::vector<std::string> folders = absl::StrSplit(path ? path : "/bin:/usr/bin", ':');
  return std::ranges::any_of(folders, [&binary](const std::filesystem::path& folder) {
    return is_program(folder / binary);
  });
}

int run_harness(const HarnessArguments& arguments) {
  const std::string& binary = arguments.run.servers.binary;
  if (!can_run(binary)) {
    return stop_with(examples::kWrongUsage,
                     "cannot run " + binary + ": --server must name an executable file");
  }
  const absl::StatusOr<Scenario> scenario = read_scenario(arguments.scenario);
  if (!scenario.ok())
    return stop_with(examples::kWrongUsage, std::string(scenario.status().message()));
  try {
    return play_all(*scenario, arguments);
  } catch (const Obstacle& obstacle) {
    return stop_with(examples::kCannotStart, obstacle.what());
  }
}

}  // namespace
}  // namespace chat

int main(int count, char** words) {
  chat::HarnessArguments arguments;
  examples::CommandLine line("synod-chat-harness",
                             "Plays a scenario against chat servers, and checks their answers.");
  chat::add_options(line, arguments);
  const std::optional<int> status = line.parse({words + 1, words + count});
  if (status.has_value()) return *status;
  return examples::reporting_lack("synod-chat-harness",
                                  [&] { return chat::run_harness(arguments); });
}
