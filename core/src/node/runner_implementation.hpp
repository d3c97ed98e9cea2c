// File: runner_implementation.hpp
//
// The inside of a Runner. It starts, stops, runs turns, and routes requests and events to its
// parts: Appends, StorageWork and Hooks. runner.cpp holds its life, runner_turn.cpp its turns,
// runner_events.cpp the routes of events, runner_reads.cpp the reads.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/check.hpp>

#include "node/address_book.hpp"
#include "node/appends.hpp"
#include "node/hook_context.hpp"
#include "node/hooks.hpp"
#include "node/read_waiters.hpp"
#include "node/runner.hpp"
#include "node/runner_shared.hpp"
#include "node/storage_driver.hpp"
#include "node/storage_work.hpp"

namespace synod {

class Runner::Implementation final : private StorageDriver, private HookContext::Driver {
 public:
  Implementation(RunnerOptions options, Runtime& runtime, Storage& storage,
                 Communicator& communicator, StateMachine& state, std::unique_ptr<Voter> voter,
                 std::vector<std::unique_ptr<Decoration>> decorations, Receiver& receiver);
  ~Implementation();

  void start(absl::AnyInvocable<void(absl::Status)> done);
  void append(AppendRequest&& request);
  void read(ReadRequest request) override;
  void run_turn();
  void promise_turn() { turn_promised_ = true; }
  void receive(std::span<Received> received);
  void warn(std::string text) override;
  void take_snapshot(SnapshotCallers::Done done);
  [[nodiscard]] SnapshotHolds& holds() { return storage_work_.holds(); }
  // Stepped in the next turn.
  void queue(protocol::Input input) override;
  void shut_down(absl::AnyInvocable<void()> done);

  [[nodiscard]] ReplicaView view() const;
  [[nodiscard]] const protocol::Replica* replica() const { return replica_.get(); }
  [[nodiscard]] std::vector<PeerStatus> peers() const {
    return replica_ != nullptr ? replica_->peers(runtime_.now()) : std::vector<PeerStatus>();
  }
  [[nodiscard]] DiskStatus disk() const { return storage_work_.status(runtime_.now()); }

  absl::AnyInvocable<void(const Event&)> observer;
  absl::AnyInvocable<void(absl::Status)> stop_observer;
  RunnerStats stats;

  [[nodiscard]] std::string describe() const;

 private:
  using Phase = RunnerPhase;

  // --- Life (runner.cpp) ---
  void loaded(absl::StatusOr<Loaded> loaded);
  void remember_identity(protocol::Recovered recovered);
  void load_state(SnapshotLoader loader, protocol::Recovered recovered);
  void begin(protocol::Recovered recovered);
  void start_failed(absl::Status status);
  void fail(absl::Status status) override;
  void begin_stopping();
  void progress_stopping();
  void end_failed();
  void end_waiters() {
    appends_.end_all(refusal());
    end_reads();
  }
  [[nodiscard]] AppendError refusal() const;
  void stop_communicator();
  void report_stopped(absl::Status status);

  // --- Turns (runner_turn.cpp) ---
  void schedule_turn() override;
  // Runs `work`, and whatever it leads to, as one turn.
  template <class Work>
  void turn(Work work);
  void run_as_turn(absl::FunctionRef<void()> work) override { turn(work); }
  void begin_turn();
  void run_pass();
  void refuse_requests();
  void settle();
  void finish_turn();
  void run_timers();
  void step(protocol::Input&& input) { shared_.step(std::move(input)); }
  void hand_over_requests();
  void take_output();
  void send_all();
  void run_completions();
  void arm();
  void reach_members();
  // Tells the communicator the cluster's identity, once the node knows it.
  void belong();
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] bool requests_wait() const;
  [[nodiscard]] bool more_to_do() const;
  [[nodiscard]] bool active() const { return phase_ == Phase::kRunning; }

  // --- Reads (runner_reads.cpp) ---
  void accept(ReadRequest request);
  bool offer(ReadRequest& request);
  void on(const ReadFailed& failed);
  void end_reads();

  // --- Events (runner_events.cpp) ---
  void show(const Event& event) override;
  void obey(const Event& event);

  // Constant after construction.
  RunnerOptions options_;
  Runtime& runtime_;
  Storage& storage_;
  Communicator& communicator_;
  StateMachine& state_;
  Receiver& receiver_;
  Hooks hooks_;  // Outlives the voter that the decorations have wrapped.

  // Life.
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  // Completions hold it weakly.
  Phase phase_ = Phase::kNew;
  std::unique_ptr<Voter> voter_;
  std::unique_ptr<protocol::Replica> replica_;
  Prng prng_;
  std::shared_ptr<WriteBatch> identity_batch_;
  absl::AnyInvocable<void(absl::Status)> start_done_;
  std::vector<absl::AnyInvocable<void()>> stop_done_;
  bool stop_wanted_ = false;
  bool communicator_started_ = false;
  bool failure_told_ = false;
  bool stop_reported_ = false;
  absl::Status failure_;

  // The turn.
  Timestamp now_;
  bool busy_ = false;
  bool turn_posted_ = false;
  bool turn_promised_ = false;
  bool stepped_ = false;
  Timestamp stepped_at_;
  bool membership_may_have_changed_ = true;
  Timestamp armed_ = Timestamp::max();
  protocol::Output output_;
  std::vector<Outgoing> leaving_;
  std::vector<ReadRequest> reads_;
  std::vector<protocol::Input> inputs_;
  AddressBook addresses_{options_.replica.founders.members, options_.peers};
  ClusterId founded_;  // The identity that the communicator has.

  // The parts.
  const RunnerShared shared_{.options = options_,
                             .now = now_,
                             .phase = phase_,
                             .in_turn = busy_,
                             .replica = replica_,
                             .prng = prng_,
                             .stepped = stepped_,
                             .stepped_at = stepped_at_};
  StorageWork storage_work_{shared_, *this, runtime_, storage_, state_, stats, leaving_};
  ReadWaiters read_waiters_;
  Appends appends_{shared_, hooks_, state_, stats};
};

template <class Work>
void Runner::Implementation::turn(Work work) {
  SYNOD_CHECK(!busy_, "A storage or a communicator must not call back inside a call of the node.");
  busy_ = true;
  begin_turn();
  work();
  settle();
  finish_turn();
  busy_ = false;
  if (requests_wait()) {
    schedule_turn();
  }
}

}  // namespace synod
