// Child processes that put load on something, and what their parent asks them for.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <functional>

namespace synod::bench {

// Of a message, unless LoadShape says otherwise.
inline constexpr std::size_t kMessageBytes = 256;

// What a node appends for its own load.
struct LoadShape {
  std::size_t entry_bytes = kMessageBytes;  // At least that.
  std::uint32_t entries_per_call = 1;       // More than one: by async_append_all().
};

enum class Order : std::uint32_t {
  kLoad,    // Keep `value` requests outstanding from now on; 0: none.
  kOffer,   // A node begins `value` appends a second, as far as kLoad allows; 0: all at once.
  kSample,  // Tell the counters, and begin to collect latencies anew.
  kTrim,    // Return the allocator's unused memory to the system.
  kEnd,     // End the process.
  // For many groups: see groups/machine.hpp.
  kCreate,
  kOpen,
  kSurvey,
  kRecover,
  kBurst,
  kSpread,
  kCreateMovable,
  kDrain,
};
struct Command {
  Order order = Order::kSample;
  std::uint32_t value = 0;
};

// Counters only grow; latencies are those since the sample before.
struct Sample {
  std::int64_t at = 0;  // Nanoseconds of the monotonic clock.
  std::uint64_t completed = 0;
  std::uint64_t failed = 0;
  std::uint64_t p50 = 0;  // Nanoseconds.
  std::uint64_t p99 = 0;
  std::uint64_t longest = 0;
  std::uint64_t allocations = 0;
  std::uint64_t syncs = 0;
  std::uint64_t messages = 0;      // Sent; each receiver counts.
  std::uint64_t socket_calls = 0;  // System calls that read or wrote between nodes.
  std::uint64_t turns = 0;
  // Only for many groups.
  std::uint64_t bytes = 0;      // Sent.
  std::uint64_t writes = 0;     // Of the groups, which share their syncs.
  std::uint64_t leader = 0;     // Of group 1.
  std::uint64_t unsettled = 0;  // Groups that are awake, or have another leader than intended.
  std::uint64_t elections = 0;  // Changes of the leader, as the groups saw them.
  std::uint64_t elections_of_machines = 0;  // The same for group 0.
  std::uint64_t groups = 0;
  std::uint64_t rounds = 0;  // That the groups have applied.
};

[[nodiscard]] std::int64_t monotonic_now();

// The child's side of the connection to its parent. A child says that it is ready with one answer.
class Control {
 public:
  explicit Control(int descriptor) : descriptor_(descriptor) {}
  [[nodiscard]] int descriptor() const { return descriptor_; }
  // False where there is none at hand; blocks for one if `wait`. Obeys Order::kTrim by itself, and
  // ends the process on Order::kEnd and when the parent has gone.
  bool receive(Command& command, bool wait) const;
  void answer(const Sample& sample) const;

 private:
  int descriptor_;
};

// The parent's side.
class Process {
 public:
  static constexpr int kAnyCpu = -1;

  // Forks; `body` runs in the child, on `cpu` alone if it is given, and does not return.
  Process(int cpu, const std::function<void(Control&)>& body);
  ~Process();
  Process(Process&& other) noexcept;
  Process& operator=(Process&&) = delete;

  // Blocks until the child is ready. False where it died.
  [[nodiscard]] bool wait_ready() const;
  void send(Command command) const;
  // Blocks for the next one. Ends the program if none comes.
  [[nodiscard]] Sample answer() const;
  void load(std::uint32_t outstanding) const;
  // From then on what is resident is what is used.
  void trim() const { send({Order::kTrim, 0}); }
  [[nodiscard]] Sample sample() const;
  // Processor time of all its threads so far, in nanoseconds.
  [[nodiscard]] std::int64_t processor_time() const;
  [[nodiscard]] std::uint64_t resident_bytes() const;
  // The minor ones so far.
  [[nodiscard]] std::uint64_t page_faults() const;
  [[nodiscard]] pid_t id() const { return id_; }

 private:
  bool receive(Sample& sample) const;

  pid_t id_ = -1;
  int descriptor_ = -1;
};

}  // namespace synod::bench
