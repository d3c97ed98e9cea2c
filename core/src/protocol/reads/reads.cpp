#include "protocol/reads/reads.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {

bool Reads::begin(const Read& read, RoundNum lease_from) {
  if (waiting_.size() + asking_.size() + only_by_lease_.size() >=
      shared_.options.limits.reads_max) {
    SYNOD_MARK("reads.too-many");
    return false;
  }
  (read.only_by_lease ? only_by_lease_ : waiting_)
      .push_back({read.ticket, read.deadline, lease_from});
  return true;
}

void Reads::on(NodeId from, Incarnation incarnation, const ReadAnswer& answer) {
  // An answer to an earlier query, perhaps from before a restart, may miss later writes.
  if (asking_.empty() || answer.nonce != nonce_) {
    SYNOD_MARK("reads.answer-too-late");
    return;
  }
  for (Answer& known : answers_) {
    if (known.id != from) continue;
    known = {from, incarnation, answer.untouched_from};
    return;
  }
  answers_.push_back({from, incarnation, answer.untouched_from});
}

std::optional<RoundNum> Reads::bound(RoundNum applied) {
  blocked_below_.reset();
  // An acceptor that is untouched from some round on is untouched from every later one. So the
  // candidates for h are the answers themselves, and the first round that is not applied.
  std::vector<RoundNum> candidates;
  candidates.reserve(1 + answers_.size());
  candidates.push_back(applied.next());
  for (const RoundNum start : electorates_.starts_above(applied)) candidates.push_back(start);
  for (const Answer& answer : answers_) {
    if (answer.untouched_from > applied) candidates.push_back(answer.untouched_from);
  }
  std::sort(candidates.begin(), candidates.end());
  for (const RoundNum h : candidates) {
    const ElectoratePtr& electorate = electorates_.at(h);
    if (electorate == nullptr) {
      // Apply the rounds below first, then look again. A leader must settle them.
      blocked_below_ = h;
      return std::nullopt;
    }
    Votes untouched;
    for (const Answer& answer : answers_) {
      if (answer.untouched_from <= h)
        untouched |= electorate->vote_of(answer.id, answer.incarnation);
    }
    if (electorate->elects(untouched, shared_.assurances)) return h;
  }
  return std::nullopt;
}

void Reads::settle(RoundNum applied, std::optional<RoundNum> own) {
  if (asking_.empty() && !waiting_.empty()) {
    std::swap(asking_, waiting_);
    nonce_ = shared_.prng.next();
    answers_.clear();
    bound_.reset();
    attempts_ = 0;
    stuck_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after * 2));
    ask(applied);
  }
  if (asking_.empty()) return;
  // The first answer of this node is the one that counts, as for all others: a leader under load
  // would touch a higher round with every turn.
  const bool answered = std::ranges::contains(answers_, shared_.options.id, &Answer::id);
  if (own.has_value() && !answered) {
    answers_.push_back({shared_.options.id, shared_.options.incarnation, *own});
  }
  if (!bound_.has_value()) bound_ = bound(applied);
  if (!bound_.has_value()) return;
  if (applied.next() < *bound_) {
    SYNOD_MARK("reads.waits-for-the-apply");
    return;
  }
  for (const Ticket& ticket : std::exchange(asking_, {})) {
    shared_.outbox.event(ReadReady{ticket.number});
  }
  settle(applied, own);
}

void Reads::ask(RoundNum applied) {
  const int sooner = SYNOD_BUGGIFY("reads.asks-again-early") ? 20 : 1;
  ask_again_at_ =
      shared_.now.after(shared_.backed_off(shared_.options.retransmit_after / sooner, attempts_));
  ++attempts_;
  std::vector<NodeId> to = electorates_.acceptors_from(applied.next());
  answers_.reserve(to.size());
  std::erase(to, shared_.options.id);
  for (const Answer& answer : answers_) std::erase(to, answer.id);
  shared_.outbox.send(std::move(to), ReadQuery{nonce_});
}

std::optional<RoundNum> Reads::stuck_below() const {
  if (asking_.empty() || shared_.now < stuck_at_) return std::nullopt;
  const std::optional<RoundNum> open = bound_.has_value() ? bound_ : blocked_below_;
  return open.has_value() ? std::optional(open->previous()) : std::nullopt;
}

void Reads::expire(std::vector<Ticket>& tickets, const char* detail) {
  std::erase_if(tickets, [&](const Ticket& ticket) {
    if (ticket.deadline > shared_.now) return false;
    SYNOD_MARK("reads.deadline");
    shared_.outbox.event(ReadFailed{
        ticket.number,
        {.kind = AppendErrorKind::kDeadline, .fate = Fate::kDidNotHappen, .detail = detail}});
    return true;
  });
}

void Reads::tick(RoundNum applied) {
  expire(waiting_);
  expire(asking_);
  expire(only_by_lease_,
         "too few members granted a lease: check that they run, and their Tuning::lease_max");
  if (asking_.empty() || bound_.has_value() || shared_.now < ask_again_at_) return;
  SYNOD_MARK("reads.asks-again");
  // Cluster and incarnations may have changed: this node asks all acceptors again after a while.
  if (attempts_ % 4 == 0 || SYNOD_BUGGIFY("reads.forgets-answers")) answers_.clear();
  ask(applied);
}

Timestamp Reads::deadline() const {
  Timestamp deadline = Timestamp::max();
  for (const Ticket& ticket : only_by_lease_) deadline = std::min(deadline, ticket.deadline);
  if (asking_.empty()) return deadline;
  for (const Ticket& ticket : waiting_) deadline = std::min(deadline, ticket.deadline);
  for (const Ticket& ticket : asking_) deadline = std::min(deadline, ticket.deadline);
  if (!bound_.has_value()) deadline = std::min(deadline, ask_again_at_);
  return shared_.now < stuck_at_ ? std::min(deadline, stuck_at_) : deadline;
}

void Reads::serve_by_lease(RoundNum applied, RoundNum chosen_to) {
  for (std::vector<Ticket>* tickets : {&asking_, &waiting_, &only_by_lease_}) {
    for (Ticket& ticket : *tickets) {
      if (chosen_to.next() < ticket.lease_from) continue;
      ticket.served_at = std::min(ticket.served_at, chosen_to);
    }
    std::erase_if(*tickets, [&](const Ticket& ticket) {
      if (applied < ticket.served_at) return false;
      shared_.outbox.event(ReadReady{ticket.number});
      return true;
    });
  }
}

void Reads::fail(std::vector<Ticket>& tickets, const AppendError& error) {
  for (const Ticket& ticket : std::exchange(tickets, {})) {
    shared_.outbox.event(ReadFailed{ticket.number, error});
  }
}

void Reads::fail_all(const AppendError& error) {
  refuse_by_lease(error);
  fail(waiting_, error);
  fail(asking_, error);
}

}  // namespace synod::protocol
