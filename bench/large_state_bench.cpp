// Three processes keep a large state under full load, and a fourth joins them half way.
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <thread>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/use_future.hpp>
#include <synod/heap.hpp>
#include <synod/node.hpp>

#include "large_state/pages.hpp"

namespace synod::bench {
namespace {

using namespace std::chrono_literals;
using Counter = std::atomic<std::uint64_t>;

// Shared by all processes.
struct Board {
  struct Row {
    Counter applied, memory_max, disk_max, checksum;
    std::atomic<SnapshotWork> work;
    std::atomic<bool> votes;
  };
  std::array<Row, 4> nodes;
  Counter sent, done, failed, longest_ms;
  std::atomic<bool> joins, stops, rests;
  std::uint64_t keys = 0;
};

void raise_to(Counter& counter, std::uint64_t value) { counter = std::max(counter.load(), value); }

// Fills the state in order, and then overwrites it at random.
void keep_appending(Node<Pages>& node, Board& board) {
  if (board.stops) return;
  const std::uint64_t number = board.sent++;
  Pages::Entry put{number < board.keys ? number : mix(number) % board.keys, std::to_string(number)};
  put.second.resize(board.joins.exchange(false) ? 0 : Pages::kValueBytes, '.');
  node.async_append(
      put, [&, began = std::chrono::steady_clock::now()](absl::StatusOr<bool> result) {
        ++(result.ok() ? board.done : board.failed);
        raise_to(board.longest_ms,
                 static_cast<std::uint64_t>((std::chrono::steady_clock::now() - began) / 1ms));
        keep_appending(node, board);
      });
}

std::uint64_t bytes_in(const std::string& directory) {
  std::uint64_t bytes = 0;
  for (const auto& file : std::filesystem::directory_iterator(directory)) {
    std::error_code gone;
    if (const std::uint64_t size = file.file_size(gone); !gone) bytes += size;
  }
  return bytes;
}

[[noreturn]] void run_node(std::uint64_t id, const std::string& directory, Board& board) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  asio::io_context io;
  const auto work = asio::make_work_guard(io);
  std::thread([&io] { io.run(); }).detach();
  NodeOptions options{
      .id = NodeId(id), .cluster = "large", .founding_delay = 0s, .found = Found::kAutomatically};
  (id == 4 ? options.peers : options.members) = std::vector{member(1), member(2), member(3)};
  Node<Pages> node(io, std::move(options), tcp(member(id).address), journal(directory));
  if (const absl::Status started = node.async_start(asio::use_future).get(); !started.ok()) {
    std::fprintf(stderr, "%s\n", started.ToString().c_str());
    kill(getppid(), SIGTERM);
    _exit(1);
  }
  for (int i = 0; i < 512 && id == 1; ++i) keep_appending(node, board);
  for (Board::Row& row = board.nodes[id - 1];; std::this_thread::sleep_for(100ms)) {
    const NodeStatus status = node.async_status(asio::use_future).get();
    rusage usage = {};
    getrusage(RUSAGE_SELF, &usage);
    row.applied = status.applied.value();
    row.work = status.snapshots.work;
    row.votes = status.participation == Participation::kActive;
    row.memory_max = static_cast<std::uint64_t>(usage.ru_maxrss) << 10;
    raise_to(row.disk_max, bytes_in(directory));
    if (!board.rests || row.checksum != 0) continue;
    const auto checksum = [](const Pages& pages) { return pages.checksum(); };
    row.checksum = node.async_read(checksum, asio::use_future).get().value_or(0);
  }
}

void print(std::uint64_t second, std::uint64_t rate, Board& board) {
  std::printf("%4lu s %6lu/s, longest %5lu ms", second, rate, board.longest_ms.exchange(0));
  for (const Board::Row& row : board.nodes) {
    std::printf(" | r%-8lu %-8s", row.applied.load(), std::string(to_string(row.work)).c_str());
  }
  std::puts(board.nodes[3].votes ? " votes" : "");
}

// True if node 4 voted while the load went on, and all states are equal.
bool conclude(Board& board) {
  const bool has_arrived = board.nodes[3].votes;
  board.stops = true;
  while (board.done + board.failed < board.sent) std::this_thread::sleep_for(100ms);
  board.rests = true;
  const auto agrees = [&](const Board::Row& row) {
    return row.checksum != 0 && row.checksum == board.nodes[0].checksum;
  };
  for (int i = 0; i < 120 && !std::ranges::all_of(board.nodes, agrees); ++i)
    std::this_thread::sleep_for(1s);
  const auto state = static_cast<double>(board.keys * Pages::kValueBytes);
  for (const Board::Row& row : board.nodes) {
    std::printf("at most %.2f times the state in memory and %.2f on disk; checksum %016lx\n",
                static_cast<double>(row.memory_max) / state,
                static_cast<double>(row.disk_max) / state, row.checksum.load());
  }
  std::printf("%lu appends, %lu failed; node 4 %s\n", board.done.load(), board.failed.load(),
              has_arrived ? "arrived" : "did not arrive under load");
  return has_arrived && std::ranges::all_of(board.nodes, agrees);
}

bool run(std::uint64_t megabytes, std::uint64_t seconds, const std::string& directory) {
  Board& board =
      *new (mmap(nullptr, sizeof(Board), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0))
          Board();
  board.keys = (megabytes << 20) / Pages::kValueBytes;
  const auto start = [&](std::uint64_t id) {
    if (fork() == 0) run_node(id, directory + "/" + std::to_string(id), board);
  };
  for (const std::uint64_t id : {1u, 2u, 3u}) start(id);
  while (board.done < board.keys) std::this_thread::sleep_for(100ms);
  board.longest_ms = 0;
  constexpr std::uint64_t kStep = 5;
  for (std::uint64_t step = 0; step < seconds / kStep; ++step) {
    if (step == seconds / kStep / 2) {
      start(4);
      board.joins = true;
    }
    const std::uint64_t before = board.done;
    std::this_thread::sleep_for(std::chrono::seconds(kStep));
    print((step + 1) * kStep, (board.done - before) / kStep, board);
  }
  return conclude(board);
}

}  // namespace
}  // namespace synod::bench

int main(int count, char** words) {
  synod::keep_heap_warm();
  const int megabytes = count == 4 ? std::atoi(words[1]) : 0;
  const int seconds = count == 4 ? std::atoi(words[2]) : 0;
  if (megabytes <= 0 || seconds < 10 || std::filesystem::exists(words[3])) {
    std::fputs(
        "usage: synod-bench-large-state MEGABYTES SECONDS NEW_DIRECTORY (10 seconds or more)\n",
        stderr);
    return 2;
  }
  std::setvbuf(stdout, nullptr, _IOLBF, 0);
  return synod::bench::run(static_cast<std::uint64_t>(megabytes),
                           static_cast<std::uint64_t>(seconds), words[3])
             ? 0
             : 1;
}
