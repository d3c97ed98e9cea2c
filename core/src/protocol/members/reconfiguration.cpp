#include "protocol/members/reconfiguration.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "protocol/shared/list_of_nodes.hpp"

namespace synod::protocol {

std::string Reconfiguration::silent_among(const std::vector<NodeId>& nodes) const {
  std::vector<NodeId> others = shared_.without_self(nodes);
  std::erase_if(others, [this](NodeId node) { return peers_.has_heard(node, shared_.lately()); });
  return list_of_nodes(others, ", ");
}

std::string Reconfiguration::why_writes_wait() const {
  const std::string wait = "this new cluster takes no writes until its members have joined";
  const std::string silent = silent_among(electorates_.missing());
  if (silent.empty()) return wait + ", which they are doing";
  return wait + ". Start " + silent + " with an empty directory and cluster id " +
         to_string(cluster_id_) +
         ". If a machine is gone, start its node on another one, or, unless the members are "
         "fixed, run `synod members remove`";
}

// Why the members that the state wants do not take part yet, for a person.
std::string Reconfiguration::objection() const {
  if (!electorates_.refusal().empty()) return electorates_.refusal();
  if (!peers_.heard_quorums(shared_.lately(), false)) {
    const std::string silent = silent_among(electorates_.newest()->acceptors());
    if (!silent.empty()) {
      return "too few of the present members are running, so nothing can change: start " + silent;
    }
  }
  const std::string silent = silent_among(electorates_.missing());
  if (!silent.empty() && electorates_.genesis()->survivor.has_value() &&
      electorates_.newest()->members().size() == 1) {
    if (!shared_.options.writes_while_regrowing) return why_writes_wait();
    if (const auto& advice = shared_.options.advice) return advice->one_disk + silent;
    return "this recovered cluster keeps new entries on one disk only, until all members run. "
           "Start " +
           silent + " with an empty directory and cluster id " + to_string(cluster_id_);
  }
  if (!silent.empty()) {
    return "this node hears nothing from " + silent +
           ". Every node named here must run, and be able to connect to the members. If an id or "
           "an address is wrong, correct the members";
  }
  const std::string busy = list_of_nodes(shared_.without_self(electorates_.missing()), ", ");
  if (!busy.empty())
    return "the change waits until these nodes have caught up with the log and reach the leader: " +
           busy;
  return "too few of the wanted members are running, or none that may propose. Start them, or "
         "change the members to nodes that run";
}

void Reconfiguration::apply(const MembersChange& change, RoundNum round) {
  if (electorates_.change(change, round)) return peers_.all_admitted();
  if (!electorates_.contradicts(change)) return;
  shared_.outbox.event(Warning{
      "in round " + to_string(round) +
      " a leader changed to members that this node's state never wanted. The states differ, and "
      "the cluster may split in two: stop the clients, and compare the nodes"});
}

// Reports new members. Warns after a while if the wanted members cannot work, and again whenever
// the reason changes.
void Reconfiguration::report() {
  for (const IncarnationChange& change : electorates_.take_memory_news()) {
    shared_.outbox.event(MemoryChanged{change.from, change.node, change.incarnation});
  }
  for (ClusterChanged& change : electorates_.take_news()) shared_.outbox.event(std::move(change));
  const Duration pause = shared_.options.idle_interval * 4;
  if (std::exchange(wish_seen_, electorates_.wishes()) != electorates_.wishes()) {
    last_objection_.clear();
    warn_at_ = is_wanted() ? shared_.now.after(pause) : Timestamp::max();
  }
  if (shared_.now < warn_at_) return;
  warn_at_ = Timestamp::max();
  if (!is_wanted()) return last_objection_.clear();
  warn_at_ = shared_.now.after(pause);
  // A node that is joining does not hear all members, and would blame them.
  if (!electorates_.has_member(shared_.options.id) && electorates_.refusal().empty()) return;
  if (std::string why = objection(); why != std::exchange(last_objection_, why)) {
    shared_.outbox.event(
        Warning{"the state wants other members, but the present ones stay: " + last_objection_});
  }
}

// The members become those that the state wants, as soon as all new ones have answered, and quorums
// among all: otherwise the change could leave a cluster that can choose nothing any more. They are
// asked at one moment, because one that answered earlier may be gone.
std::optional<MembersChange> Reconfiguration::due(bool leads) {
  const Cluster* const wanted = electorates_.wanted();
  const std::vector<NodeId> missing = electorates_.missing();
  const bool has_task = wanted != nullptr && leads;
  if (!has_task) times_asked_ = 0;
  if (!has_task || !readmission_.silent(missing).empty()) {
    ask_at_ = Timestamp::max();
    return std::nullopt;
  }
  if (ask_at_ == Timestamp::max() || shared_.now >= ask_at_) {
    SYNOD_MARK("replica.asks-the-next-members");
    asked_at_ = shared_.now;
    // A new question voids the answer to the last one, which may still be in transit.
    ask_at_ = shared_.now.after(shared_.pace.patience(
        shared_.backed_off(shared_.options.retransmit_after * 4, times_asked_++)));
    readmission_.ask(missing);
    std::vector<NodeId> members;
    for (const Member& member : wanted->members) {
      if (member.id != shared_.options.id) members.push_back(member.id);
    }
    shared_.outbox.call(std::move(members));
  }
  if (asked_at_ == Timestamp::max()) return std::nullopt;
  auto admitted = readmission_.newcomers(missing, asked_at_);
  if (!admitted.has_value()) return std::nullopt;
  const MembersChange change{*wanted, *std::move(admitted), electorates_.wishes()};
  const Electorate next = electorates_.electorate_after(change);
  AcceptorSet heard = peers_.heard_since(asked_at_, next);
  for (const auto& [node, incarnation] : change.admitted) heard |= next.bit_of(node, incarnation);
  // Without a proposer no lost memory could be replaced, nor the change be taken back.
  const bool has_proposer = std::ranges::any_of(wanted->members, [&](const Member& member) {
    const Incarnation counts = next.incarnation_of(member.id);
    const bool is_new = std::ranges::contains(missing, member.id);
    const bool can_start_empty = electorates_.needs_no_memory(member);
    return member.roles.propose &&
           (is_new || can_start_empty || peers_.has_heard(member.id, counts, asked_at_));
  });
  const bool lives = next.is_quorum_of_both(heard) && has_proposer;
  if (!lives) return std::nullopt;
  asked_at_ = Timestamp::max();
  ask_at_ = shared_.now.after(shared_.jittered(shared_.options.campaign_timeout * 4));
  return change;
}

}  // namespace synod::protocol
