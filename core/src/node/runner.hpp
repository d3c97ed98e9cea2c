// File: runner.hpp
//
// Runs a replica with its decorations and its I/O, and obeys the replica's one rule. It works in
// turns. In each turn it steps every waiting input, takes one output, sends its messages and writes
// its records. Messages that wait for the records leave when these are durable.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/communicator.hpp>
#include <synod/decoration.hpp>
#include <synod/node_status.hpp>
#include <synod/replica.hpp>
#include <synod/runtime.hpp>
#include <synod/storage.hpp>

namespace synod {

struct RunnerOptions {
  ReplicaOptions replica;     // `incarnation` is filled in from the storage, or minted.
  std::vector<Member> peers;  // Those of the replica, with their addresses.
};

using SnapshotDone = absl::AnyInvocable<void(absl::StatusOr<SavedSnapshot>)>;
using SnapshotCopied = absl::AnyInvocable<void(absl::StatusOr<SnapshotPtr>)>;

// Call all methods on the runtime's thread. Arguments passed by reference must outlive the runner.
class Runner final : private Receiver {
 public:
  Runner(RunnerOptions options, Runtime& runtime, Storage& storage, Communicator& communicator,
         StateMachine& state, std::unique_ptr<Voter> voter,
         std::vector<std::unique_ptr<Decoration>> decorations);
  ~Runner() override;

  // Loads, starts the communicator, tells the decorations. Called once.
  void start(absl::AnyInvocable<void(absl::Status)> done);

  // `request.done` is called exactly once, on this thread, at the end of a turn.
  void append(AppendRequest request);
  void read(ReadRequest request);
  // Handles the waiting requests now. Otherwise the runner posts a turn for them by itself.
  void run_turn();
  // The caller promises to call run_turn() after its next requests, so they need not post a turn.
  void promise_turn();

  // Takes a snapshot and saves it in the storage. FailedPrecondition: there is no state,
  // or it cannot be saved. ResourceExhausted: the storage has no space.
  void take_snapshot(SnapshotDone done);
  // The same, and then reads the whole snapshot into memory.
  void copy_snapshot(SnapshotCopied done);
  // The newest snapshot that the storage has saved since the start, if there is one. The caller may
  // read it from the storage until it calls release_snapshot(). There is one such caller at a time.
  [[nodiscard]] std::optional<SavedSnapshot> hold_snapshot();
  void release_snapshot();
  void install_snapshot(SnapshotPtr snapshot);
  void eject(std::string reason);

  // Asks the leader to hand over to `successor`. The event TransferEnded follows.
  void transfer_leadership(NodeId successor);

  // Sees every event after the decorations did.
  void on_event(absl::AnyInvocable<void(const Event&)> observer);

  // Refuses new work, ends everything that waits with kShutDown, finishes the write that is under
  // way, stops the communicator, then calls `done`; never blocks. Also after the node stopped by
  // itself.
  void shut_down(absl::AnyInvocable<void()> done);
  // Called once with the reason, when the node stopped by itself or was shut down (Ok).
  void on_stopped(absl::AnyInvocable<void(absl::Status)> observer);

  [[nodiscard]] ReplicaView view() const;
  // The row that a session opened with `nonce`, as far as the log is applied here; see Replica.
  [[nodiscard]] std::optional<OriginId> origin_of(std::uint64_t nonce) const;
  [[nodiscard]] bool is_process(const OriginId& row) const;
  [[nodiscard]] const RunnerStats& stats() const;
  [[nodiscard]] std::vector<PeerStatus> peers() const;
  [[nodiscard]] DiskStatus disk() const;
  [[nodiscard]] std::string describe() const;

 private:
  void receive(std::span<Received> received) override;
  void warn(std::string text) override;
  void gone(NodeId node) override;
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

}  // namespace synod
