// The ordered streams of a node's own appends: each has an ordered row of a process (ADR 59).
#pragma once

#include <cstdint>
#include <vector>

#include <synod/prng.hpp>
#include <synod/request_options.hpp>

#include "node/sessions.hpp"
#include "node/upgrades.hpp"

namespace synod {

// It numbers the entries, and opens the row at the first one. The table of origins keeps the order,
// and Appends sends again what came too early.
class Streams {
 public:
  // They must outlive it. The runner must call no `done` after it is gone.
  struct Parts {
    Runner& runner;
    Sessions& sessions;
    Upgrades& upgrades;
    StateMachine& state;
    const Limits& limits;
  };

  // `seed` must differ at each start.
  Streams(const Parts& parts, std::uint64_t seed) : parts_(parts), nonces_(seed) {}
  ~Streams();
  Streams(const Streams&) = delete;
  Streams& operator=(const Streams&) = delete;

  // As Upgrades::append(). The callers may hear inside this call, and may own both pointers.
  void append(const OrderedStreamPtr& given, AppendRun&& run, const CancellationPtr& cancellation);
  // An append of this stream has failed before it came here. On any thread.
  static void note_refusal(OrderedStream& stream);

 private:
  class Results;

  [[nodiscard]] absl::Status admit(const OrderedStreamPtr& stream, const AppendRun& run);
  // How many of the first appends of `run` may still wait for a row.
  [[nodiscard]] std::size_t room_to_wait(const AppendRun& run) const;
  void wait_for_row(const OrderedStreamPtr& given, AppendRun&& run,
                    const CancellationPtr& cancellation);
  void open(OrderedStream& stream, Timestamp deadline);
  void on_opened(OrderedStream& stream, const absl::StatusOr<SessionId>& opened);
  void send(OrderedStream& stream, std::uint64_t place, AppendRun&& run,
            Cancellation* cancellation);
  void on_ended(OrderedStream& stream, std::uint64_t place, RunResult&& result);
  void end_row(OrderedStream& stream);
  void forget_unused();

  const Parts parts_;
  Prng nonces_;
  std::vector<OrderedStreamPtr> streams_;
  // The appends of all streams whose rows are not open yet.
  std::uint64_t waiting_ = 0;
  std::uint64_t waiting_bytes_ = 0;
};

}  // namespace synod
