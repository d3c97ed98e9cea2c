#include "protocol/skipping/skip_command.hpp"

#include <algorithm>
#include <utility>

#include <synod/hash.hpp>

#include "base/add_once.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {

void SkipCommand::begin(const Skip& skip) {
  vouched_ = skip.vouched;
  // Frequent repeats must not keep the survey from ending.
  if (stage_ == Stage::kAsking && attempt_.round == skip.round) return;
  if (runs() && attempt_.round != skip.round) end("another command has replaced this one", true);
  const auto now = static_cast<std::uint64_t>(shared_.now.microseconds());
  attempt_ = {shared_.prng.next() ^ mix(now), skip.round, electorates_.known_to(), {}};
  members_ = electorates_.members_and_wanted();
  add_once(members_, shared_.options.id);
  heard_.clear();
  stage_ = Stage::kAsking;
  ask_at_ = shared_.now;
  give_up_at_ = shared_.now.after(2 * shared_.options.quorum_timeout);
}

void SkipCommand::on(NodeId from, Incarnation incarnation, const SkipAnswer& answer) {
  if (stage_ != Stage::kAsking || answer.attempt != attempt_.id) return;
  if (answer.stance > SkipStance::kApplied || !std::ranges::contains(members_, from)) return;
  heard_[from] = {incarnation, answer};
}

Timestamp SkipCommand::deadline() const {
  if (stage_ == Stage::kAsking) return std::min(ask_at_, give_up_at_);
  return runs() ? give_up_at_ : Timestamp::max();
}

void SkipCommand::settle(std::optional<SkipStance> own) {
  if (shared_.is_void(attempt_.round)) {
    stage_ = Stage::kIdle;  // Voids has reported it.
    return;
  }
  stage_ == Stage::kAsking ? ask(own) : watch();
}

void SkipCommand::ask(std::optional<SkipStance> own) {
  const NodeId self = shared_.options.id;
  if (const auto answer = pledges_.answer(attempt_, own))
    on(self, shared_.options.incarnation, *answer);
  std::vector<NodeId> open;
  for (const NodeId node : members_) {
    const auto heard = heard_.find(node);
    if (heard != heard_.end() && heard->second.answer.stance == SkipStance::kApplied) {
      const std::string way_out =
          shared_.skips.pledges.empty()
              ? "The nodes that have failed fetch that state, or need a corrected program"
              : "If the cluster stays stopped, stop that node, and run `" + words({node}) +
                    "`. It then loses its state, and its callers may have seen the entry's effect";
      return end("node " + to_string(node) + " has applied it, or knows that another node has. " +
                 way_out);
    }
    const bool has_proof =
        heard != heard_.end() && heard->second.answer.stance == SkipStance::kFailed;
    if (!has_proof && node != self) open.push_back(node);
  }
  if ((!open.empty() || !own.has_value()) && shared_.now < give_up_at_) {
    if (shared_.now < ask_at_) return;
    ask_at_ = shared_.now.after(shared_.options.retransmit_after);
    return shared_.outbox.send(std::move(open), SkipQuery{attempt_});
  }
  if (std::string why = refusal(); !why.empty()) return end(std::move(why));
  for (const auto& [node, heard] : heard_) {
    attempt_.parties.push_back({node, heard.incarnation, heard.answer.ticket});
  }
  (void)pledges_.answer(attempt_, own);
  stage_ = Stage::kPledged;
  give_up_at_ = shared_.now.after(4 * shared_.options.quorum_timeout);
  watch();
}

void SkipCommand::watch() {
  if (voids_.pledge_to(attempt_.id) == nullptr) {
    return end("a node has restarted or applied the entry meanwhile: repeat the command");
  }
  if (shared_.now < give_up_at_) return;
  std::string nodes;
  for (const NodeId node : pledges_.awaited(attempt_)) nodes.append(" ").append(to_string(node));
  end((nodes.empty() ? "this node's disk does not answer"
                     : "these nodes no longer answer:" + nodes) +
          ". The attempt goes on. If a node is gone for good, repeat the command",
      true);
}

void SkipCommand::end(std::string failure, bool may_still_happen) {
  stage_ = Stage::kIdle;
  shared_.outbox.event(SkipEnded{attempt_.round, std::move(failure), may_still_happen});
}

std::string SkipCommand::doubt_about(NodeId node) const {
  const auto heard = heard_.find(node);
  if (heard == heard_.end()) return "does not answer";
  if (heard->second.answer.stance != SkipStance::kFailed)
    return "cannot tell what it applied before its last start";
  const Incarnation known = electorates_.last_chosen(node);
  if (known == Incarnation(0) || known == heard->second.incarnation) return {};
  return is_same_journal(known, heard->second.incarnation) ? "may have lost part of its journal"
                                                           : "has lost its journal";
}

std::string SkipCommand::refusal() const {
  std::string doubts;
  std::vector<NodeId> doubted;
  for (const NodeId node : members_) {
    const std::string doubt = doubt_about(node);
    if (doubt.empty()) continue;
    doubted.push_back(node);
    if (std::ranges::contains(vouched_, node)) continue;
    doubts += (doubts.empty() ? "node " : ", and node ") + to_string(node) + " " + doubt;
  }
  if (!has_quorums()) {
    return "the nodes that answer and have their journals are no quorum: start the others. At one "
           "that hangs, run this command, and then restart it. If their disks are lost, see "
           "docs/how-to/recover.md";
  }
  if (doubts.empty()) return {};
  return doubts +
         ". Such a node may have applied the entry. If it is down, start it. If it hangs, run this "
         "command there, and restart only that node. Then repeat the command. If you are sure that "
         "it has not applied the entry, and it either answers or is stopped, run `" +
         words(doubted) + "`";
}

// The nodes that are no parties must not be able to go on by themselves, in any round of the
// window.
bool SkipCommand::has_quorums() const {
  std::vector<RoundNum> rounds = electorates_.starts_above(attempt_.round);
  rounds.push_back(attempt_.round);
  return std::ranges::all_of(rounds, [this](RoundNum round) {
    const Electorate& electorate = *electorates_.at_or_newest(round);
    AcceptorSet parties = 0;
    for (const auto& [node, heard] : heard_) parties |= electorate.bit_of(node, heard.incarnation);
    return electorate.is_phase1_quorum(parties) && electorate.is_phase2_quorum(parties);
  });
}

std::string SkipCommand::words(const std::vector<NodeId>& vouched) const {
  std::string text = shared_.options.command + " skip " + to_string(attempt_.round) + " without";
  for (const NodeId node : vouched) text.append(" ").append(to_string(node));
  return text;
}

}  // namespace synod::protocol
