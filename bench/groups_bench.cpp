// What many groups cost on three machines, one process each. README.md describes the method.
//
// synod-bench-groups GROUPS [SECONDS]
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <iterator>
#include <string>
#include <thread>
#include <vector>

#include <absl/strings/numbers.h>

#include "groups/machines.hpp"

namespace synod::bench {
namespace {

constexpr std::uint32_t kFewGroups = 10;
constexpr std::uint32_t kSpreadOutstanding = 1000;
constexpr int kRepeats = 3;
// The last timers of a group run about a second after its work.
constexpr double kSettlingSeconds = 1.5;

void print_row(const std::string& name, double figure, const char* unit = "") {
  std::printf("%-60s %10.*f %s\n", name.c_str(), figure < 100 ? 2 : 0, figure, unit);
  (void)std::fflush(stdout);
}

void pause_for(double seconds) {
  std::this_thread::sleep_for(std::chrono::duration<double>(seconds));
}

double seconds_since(std::int64_t began) {
  return static_cast<double>(monotonic_now() - began) / 1e9;
}

double processor_seconds(const Machines& machines) {
  return machines.sum(std::mem_fn(&Process::processor_time)) / 1e9;
}

// Of a folder of each process in /proc, on average.
double entries_in(const Machines& machines, const std::string& folder) {
  const auto count = [&](const Process& process) {
    const std::string path = "/proc/" + std::to_string(process.id()) + "/" + folder;
    return std::distance(std::filesystem::directory_iterator(path), {});
  };
  return machines.sum(count) / Machines::kCount;
}

double resident_kib(const Machines& machines) {
  return machines.sum(std::mem_fn(&Process::resident_bytes)) / Machines::kCount / 1024;
}

double total(const Machines::Samples& samples, std::uint64_t Sample::*counter) {
  std::uint64_t sum = 0;
  for (const Sample& sample : samples) sum += sample.*counter;
  return static_cast<double>(sum);
}

double median_of(std::vector<double> figures) {
  std::ranges::sort(figures);
  return figures[figures.size() / 2];
}

// In steps, because the parent waits only so long for an answer.
void grow(const Machines& machines, std::uint32_t groups) {
  for (std::uint32_t reached = 0; reached < groups;) {
    reached += std::min(groups - reached, 1000u);
    machines[0].send({Order::kCreate, reached});
    (void)machines[0].answer();
    machines.ask_all({Order::kOpen, reached});
  }
}

void measure_empty_groups(const Machines& hosts, std::uint32_t groups, double seconds) {
  grow(hosts, kFewGroups);
  pause_for(kSettlingSeconds);
  const double memory = resident_kib(hosts);
  const double threads = entries_in(hosts, "task");
  const double descriptors = entries_in(hosts, "fd");
  double used = processor_seconds(hosts);
  std::int64_t began = monotonic_now();
  grow(hosts, groups);
  print_row("creation, until all answer a read on all machines", seconds_since(began), "s");
  print_row("  processor time", processor_seconds(hosts) - used, "s");
  pause_for(2 * kSettlingSeconds);
  used = processor_seconds(hosts);
  began = monotonic_now();
  pause_for(2 * seconds);
  print_row("idle, all three processes",
            100 * (processor_seconds(hosts) - used) / seconds_since(began), "% of a core");
  print_row("threads of a process", entries_in(hosts, "task"));
  print_row("  with 10 groups", threads);
  print_row("descriptors of a process", entries_in(hosts, "fd"));
  print_row("  with 10 groups", descriptors);
  print_row("memory for each empty group and process",
            (resident_kib(hosts) - memory) / (groups - kFewGroups), "KiB");
}

// Returns the place of the leader of group 1.
std::size_t spread_leaders(const Machines& machines) {
  machines.ask_all({Order::kLead});
  pause_for(kSettlingSeconds);
  return std::max<std::size_t>(machines.ask_all({Order::kSurvey})[0].leader, 1) - 1;
}

void measure_failure(Machines& hosts, std::uint32_t groups) {
  constexpr std::size_t kVictim = 2;
  spread_leaders(hosts);
  const auto led = static_cast<double>(hosts.ask_all({Order::kSurvey})[kVictim].completed);
  const auto of_survivors = [&hosts] {
    return static_cast<double>(hosts[0].processor_time() + hosts[1].processor_time()) / 1e9;
  };
  double used = of_survivors();
  std::int64_t began = monotonic_now();
  hosts.kill(kVictim);
  hosts.ask_all({Order::kRecover, kVictim + 1});
  print_row("after a kill, until all groups have taken an append", seconds_since(began), "s");
  print_row("  processor time", of_survivors() - used, "s");
  print_row("  groups that lost their leader", led);
  pause_for(kSettlingSeconds);
  used = of_survivors();
  began = monotonic_now();
  hosts.start(kVictim);
  hosts[kVictim].send({Order::kOpen, groups});
  (void)hosts[kVictim].answer();
  print_row("restart, until all groups answer a read there", seconds_since(began), "s");
  print_row("  processor time", processor_seconds(hosts) - used, "s");
}

// Appends a second, from the answers to the orders that begin and end a window.
double rate_between(const Sample& first, const Sample& last) {
  return static_cast<double>(last.completed - first.completed) * 1e9 /
         static_cast<double>(last.at - first.at);
}

double busy_rate(const Process& leader, std::uint32_t outstanding, double seconds) {
  const auto load = [&leader](std::uint32_t appends) {
    leader.load(appends);
    return leader.answer();
  };
  load(outstanding);
  pause_for(seconds / 4);
  const Sample first = load(outstanding);
  pause_for(seconds);
  const Sample last = load(outstanding);
  load(0);
  return rate_between(first, last);
}

// Returns the rate of the group.
double measure_busy_group(const Process& hosted, const Process& alone, std::uint32_t outstanding,
                          double seconds) {
  std::vector<double> rates;
  std::vector<double> ratios;
  for (int repeat = 0; repeat < kRepeats; ++repeat) {
    rates.push_back(busy_rate(hosted, outstanding, seconds / 2));
    ratios.push_back(rates.back() / busy_rate(alone, outstanding, seconds / 2));
  }
  print_row("one busy group against a node alone, " + std::to_string(outstanding) + " outstanding",
            median_of(ratios), "times");
  print_row("  appends", median_of(rates), "a second");
  return median_of(rates);
}

// The costs include all that follows the load, until the groups rest again.
void measure_spread_load(const Machines& hosts, double lone_rate, double seconds) {
  const Command load{Order::kSpread, kSpreadOutstanding / Machines::kCount};
  const Machines::Samples before = hosts.ask_all({Order::kSample});
  const double used_before = processor_seconds(hosts);
  hosts.ask_all(load);
  pause_for(seconds);
  const Machines::Samples first = hosts.ask_all(load);
  pause_for(3 * seconds);
  const Machines::Samples last = hosts.ask_all(load);
  hosts.ask_all({Order::kSpread, 0});
  pause_for(kSettlingSeconds);
  const double used = processor_seconds(hosts) - used_before;
  const Machines::Samples after = hosts.ask_all({Order::kSample});

  double rate = 0;
  for (std::size_t place = 0; place < Machines::kCount; ++place) {
    rate += rate_between(first[place], last[place]);
  }
  const auto growth = [&](std::uint64_t Sample::*counter) {
    return total(after, counter) - total(before, counter);
  };
  const double appends = growth(&Sample::completed);
  print_row("spread appends against one group with 1 outstanding", rate / lone_rate, "times");
  print_row("  appends", rate, "a second");
  print_row("  median latency", total(last, &Sample::p50) / Machines::kCount / 1e6, "ms");
  print_row("  for each, on all machines: processor time", used * 1e6 / appends, "µs");
  print_row("    messages", growth(&Sample::messages) / appends);
  print_row("    bytes sent", growth(&Sample::bytes) / appends);
  print_row("    writes of groups", growth(&Sample::writes) / appends);
  print_row("    turns", growth(&Sample::turns) / appends);
  print_row("    allocations", growth(&Sample::allocations) / appends);
}

void measure_groups(const std::string& directory, std::uint32_t groups, double seconds) {
  Machines hosts(directory + "/hosts", false);
  measure_empty_groups(hosts, groups, seconds);
  measure_failure(hosts, groups);
  const Process& hosted = hosts[spread_leaders(hosts)];
  const Machines nodes(directory + "/alone", true);
  const Process& alone = nodes[spread_leaders(nodes)];
  const double lone_rate = measure_busy_group(hosted, alone, 1, seconds);
  measure_spread_load(hosts, lone_rate, seconds);
  measure_busy_group(hosted, alone, 512, seconds);
}

}  // namespace
}  // namespace synod::bench

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  std::uint32_t groups = 0;
  double seconds = 1;
  if (words.empty() || words.size() > 2 || !absl::SimpleAtoi(words[0], &groups) ||
      groups <= synod::bench::kFewGroups ||
      (words.size() == 2 && !absl::SimpleAtod(words[1], &seconds)) || !(seconds > 0)) {
    (void)std::fputs("usage: synod-bench-groups GROUPS [SECONDS], with more than 10 groups\n",
                     stderr);
    return 2;
  }
  std::string directory = std::filesystem::temp_directory_path() / "synod-bench-groups-XXXXXX";
  if (mkdtemp(directory.data()) == nullptr) {
    std::perror(directory.c_str());
    return 1;
  }
  synod::bench::measure_groups(directory, groups, seconds);
  std::filesystem::remove_all(directory);
  return 0;
}
