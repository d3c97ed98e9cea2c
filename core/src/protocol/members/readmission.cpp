#include "protocol/members/readmission.hpp"

#include <algorithm>

#include <synod/probe.hpp>

namespace synod::protocol {

void Readmission::announce(const std::vector<NodeId>& members) {
  if (shared_.now < announce_at_) return;
  announce_at_ = shared_.now.after(shared_.jittered(shared_.options.idle_interval));
  const Incarnation expected = electorates_.last_chosen(shared_.options.id);
  shared_.outbox.send(members, Announcement{expected, 0, learner_.applied()});
}

void Readmission::on(NodeId from, const Challenge& challenge, bool is_drawn) {
  const Incarnation expected = electorates_.last_chosen(shared_.options.id);
  if (expected == shared_.options.incarnation || challenge.challenge == 0) return;
  SYNOD_MARK("readmission.answers-a-challenge");
  const Announcement answer{expected, challenge.challenge, learner_.applied()};
  if (is_drawn) return shared_.outbox.send_after_records(from, answer);
  shared_.outbox.send(from, answer);
}

void Readmission::on(NodeId from, Incarnation incarnation, const Announcement& announcement) {
  const Incarnation last = electorates_.last_chosen(from);
  if (incarnation == Incarnation(0) || !electorates_.welcomes(from)) return;
  if (incarnation == last || announcement.expected != last) return;
  Candidate& candidate = candidate_of(from);
  const bool proves = candidate.incarnation == incarnation && candidate.challenge != 0 &&
                      announcement.challenge == candidate.challenge;
  if (proves && !candidate.answered) {
    SYNOD_MARK("readmission.memory-is-alive");
    candidate.answered = true;
    candidate.answered_at = shared_.now;
    candidate.applied = announcement.applied;
    // A leader that hears the candidate admits it long before then.
    candidate.vouch_at = shared_.now.after(proof_lasts());
  }
  if (announcement.challenge != 0) return;
  // The node has answered. A new challenge for each announcement could put off the vouch for ever.
  const bool is_member = electorates_.has_member(from);
  const bool is_fresh = is_member && candidate.answered && shared_.now < candidate.vouch_at;
  if (candidate.incarnation == incarnation && is_fresh) return;
  if (candidate.incarnation != incarnation || candidate.expected != last) {
    candidate = {from, incarnation, last};
  }
  // The answer may be on its way, and a new challenge would void it.
  const bool is_open = candidate.challenge != 0 && !candidate.answered &&
                       shared_.now.since(candidate.asked_at) < 4 * shared_.options.idle_interval;
  is_open ? repeat(candidate) : ask(candidate);
}

Readmission::Candidate& Readmission::candidate_of(NodeId node) {
  const auto known = std::ranges::find(candidates_, node, &Candidate::node);
  if (known != candidates_.end()) return *known;
  if (candidates_.size() >= shared_.options.limits.members_max) candidates_.clear();
  return candidates_.emplace_back(Candidate{node, {}, {}});
}

void Readmission::vouch(NodeId leader) {
  std::erase_if(candidates_, [&](const Candidate& candidate) {
    if (!candidate.answered || shared_.now < candidate.vouch_at) return false;
    if (!electorates_.has_member(candidate.node)) return false;
    // The proof ran out while no node led.
    if (shared_.now > candidate.vouch_at.after(shared_.options.retransmit_after)) return true;
    SYNOD_MARK("readmission.vouches-for-a-memory");
    shared_.outbox.send(leader, Vouch{{candidate.node, candidate.expected, candidate.incarnation}});
    return true;  // If the leader does not admit the node, it announces itself again.
  });
}

void Readmission::on(const Vouch& vouch) {
  const auto& [node, expected, incarnation] = vouch.memory;
  const Incarnation last = electorates_.last_chosen(node);
  if (node == shared_.options.id || incarnation == Incarnation(0) || !electorates_.has_member(node))
    return;
  if (incarnation == last || expected != last) return;
  SYNOD_MARK("readmission.another-vouches-for-a-memory");
  Candidate& candidate = candidate_of(node);
  candidate = {node, incarnation, expected};
  candidate.answered = true;
  candidate.answered_at = shared_.now;
  candidate.vouch_at = shared_.now.after(proof_lasts());  // If another node leads by then.
}

std::vector<NodeId> Readmission::silent(std::vector<NodeId> nodes) const {
  // They announce themselves every idle_interval.
  const Timestamp lately = shared_.now.after(-3 * shared_.options.idle_interval);
  for (const Candidate& each : candidates_) {
    if (each.answered_at != Timestamp() && each.answered_at >= lately) std::erase(nodes, each.node);
  }
  return nodes;
}

void Readmission::ask(const std::vector<NodeId>& nodes) {
  for (Candidate& each : candidates_) {
    if (std::ranges::contains(nodes, each.node)) ask(each);
  }
}

std::optional<std::vector<MembersChange::Admission>> Readmission::newcomers(
    const std::vector<NodeId>& nodes, Timestamp since) const {
  std::vector<MembersChange::Admission> admissions;
  for (const Candidate& each : candidates_) {
    const bool is_new = std::ranges::contains(nodes, each.node);
    const bool is_ready = each.answered_at >= since && each.applied >= each.goal;
    if (is_new && is_ready) admissions.push_back({each.node, each.incarnation});
  }
  if (admissions.size() != nodes.size()) return std::nullopt;
  return admissions;
}

void Readmission::ask(Candidate& candidate) {
  candidate.answered = false;
  candidate.asked_at = shared_.now;
  candidate.challenge = shared_.prng.next() | 1;
  candidate.goal = candidate.told == RoundNum(0) ? learner_.applied() : candidate.told;
  repeat(candidate);
}

void Readmission::repeat(Candidate& candidate) {
  candidate.told = learner_.applied();
  shared_.outbox.send(candidate.node, Challenge{candidate.challenge, candidate.told});
}

void Readmission::heard(NodeId node, Incarnation incarnation) {
  if (candidates_.empty()) return;
  std::erase_if(candidates_, [&](const Candidate& candidate) {
    return candidate.node == node && candidate.expected == incarnation;
  });
}

std::optional<Readmission::Due> Readmission::due() {
  // Another leader may have proposed the readmission. If the readmitted node has lost
  // its memory again since, a later one may count by now, and the lost one must not replace it.
  const std::size_t settled = std::erase_if(candidates_, [this](const Candidate& candidate) {
    return electorates_.last_chosen(candidate.node) != candidate.expected ||
           !electorates_.welcomes(candidate.node);
  });
  if (settled > 0) SYNOD_MARK("readmission.other-leader-was-first");
  for (const Candidate& candidate : candidates_) {
    // The node may have stopped since, and start with the memory that counts.
    const bool is_stale = shared_.now > candidate.vouch_at;
    if (!candidate.answered || is_stale) continue;
    // After a recovery, such a node has asked before it became a member. A proposer that waited for
    // its admission to bind could leave the cluster without a leader to settle those rounds.
    if (electorates_.needs_no_memory(candidate.node)) continue;
    if (!electorates_.has_member(candidate.node)) continue;
    return Due{{candidate.node, candidate.expected, candidate.incarnation}, candidate.answered_at};
  }
  return std::nullopt;
}

void Readmission::proposed(const Readmit& memory) {
  std::erase_if(candidates_, [&](const Candidate& each) { return each.node == memory.node; });
}

Timestamp Readmission::deadline() const {
  Timestamp deadline = Timestamp::max();
  for (const Candidate& candidate : candidates_) {
    if (!candidate.answered) continue;
    if (candidate.vouch_at > shared_.now) deadline = std::min(deadline, candidate.vouch_at);
  }
  return deadline;
}

}  // namespace synod::protocol
