// How members come and go: admission, changes that the state wants, removal.
#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "base/add_once.hpp"
#include "base/mutants.hpp"
#include "protocol/replica_implementation.hpp"

namespace synod {

// Why the members that the state wants do not take part yet, for a person.
std::string Replica::Implementation::objection() const {
  if (!electorates_.refusal().empty()) return electorates_.refusal();
  std::string silent;
  const auto add = [](std::string& nodes, NodeId node) {
    nodes += (nodes.empty() ? "node " : ", node ") + to_string(node);
  };
  if (const ElectoratePtr& present = electorates_.newest(); !heard_quorums(lately(), false)) {
    for (const NodeId node : present->acceptors()) {
      if (node != shared_.options.id && !peers_.has_heard(node, lately())) add(silent, node);
    }
    if (!silent.empty()) {
      return "too few of the present members are running, so nothing can change: start " + silent;
    }
  }
  std::string busy;
  for (const NodeId node : electorates_.missing()) {
    if (node != shared_.options.id) add(peers_.has_heard(node, lately()) ? busy : silent, node);
  }
  if (!silent.empty() && electorates_.genesis()->survivor.has_value() &&
      electorates_.newest()->members().size() == 1) {
    return "this recovered cluster keeps new entries on one disk only, until all members run. "
           "Start " +
           silent + " with an empty directory and cluster id " + to_string(cluster_id_);
  }
  if (!silent.empty()) {
    return "this node hears nothing from " + silent +
           ". Every node named here must run, and be able to connect to the members. If an id or an "
           "address is wrong, append an entry with the right members";
  }
  if (!busy.empty())
    return "the change waits until these nodes have caught up with the log and reach the leader: " +
           busy;
  return "too few of the wanted members are running, or none that may propose. Start them, or append "
         "an entry that lists running nodes";
}

// Tells of new members, and, after a while, of members that the state wants and that cannot work: again where
// the reason is another one by then.
void Replica::Implementation::watch_cluster() {
  for (const IncarnationChange& change : electorates_.take_memory_news()) {
    shared_.outbox.event(MemoryChanged{change.from, change.node, change.incarnation});
  }
  for (ClusterChanged& change : electorates_.take_news()) shared_.outbox.event(std::move(change));
  const Duration pause = shared_.options.idle_interval * 4;
  if (std::exchange(wish_seen_, electorates_.wishes()) != electorates_.wishes()) {
    last_objection_.clear();
    warn_of_objection_at_ = wants_other_members() ? shared_.now.after(pause) : Timestamp::max();
  }
  if (shared_.now < warn_of_objection_at_) return;
  warn_of_objection_at_ = Timestamp::max();
  if (!wants_other_members()) return last_objection_.clear();
  warn_of_objection_at_ = shared_.now.after(pause);
  // A node that is joining does not hear all members, and would blame them.
  if (!electorates_.has_member(shared_.options.id) && electorates_.refusal().empty()) return;
  if (std::string why = objection(); why != std::exchange(last_objection_, why)) {
    shared_.outbox.event(
        Warning{"the state wants other members, but the present ones stay: " + last_objection_});
  }
}

// Calls the nodes that get no beats: those that the state wants, and those in this node's own list.
// A node that has left, or is not a member yet, may start with an empty directory and an old list:
// it must hear of this cluster before it founds another one (H26).
void Replica::Implementation::greet() {
  if (shared_.now < greet_at_ || electorates_.newest() == nullptr) return;
  const Duration idle = shared_.options.idle_interval;
  greet_at_ = shared_.now.after(idle);
  std::vector<NodeId> nodes = electorates_.missing();
  if (may_vote()) {
    for (const NodeId peer : shared_.options.peers) add_once(nodes, peer);
    for (const Member& founder : shared_.options.founders.members) add_once(nodes, founder.id);
  }
  std::erase(nodes, shared_.options.id);
  std::erase_if(nodes, [&](NodeId id) {
    return electorates_.has_member(id) || peers_.has_heard(id, shared_.now.after(-idle / 2));
  });
  call(std::move(nodes));
}

// For a sign of life.
void Replica::Implementation::call(std::vector<NodeId> nodes) {
  shared_.outbox.send(std::move(nodes), ReadQuery{0});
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
    const bool lives = heard_quorums(since, true, due->memory.node);
    if (!lives && !SYNOD_MUTANT("admits-without-quorum")) {
      ask_for_signs_of_life(NodeId(0));
      break;
    }
    readmission_.proposed(due->memory);
    append_built_in(EntryKind::kReadmit, encode(due->memory));
  }
}

// The members become those that the state wants, as soon as all new ones have answered, and quorums among
// all: otherwise the change could leave a cluster that can choose nothing any more. They are asked at one
// moment, because one that answered earlier may be gone.
void Replica::Implementation::change_members() {
  const Cluster* const wanted = electorates_.wanted();
  const std::vector<NodeId> missing = electorates_.missing();
  const bool has_task = wanted != nullptr && proposer_.leads();
  if (!has_task) next_members_asked_ = 0;
  if (!has_task || !readmission_.silent(missing).empty() || SYNOD_MUTANT("members-never-change")) {
    ask_next_members_at_ = Timestamp::max();
    return;
  }
  if (ask_next_members_at_ == Timestamp::max() || shared_.now >= ask_next_members_at_) {
    SYNOD_MARK("replica.asks-the-next-members");
    asked_next_members_at_ = shared_.now;
    // A new question voids the answer to the last one, which may have a long way.
    ask_next_members_at_ = shared_.now.after(shared_.pace.patience(
        shared_.backed_off(shared_.options.retransmit_after * 4, next_members_asked_++)));
    readmission_.ask(missing);
    std::vector<NodeId> members;
    for (const Member& member : wanted->members) {
      if (member.id != shared_.options.id) members.push_back(member.id);
    }
    call(std::move(members));
  }
  if (asked_next_members_at_ == Timestamp::max()) return;
  auto admitted = readmission_.newcomers(missing, asked_next_members_at_);
  if (!admitted.has_value()) return;
  const MembersChange change{*wanted, *std::move(admitted), electorates_.wishes()};
  const Electorate next = electorates_.electorate_after(change);
  AcceptorSet heard = peers_.heard_since(asked_next_members_at_, next);
  for (const auto& [node, incarnation] : change.admitted) heard |= next.bit_of(node, incarnation);
  // Without a proposer no lost memory could be replaced, nor the change be taken back.
  const bool has_proposer = std::ranges::any_of(wanted->members, [&](const Member& member) {
    const Incarnation counts = next.incarnation_of(member.id);
    const bool is_new = std::ranges::find(missing, member.id) != missing.end();
    return member.roles.propose &&
           (is_new || peers_.has_heard(member.id, counts, asked_next_members_at_));
  });
  const bool lives = next.is_phase1_quorum(heard) && next.is_phase2_quorum(heard) && has_proposer;
  if (!lives && !SYNOD_MUTANT("changes-to-silent-members")) return;
  asked_next_members_at_ = Timestamp::max();
  ask_next_members_at_ = shared_.now.after(shared_.jittered(shared_.options.campaign_timeout * 4));
  append_built_in(EntryKind::kMembers, encode(change));
}

// Appends an entry that no caller waits for. If it is lost, its cause asks for it again.
void Replica::Implementation::append_built_in(EntryKind kind, Payload payload) {
  Append append;
  append.entry.id = shared_.prng.entry_id();
  append.entry.kind = kind;
  append.entry.payload = std::move(payload);
  append.deadline = shared_.now.after(shared_.options.campaign_timeout * 4);
  proposer_.enqueue_first(std::move(append));
}

}  // namespace synod
