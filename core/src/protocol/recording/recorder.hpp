// Records a replica's latest inputs, and plays a recording on a new replica (ADR 46).
#pragma once

#include <memory>

#include <synod/replica.hpp>

namespace synod::protocol {

// An interface, so that only one source compiles the tape.
class Recorder {
 public:
  [[nodiscard]] static std::unique_ptr<Recorder> make(StateMachine& state, Voter& voter,
                                                      std::uint64_t bytes);
  virtual ~Recorder() = default;

  // The replica must use these in place of the application's.
  [[nodiscard]] virtual StateMachine& state() = 0;
  [[nodiscard]] virtual Voter& voter() = 0;
  // These three call `replica`.
  virtual void step(Replica::Implementation& replica, Timestamp now, Input&& input) = 0;
  virtual void take_output(Replica::Implementation& replica, Output& output,
                           std::vector<AppliedRun>& applied) = 0;
  virtual void take_records(Replica::Implementation& replica, Output& output) = 0;
  // As Replica::recording().
  [[nodiscard]] virtual std::vector<Payload> parts() = 0;
};

// The first bytes of a recording's file, which `parts` follow. The node's clock plus `clock_offset`
// is the time since 1970.
[[nodiscard]] Bytes recording_header(std::span<const Payload> parts, Duration clock_offset);

// Sees a replay. Its times count from 1970.
class ReplayObserver {
 public:
  virtual ~ReplayObserver() = default;
  virtual void on_begin(Timestamp /*now*/, const ReplicaView& /*view*/) {}
  virtual void on_input(Timestamp /*now*/, const Input& /*input*/) {}
  virtual void on_output(Timestamp /*now*/, const Output& /*output*/) {}
};

struct ReplayResult {
  std::string refusal = {};  // Why the file is unusable; the other fields are then empty.
  bool is_same = true;       // False: the replay ended at the first turn with another output.
  std::uint64_t turns = 0;
  Timestamp from = {};
  Timestamp to = {};
  ReplicaStatus last = {};
  std::string violation = {};  // As Replica::violation().
};

// A checksum protects against damage. A file that was forged can abort the program.
[[nodiscard]] ReplayResult replay(std::span<const std::byte> file, ReplayObserver& observer);

// Equal at the sender and at the receiver.
[[nodiscard]] std::uint64_t digest_of(const Message& message);

}  // namespace synod::protocol
