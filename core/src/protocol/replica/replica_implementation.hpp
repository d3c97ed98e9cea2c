// The inside of a Replica: its parts, and the routes between them.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include <synod/replica.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/acceptor/settle_requests.hpp"
#include "protocol/doubt/doubts.hpp"
#include "protocol/doubt/growth_check.hpp"
#include "protocol/doubt/rollback_alarm.hpp"
#include "protocol/leader/beats.hpp"
#include "protocol/leader/leadership.hpp"
#include "protocol/leader/recency.hpp"
#include "protocol/learning/fetch_server.hpp"
#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/log/log_time.hpp"
#include "protocol/members/founding.hpp"
#include "protocol/members/greeter.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/members/readmission.hpp"
#include "protocol/members/reconfiguration.hpp"
#include "protocol/members/removal.hpp"
#include "protocol/members/sources.hpp"
#include "protocol/members/strangers.hpp"
#include "protocol/members/version_survey.hpp"
#include "protocol/paxos/listener.hpp"
#include "protocol/proposer/proposal_window.hpp"
#include "protocol/proposer/proposer_role.hpp"
#include "protocol/reads/lease.hpp"
#include "protocol/reads/reads.hpp"
#include "protocol/replica/commits.hpp"
#include "protocol/replica/doorkeeper.hpp"
#include "protocol/replica/journal_content.hpp"
#include "protocol/replica/log_below_store.hpp"
#include "protocol/replica/loss_watch.hpp"
#include "protocol/replica/read_server.hpp"
#include "protocol/replica/repair.hpp"
#include "protocol/rest/rest.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/violations.hpp"
#include "protocol/skipping/pledges.hpp"
#include "protocol/skipping/skip_command.hpp"
#include "protocol/skipping/voids.hpp"
#include "protocol/snapshots/snapshot_keeper.hpp"

namespace synod::protocol {

// The messages that a node may send and receive before it knows its cluster.
template <class Kind>
inline constexpr bool kConcernsFounding =
    std::is_same_v<Kind, GenesisNote> || std::is_same_v<Kind, GenesisPrepare> ||
    std::is_same_v<Kind, GenesisPromise> || std::is_same_v<Kind, GenesisPropose> ||
    std::is_same_v<Kind, GenesisAcceptance> || std::is_same_v<Kind, GenesisConflict>;

// The sender of a message: a node, and the memory with which it spoke.
using From = std::pair<NodeId, Incarnation>;

// A message at `coord` speaks for its proposer's memory only if that memory sent it.
[[nodiscard]] inline bool sender_owns_ballot(const From& from, const CoordNum& coord) {
  return coord.proposer == from.first && coord.incarnation == from.second;
}

// step() routes one input to the part that it concerns, and settle() does what follows, once a
// turn: begin with turn.cpp. A subject with a state of its own belongs in a part
// (docs/architecture.md).
class Replica::Implementation {
 public:
  Implementation(const ReplicaOptions& options, StateMachine& state, Voter& voter,
                 Recovered recovered, Timestamp now);

  void replay(Timestamp now, const RecordPart& part);
  void step(Timestamp now, Input&& input);
  void set_listeners(Listeners listeners) { shared_.outbox.set_listeners(listeners); }
  void take_output(Output& output, std::vector<AppliedRun>& applied);
  // Replica::take_votes() does the second if the first holds.
  [[nodiscard]] bool has_votes_before_work() const;
  void take_records(Output& output);
  [[nodiscard]] bool may_have_output() const { return !is_still() || !shared_.outbox.is_empty(); }
  [[nodiscard]] Timestamp now() const { return shared_.now; }
  [[nodiscard]] Incarnation incarnation() const { return shared_.options.incarnation; }
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] ReplicaView view() const;
  [[nodiscard]] const std::string& violation() const { return violations_.first(); }
  [[nodiscard]] const Learner& learner() const { return learner_; }
  [[nodiscard]] std::vector<PeerStatus> peers(Timestamp now) const;
  [[nodiscard]] Leader leader() const;
  [[nodiscard]] std::uint64_t held_bytes() const {
    const std::uint64_t open = proposer_.leads() ? proposer_.leading()->open_bytes() : 0;
    return learner_.retained_bytes() + learner_.unapplied_bytes() +
           proposer_.waiting().appends().bytes() + open;
  }
  [[nodiscard]] AppendError why_no_leader() const;
  [[nodiscard]] std::string why_stuck() const;
  [[nodiscard]] bool may_read_at_once(Timestamp now, Duration lease) const;
  [[nodiscard]] bool knows(NodeId id) { return sources_.knows(id); }
  void check_invariants() const;

 private:
  // replica.cpp: inputs.
  void start();
  void on(Deliver&& deliver);
  [[nodiscard]] bool screen_sender(const Deliver& deliver);
  void on(const FetchRange& range);
  void on(const Written& written);
  void on(const StorageTrouble& trouble);
  void on(const Eject& eject);
  void on(const ShutDown& shut_down);
  void on(const Tick& tick);
  void on(const MemoryLimits& lower);
  void on(const Demand& demand) { rest_.on(demand); }
  void note_hand_over(std::uint64_t sequence);

  // turn.cpp: the table of steps, and the states in which a turn skips some of them.
  struct Turn;
  struct Calm {
    std::uint64_t peers = 0;   // Peers::version(), when the calm began.
    std::uint64_t wishes = 0;  // Electorates::wishes().
    Timestamp deadline = {};   // After the last settle(); 0 if every turn must run the timers.
    bool is_still = false;     // No input since then has brought work.
  };
  void settle();
  [[nodiscard]] Timestamp earliest_due() const;
  [[nodiscard]] bool may_be_due() const { return !calm_ || shared_.now >= calm_->deadline; }
  [[nodiscard]] bool keeps_calm(const Input& input) const;
  [[nodiscard]] bool has_stable_leader() const;
  [[nodiscard]] bool has_chores() const;
  void calm_down();
  void review_calm();
  void check_calm();
  // In recording/roles_digest.cpp: of what the chores can change, without the log.
  [[nodiscard]] std::uint64_t digest_of_roles();
  [[nodiscard]] bool is_still() const { return calm_.has_value() && calm_->is_still; }
  void become_still();
  [[nodiscard]] static bool is_vote(const Input& input);
  [[nodiscard]] bool has_reason_to_settle();
  void check_stillness();
  [[nodiscard]] bool has_work() const;
  void wake_for_work();
  void review_rest();

  // replica_voting.cpp: appends, and phases 1 and 2.
  void on(Append&& append);
  void append_each(QueuedRun& run);
  [[nodiscard]] std::optional<AppendErrorKind> refusal_of(const Append& append) const;
  void refuse(const Append& append, std::optional<AppendErrorKind> refusal);
  void on(From from, const Prepare& prepare);
  void on(From from, const Promise& promise);
  void on(From from, const Conflict& conflict);
  void on(From from, const Abstention& abstention);
  void on(From from, const Propose& propose);
  enum class ProposeKind : std::uint8_t { kProposal, kRollCall, kRepair };
  [[nodiscard]] ProposeKind kind_of(const Propose& propose) const;
  void note_leader_alive(const Propose& propose);
  void vote_on(const Propose& proposal, bool listens);
  void on(From from, const Acceptance& acceptance);
  void on(From from, const Rejection& rejection);
  void on(From from, const SettleRequest& request);
  void campaign_if_due();
  void resign_if_unfit();
  void propose();
  // This node has counted a quorum for each of them.
  void commit_chosen(std::span<const PlacedRun> chosen);
  void count_own_votes(std::uint64_t sequence);

  // replica_beats.cpp: beats and echoes, and who leads.
  void on(From from, const Beat& beat);
  void heed(From from, const Beat& beat);
  void on(From from, const Echo& echo);
  void on(const PeerGone& gone);
  void on(const PeerSeen& seen);
  void adapt_to_pause_and_load();
  void on(const Transit& transit);
  void on(const StepDown& step_down);
  void on(const Transfer& transfer) { proposer_.succession().begin(transfer.successor); }
  void on(From from, const TransferRequest& request);
  void on(From from, const HandOver& message);
  void pass_on_the_lead();
  void hand_over(NodeId successor, StepDownReason reason);
  void take(From from, const PeerReport& report);
  [[nodiscard]] PeerReport report() const;
  void follow_leader();
  void limit_rate();
  [[nodiscard]] Timestamp next_beat() const;
  void beat();
  void warn_if_out_of_touch();

  // replica_reading.cpp: reads and master leases.
  void on(const Read& read);
  void on(From from, const ReadQuery& query);
  void on(From from, const ReadAnswer& answer);
  void on(From from, const LeaseRequest& request);
  void on(From from, const LeaseGrant& grant) { lease_.on(from.first, from.second, grant); }
  void serve_reads();
  void expire_granted_lease();

  // replica_learning.cpp: commits and learning.
  void on(From from, const Commit& commit) { commits_.on(from.first, commit); }
  void on(From from, const Fetch& fetch);
  void on(From from, const Entries& entries);
  void fetch_what_is_missing();
  [[nodiscard]] Timestamp next_fetch() const;
  void apply_ready();
  void apply_up_to(RoundNum last);
  void mark_applied();
  [[nodiscard]] bool extend_window(std::uint64_t rounds);
  void apply(const PlacedRun& run, RoundNum first, RoundNum end);
  void extend_known_window(std::uint64_t rounds);
  void note_upgrade();
  void obey_built_in(const Entry& entry, RoundNum round);
  void stop_if_too_old();
  void leave_old_version();
  void eject(const std::string& reason);
  // Ends all work that needs a state. `ejected_` says why.
  void stop_serving();
  [[nodiscard]] bool may_fetch() const {
    return learner_.has_state() && electorates_.genesis().has_value() &&
           !snapshots_.is_installing() && (!shared_.is_on_disk || feeder_.wants_entries());
  }
  // A wrong database must be marked before a snapshot of its round can be saved (plan_start()).
  [[nodiscard]] bool lacks_state() const {
    return !learner_.has_state() && electorates_.genesis().has_value() &&
           !snapshots_.is_installing() && (!shared_.is_on_disk || !feeder_.progress().is_busy);
  }
  void on(From from, const TimeQuery& query);
  void on(From from, const TimeAnswer& answer);
  void pass_time();
  [[nodiscard]] Timestamp next_turn_of_time() const;
  void begin_replay(const Recovered& recovered);
  void end_replay();

  // In skipping/replica_skipping.cpp: an entry that the state cannot apply.
  void fail_at_next(FailureKind kind, std::string cause, bool keeps_state);
  void set_failure(StateFailure failure);
  void clear_failure();
  void leave_failure_behind();
  // During a further attempt at a failed entry, the node has a state, but must not act as if it
  // worked.
  [[nodiscard]] bool serves() const { return learner_.has_state() && failure_ == nullptr; }
  [[nodiscard]] bool eject_if_faulty();
  [[nodiscard]] RoundNum ever_applied() const;
  [[nodiscard]] std::string explain(const StateFailure& failure) const;
  void on(const Skip& skip);
  void on(const StateRebuilt& rebuilt);
  void on(const RetryEntry& retry);
  void on(const Waive& waive) { doubts_.on(waive); }
  void on(const CaughtUp& /*caught_up*/) { shared_.options.knows_all_applied = true; }
  void on(From from, const SkipQuery& query);
  void on(From from, const SkipAnswer& answer);
  void on(From from, const VoidNote& note);
  [[nodiscard]] std::string refusal_of(const Skip& skip) const;
  [[nodiscard]] std::optional<SkipStance> stance_on(const SkipAttempt& attempt) const;
  [[nodiscard]] bool hears_of_skips_from(NodeId stranger, const Message& message) const;
  void pursue_skip();
  void obey_voids();
  void drop_state_if_misapplied();

  // replica_snapshots.cpp: taking, sending and installing snapshots.
  void on(const TakeSnapshot& take) { snapshots_.want(take.needs_state); }
  void on(const InstallSnapshot& install);
  void on(const PartSaved& saved);
  void on(const SnapshotLent& lent) { snapshots_.on(lent); }
  void on(const SnapshotGate& gate) { snapshots_.on(gate); }
  void on(const SnapshotPaused& paused);
  void on(const SnapshotRead& read);
  void on(From from, const SnapshotRequest& request);
  void on(From from, const SnapshotChunk& chunk);
  void on(From from, const Retain& retain) { snapshots_.sender().on(from.first, retain); }
  void load(const SnapshotRead& read);
  void leave_state_for(RoundNum snapshot);
  void write_due_checkpoint();
  // For a state on disk, in each turn.
  void go_on_installing();
  void install(const LoadedSnapshot& loaded);
  void install_stream(const LoadedSnapshot& switched);
  void serve_installed_state();
  [[nodiscard]] bool go_on_from(const LoadedSnapshot& loaded);
  void drop_unusable_state(const LoadedSnapshot& loaded);

  // replica_store.cpp: a state on disk.
  void start_from_store(const Recovered& recovered);
  void join_journal_to_store();
  void apply_prepared();
  void follow_database();
  void leave_lead_to_a_quicker_state();

  // replica_members.cpp: which nodes belong to the cluster.
  void hear_of_founding(const Speaker& speaker, const Message& message);
  void note_stranger(NodeId stranger);
  void on(const FoundCluster& command) { founding_.on(command); }
  void note_alive(From from, const Message& message);
  // These never arrive here: on(Deliver) handles founding messages, and the runner handles notes.
  template <class Kind>
    requires kConcernsFounding<Kind> || std::is_same_v<Kind, Note>
  void on(From /*from*/, const Kind& /*message*/) {}
  void on(From from, const Announcement& announcement);
  void on(From from, const Challenge& challenge);
  void on(From from, const Vouch& vouch);
  void on(const AskVersions& /*ask*/) { survey_.begin(); }
  void on(From from, const VersionQuery& query) {
    survey_.on(from.first, query, learner_.health());
  }
  void on(From from, const VersionAnswer& answer) { survey_.on(from.first, answer); }
  [[nodiscard]] bool wants_newer_format() const;
  void begin_survey_if_due();
  void survey_versions();
  void found();
  void update_participation();
  [[nodiscard]] bool is_serving_voter() const;
  void admit_others();
  void change_members();
  [[nodiscard]] bool may_vote() const { return participant_.may_vote(); }

  // Also there: votes that a node may have forgotten.
  void on(From from, const VoteQuery& query) { alarm_.on(from.first, from.second, query); }
  void on(From from, const VoteReminder& reminder);
  void on(From from, const VoteReport& report) { note_vote(from, report.last); }
  void on(From from, const Waiver& waiver) { doubts_.on(from.first, from.second, waiver); }
  void on(From from, const FloorReport& report);
  void note_vote(From from, const VoteMark& vote);
  void begin_doubts();
  void look_for_a_forgotten_start();
  void take_proof_of_rollback(const std::string& proof);

  // replica_standing.cpp: what the replica reports about itself.
  [[nodiscard]] Standing standing() const;
  [[nodiscard]] bool lags() const;
  void update_standing();
  [[nodiscard]] std::string participation_detail() const;

  Shared shared_;
  StateMachine& state_;
  ClusterId cluster_id_;  // The cluster's identity; 0 until the node knows it.
  Electorates electorates_;
  Learner learner_;
  Peers peers_;
  Leadership leadership_;
  Recency recency_{shared_, leadership_};
  AcceptorRole acceptor_;
  Reads reads_;
  MasterLease lease_;
  Timekeeper timekeeper_;
  StoreFeeder feeder_{shared_, state_, electorates_, learner_};
  SnapshotKeeper snapshots_;
  Fetcher fetcher_;
  Founding founding_;
  Readmission readmission_;
  Reconfiguration reconfiguration_;
  Participant participant_;
  Doubts doubts_{shared_, electorates_, learner_, peers_, participant_};
  RollbackAlarm alarm_{shared_, electorates_, learner_, acceptor_};
  Removal removal_;
  Strangers strangers_;
  Violations violations_;
  ProposerRole proposer_;
  Voids voids_{shared_, electorates_, learner_};
  Pledges pledges_{shared_, voids_};
  SkipCommand skip_command_{shared_, electorates_, voids_, pledges_};
  JournalContent journal_;
  Sources sources_;
  GrowthCheck growth_{shared_, state_, electorates_, learner_, acceptor_, sources_, violations_};
  Doorkeeper doorkeeper_;
  Greeter greeter_;
  Beats beats_;
  SettleRequests settle_requests_;
  LossWatch losses_;
  ProposalWindow window_;
  Commits commits_;
  FetchServer fetch_server_;
  ReadServer read_server_;
  Repair repair_{shared_,  electorates_, learner_,         acceptor_,
                 journal_, fetcher_,     settle_requests_, snapshots_};
  paxos::Listener listener_{shared_.options.limits, electorates_, shared_.assurances};
  VersionSurvey survey_{shared_, electorates_};

  // During a replay that began at the round of a database.
  std::optional<LogBelowStore> below_store_;
  std::optional<SavedSnapshot> journal_snapshot_;

  std::optional<Calm> calm_;

  Rest rest_{shared_, electorates_, learner_,  participant_, acceptor_, reads_, timekeeper_,
             peers_,  leadership_,  proposer_, fetcher_,     beats_,    alarm_};

  // Standing.
  Standing standing_ = Standing::kNoState;
  std::string ejected_;  // Why the node has no state; empty if it has one, or never had.
  std::shared_ptr<const StateFailure> failure_;

  // For check_invariants(): these values must never fall.
  mutable CoordNum checked_promise_;
  mutable RoundNum checked_applied_;

  SYNOD_RECORDED(shared_, cluster_id_, electorates_, learner_, peers_, leadership_, acceptor_,
                 proposer_, reads_, lease_, timekeeper_, snapshots_, fetcher_, founding_,
                 readmission_, reconfiguration_, participant_, doubts_, alarm_, removal_,
                 strangers_, violations_, journal_, sources_, doorkeeper_, greeter_, beats_,
                 settle_requests_, losses_, window_, commits_, fetch_server_, read_server_,
                 listener_, survey_, standing_, ejected_, checked_promise_, checked_applied_,
                 repair_, recency_, feeder_, below_store_, journal_snapshot_, calm_, rest_, voids_,
                 pledges_, skip_command_, failure_, growth_);
};

}  // namespace synod::protocol
