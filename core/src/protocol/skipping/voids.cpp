#include "protocol/skipping/voids.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace synod::protocol {

bool Voids::admits(NodeId from, Incarnation incarnation, const Message& message) {
  if (std::holds_alternative<VoidNote>(message)) return true;
  const auto peer = peers_.find(from);
  const bool is_informed = peer != peers_.end() && peer->second.informed == incarnation;
  if (!shared_.skips.voids.empty() && !is_informed) {
    tell({from}, true);
    return false;
  }
  // A new start shows that the sender has restarted, perhaps from an older copy of its journal. A
  // repeat does not: a node that is no member yet gets no answer, and repeats its query for good.
  const auto* const query = std::get_if<VoteQuery>(&message);
  if (is_informed && query != nullptr && query->start != peer->second.start) {
    peer->second = {.informed = std::nullopt, .start = query->start};
    tell({from}, true);
  }
  if (shared_.skips.pledges.empty()) return true;
  // A party that lags must catch up, because it may be the only one that can repeat the command.
  if (const auto* const chunk = std::get_if<SnapshotChunk>(&message))
    return chunk->round < shared_.first_pledged();
  if (std::holds_alternative<Entries>(message))
    return learner_.applied().next() < shared_.first_pledged();
  return std::holds_alternative<SkipQuery>(message) || std::holds_alternative<SkipAnswer>(message);
}

void Voids::on(NodeId from, Incarnation incarnation, const VoidNote& note, bool is_trusted) {
  if (!std::ranges::is_sorted(note.rounds)) return;
  if (is_trusted) add(note.rounds);
  if (shared_.skips.voids.empty()) return;
  if (std::ranges::includes(note.rounds, shared_.skips.voids)) {
    if (peers_.size() >= 4 * std::size_t{shared_.options.limits.members_max}) peers_.clear();
    peers_[from].informed = incarnation;
  }
  if (note.answer_wanted) tell({from}, false);
}

void Voids::tell(std::vector<NodeId> to, bool wants_answer) {
  send(std::move(to), VoidNote{shared_.skips.voids, wants_answer});
}

void Voids::add(const std::vector<RoundNum>& rounds) {
  std::vector<RoundNum>& voids = shared_.skips.voids;
  const std::size_t before = voids.size();
  for (const RoundNum round : rounds) {
    if (round == RoundNum(0) || shared_.is_void(round)) continue;
    voids.insert(std::ranges::upper_bound(voids, round), round);
    if (!learner_.is_replaying()) shared_.outbox.event(SkipEnded{round});
  }
  std::erase_if(shared_.skips.pledges,
                [this](const SkipAttempt& pledge) { return shared_.is_void(pledge.round); });
  if (voids.size() == before || learner_.is_replaying()) return;
  peers_.clear();
  write();
  std::vector<NodeId> members = electorates_.members_left();
  std::erase(members, shared_.options.id);
  tell(std::move(members), true);
}

void Voids::pledge(const SkipAttempt& attempt) {
  shared_.skips.pledges.push_back(attempt);
  write();
}

void Voids::release(std::uint64_t attempt) {
  std::erase_if(shared_.skips.pledges,
                [attempt](const SkipAttempt& pledge) { return pledge.id == attempt; });
  write();
}

const SkipAttempt* Voids::pledge_to(std::uint64_t attempt) const {
  const auto found = std::ranges::find(shared_.skips.pledges, attempt, &SkipAttempt::id);
  return found != shared_.skips.pledges.end() ? &*found : nullptr;
}

void Voids::send(std::vector<NodeId> to, Message&& message) {
  if (is_durable()) return shared_.outbox.send(std::move(to), std::move(message));
  shared_.outbox.send_after_records(std::move(to), std::move(message));
}

// The lazy records of a turn come before the others, and a replay must meet a void round before the
// commit mark that passes it.
void Voids::write() {
  shared_.outbox.lazy_record(shared_.skips, shared_.now);
  sequence_ = shared_.outbox.sequence();
}

void Voids::restore(const SkipRecord& record) {
  shared_.skips.pledges = record.pledges;
  add(record.voids);
}

void Voids::write_anew() {
  if (has_any()) shared_.outbox.record(shared_.skips);
}

}  // namespace synod::protocol
