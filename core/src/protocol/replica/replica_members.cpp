// Which nodes belong to the cluster: the founding, strangers, readmission and changes of members.
#include <optional>
#include <string>
#include <utility>

#include <synod/probe.hpp>

#include "protocol/replica/replica_implementation.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {

// The log may have made the stranger a member, unless the founders are the members for good.
void Replica::Implementation::note_stranger(NodeId stranger) {
  if (!state_.may_change_members()) return;
  // A node without its state makes no progress, but is not stranded while it knows a leader.
  if (snapshots_.is_installing() || (lacks_state() && leader().is_known()))
    return strangers_.reassure();
  strangers_.called_by(stranger);
  if (!may_vote()) return;
  strangers_.on(shared_.options.id, shared_.options.incarnation,
                ReadAnswer{0, read_server_.untouched_from(), learner_.applied()});
}

void Replica::Implementation::hear_of_founding(const Speaker& speaker, const Message& message) {
  // A node that sends a founding message does not know the complete map yet.
  if (cluster_id_ != ClusterId()) {
    if (speaker.cluster != shared_.options.cluster) return;
    if (speaker.reached) note_alive({speaker.id, speaker.incarnation}, message);
    return greeter_.tell_of_the_cluster(speaker);
  }
  std::visit(
      [&](const auto& each) {
        if constexpr (kConcernsFounding<std::decay_t<decltype(each)>>) founding_.on(speaker, each);
      },
      message);
  if (!founding_.violation().empty())
    return violations_.report_contradiction(founding_.violation());
  found();
}

void Replica::Implementation::note_alive(From from, const Message& message) {
  readmission_.heard(from.first, from.second);
  doubts_.heard(from.first, from.second);
  peers_.hear(from.first, from.second, message);
  snapshots_.receiver().hear();
}

void Replica::Implementation::on(From from, const Announcement& announcement) {
  if (may_vote()) readmission_.on(from.first, from.second, announcement);
}

void Replica::Implementation::on(From from, const Challenge& challenge) {
  if (may_vote() && !participant_.seeks_admission()) return;
  readmission_.on(from.first, challenge, doubts_.has_drawn());
  fetcher_.settled_elsewhere(from.first, challenge.settled_to);
}

// A vouch may come late. If the memory that counts has spoken since, it must not be replaced.
void Replica::Implementation::on(From from, const Vouch& vouch) {
  const Timestamp since = shared_.now.after(-3 * shared_.options.idle_interval / 2);
  const bool speaks = peers_.has_heard(vouch.memory.node, vouch.memory.expected, since);
  if (speaks) return;
  if (proposer_.leads()) return readmission_.on(vouch);
  if (leader().hops == 1 && leader().id() != from.first) shared_.outbox.send(leader().id(), vouch);
}

void Replica::Implementation::found() {
  const GenesisMap* map = founding_.complete_map();
  if (map == nullptr || electorates_.genesis().has_value()) return;
  cluster_id_ = identity_of(shared_.options.cluster, *map);
  electorates_.found(*map);
  learner_.found(map->origins_max);
  if (shared_.is_on_disk) feeder_.restart(false);
  learner_.set_version(map->version);
  state_.set_version(map->version.state);
  stop_if_too_old();
  // The initial state of a later version may have another window, or other members (H22).
  if (!map->version.includes(shared_.versions.oldest)) return leave_old_version();
  (void)extend_window(window_.concurrency());
  // The founder was picked because it should lead. A canvass would prefer the lowest id.
  if (shared_.options.has_picked_founder && founding_.has_won()) proposer_.succession().designate();
}

void Replica::Implementation::update_participation() {
  found();
  participant_.set_objection(growth_.review());
  if (!participant_.update()) return;
  if (participant_.participation() == Participation::kPassive)
    proposer_.step_down(StepDownReason::kPassive);
  // The others learn this node's incarnation at once, and their answers show what it missed.
  if (may_vote() && !rest_.starts_at_rest()) greeter_.ask_for_signs_of_life();
}

// Whether this node is a member that votes and serves, and has no reason to expect a change of
// that.
bool Replica::Implementation::is_serving_voter() const {
  return may_vote() && !participant_.is_behind_its_admission() && serves() &&
         !shared_.is_shut_down && electorates_.has_member(shared_.options.id);
}

// A memory is replaced only if a quorum without it lives. Otherwise the proposal would wait for the
// memory that it replaces, as when a node runs with an old directory for a moment.
void Replica::Implementation::admit_others() {
  if (!may_vote()) return;
  if (leader().is_another()) readmission_.vouch(leader().via);
  while (const auto due = readmission_.due()) {
    if (!proposer_.leads()) break;
    // A leader chooses the admission without another phase 1.
    const Timestamp since = due->proved_at.after(-shared_.options.retransmit_after);
    const bool votes_itself = is_relative(due->memory.expected, due->memory.incarnation);
    const bool lives = votes_itself || peers_.heard_quorums(since, true, due->memory.node);
    if (!lives) {
      greeter_.ask_for_signs_of_life();
      break;
    }
    readmission_.proposed(due->memory);
    proposer_.waiting().enqueue_built_in(EntryKind::kReadmit, encode(due->memory));
  }
  if (proposer_.leads() && participant_.seeks_admission() &&
      !proposer_.is_under_way(EntryKind::kReadmit)) {
    SYNOD_MARK("replica.admits-itself");
    const NodeId self = shared_.options.id;
    const Readmit own{self, electorates_.last_chosen(self), shared_.options.incarnation};
    proposer_.waiting().enqueue_built_in(EntryKind::kReadmit, encode(own));
  }
}

void Replica::Implementation::change_members() {
  if (const auto change = reconfiguration_.due(proposer_.leads())) {
    proposer_.waiting().enqueue_built_in(EntryKind::kMembers, encode(*change));
  }
}

bool Replica::Implementation::wants_newer_format() const {
  return learner_.version().format < shared_.versions.newest.format && proposer_.leads() &&
         !rest_.is_resting() && shared_.options.raises_format;
}

// An old format keeps the faults that later ones have mended, so the leader raises it as soon as
// every member can follow. The state's version stays with the operator.
void Replica::Implementation::begin_survey_if_due() {
  if (!wants_newer_format() || shared_.now < survey_.unasked_at()) return;
  calm_.reset();
  survey_.begin_unasked();
}

void Replica::Implementation::survey_versions() {
  if (!survey_.runs()) return;
  const bool are_ready = survey_.settle(learner_.version(), learner_.health());
  if (!are_ready || !wants_newer_format()) return;
  proposer_.waiting().enqueue_built_in(
      upgrade_to({shared_.versions.newest.format, learner_.version().state}));
}

// --- Votes that a node may have forgotten: the routes between Doubts and the RollbackAlarm.

void Replica::Implementation::begin_doubts() {
  if (violations_.any()) return;
  doubts_.start();
  alarm_.start(acceptor_.at_start());
}

void Replica::Implementation::note_vote(From from, const VoteMark& vote) {
  if (from.first != shared_.options.id) alarm_.note(from.first, from.second, vote);
}

void Replica::Implementation::on(From from, const VoteReminder& reminder) {
  if (const std::optional<std::string> proof = alarm_.on(from.first, reminder)) {
    take_proof_of_rollback(*proof);
  }
}

void Replica::Implementation::on(From from, const FloorReport& report) {
  doubts_.on(from.first, report);
  // The node's own fetches end at the first open round.
  const RoundNum floor = report.floor;
  if (floor > learner_.settled_to() && learner_.settled(floor) != nullptr)
    return on(from, Fetch{0, floor, floor});
  repair_.pass_on(from.first, from.second, report.floor);
}

void Replica::Implementation::look_for_a_forgotten_start() {
  if (!doubts_.has_forgotten_a_start()) return;
  take_proof_of_rollback("the log names a later start of this node than its journal does");
}

void Replica::Implementation::take_proof_of_rollback(const std::string& proof) {
  if (!doubts_.take_proof(proof)) return;
  proposer_.step_down(StepDownReason::kRollback);
  update_participation();
  beats_.send_soon();
}

AppendError Replica::Implementation::why_no_leader() const {
  AppendError error = proposer_.why_no_leader();
  if (!doubts_.detail().empty()) error.detail = doubts_.detail();
  if (std::string why = why_stuck(); !why.empty()) error.detail = std::move(why);
  return error;
}

}  // namespace synod::protocol
