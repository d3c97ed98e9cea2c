// Three nodes, one process each, apply a fixed number of entries, for instructions.py to count.
//
// synod-bench-counted [--check-outcomes] CALLS ENTRIES-PER-CALL ENTRIES [DIRECTORY]
//
// With a directory the nodes have journals. Each node prints its id, its process and its
// allocations between begin_count() and end_count().
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <cinttypes>
#include <cstdio>
#include <ctime>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include <absl/strings/numbers.h>
#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>

#include <synod/decorations/outcome_check.hpp>
#include <synod/heap.hpp>
#include <synod/node.hpp>
#include <synod/tcp_communicator.hpp>

#include "allocation_count.hpp"
#include "cluster/blob.hpp"
#include "cluster/free_ports.hpp"
#include "cluster/process.hpp"

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
// About what passes between two readings at a node that runs at its usual speed.
constexpr std::int64_t kReading = 20'000;

// In nanoseconds, for the monotonic clock and the boot clock. 0: the system's clock holds. Only the
// node's thread has them: the watchdog's would spin, because its deadlines would lie in the past.
thread_local std::int64_t counted_monotonic_time = 0;
thread_local std::int64_t counted_boot_time = 0;

// The timer of Asio, and the monotonic time at which it expires.
thread_local int counted_timer = -1;
thread_local std::int64_t counted_timer_due = 0;

timespec timespec_of(std::int64_t time) {
  return {.tv_sec = time / kSecond, .tv_nsec = time % kSecond};
}

int set_timer(int timer, std::int64_t wait, itimerspec* before = nullptr) {
  const itimerspec once = {.it_interval = {}, .it_value = timespec_of(wait)};
  return static_cast<int>(syscall(SYS_timerfd_settime, timer, 0, &once, before));
}

std::int64_t time_of(clockid_t clock) {
  timespec time = {};
  syscall(SYS_clock_gettime, clock, &time);
  return time.tv_sec * kSecond + time.tv_nsec;
}

}  // namespace

// Replaces the C library's function. While entries come, time passes only when it is read.
// Otherwise the number of timers that expire would depend on the machine's load.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): those names are reserved.
extern "C" int clock_gettime(clockid_t clock, timespec* time) noexcept {
  if (counted_boot_time == 0 || (clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME)) {
    return static_cast<int>(syscall(SYS_clock_gettime, clock, time));
  }
  const std::int64_t monotonic = counted_monotonic_time += kReading;
  const std::int64_t boot = counted_boot_time += kReading;
  *time = timespec_of(clock == CLOCK_MONOTONIC ? monotonic : boot);
  if (counted_timer >= 0 && monotonic >= counted_timer_due)
    set_timer(std::exchange(counted_timer, -1), 1);
  return 0;
}

// The timer follows that clock. By the system's it expires much later, in case all nodes wait.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): those names are reserved.
extern "C" int timerfd_settime(int timer, int flags, const itimerspec* when,
                               itimerspec* before) noexcept {
  if (counted_boot_time == 0 || flags != 0) {
    return static_cast<int>(syscall(SYS_timerfd_settime, timer, flags, when, before));
  }
  const std::int64_t wait = when->it_value.tv_sec * kSecond + when->it_value.tv_nsec;
  counted_timer = timer;
  counted_timer_due = counted_monotonic_time + wait;
  return set_timer(timer, wait + kSecond, before);
}

namespace synod::bench {
namespace {

struct CountPlan {
  std::uint64_t calls = 0;  // That are outstanding.
  std::uint64_t entries_per_call = 0;
  std::uint64_t entries = 0;  // Those that count. Half as many come before them.
  bool checks_outcomes = false;
  std::string directory;
  std::vector<Member> members;
};

// What the state of this process needs for its report.
struct Count {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::uint64_t allocations = 0;
  NodeId node;
  const Control* control = nullptr;
} count;

// From the first entry on, so that the count begins at the same point of each period, such as that
// of the outcomes' samples.
void use_counted_time() {
  counted_monotonic_time = time_of(CLOCK_MONOTONIC);
  counted_boot_time = time_of(CLOCK_BOOTTIME);
}

// callgrind knows these two by their names.
[[gnu::noinline]] void begin_count() { count.allocations = allocations(); }

[[gnu::noinline]] void end_count() {
  std::printf("%" PRIu64 " %d %" PRIu64 "\n", count.node.value(), getpid(),
              allocations() - count.allocations);
  (void)std::fflush(stdout);
  count.control->answer({});
}

struct CountedState : BlobCount {
  Outcome apply(const ApplyContext& context, const Blob& blob) {
    const Outcome applied = BlobCount::apply(context, blob);
    if (applied == 1) use_counted_time();
    if (applied == bench::count.first) begin_count();
    if (applied == bench::count.last) end_count();
    return applied;
  }
};

[[noreturn]] void stop_with(const absl::Status& status) {
  (void)std::fprintf(stderr, "%s\n", status.ToString().c_str());
  _exit(1);
}

void append_for_ever(Node<CountedState>& node) {
  node.async_append(Blob(), [&node](const absl::StatusOr<std::uint64_t>& result) {
    if (!result.ok()) stop_with(result.status());
    append_for_ever(node);
  });
}

void append_for_ever(Node<CountedState>& node, const std::vector<Blob>& blobs) {
  node.async_append_all(blobs, [&](const std::vector<absl::StatusOr<std::uint64_t>>& results) {
    for (const absl::StatusOr<std::uint64_t>& result : results) {
      if (!result.ok()) stop_with(result.status());
    }
    append_for_ever(node, blobs);
  });
}

NodeOptions counted_options(const CountPlan& plan, NodeId id) {
  NodeOptions options;
  options.id = id;
  options.cluster = "bench";
  options.members = plan.members;
  options.founding_delay = Duration(0);
  options.found = Found::kAutomatically;
  options.log = [](const LogRecord& /*about_the_founding*/) {};
  // A node that has run for long forgets an entry for each new one.
  options.limits.retained_entries_max = plan.entries / 2;
  // callgrind is slow, above all where it meets code for the first time.
  options.tuning.quorum_timeout = options.tuning.campaign_timeout = std::chrono::seconds(20);
  options.tuning.append_timeout = std::chrono::seconds(30);
  return options;
}

// Calls `then` once `ask` has answered true.
void poll_until(asio::steady_timer& timer,
                const std::function<void(std::function<void(bool)>)>& ask,
                std::function<void()> then) {
  ask([&timer, ask, then = std::move(then)](bool holds) {
    if (holds) return then();
    timer.expires_after(std::chrono::milliseconds(20));
    timer.async_wait([&timer, ask, then](std::error_code) { poll_until(timer, ask, then); });
  });
}

void run_counted(const Control& control, const CountPlan& plan, const Member& self) {
  const std::uint64_t first = plan.entries / 2;
  count = {.first = first, .last = first + plan.entries, .node = self.id, .control = &control};
  asio::io_context io(1);
  Node<CountedState> node(
      io, counted_options(plan, self.id), tcp(self.address),
      plan.directory.empty() ? memory() : journal(plan.directory + "/" + to_string(self.id)));
  if (plan.checks_outcomes) node.decorate<OutcomeCheck>();
  const std::vector<Blob> blobs(plan.entries_per_call);
  asio::steady_timer timer(io);
  // A new journal begins on the buffered path, which would count if the machine were fast.
  const auto has_final_path = [&](const std::function<void(bool)>& answer) {
    node.async_status([&plan, answer](const NodeStatus& status) {
      answer(plan.directory.empty() || status.disk.writes.sector_bytes > 0);
    });
  };
  const auto has_order = [&](const std::function<void(bool)>& answer) {
    Command command;
    answer(control.receive(command, false));
  };
  const auto append = [&] {
    for (std::uint64_t i = 0; i < plan.calls; ++i) {
      blobs.size() > 1 ? append_for_ever(node, blobs) : append_for_ever(node);
    }
  };
  node.async_start([&](const absl::Status& status) {
    if (!status.ok()) stop_with(status);
    poll_until(timer, has_final_path, [&] {
      control.answer({});
      if (self.id == NodeId(1)) poll_until(timer, has_order, append);
    });
  });
  io.run();
}

bool run_cluster(CountPlan plan) {
  for (const std::uint16_t port : free_ports(3)) {
    const NodeId id(plan.members.size() + 1);
    plan.members.push_back({.id = id, .address = "127.0.0.1:" + std::to_string(port)});
  }
  std::vector<Process> nodes;
  nodes.reserve(plan.members.size());
  for (const Member& member : plan.members) {
    nodes.emplace_back(Process::kAnyCpu,
                       [&](const Control& control) { run_counted(control, plan, member); });
  }
  if (!std::ranges::all_of(nodes, &Process::wait_ready)) return false;
  nodes.front().load(1);
  return std::ranges::all_of(nodes, &Process::wait_ready);
}

}  // namespace
}  // namespace synod::bench

int main(int argc, char** argv) {
  synod::keep_heap_warm();
  std::vector<std::string> words(argv + 1, argv + argc);
  synod::bench::CountPlan plan;
  plan.checks_outcomes = std::erase(words, "--check-outcomes") > 0;
  if (words.size() < 3 || words.size() > 4 || !absl::SimpleAtoi(words[0], &plan.calls) ||
      !absl::SimpleAtoi(words[1], &plan.entries_per_call) ||
      !absl::SimpleAtoi(words[2], &plan.entries) || plan.entries < 2) {
    (void)std::fputs(
        "usage: synod-bench-counted [--check-outcomes] CALLS ENTRIES-PER-CALL ENTRIES "
        "[DIRECTORY]\n",
        stderr);
    return 2;
  }
  if (words.size() == 4) plan.directory = words[3];
  return synod::bench::run_cluster(std::move(plan)) ? 0 : 1;
}
