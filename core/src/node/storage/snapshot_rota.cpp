#include "node/storage/snapshot_rota.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

#include <synod/fields.hpp>

namespace synod {
namespace {

RoundNum round_of_last_snapshot(const ReplicaView& view) {
  return view.snapshots.saved.value_or(SavedSnapshot{}).round;
}

// One member that is left cannot go on alone, so two nodes do best to save at the same time.
bool has_two_other_voters(const std::vector<PeerStatus>& peers) {
  return std::ranges::count_if(peers, &PeerStatus::votes) >= 2;
}

}  // namespace

// A question, or the consent to it.
struct SnapshotRota::Slip {
  bool is_consent = false;
  std::uint64_t question = 0;
  RoundNum saved;  // Of the sender's last snapshot. The oldest one goes first.
  RoundNum goal;   // In a question: only a member that has applied this round may consent.

  static auto fields(auto& m) { return std::tie(m.is_consent, m.question, m.saved, m.goal); }
};

SnapshotRota::SnapshotRota(const RunnerShared& shared, StorageDriver& driver, Runtime& runtime,
                           const StateMachine& state, StorageWork& storage,
                           std::vector<Outgoing>& leaving)
    : shared_(shared),
      driver_(driver),
      runtime_(runtime),
      storage_(storage),
      leaving_(leaving),
      pause_(state.may_save_slowly(),
             shared.options.replica.guesses_first_pause ? Tuning().snapshot_every_bytes : 0) {}

// --- The gate.

// In the node's turn the gate stays open, because a database may first have to end its batch.
void SnapshotRota::set_gate() {
  // A view is too slow for each output, and a round adds at most one key.
  if (const RoundNum applied = shared_.replica->applied(); applied >= count_keys_at_) {
    count_keys_at_ = RoundNum(applied.value() + 1024);
    pause_.set_keys(shared_.replica->view().keys);
  }
  const bool closes = stage_ != Stage::kGoes && expected_pause() >= kLongSnapshotPause;
  if (closes == std::exchange(is_closed_, closes)) return;
  if (!closes && stage_ != Stage::kGoes) stage_ = Stage::kIdle;
  shared_.step(protocol::SnapshotGate{closes});
}

void SnapshotRota::on(protocol::SnapshotAtGate snapshot) {
  if (snapshot == protocol::SnapshotAtGate::kWaits && stage_ == Stage::kIdle) return begin();
  if (snapshot != protocol::SnapshotAtGate::kPassed) return;
  stage_ = Stage::kIdle;
  const Duration pause = std::max(runtime_.now(), shared_.now).since(shared_.now);
  // The request may have failed, or have found its snapshot saved already.
  if (shared_.replica->view().snapshots.work == SnapshotWork::kSaving)
    pause_.measured(pause, storage_.sizes().written);
  if (pause < kLongSnapshotPause) return;
  storage_.excuse(pause);
  shared_.step(protocol::SnapshotPaused{pause});
}

// --- Asking.

void SnapshotRota::begin() {
  stage_ = Stage::kAsks;
  since_ = ask_at_ = shared_.now;
  applied_at_question_ = shared_.replica->applied();
  may_hand_over_ = true;
  void_question();
}

void SnapshotRota::run_timers() {
  if (deadline() > shared_.now) return;
  const std::vector<PeerStatus> peers = shared_.replica->peers(shared_.now);
  must_wait(peers) ? ask(peers) : go_on(peers);
}

// A consent counts only until the next question, and so shows a member that answers promptly.
void SnapshotRota::ask(const std::vector<PeerStatus>& peers) {
  const ReplicaOptions& options = shared_.options.replica;
  std::vector<NodeId> members;
  Duration round_trip = Duration::zero();
  for (const PeerStatus& peer : peers) {
    members.push_back(peer.id);
    round_trip = std::max(round_trip, peer.round_trip.value_or(Duration::zero()));
  }
  ask_interval_ = options.retransmit_after + 2 * std::min(round_trip, options.quorum_timeout / 2);
  ask_at_ = shared_.now.after(ask_interval_);
  void_question();
  const ReplicaView view = shared_.replica->view();
  send(std::move(members), {.question = question_,
                            .saved = round_of_last_snapshot(view),
                            .goal = std::exchange(applied_at_question_, view.applied)});
}

void SnapshotRota::void_question() {
  ++question_;
  consents_.clear();
}

// A silent member that has asked lately is probably saving. Any other one is probably down, or of a
// release that does not answer, and gets only a short time.
bool SnapshotRota::must_wait(const std::vector<PeerStatus>& peers) const {
  // A node without space does not vote, and only the snapshot can change that.
  if (peers.size() < 2 || storage_.lacks_space()) return false;
  const Duration timeout = shared_.options.replica.quorum_timeout;
  const Duration turn_max = 10 * timeout + 4 * expected_pause();
  const Duration waited = shared_.now.since(since_);
  if (waited >= turn_max * static_cast<int>(peers.size() + 1)) return false;
  return std::ranges::any_of(peers, [&](const PeerStatus& peer) {
    if (consents_.contains(peer.id)) return false;
    const auto asked = asked_at_.find(peer.id);
    return waited < timeout + 2 * ask_interval_ ||
           (asked != asked_at_.end() && shared_.now < asked->second.after(turn_max));
  });
}

// --- Notes.

void SnapshotRota::on_note(NodeId from, std::span<const std::byte> bytes) {
  Slip slip;
  if (!from_bytes(bytes, slip)) return;
  if (!slip.is_consent) return answer(from, slip);
  if (stage_ != Stage::kAsks || slip.question != question_) return;
  consents_[from] = slip.saved;
  const std::vector<PeerStatus> peers = shared_.replica->peers(shared_.now);
  if (!must_wait(peers)) go_on(peers);
}

void SnapshotRota::answer(NodeId from, const Slip& question) {
  asked_at_[from] = shared_.now;
  const ReplicaView view = shared_.replica->view();
  const RoundNum saved = round_of_last_snapshot(view);
  const bool is_later = std::tie(saved, view.id) > std::tie(question.saved, from);
  const bool yields = stage_ == Stage::kIdle || (stage_ == Stage::kAsks && is_later);
  // The cluster will need this node's votes, and its own snapshot would slow them.
  const bool is_ready =
      view.applied >= question.goal && view.snapshots.work != SnapshotWork::kSaving;
  if (!yields || !is_ready) return;
  void_question();
  send({from}, {.is_consent = true, .question = question.question, .saved = saved, .goal = {}});
}

void SnapshotRota::send(std::vector<NodeId> to, const Slip& slip) {
  leaving_.push_back({std::move(to), protocol::Note{std::string(kNoteName), to_payload(slip)}});
}

// --- The node's turn.

void SnapshotRota::go_on(const std::vector<PeerStatus>& peers) {
  const bool is_spare = has_two_other_voters(peers);
  const bool hands_over = is_spare && may_hand_over_ && shared_.replica->leader().is_self();
  successor_ = hands_over ? successor_among(peers) : NodeId();
  if (successor_ != NodeId()) {
    stage_ = Stage::kHandsOver;
    may_hand_over_ = false;
    return shared_.step(protocol::Transfer{successor_});
  }
  stage_ = Stage::kLeaves;
  runtime_.post(lifetime_.guard([this, is_spare] {
    if (stage_ != Stage::kLeaves || !shared_.active()) return;
    if (is_spare && before_pause_) before_pause_();
    driver_.run_as_turn([this] {
      stage_ = Stage::kGoes;
      shared_.step(protocol::Tick{});
    });
  }));
}

// The best one is the member that will save last. One that has just saved may not seem able to lead
// until its next echo, for which the transfer waits.
NodeId SnapshotRota::successor_among(const std::vector<PeerStatus>& peers) const {
  const ReplicaView view = shared_.replica->view();
  std::tuple<bool, RoundNum, NodeId> best;
  for (const PeerStatus& peer : peers) {
    const auto consent = consents_.find(peer.id);
    const Member* const member = view.cluster != nullptr ? view.cluster->find(peer.id) : nullptr;
    if (consent != consents_.end() && peer.votes && member != nullptr && member->roles.propose) {
      best = std::max(best, std::tuple(true, consent->second, peer.id));
    } else if (peer.could_lead) {
      best = std::max(best, std::tuple(false, RoundNum(0), peer.id));
    }
  }
  return std::get<NodeId>(best);
}

// After a failure the node saves although it leads.
void SnapshotRota::on(const TransferEnded& ended) {
  if (stage_ != Stage::kHandsOver || ended.successor != successor_) return;
  stage_ = Stage::kAsks;
  ask_at_ = shared_.now;
  void_question();
}

}  // namespace synod
