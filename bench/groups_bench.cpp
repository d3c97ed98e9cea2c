// What many groups cost on three machines, one process each.
//
// synod-bench-groups GROUPS [SECONDS [PART…]]
//
// Each process has one thread, and one shared journal for all groups. Every group has all three as
// members, and the load comes from inside the processes. Creation lasts until each group answers a
// linearizable read in each process. Memory is the growth of the resident set since 10 groups.
//
// idle      the processor time of all three processes, once all groups rest
// restart   one process is killed and started, and no group has work
// kill      from the SIGKILL of one process until each group has taken an append; from its restart
//           until each has answered a read there. The logs are short, and in the page cache
// blackout  the restart after a SIGKILL of all three
// burst     each process appends to all groups that it leads at once; changes of leader show
//           expired time-outs
// busy      the rate of one group among the resting ones, divided by that of three ordinary nodes:
//           the median of fifteen pairs
// spread    each process keeps 333 appends outstanding, one group after the other. The costs
//           include all work until the groups rest again
// move      other groups, empty and with two copies, each move one copy to the third machine
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <iterator>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include <absl/strings/numbers.h>

#include <synod/prng.hpp>

#include "cluster/median.hpp"
#include "cluster/warm_heap.hpp"
#include "groups/machines.hpp"

namespace synod::bench {
namespace {

constexpr std::uint32_t kFewGroups = 10;
constexpr std::uint32_t kSpreadOutstanding = 1000;
constexpr std::size_t kPairs = 15;
// More of their ratios lie below the true median with a probability of over 95%, and so above it.
constexpr std::size_t kPairsOutside = 3;
constexpr std::size_t kVictim = 2;  // The place of the process that is killed.
// The last timers of a group run five seconds after its work: it writes its commit mark, and
// compares its outcomes.
constexpr double kSettlingSeconds = 5.5;
// After a machine's return, the others tell their groups of it within this time, and a millisecond
// for each group. A member that has not called by then is called.
constexpr double kReturnSeconds = 9;
// The threads that scrub the journals begin after five seconds.
constexpr double kFirstScrubSeconds = 6;

using Parts = std::set<std::string, std::less<>>;
constexpr std::array<std::string_view, 8> kParts = {"idle",  "restart", "kill", "blackout",
                                                    "burst", "spread",  "busy", "move"};

void print_row(const std::string& name, double figure, const char* unit = "") {
  std::printf("%-60s %10.*f %s\n", name.c_str(),
              figure < 0.1   ? 3
              : figure < 100 ? 2
                             : 0,
              figure, unit);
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

double total(const Machines::Samples& samples, std::uint64_t Sample::* counter) {
  std::uint64_t sum = 0;
  for (const Sample& sample : samples) sum += sample.*counter;
  return static_cast<double>(sum);
}

// Prints how long `work` takes. `used` gives the processor time so far.
void print_times(const std::string& name, const std::function<double()>& used,
                 const std::function<void()>& work) {
  const double used_before = used();
  const std::int64_t began = monotonic_now();
  work();
  print_row(name, seconds_since(began), "s");
  print_row("  processor time", used() - used_before, "s");
}

// Waits until all groups rest with their intended leaders. Returns the last survey.
Machines::Samples settle(const Machines& machines) {
  for (const std::int64_t began = monotonic_now(); seconds_since(began) < 120; pause_for(0.5)) {
    const Machines::Samples survey = machines.ask_all({Order::kSurvey});
    if (total(survey, &Sample::unsettled) == 0) return survey;
  }
  (void)std::fputs("the groups do not come to rest with their intended leaders\n", stderr);
  _exit(1);
}

void print_settling(const Machines& hosts) {
  print_times(
      "then, until all rest with their intended leaders",
      [&hosts] { return processor_seconds(hosts); }, [&hosts] { settle(hosts); });
}

void grow(const Machines& machines, std::uint32_t groups) {
  machines[0].send({Order::kCreate, groups});
  (void)machines[0].answer();
  // In steps, because the parent waits only so long for an answer.
  for (std::uint32_t reached = 0; reached < groups;) {
    reached += std::min(groups - reached, 2000u);
    machines.tell_all({Order::kOpen, reached});
  }
}

void measure_creation(const Machines& hosts, std::uint32_t groups) {
  print_times(
      "creation, until all answer a read on all machines",
      [&hosts] { return processor_seconds(hosts); }, [&] { grow(hosts, groups); });
  print_settling(hosts);
}

void measure_empty_groups(const Machines& hosts, std::uint32_t groups, double seconds) {
  grow(hosts, kFewGroups);
  pause_for(kFirstScrubSeconds);
  const double memory = resident_kib(hosts);
  const double threads = entries_in(hosts, "task");
  const double descriptors = entries_in(hosts, "fd");
  measure_creation(hosts, groups);
  pause_for(kSettlingSeconds);
  const double used = processor_seconds(hosts);
  const std::int64_t began = monotonic_now();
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

double of_survivors(const Machines& hosts) {
  return static_cast<double>(hosts[0].processor_time() + hosts[1].processor_time()) / 1e9;
}

void restart_victim(Machines& hosts, std::uint32_t groups) {
  hosts.start(kVictim);
  hosts[kVictim].send({Order::kOpen, groups});
  (void)hosts[kVictim].answer();
}

// No group has work, apart from one read at the process that restarts.
void measure_idle_restart(Machines& hosts, std::uint32_t groups) {
  settle(hosts);
  const Machines::Samples before = hosts.ask_all({Order::kSample});
  hosts.kill(kVictim);
  pause_for(kSettlingSeconds);
  bool is_back = false;
  const auto used = [&] { return is_back ? processor_seconds(hosts) : of_survivors(hosts); };
  print_times("restart of an idle process, until all groups answer a read", used, [&] {
    is_back = true;
    restart_victim(hosts, groups);
  });
  print_settling(hosts);
  pause_for(kReturnSeconds + groups / 1000.0);
  const double frames = total(hosts.ask_all({Order::kSample}), &Sample::messages) -
                        total(before, &Sample::messages) +
                        static_cast<double>(before[kVictim].messages);
  print_row("frames for each group in that restart, with 4 for the read", frames / groups);
}

void measure_failure(Machines& hosts, std::uint32_t groups) {
  const auto led = static_cast<double>(settle(hosts)[kVictim].completed);
  bool is_back = false;
  const auto used = [&] { return is_back ? processor_seconds(hosts) : of_survivors(hosts); };
  print_times("after a kill, until all groups have taken an append", used, [&] {
    hosts.kill(kVictim);
    hosts.tell_all({Order::kRecover, kVictim + 1});
  });
  print_row("  groups that lost their leader", led);
  pause_for(kSettlingSeconds);
  print_times("restart, until all groups answer a read there", used, [&] {
    is_back = true;
    restart_victim(hosts, groups);
  });
  print_settling(hosts);
}

void measure_blackout(Machines& hosts, std::uint32_t groups) {
  for (std::size_t place = 0; place < Machines::kCount; ++place) hosts.kill(place);
  bool are_back = false;
  print_times(
      "restart of all, until all groups answer a read everywhere",
      [&] { return are_back ? processor_seconds(hosts) : 0; },
      [&] {
        for (std::size_t place = 0; place < Machines::kCount; ++place) hosts.start(place);
        are_back = true;
        hosts.tell_all({Order::kOpen, groups});
      });
  print_settling(hosts);
  print_row("frames for each group in that restart, with 12 for the reads",
            total(hosts.ask_all({Order::kSample}), &Sample::messages) / groups);
}

// Waits until these two machines have all groups, at rest. Returns the survey of the first.
Sample settle_on(const Machines& hosts, std::size_t second, std::uint32_t groups) {
  for (const std::int64_t began = monotonic_now(); seconds_since(began) < 3600; pause_for(0.5)) {
    const Machines::Samples survey = hosts.ask_all({Order::kSurvey});
    const bool are_there = survey[0].groups == groups && survey[second].groups == groups;
    if (are_there && total(survey, &Sample::groups) == 2.0 * groups) return settle(hosts)[0];
  }
  (void)std::fputs("the groups do not reach their machines\n", stderr);
  _exit(1);
}

// Empty groups have copies on the first two machines, and the third takes over from the second.
void measure_moves(const std::string& directory, std::uint32_t groups) {
  const Machines hosts(directory, false);
  const auto create = [&hosts](std::uint32_t count) {
    hosts[0].send({Order::kCreateMovable, count});
    (void)hosts[0].answer();
    return settle_on(hosts, 1, count);
  };
  const auto kib_at = [&hosts](std::size_t place) {
    return static_cast<double>(hosts[place].resident_bytes()) / 1024;
  };
  create(kFewGroups);
  pause_for(kFirstScrubSeconds);
  const double few = kib_at(0);
  const auto kib_for_each = [&](std::size_t place) {
    return (kib_at(place) - few) / (groups - kFewGroups);
  };
  const Sample before = create(groups);
  print_row("memory for each empty group that can move", kib_for_each(0), "KiB");
  Sample after;
  print_times(
      "moving one copy of each", [&hosts] { return processor_seconds(hosts); },
      [&] {
        hosts[0].send({Order::kDrain, 2});
        (void)hosts[0].answer();
        after = settle_on(hosts, 2, groups);
      });
  pause_for(kSettlingSeconds);
  print_row("  rounds for each move", static_cast<double>(after.rounds - before.rounds) / groups);
  print_row("  memory for each group where it has stayed", kib_for_each(0), "KiB");
  print_row("  and where it has arrived", kib_for_each(2), "KiB");
}

void measure_burst(const Machines& hosts) {
  const Machines::Samples before = settle(hosts);
  print_times(
      "one append to each group, all at once", [&hosts] { return processor_seconds(hosts); },
      [&hosts] { hosts.tell_all({Order::kBurst}); });
  print_settling(hosts);
  const Machines::Samples after = settle(hosts);
  const auto growth = [&](std::uint64_t Sample::* counter) {
    return total(after, counter) - total(before, counter);
  };
  print_row("  changes of the leader that nodes saw", growth(&Sample::elections));
  print_row("  the same in group 0", growth(&Sample::elections_of_machines));
}

// Appends a second, from the answers to the orders that begin and end a window.
double rate_between(const Sample& first, const Sample& last) {
  return static_cast<double>(last.completed - first.completed) * 1e9 /
         static_cast<double>(last.at - first.at);
}

struct BusyWindow {
  double rate = 0;
  double processor_seconds = 0;  // For each append, on all machines.
};

BusyWindow run_busy_window(const Machines& machines, const Process& leader,
                           std::uint32_t outstanding, double seconds) {
  const auto load = [&leader](std::uint32_t appends) {
    leader.load(appends);
    return leader.answer();
  };
  load(outstanding);
  pause_for(seconds / 4);
  const Sample first = load(outstanding);
  const double used_before = processor_seconds(machines);
  pause_for(seconds);
  const Sample last = load(outstanding);
  const double used = processor_seconds(machines) - used_before;
  load(0);
  return {rate_between(first, last), used / static_cast<double>(last.completed - first.completed)};
}

// Returns the rate of the group. Both sides first run for `warm` seconds, until they reuse their
// memory and their segments. Then they take short turns in random order, because the disk's speed
// drifts.
double measure_busy_group(const Machines& hosts, const Machines& nodes, std::uint32_t outstanding,
                          double warm, double turn) {
  const Process& hosted = hosts[settle(hosts)[0].leader - 1];
  const Process& alone = nodes[settle(nodes)[0].leader - 1];
  const auto run_pair = [&](bool is_group_first, double window) {
    BusyWindow group;
    if (is_group_first) group = run_busy_window(hosts, hosted, outstanding, window);
    const BusyWindow node = run_busy_window(nodes, alone, outstanding, window);
    if (!is_group_first) group = run_busy_window(hosts, hosted, outstanding, window);
    return std::pair(group, node);
  };
  if (warm > 0) run_pair(true, warm);
  Prng prng(static_cast<std::uint64_t>(monotonic_now()));
  std::vector<double> costs;
  std::vector<double> rates;
  std::vector<double> ratios;
  for (std::size_t pair = 0; pair < kPairs; ++pair) {
    const auto [group, node] = run_pair(prng.next() % 2 == 0, turn);
    rates.push_back(group.rate);
    ratios.push_back(group.rate / node.rate);
    costs.push_back(group.processor_seconds / node.processor_seconds);
  }
  print_row("one busy group against a node alone, " + std::to_string(outstanding) + " outstanding",
            median_of(ratios), "times");
  std::ranges::sort(ratios);
  print_row("  at least, with a probability of 95%", ratios[kPairsOutside], "times");
  print_row("  at most, likewise", ratios[kPairs - 1 - kPairsOutside], "times");
  print_row("  appends", median_of(rates), "a second");
  print_row("  processor time for each, against a node alone", median_of(costs), "times");
  return median_of(rates);
}

// The costs include all that follows the load, until the groups rest again.
void measure_spread_load(const Machines& hosts, double lone_rate, double seconds) {
  const Command load{Order::kSpread, kSpreadOutstanding / Machines::kCount};
  const Machines::Samples before = hosts.ask_all({Order::kSample});
  const double used_before = processor_seconds(hosts);
  hosts.tell_all(load);
  pause_for(seconds);
  const Machines::Samples first = hosts.ask_all(load);
  pause_for(3 * seconds);
  const Machines::Samples last = hosts.ask_all(load);
  hosts.tell_all({Order::kSpread, 0});
  pause_for(kSettlingSeconds);
  const double used = processor_seconds(hosts) - used_before;
  const Machines::Samples after = hosts.ask_all({Order::kSample});

  double rate = 0;
  for (std::size_t place = 0; place < Machines::kCount; ++place) {
    rate += rate_between(first[place], last[place]);
  }
  const auto growth = [&](std::uint64_t Sample::* counter) {
    return total(after, counter) - total(before, counter);
  };
  const double appends = growth(&Sample::completed);
  print_row("spread appends against one group with 1 outstanding", rate / lone_rate, "times");
  print_row("  appends", rate, "a second");
  print_row("  median latency", total(last, &Sample::p50) / Machines::kCount / 1e6, "ms");
  print_row("  for each, on all machines: processor time", used * 1e6 / appends, "µs");
  print_row("    messages", growth(&Sample::messages) / appends);
  print_row("    bytes sent", growth(&Sample::bytes) / appends);
  print_row("    syncs", growth(&Sample::syncs) / appends);
  print_row("    writes of groups", growth(&Sample::writes) / appends);
  print_row("    turns", growth(&Sample::turns) / appends);
  print_row("    allocations", growth(&Sample::allocations) / appends);
}

void measure_loads(const std::string& directory, const Machines& hosts, const Parts& parts,
                   double seconds) {
  const Machines nodes(directory, true);
  const double lone_rate = measure_busy_group(hosts, nodes, 1, 0, seconds / 20);
  if (parts.contains("spread")) measure_spread_load(hosts, lone_rate, seconds);
  if (parts.contains("busy")) measure_busy_group(hosts, nodes, 512, 2 * seconds, seconds / 4);
}

void measure_groups(const std::string& directory, std::uint32_t groups, const Parts& parts,
                    double seconds) {
  if (parts.contains("move")) measure_moves(directory + "/movable", groups);
  if (parts == Parts{"move"}) return;
  Machines hosts(directory + "/hosts", false);
  parts.contains("idle") ? measure_empty_groups(hosts, groups, seconds)
                         : measure_creation(hosts, groups);
  if (parts.contains("restart")) measure_idle_restart(hosts, groups);
  if (parts.contains("kill")) measure_failure(hosts, groups);
  if (parts.contains("blackout")) measure_blackout(hosts, groups);
  if (parts.contains("burst")) measure_burst(hosts);
  if (parts.contains("spread") || parts.contains("busy")) {
    measure_loads(directory + "/alone", hosts, parts, seconds);
  }
}

bool is_part(const std::string& word) { return std::ranges::contains(kParts, word); }

}  // namespace
}  // namespace synod::bench

int main(int argc, char** argv) {
  synod::bench::warm_heap();
  const std::vector<std::string> words(argv + 1, argv + argc);
  std::uint32_t groups = 0;
  double seconds = 1;
  synod::bench::Parts parts(synod::bench::kParts.begin(), synod::bench::kParts.end());
  if (words.size() > 2) parts = {words.begin() + 2, words.end()};
  if (words.empty() || !absl::SimpleAtoi(words[0], &groups) || groups <= synod::bench::kFewGroups ||
      (words.size() >= 2 && !absl::SimpleAtod(words[1], &seconds)) || !(seconds > 0) ||
      !std::ranges::all_of(parts, synod::bench::is_part)) {
    (void)std::fputs(
        "usage: synod-bench-groups GROUPS [SECONDS [PART...]], with more than 10 groups\n"
        "parts: idle restart kill blackout burst spread busy move\n",
        stderr);
    return 2;
  }
  std::string directory = std::filesystem::temp_directory_path() / "synod-bench-groups-XXXXXX";
  if (mkdtemp(directory.data()) == nullptr) {
    std::perror(directory.c_str());
    return 1;
  }
  synod::bench::measure_groups(directory, groups, parts, seconds);
  std::filesystem::remove_all(directory);
  return 0;
}
