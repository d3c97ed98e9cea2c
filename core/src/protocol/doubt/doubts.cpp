#include "protocol/doubt/doubts.hpp"

#include <algorithm>
#include <utility>

#include <synod/hash.hpp>
#include <synod/probe.hpp>

#include "protocol/shared/list_of_nodes.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {
namespace {

// A volume may run on another machine, and return rolled back to one whose mark still matches. Any
// later quorum then meets the admission that the other machine has needed, except a quorum of this
// node alone. So the mark is no proof if the node's list suggests that the cluster has grown.
bool may_have_grown(const ReplicaOptions& options, const Electorates& electorates, RoundNum next) {
  const ElectoratePtr& electorate = electorates.at_or_newest(next);
  if (electorate == nullptr || !electorate->is_quorum_of_both(electorate->bit_of(options.id)))
    return false;
  const auto is_unknown = [&](NodeId node) {
    return !electorate->has_member(node) && !electorates.was_dismissed(node);
  };
  return std::ranges::any_of(options.founders.members, is_unknown, &Member::id) ||
         std::ranges::any_of(options.peers, is_unknown);
}

}  // namespace

void Doubts::restore(const SuccessorRecord& record) {
  recorded_ = shared_.options.incarnation = record.incarnation;
  participant_.begin_as_successor();
}

void Doubts::start() {
  const ReplicaOptions& options = shared_.options;
  const std::optional<GenesisMap>& genesis = electorates_.genesis();
  // Only the process that drew an incarnation asks for its admission. A later one cannot know
  // whether that incarnation has counted meanwhile.
  const bool has_founded = genesis.has_value() && genesis->incarnation_of(options.id) == recorded_;
  if (recorded_ != first_ && !participant_.was_admitted() && !has_founded) return draw_successor();
  const bool is_unproven = options.relies_on_freshness &&
                           (learner_.version().format < kOutsideMarkFormat ||
                            may_have_grown(options, electorates_, learner_.applied().next()));
  if (options.may_have_forgotten || is_unproven) draw_successor();
}

// A process draws at most one successor, so the waiver cannot cover a later doubt.
void Doubts::on(const Waive& /*waive*/) {
  if (participant_.is_unsure()) shared_.options.doubt_patience = Duration::zero();
}

// The record need not be durable before the first message. Votes and the admission wait for it,
// and until it is written, the next start has the same reason to doubt.
void Doubts::draw_successor() {
  SYNOD_MARK("doubts.draws-a-successor");
  const Incarnation last = recorded_;
  while (recorded_ == last || recorded_ == first_) {
    const std::uint64_t drawn =
        mix(shared_.prng.next() ^ static_cast<std::uint64_t>(shared_.now.microseconds()));
    recorded_ = Incarnation((first_.value() & kLineageBits) | (drawn & ~kLineageBits) | 1);
  }
  has_drawn_ = true;
  shared_.options.incarnation = recorded_;
  participant_.begin_as_successor();
  shared_.outbox.record(SuccessorRecord{recorded_});
}

void Doubts::write_anew() {
  shared_.outbox.record(IdentityRecord{first_});
  if (recorded_ == first_) return;
  participant_.write_earlier_admission();
  shared_.outbox.record(SuccessorRecord{recorded_});
}

bool Doubts::has_forgotten_a_start() const {
  if (has_drawn_ || participant_.is_behind_its_admission()) return false;
  return is_relative(electorates_.last_chosen(shared_.options.id), recorded_);
}

bool Doubts::take_proof(const std::string& proof) {
  const bool is_news = !has_drawn_;
  shared_.outbox.event(Warning{
      "this node's disk has lost votes, probably because its volume was rolled back: " + proof +
      (is_news ? ". The node asks to be admitted again. If it has formed a quorum with nodes that "
                 "lacked these entries, they are lost: compare the nodes' states"
               : ". The node allowed for that when it started")});
  if (!is_news) return false;
  const Incarnation before = shared_.options.incarnation;
  draw_successor();
  if (!shared_.options.may_change_incarnation) {
    shared_.options.incarnation = before;
    participant_.wait_for_restart();
  }
  return true;
}

// Tallies do not say which incarnation voted, so a waiver ends when another one speaks.
void Doubts::heard(NodeId node, Incarnation incarnation) {
  std::erase_if(shared_.assurances.waived, [&](const NodeMemory& each) {
    return each.node == node && each.incarnation != incarnation;
  });
}

void Doubts::on(NodeId from, Incarnation incarnation, const Waiver& /*waiver*/) {
  std::vector<NodeMemory>& waived = shared_.assurances.waived;
  if (!std::ranges::contains(waived, from, &NodeMemory::node))
    waived.push_back({from, incarnation});
}

void Doubts::settle() {
  const ElectoratePtr& electorate = electorates_.at_or_newest(learner_.applied().next());
  shared_.assurances.lost.clear();
  if (electorate != nullptr && knows_an_unsure_voter(*electorate)) return weigh(*electorate);
  if (waits_since_.has_value()) follow(std::nullopt);
}

void Doubts::weigh(const Electorate& electorate) {
  find_lost_memories();
  const std::optional<Votes> quorum = find_quorum(electorate);
  follow(quorum.has_value() ? find_wait(electorate, *quorum) : std::nullopt);
  waive_if_due(quorum.has_value());
  tell_members();
}

bool Doubts::knows_an_unsure_voter(const Electorate& electorate) const {
  return participant_.is_unsure() || std::ranges::any_of(peers_.rows(), [&](const auto& each) {
           return is_relative(electorate.incarnation_of(each.first), each.second.memory);
         });
}

bool Doubts::answers(const Peers::Row& row) const {
  return row.has_echoed(shared_.now.after(-2 * shared_.slow_beat())) &&
         row.reached_at >= row.gone_at;
}

// The loss must be present: a node that was admitted again, or is further than this one, has
// something to say about the open rounds. A late message proves nothing, but an echo does.
//
// A floor is no such loss: 1. A and C choose y. 2. A loses another round. 3. C forgets y. 4. B and
// C would find y's round free, although A has y. Nor is a journal that was set aside, because its
// files may still have y.
void Doubts::find_lost_memories() {
  std::vector<NodeMemory>& lost = shared_.assurances.lost;
  for (const auto& [node, row] : peers_.rows()) {
    const bool knows_nothing = row.is_passive() && row.report->applied <= learner_.applied();
    if (answers(row) && knows_nothing && !row.has_files_aside()) lost.push_back({node, row.memory});
  }
  if (participant_.may_vote() || learner_.is_below_floor() || participant_.has_files_aside())
    return;
  lost.push_back({shared_.options.id, shared_.options.incarnation});
}

RoundNum Doubts::open_floor_of(NodeId node) const {
  if (node == shared_.options.id) return learner_.is_below_floor() ? shared_.floor : RoundNum(0);
  const auto floor = floors_.find(node);
  const auto row = peers_.rows().find(node);
  if (floor == floors_.end() || row == peers_.rows().end()) return RoundNum(0);
  const bool repairs = answers(row->second) && row->second.is_passive();
  return repairs && floor->second > learner_.applied() ? floor->second : RoundNum(0);
}

bool Doubts::has_files_aside(NodeId node) const {
  if (node == shared_.options.id) return participant_.has_files_aside();
  const auto row = peers_.rows().find(node);
  return row != peers_.rows().end() && answers(row->second) && row->second.has_files_aside();
}

std::optional<Votes> Doubts::find_quorum(const Electorate& electorate) const {
  Votes present;
  if (participant_.may_vote()) {
    present = electorate.vote_of(shared_.options.id, shared_.options.incarnation);
  }
  for (const auto& [node, row] : peers_.rows()) {
    if (answers(row) && !row.is_passive()) present |= electorate.vote_of(node, row.memory);
  }
  return electorate.is_quorum_of_both(present.all) ? std::optional(present) : std::nullopt;
}

std::optional<Doubts::Wait> Doubts::find_wait(const Electorate& electorate,
                                              const Votes& quorum) const {
  const Assurances& assurances = shared_.assurances;
  if (electorate.elects(quorum, assurances) && electorate.chooses(quorum, assurances))
    return std::nullopt;
  return Wait{electorate.ids(electorate.unsure_among(quorum, assurances)),
              electorate.ids(electorate.silent_beside(quorum, assurances))};
}

std::string Doubts::explain(const Wait& wait) const {
  const std::string unsure = list_of_nodes(wait.unsure, " and ");
  const Advice* const advice = shared_.options.advice.get();
  const std::string recover =
      advice != nullptr ? advice->recover
                        : "stop all nodes, and run `synod recover` with all their directories "
                          "(docs/how-to/recover.md)";
  std::vector<NodeId> aside;
  std::vector<NodeId> others;
  for (const NodeId node : wait.absent) (has_files_aside(node) ? aside : others).push_back(node);
  const auto repairs = [this](NodeId node) { return open_floor_of(node) != RoundNum(0); };
  if (others.empty() && !aside.empty()) {
    const std::string owners = list_of_nodes(aside, " and ");
    return "the cluster waits for a person, because " + unsure +
           " may have lost votes before starting, and the files that " + owners +
           " has set aside may hold the only copy of an acknowledged entry. Delete nothing: " +
           (advice != nullptr ? advice->recover_aside : recover) +
           ". To go on without those files instead, start " + owners +
           " with an empty directory, or run `synod waive` at " + unsure +
           ": either can lose acknowledged entries";
  }
  if (!others.empty() && std::ranges::all_of(others, repairs)) {
    return "the cluster waits for the entry of round " + to_string(open_floor_of(others[0])) +
           ": the journal of node " + to_string(others[0]) + " has lost it, and " + unsure +
           " may have lost votes before starting. If this lasts, no node has a copy that is "
           "certain to be the last one. Delete nothing: " +
           recover;
  }
  return "the cluster waits for " + list_of_nodes(others, " or ") + ", because " + unsure +
         " may have lost votes before starting. Start the missing node. Only if its disk is gone "
         "for good, start it with an empty directory, or run `synod waive` at " +
         unsure + ": either can lose acknowledged entries";
}

void Doubts::follow(const std::optional<Wait>& wait) {
  if (!wait.has_value()) {
    waits_since_.reset();
    detail_.clear();
    has_warned_ = false;
    return;
  }
  if (!waits_since_.has_value()) waits_since_ = shared_.now;
  detail_ = explain(*wait);
  const bool lasts = shared_.now.since(*waits_since_) >= 2 * shared_.options.quorum_timeout;
  if (lasts && !std::exchange(has_warned_, true)) shared_.outbox.event(Warning{detail_});
}

// The wait counts even if this node sees a vote to spare: the leader may not get that vote.
void Doubts::waive_if_due(bool has_quorum) {
  if (!participant_.is_unsure() || !has_quorum) return quorum_since_.reset();
  if (!quorum_since_.has_value()) quorum_since_ = shared_.now;
  const ReplicaOptions& options = shared_.options;
  const Duration patience =
      options.doubt == Doubt::kNever ? Duration::zero() : options.doubt_patience;
  if (!waives_ && shared_.now.since(*quorum_since_) >= patience) {
    SYNOD_MARK("doubts.waives");
    waives_ = true;
    shared_.assurances.waived.push_back({options.id, options.incarnation});
    shared_.outbox.event(
        Warning{"this node may have lost votes, but stops waiting for more nodes, as it was told. "
                "Acknowledged entries that only the missing nodes hold can now be lost"});
  }
}

void Doubts::tell_members() {
  const bool has_floor = learner_.is_below_floor();
  const bool has_news = has_floor || (waives_ && participant_.is_unsure());
  if (!has_news || shared_.now < tell_at_) return;
  tell_at_ = shared_.now.after(shared_.beat());
  shared_.outbox.send(shared_.without_self(electorates_.members_known()),
                      has_floor ? Message(FloorReport{shared_.floor}) : Waiver{});
}

}  // namespace synod::protocol
