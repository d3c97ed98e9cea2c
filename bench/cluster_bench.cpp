// A cluster of three processes on this machine, beside what the machine can do by itself, in one
// run and in turns. bench/README.md describes the systems, and --help the arguments and figures.
#include <stdlib.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include <absl/strings/str_split.h>

#include "cluster/report.hpp"
#include "cluster/systems.hpp"
#include "cluster/warm_heap.hpp"

namespace synod::bench {
namespace {

// Something else kept this part of a processor busy: the window says nothing.
constexpr double kForeignMax = 0.25;

struct Options {
  std::vector<std::uint32_t> outstanding = {1, 8, 64, 512};
  std::vector<std::uint32_t> rates;  // Offered appends a second; empty: a closed loop.
  int repeats = 3;
  double seconds = 1.0;
  double warm = 0.5;
  std::string directory;  // Where journals go; empty: the system's for temporary files.
  std::string only;       // The systems to run, separated by commas; empty: all.
  int tries = 4;          // Of a window that something else disturbs.
  bool pinned = true;
  LoadShape load;
  double stopped_follower = 0;  // Seconds; 0: the usual benchmark.
  int sustained = 0;            // Likewise.
};

constexpr const char* kHelp = R"(usage: synod-bench-cluster [ARGUMENT...]

--outstanding 1,8,64,512  keeps so many appends open
--rates 1000,100000       instead offers so many a second to the nodes, and times each from when
                          it was due
--only NAME,...           of echo, fan-out, kept-log, syncs, bare-log, memory, journal and tls,
                          which compares memory with and without TLS
--bytes 256               the size of an entry; with more, echo and syncs do not run
--per-call 1              with more, the leader calls async_append_all()
--repeats 3  --seconds 1  --warm 0.5
                          how often and how long it measures, each time after a warm-up
--tries 4                 how often it tries an interval that another program disturbs
--directory DIR           for the journals
--no-pinned               omits the systems that share one processor
--sustained SECONDS       instead prints the longest appends of a long run
--stopped-follower SECONDS
                          instead prints the nodes' memory while a follower is stopped

Each figure is the median of the repetitions.
±%                 half the range of their rates
cpu µs, msg/ent,   processor time, messages, their system calls, and page faults for each entry,
call/ent, flt/ent  in all processes
ent/sync           entries in each written batch
alloc 1, alloc 2   allocations for each entry, in the leader and in a follower
fail               failed appends; with any, the row is worthless and the exit status is 1
)";

// Returns the exit status.
int complain(std::string_view word, const char* why) {
  std::fprintf(stderr, "synod-bench-cluster: %s: %s. See --help.\n", std::string(word).c_str(),
               why);
  return 2;
}

[[noreturn]] void refuse(std::string_view word, const char* why) { std::exit(complain(word, why)); }

double number_of(std::string_view text) {
  double value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || value < 0)
    refuse(text, "this is not a plain number, or it is negative");
  return value;
}

std::vector<std::uint32_t> numbers_of(std::string_view text) {
  std::vector<std::uint32_t> values;
  while (!text.empty()) {
    const std::size_t comma = std::min(text.find(','), text.size());
    values.push_back(static_cast<std::uint32_t>(number_of(text.substr(0, comma))));
    if (values.back() == 0) refuse(text.substr(0, comma), "a load must be at least 1");
    text.remove_prefix(std::min(comma + 1, text.size()));
  }
  return values;
}

Options parse(const std::vector<std::string_view>& words) {
  Options options;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "--help") {
      std::fputs(kHelp, stdout);
      std::exit(0);
    }
    if (words[i] == "--no-pinned") {
      options.pinned = false;
      continue;
    }
    if (i + 1 == words.size()) refuse(words[i], "it lacks a value, or is unknown");
    const std::string_view name = words[i];
    const std::string_view value = words[++i];
    if (name == "--outstanding") {
      options.outstanding = numbers_of(value);
    } else if (name == "--rates") {
      options.rates = numbers_of(value);
    } else if (name == "--repeats") {
      options.repeats = static_cast<int>(number_of(value));
    } else if (name == "--seconds") {
      options.seconds = number_of(value);
    } else if (name == "--warm") {
      options.warm = number_of(value);
    } else if (name == "--tries") {
      options.tries = static_cast<int>(number_of(value));
    } else if (name == "--bytes") {
      options.load.entry_bytes = static_cast<std::size_t>(number_of(value));
    } else if (name == "--per-call") {
      options.load.entries_per_call = static_cast<std::uint32_t>(number_of(value));
    } else if (name == "--directory") {
      options.directory = value;
    } else if (name == "--only") {
      options.only = value;
    } else if (name == "--sustained") {
      options.sustained = static_cast<int>(number_of(value));
    } else if (name == "--stopped-follower") {
      options.stopped_follower = number_of(value);
    } else {
      refuse(name, "there is no such argument");
    }
  }
  if (options.load.entry_bytes < kMessageBytes) refuse("--bytes", "it must be at least 256");
  return options;
}

class TemporaryDirectory {
 public:
  explicit TemporaryDirectory(const std::string& below) {
    const std::filesystem::path parent =
        below.empty() ? std::filesystem::temp_directory_path() : std::filesystem::path(below);
    std::string pattern = parent / "synod-bench-XXXXXX";
    if (mkdtemp(pattern.data()) == nullptr) {
      std::perror(pattern.c_str());
      std::exit(1);
    }
    path_ = pattern;
  }
  ~TemporaryDirectory() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;
  [[nodiscard]] std::string part(const char* name) const {
    std::filesystem::create_directory(path_ / name);
    return path_ / name;
  }

 private:
  std::filesystem::path path_;
};

struct Contender {
  System system;
  std::vector<std::uint32_t> outstanding;
};

bool is_wanted(const Options& options, std::string_view name) {
  const bool has_nodes = name == "memory" || name == "journal" || name == "tls";
  const bool has_one_size = name == "echo" || name == "syncs";
  if (!has_nodes && !options.rates.empty()) return false;
  if (has_one_size && options.load.entry_bytes != kMessageBytes) return false;
  const std::vector<std::string> named = absl::StrSplit(options.only, ',');
  return options.only.empty() || std::ranges::contains(named, name);
}

// Pinned ones run at one outstanding alone: with more, waking is not what is measured.
std::vector<Contender> make_contenders(const Options& options,
                                       const TemporaryDirectory& directory) {
  std::vector<Contender> contenders;
  const auto wanted = [&options](std::string_view name) { return is_wanted(options, name); };
  const std::size_t bytes = options.load.entry_bytes;
  const int any = Process::kAnyCpu;
  if (wanted("echo")) contenders.push_back({make_echo(any, ""), options.outstanding});
  if (wanted("fan-out"))
    contenders.push_back({make_fan_out(any, "fan-out", {.bytes = bytes}), options.outstanding});
  if (wanted("kept-log")) {
    contenders.push_back(
        {make_fan_out(any, "kept log", {.bytes = bytes, .keeps = true}), options.outstanding});
  }
  if (wanted("memory") || wanted("tls"))
    contenders.push_back({make_cluster(any, options.load, "", ""), options.outstanding});
  if (wanted("tls"))
    contenders.push_back(
        {make_cluster(any, options.load, "", ", TLS", directory.part("tls")), options.outstanding});
  if (wanted("syncs")) contenders.push_back({make_syncs(directory.part("syncs"), ""), {1}});
  if (wanted("bare-log")) {
    contenders.push_back(
        {make_fan_out(any, "bare log", {.bytes = bytes, .log = directory.part("log")}),
         options.outstanding});
  }
  if (wanted("journal")) {
    contenders.push_back(
        {make_cluster(any, options.load, directory.part("free"), ""), options.outstanding});
  }
  if (!options.pinned || !options.rates.empty()) return contenders;
  const std::string pinned = ", pinned";
  if (wanted("echo")) contenders.push_back({make_echo(0, pinned), {1}});
  if (wanted("fan-out"))
    contenders.push_back({make_fan_out(0, "fan-out" + pinned, {.bytes = bytes}), {1}});
  if (wanted("memory")) contenders.push_back({make_cluster(0, options.load, "", pinned), {1}});
  if (wanted("journal")) {
    contenders.push_back({make_cluster(0, options.load, directory.part("pinned"), pinned), {1}});
  }
  return contenders;
}

// The `step` is a number of outstanding requests, or else one of the offered rates.
void measure_one(const Options& options, const System& system, const System::Driver& driver,
                 std::uint32_t step, Report& report) {
  // Beyond this, an offered append waits in the benchmark, where no limit of the node refuses it.
  const auto offered_max = static_cast<std::uint32_t>(
      std::clamp<std::size_t>((32u << 20) / options.load.entry_bytes, 1, 4096));
  const bool is_offered = !options.rates.empty();
  for (int tries = 1;; ++tries) {
    if (is_offered) system.offer(driver, step);
    const Window window =
        system.measure(driver, is_offered ? offered_max : step, options.warm, options.seconds);
    const bool alone = window.foreign <= kForeignMax;
    if (!alone) {
      std::fprintf(stderr, "%s, at %u: %.2f processors were busy with something else%s\n",
                   driver.name.c_str(), step, window.foreign,
                   tries < options.tries ? ", once more" : ", DISTURBED");
    }
    if (alone || tries >= options.tries) return report.add(driver.name, step, window);
  }
}

// One round of everything: the sides of a comparison take turns.
void measure_all(const Options& options, const std::vector<Contender>& contenders, Report& report) {
  std::vector<std::uint32_t> steps = options.outstanding;
  if (std::find(steps.begin(), steps.end(), 1u) == steps.end()) steps.insert(steps.begin(), 1u);
  for (const std::uint32_t step : steps) {
    for (const Contender& contender : contenders) {
      const auto& own = contender.outstanding;
      if (std::find(own.begin(), own.end(), step) == own.end()) continue;
      for (const System::Driver& driver : contender.system.drivers()) {
        measure_one(options, contender.system, driver, step, report);
      }
    }
  }
}

// The first driver of a cluster is its leader.
void measure_rates(const Options& options, const std::vector<Contender>& contenders,
                   Report& report) {
  for (const std::uint32_t rate : options.rates) {
    for (const Contender& contender : contenders)
      measure_one(options, contender.system, contender.system.drivers()[0], rate, report);
  }
}

int run_benchmark(const Options& options) {
  const TemporaryDirectory directory(options.directory);
  const std::vector<Contender> contenders = make_contenders(options, directory);
  if (contenders.empty()) return complain(options.only, "no such system runs with these arguments");
  Report report;
  for (int i = 0; i < options.repeats; ++i) {
    (options.rates.empty() ? measure_all : measure_rates)(options, contenders, report);
    std::fprintf(stderr, "repetition %d of %d is done\n", i + 1, options.repeats);
  }
  report.print_table(options.rates.empty() ? "outst." : "offered");
  options.rates.empty() ? report.print_ratios() : report.print_saturated();
  return report.has_failures() ? 1 : 0;
}

// --- Full load for a long time -------------------------------------------------------------------

int run_sustained(const Options& options) {
  const TemporaryDirectory directory(options.directory);
  const System cluster = make_cluster(Process::kAnyCpu, options.load, directory.part("free"), "");
  const Process& leader = cluster.process(0);
  cluster.load(cluster.drivers()[0], options.outstanding.back());
  std::this_thread::sleep_for(std::chrono::seconds(5));  // The retained entries reach their limit.
  const Sample first = leader.sample();
  const auto first_bytes = leader.resident_bytes();
  Sample last = first;
  std::vector<double> longest;
  while (std::ssize(longest) < options.sustained) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
    last = leader.sample();
    longest.push_back(static_cast<double>(last.longest) / 1e6);
  }
  std::ranges::sort(longest);
  std::printf("%.0f entries/s; a second's longest append: median %.1f ms, worst %.1f ms\n",
              static_cast<double>(last.completed - first.completed) * 1e9 /
                  static_cast<double>(last.at - first.at),
              longest[longest.size() / 2], longest.back());
  std::printf("the leader's memory: first %.0f MiB, last %.0f MiB\n",
              static_cast<double>(first_bytes) / (1 << 20),
              static_cast<double>(leader.resident_bytes()) / (1 << 20));
  return last.failed == 0 ? 0 : 1;
}

// --- A follower that is stopped at full load -----------------------------------------------------

void print_memory(const char* phase, double second, const System& cluster, double rate) {
  constexpr double kMebibyte = 1 << 20;
  const auto mebibytes = [&](std::size_t index) {
    return static_cast<double>(cluster.process(index).resident_bytes()) / kMebibyte;
  };
  std::printf("%-8s %6.0f %12.1f %12.1f %12.1f %12.0f\n", phase, second, mebibytes(0), mebibytes(1),
              mebibytes(2), rate);
  std::fflush(stdout);
}

void watch(const char* phase, double seconds, const System& cluster) {
  const double step = std::max(1.0, seconds / 12);
  for (double second = 0; second < seconds; second += step) {
    const Sample begin = cluster.process(0).sample();
    std::this_thread::sleep_for(std::chrono::duration<double>(step));
    const Sample end = cluster.process(0).sample();
    const auto entries = static_cast<double>(end.completed - begin.completed);
    print_memory(phase, second + step, cluster,
                 entries * 1e9 / static_cast<double>(end.at - begin.at));
  }
}

int run_stopped_follower(const Options& options) {
  const TemporaryDirectory directory(options.directory);
  const bool durable = options.only == "journal";
  const System cluster =
      make_cluster(Process::kAnyCpu, options.load, durable ? directory.part("free") : "", "");
  const std::uint32_t outstanding = options.outstanding.back();
  std::printf("%-8s %6s %12s %12s %12s %12s\n", "phase", "s", "leader MiB", "node 2 MiB",
              "node 3 MiB", "entries/s");
  cluster.load(cluster.drivers()[0], outstanding);
  watch("before", 20, cluster);
  kill(cluster.process(2).id(), SIGSTOP);
  watch("stopped", options.stopped_follower, cluster);
  kill(cluster.process(2).id(), SIGCONT);
  watch("after", 30, cluster);
  cluster.load(cluster.drivers()[0], 0);
  watch("idle", 3, cluster);
  // The allocator keeps what the full queues were made of: what is left now is what is used.
  for (std::size_t i = 0; i < 3; ++i) cluster.process(i).trim();
  watch("trimmed", 3, cluster);
  return 0;
}

}  // namespace
}  // namespace synod::bench

int main(int count, char** words) {
  synod::bench::warm_heap();
  const auto options = synod::bench::parse({words + 1, words + count});
  if (options.sustained > 0) return synod::bench::run_sustained(options);
  return options.stopped_follower > 0 ? synod::bench::run_stopped_follower(options)
                                      : synod::bench::run_benchmark(options);
}
